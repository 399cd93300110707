/** SHA-256 of FIPS 180-4. It is our own because browsers offer only an asynchronous one, and scenarios load synchronously. */
export function sha256(message: Uint8Array): Uint8Array {
  const padded = new Uint8Array(64 * Math.ceil((message.length + 9) / 64))
  padded.set(message)
  padded[message.length] = 0x80
  const blocks = new DataView(padded.buffer)
  blocks.setBigUint64(padded.length - 8, BigInt(message.length) * 8n)
  constants ??= { first: rootFractions(8, 2), rounds: rootFractions(64, 3) }
  const state = constants.first.slice()
  const words = new Int32Array(64)
  for (let at = 0; at < padded.length; at += 64) {
    for (let i = 0; i < 16; i++) words[i] = blocks.getInt32(at + 4 * i)
    compress(state, words, constants.rounds)
  }
  return Uint8Array.from({ length: 32 }, (_, i) => state[i >> 2] >>> (24 - 8 * (i & 3)))
}

let constants: { readonly first: Int32Array; readonly rounds: Int32Array } | undefined

/** The first 32 bits of the fractions of the square or cube roots of the first primes, by Newton's method. */
function rootFractions(count: number, degree: 2 | 3): Int32Array {
  const primes: number[] = []
  for (let n = 2; primes.length < count; n++) if (primes.every(prime => n % prime !== 0)) primes.push(n)
  return Int32Array.from(primes, prime => {
    let root = Math.sqrt(prime)
    if (degree === 3) for (let i = 0; i < 10; i++) root = (2 * root + prime / (root * root)) / 3
    return Math.floor((root % 1) * 0x1_0000_0000)
  })
}

const rotate = (x: number, by: number): number => (x >>> by) | (x << (32 - by))

function compress(state: Int32Array, words: Int32Array, rounds: Int32Array): void {
  for (let i = 16; i < 64; i++) {
    const x = words[i - 15]
    const y = words[i - 2]
    const mixed = (rotate(x, 7) ^ rotate(x, 18) ^ (x >>> 3)) + (rotate(y, 17) ^ rotate(y, 19) ^ (y >>> 10))
    words[i] = words[i - 16] + words[i - 7] + mixed
  }
  let { 0: a, 1: b, 2: c, 3: d, 4: e, 5: f, 6: g, 7: h } = state
  for (let i = 0; i < 64; i++) {
    const first = (h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + rounds[i] + words[i]) | 0
    const second = ((rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + ((a & b) ^ (a & c) ^ (b & c))) | 0
    h = g
    g = f
    f = e
    e = (d + first) | 0
    d = c
    c = b
    b = a
    a = (first + second) | 0
  }
  const sums = [a, b, c, d, e, f, g, h]
  for (let i = 0; i < 8; i++) state[i] += sums[i]
}

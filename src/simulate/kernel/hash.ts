const SEED_1 = 0x243f6a88
const SEED_2 = 0x85a308d3 | 0
const MULTIPLIER_1 = 0x9e3779b1 | 0
const MULTIPLIER_2 = 0x85ebca77 | 0
export const MULTIPLIERS = [MULTIPLIER_1, MULTIPLIER_2] as const
const imul = Math.imul
const double = new Float64Array(1)
const doubleWords = new Int32Array(double.buffer)

/**
 * An incremental 64-bit hash in two 32-bit lanes, which takes two words at a time. For given words a step is a
 * bijection of the lanes, and for given lanes a bijection of the words. So a change of one pair always changes the
 * hash, unless a matching change of a later pair cancels it. Doubles are read in little-endian order, which is that of
 * nearly all machines that run Node. The hash is not cryptographic: it detects accidents, not attacks.
 */
export class Hash64 {
  /** The two lanes, which are the whole state of the hash. */
  readonly lanes: [number, number]

  constructor(lane1: number = SEED_1, lane2: number = SEED_2) {
    this.lanes = [lane1 | 0, lane2 | 0]
  }

  /** Adds two 32-bit integers. */
  pair(low: number, high: number): void {
    const lanes = this.lanes
    const y = imul(lanes[1] ^ high, MULTIPLIER_2)
    const x = (imul(lanes[0] ^ low, MULTIPLIER_1) + ((y << 13) | (y >>> 19))) | 0
    lanes[0] = x
    lanes[1] = y ^ ((x << 18) | (x >>> 14))
  }

  /** Adds the eight words of an event as `pair` does: two from `clock`, and six from `words` at `at`. */
  event(clock: Int32Array, words: Int32Array, at: number): void {
    this.pair(clock[0], clock[1])
    for (let i = at; i < at + 6; i += 2) this.pair(words[i], words[i + 1])
  }

  /** Adds the 64 bits of a double. -0 differs from 0, and all NaNs are equal. */
  number(value: number): void {
    double[0] = Number.isNaN(value) ? Number.NaN : value
    this.pair(doubleWords[0], doubleWords[1])
  }

  /** Adds the length of a string and its UTF-16 code units, one in each word. */
  string(value: string): void {
    const length = value.length
    this.pair(length, length > 0 ? value.charCodeAt(0) : 0)
    for (let i = 1; i < length; i += 2) this.pair(value.charCodeAt(i), i + 1 < length ? value.charCodeAt(i + 1) : 0)
  }

  /** Returns sixteen hexadecimal digits. More data may be added afterwards. */
  digest(): string {
    return digestOf(this.lanes[0], this.lanes[1])
  }
}

/** The fingerprint that `Simulation` has after the same events, for a loop of its own whose events have no a and b. */
export class EventHistory {
  private lane1 = SEED_1
  private lane2 = SEED_2

  /** Four steps of `Hash64.pair`. As calls they would keep the lanes in memory. */
  add(time: number, kind: number, target: number): void {
    double[0] = time
    let y = imul(this.lane2 ^ doubleWords[1], MULTIPLIER_2)
    let x = (imul(this.lane1 ^ doubleWords[0], MULTIPLIER_1) + ((y << 13) | (y >>> 19))) | 0
    y = imul(y ^ target ^ ((x << 18) | (x >>> 14)), MULTIPLIER_2)
    x = (imul(x ^ kind, MULTIPLIER_1) + ((y << 13) | (y >>> 19))) | 0
    for (let i = 0; i < 2; i++) {
      y = imul(y ^ ((x << 18) | (x >>> 14)), MULTIPLIER_2)
      x = (imul(x, MULTIPLIER_1) + ((y << 13) | (y >>> 19))) | 0
    }
    this.lane1 = x
    this.lane2 = y ^ ((x << 18) | (x >>> 14))
  }

  digest(): string {
    return digestOf(this.lane1, this.lane2)
  }
}

const DIGITS = Array.from('0123456789abcdef', digit => digit.charCodeAt(0))

/** `toString(16)` is slow for a word that is not a small integer. */
function digestOf(lane1: number, lane2: number): string {
  const words = [avalanche(lane1 ^ avalanche(lane2)), avalanche(lane2 ^ avalanche(imul(lane1, MULTIPLIER_2)))]
  const codes = new Array<number>(16)
  for (let i = 0; i < 16; i++) codes[i] = DIGITS[(words[i >> 3] >>> (28 - 4 * (i & 7))) & 15]
  return String.fromCharCode(...codes)
}

/**
 * The finaliser of MurmurHash3 (Appleby): every input bit flips every output bit with a probability near one half. It
 * maps 0 to 0, hence the constant.
 */
function avalanche(word: number): number {
  let h = word ^ SEED_1
  h = imul(h ^ (h >>> 16), 0x85ebca6b)
  h = imul(h ^ (h >>> 13), 0xc2b2ae35)
  return h ^ (h >>> 16)
}

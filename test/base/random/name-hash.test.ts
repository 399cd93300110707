import { describe, expect, it } from 'vitest'
import { hashText } from '../../../src/base/random/name-hash.js'

/** MurmurHash3_x86_128 byte by byte, as its author wrote it, with one seed for all lanes. */
function reference(bytes: Uint8Array, seed: number): number[] {
  const rotl = (x: number, r: number) => (x << r) | (x >>> (32 - r))
  const [c1, c2, c3, c4] = [0x239b961b, 0xab0e9789, 0x38b34ae5, 0xa1e38b93]
  const scramble = [
    (k: number) => Math.imul(rotl(Math.imul(k, c1), 15), c2),
    (k: number) => Math.imul(rotl(Math.imul(k, c2), 16), c3),
    (k: number) => Math.imul(rotl(Math.imul(k, c3), 17), c4),
    (k: number) => Math.imul(rotl(Math.imul(k, c4), 18), c1),
  ]
  const turns = [19, 17, 15, 13]
  const added = [0x561ccd1b, 0x0bcaa747, 0x96cd1c35, 0x32ac3b17]
  const h = [seed, seed, seed, seed]
  const whole = bytes.length - (bytes.length % 16)
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length)
  for (let at = 0; at < whole; at += 16) {
    for (let lane = 0; lane < 4; lane++) {
      h[lane] ^= scramble[lane](view.getInt32(at + 4 * lane, true))
      h[lane] = (Math.imul(rotl(h[lane], turns[lane]) + h[(lane + 1) % 4], 5) + added[lane]) | 0
    }
  }
  const tail = new DataView(new ArrayBuffer(16))
  for (let at = whole; at < bytes.length; at++) tail.setUint8(at - whole, bytes[at])
  for (let lane = 0; lane < 4; lane++) h[lane] ^= scramble[lane](tail.getInt32(4 * lane, true)) ^ bytes.length
  const spread = () => {
    h[0] = (h[0] + h[1] + h[2] + h[3]) | 0
    for (let lane = 1; lane < 4; lane++) h[lane] = (h[lane] + h[0]) | 0
  }
  const avalanche = (x: number) => {
    let k = Math.imul(x ^ (x >>> 16), 0x85ebca6b)
    k = Math.imul(k ^ (k >>> 13), 0xc2b2ae35)
    return k ^ (k >>> 16)
  }
  spread()
  for (let lane = 0; lane < 4; lane++) h[lane] = avalanche(h[lane])
  spread()
  return h
}

const littleEndian = (words: readonly number[]) => {
  const view = new DataView(new ArrayBuffer(4 * words.length))
  for (const [i, word] of words.entries()) view.setInt32(4 * i, word, true)
  return new Uint8Array(view.buffer)
}

describe('the hash of names', () => {
  it('is validated against a reference that gives the verification value of SMHasher for MurmurHash3_x86_128', () => {
    // Hashes of the keys 0, 0 1, 0 1 2 … with seeds 256, 255, 254 …, hashed together.
    const hashes = Array.from({ length: 256 }, (_, n) =>
      reference(
        Uint8Array.from({ length: n }, (_, i) => i),
        256 - n,
      ),
    )
    expect(reference(littleEndian(hashes.flat()), 0)[0] >>> 0).toBe(0xb3ece62a)
  })

  it('is MurmurHash3_x86_128 of the UTF-16 code units', () => {
    const text = 'trial/17/service/größe/\u{1f4a9}/\ud83d\0'
    for (let length = 0; length <= text.length; length++) {
      const part = text.slice(0, length)
      const bytes = Uint8Array.from(Buffer.from(part, 'utf16le'))
      for (const seed of [0, 1, -1, 0x12345678]) {
        expect(hashText([seed, seed, seed, seed], part)).toEqual(reference(bytes, seed))
      }
    }
  })

  it('depends on every word of its seed', () => {
    const texts = ['', 'a', 'a name of more than one block']
    for (const text of texts) {
      const seeds = [0, 1, 2, 3].map(word => [0, 0, 0, 0].map((_, i) => (i === word ? 1 : 0)))
      const seen = [[0, 0, 0, 0], ...seeds].map(([a, b, c, d]) => hashText([a, b, c, d], text).join())
      expect(new Set(seen).size).toBe(5)
    }
  })
})

const float = new Float64Array(1)
const words = new Uint32Array(float.buffer)

/** Index of the 32-bit word with sign and exponent: 1 on little-endian machines. */
const HIGH = new Uint8Array(new Uint16Array([1]).buffer)[0] === 1 ? 1 : 0
const LOW = 1 - HIGH

/** Sign, exponent and the upper 20 bits of the fraction, as a signed 32-bit integer. */
export function highWord(x: number): number {
  float[0] = x
  return words[HIGH] | 0
}

/** `x` with its high word replaced. */
export function withHighWord(x: number, high: number): number {
  float[0] = x
  words[HIGH] = high
  return float[0]
}

/** The upper 21 bits of the significand of `x`. Products of two such numbers are exact. */
export function clearLowWord(x: number): number {
  float[0] = x
  words[LOW] = 0
  return float[0]
}

/** A table, because a processor stalls when it reads a double that was just written as two words. */
const POWERS = new Float64Array(2046)
POWERS[0] = withHighWord(0, 1 << 20)
for (let i = 1; i < POWERS.length; i++) POWERS[i] = 2 * POWERS[i - 1]

/** 2^k for -1022 <= k <= 1023. */
const powerOfTwo = (k: number): number => POWERS[(k + 1022) | 0]

/** y * 2^k for y of magnitude near 1 and any k that exp or pow need. It rounds once, if the result is subnormal. */
export function scaleByPowerOfTwo(y: number, k: number): number {
  return k >= -1021 && k <= 1023 ? y * powerOfTwo(k) : scaleAtEdge(y, k)
}

function scaleAtEdge(y: number, k: number): number {
  if (k > 1023) return y * 2 * powerOfTwo(Math.min(k - 1, 1023))
  return y * powerOfTwo(Math.max(k + 1000, -1022)) * powerOfTwo(-1000)
}

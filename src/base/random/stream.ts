import { exponentialDraw, normalDraw, type ZigguratDraws } from './ziggurat.js'

/** The complete state of a stream: four signed 32-bit integers. */
export type StreamState = readonly [a: number, b: number, c: number, d: number]

const TWO_32 = 4294967296
const TWO_53 = 9007199254740992
/** Below this, the product with a 32-bit word is exact. */
const EXACT_FACTOR = 2097152

/**
 * A stream of random numbers: sfc32 of Chris Doty-Humphrey's PractRand, with three chaotic words and a counter. So
 * every state is valid, and the period is at least 2^32 (about 2^127 on average). xoshiro128** was about as fast (2.9
 * ns for 53 bits against 2.6), but it is linear and stays at zero once all words are zero.
 *
 * Each `uint32` takes one step and each `unit` two. The other draws take a variable number.
 */
export class Stream {
  // Integers in object fields. The same state in a closure costs three times as much.
  private a: number
  private b: number
  private c: number
  private d: number

  private constructor(a: number, b: number, c: number, d: number) {
    this.a = a | 0
    this.b = b | 0
    this.c = c | 0
    this.d = d | 0
  }

  static from(state: StreamState): Stream {
    return new Stream(state[0], state[1], state[2], state[3])
  }

  state(): StreamState {
    return [this.a, this.b, this.c, this.d]
  }

  /** A whole number from 0 to 2^32 - 1. */
  uint32(): number {
    return this.int32() >>> 0
  }

  /** The same bits with a sign. Where V8 does not inline a call, it would box every second result without one. */
  private int32(): number {
    const { b, c, d } = this
    const word = (this.a + b + d) | 0
    this.d = (d + 1) | 0
    this.a = b ^ (b >>> 9)
    this.b = (c + (c << 3)) | 0
    this.c = (((c << 21) | (c >>> 11)) + word) | 0
    return word
  }

  /** Uniform on [0, 1), a multiple of 2^-53. */
  unit(): number {
    const high = this.int32() >>> 5
    const low = this.int32() >>> 6
    return (high * 67108864 + low) / TWO_53
  }

  /** Uniform on (0, 1) without the ends: the middle of one of 2^52 equal cells, for inversion. */
  openUnit(): number {
    const high = this.int32() >>> 6
    const low = this.int32() >>> 6
    return (high * 67108864 + low + 0.5) / 4503599627370496
  }

  /**
   * A whole number from 0 to n - 1, all with exactly the same probability.
   *
   * @param n from 1 to 2^53
   *
   * @throws {RangeError} for any other n
   */
  below(n: number): number {
    if (!(Number.isInteger(n) && n >= 1 && n <= TWO_53)) {
      throw new RangeError(`below: n must be a whole number from 1 to 2^53, not ${n}`)
    }
    return n <= EXACT_FACTOR ? this.belowByMultiplication(n) : this.belowByRemainder(n)
  }

  /** Exponential with mean one, by a ziggurat. */
  exponential(): number {
    return exponentialDraw(this as unknown as ZigguratDraws)
  }

  /** Normal with mean zero and standard deviation one, by a ziggurat. */
  normal(): number {
    return normalDraw(this as unknown as ZigguratDraws)
  }

  /** Lemire, Fast random integer generation in an interval, 2019, algorithm 5. */
  private belowByMultiplication(n: number): number {
    let product = this.uint32() * n
    let whole = Math.floor(product / TWO_32)
    if (product - whole * TWO_32 < n) {
      const surplus = TWO_32 % n
      while (product - whole * TWO_32 < surplus) {
        product = this.uint32() * n
        whole = Math.floor(product / TWO_32)
      }
    }
    return whole
  }

  private belowByRemainder(n: number): number {
    for (;;) {
      const word = (this.int32() >>> 11) * TWO_32 + this.uint32()
      const rest = word % n
      // A draw from the last, incomplete run of n is repeated.
      if (word - rest <= TWO_53 - n) return rest
    }
  }
}

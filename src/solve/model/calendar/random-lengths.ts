/** The probability that a recurring fault of random length is active, between two moments of the calendar. */

/** What the occurrences of a fault add up to in a piece of time. */
export interface Activity {
  /** The mean probability. */
  readonly level: number
  /** By how much the probability falls within the piece at most, with that of `tail`. */
  readonly drop: number
  /** The mean probability of the latest occurrence that is too old to count in `level`. */
  readonly tail: number
}

/** Heavy tails would reach back over hundreds of occurrences. */
const MOST_OCCURRENCES = 8

/** The slopes at the ends of a piece are measured over this share of the mean length. */
const SLOPE_WIDTH = 1 / 512

export class RandomLengths {
  readonly #starts: readonly number[]
  readonly #span: number
  readonly #within: (t: number) => number
  readonly #oldest: number
  readonly #step: number

  /**
   * @param starts in ascending order. They repeat after `span`
   * @param length `within(t)` is E[min(length, t)], whose slope is the probability of lasting longer than t
   * @param oldest the age up to which an occurrence counts
   */
  constructor(
    starts: readonly number[],
    span: number,
    length: { readonly meanLength: number; readonly within: (t: number) => number },
    oldest: number,
  ) {
    this.#starts = starts
    this.#span = span
    this.#within = length.within
    this.#oldest = oldest
    this.#step = SLOPE_WIDTH * length.meanLength
  }

  /** The probability at a moment, without an occurrence that begins then. */
  before(time: number): number {
    return this.#activity(time, this.#step, time - 1).level
  }

  /** No occurrence may begin within the piece, except at its start. */
  during(time: number, length: number): Activity {
    return this.#activity(time, length, time)
  }

  #activity(time: number, length: number, begunBy: number): Activity {
    const { length: count } = this.#starts
    const latest = this.#countUpTo(begunBy) - 1
    let level = 0
    let drop = 0
    for (let i = latest; ; i--) {
      const rounds = Math.floor(i / count)
      const age = time - this.#starts[i - rounds * count] - rounds * this.#span
      const own = this.#slope(age, length)
      // The slope never rises, so those just outside the piece enclose all within it.
      const first = age < this.#step ? 1 : this.#slope(age - this.#step, this.#step)
      drop += Math.max(0, first - this.#slope(age + length, this.#step))
      if (age >= this.#oldest || latest - i === MOST_OCCURRENCES) return { level, drop, tail: own }
      level += own
    }
  }

  #slope(age: number, length: number): number {
    return Math.max(0, this.#within(age + length) - this.#within(age)) / length
  }

  #countUpTo(time: number): number {
    let low = 0
    for (let high = this.#starts.length; low < high;) {
      const middle = (low + high) >> 1
      if (this.#starts[middle] <= time) low = middle + 1
      else high = middle
    }
    return low
  }
}

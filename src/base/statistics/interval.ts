/** An estimate with its interval: `low <= value <= high`, all equal if it is exact. */
export interface Interval {
  /** The estimate. */
  readonly value: number
  /** The lower end. */
  readonly low: number
  /** The upper end. */
  readonly high: number
  /**
   * Confidence level: the share of repetitions of the whole run in which the interval contains the true value, such
   * as 0.95.
   */
  readonly level: number
  /** Name of the method: `jackknife on log U, 40 trials`. */
  readonly method: string
  /**
   * `exact`: by formula. `assumed-rate`: a count of writes at one a second, because the file has no rate.
   * `no-upper-end`: too few values were seen, so `high` is only the horizon. Absent for an ordinary estimate.
   */
  readonly basis?: 'exact' | 'assumed-rate' | 'no-upper-end'
}

/** @throws RangeError unless 0 < level < 1. */
export function requireLevel(level: number): void {
  if (!(level > 0 && level < 1)) throw new RangeError(`a confidence level must be between 0 and 1, not ${level}`)
}

/** @throws RangeError unless `count` is a whole number from 0 up. */
export function requireCount(count: number, what: string): void {
  if (!Number.isSafeInteger(count) || count < 0) throw new RangeError(`${what} must be a whole number, not ${count}`)
}

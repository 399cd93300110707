/** The share of failures that a promise allows (1 − SLO) over a window. */
export interface ErrorBudget {
  /** Above 0, and at most 1. */
  readonly allowed: number
  /** Length of the window in microseconds. */
  readonly window: number
}

/** The state of an error budget after a part of its window. */
export interface Standing {
  /** Spent share of the budget; above 1 if it is overspent. */
  readonly spent: number
  /** Remaining share; negative if the budget is overspent. */
  readonly remaining: number
  /** Average burn rate so far. At 1 the budget lasts exactly for its window. */
  readonly burn: number
  /** Microseconds until the budget is exhausted at the same rate: 0 if it is exhausted, possibly Infinity. */
  readonly exhaustion: number
}

/**
 * The rate at which a budget is spent. At 1 it lasts exactly for its window. Infinity if failures occur and none are
 * allowed. The Site Reliability Workbook (Beyer and others, 2018), chapter 5.
 */
export function burnRate(failing: number, allowed: number): number {
  return failing === 0 ? 0 : failing / allowed
}

/**
 * Time in microseconds that a budget lasts at a burn rate.
 *
 * @param spent the share of it that is already spent
 */
export function exhaustion(window: number, burn: number, spent = 0): number {
  if (spent >= 1) return 0
  return burn === 0 ? Infinity : ((1 - spent) * window) / burn
}

/**
 * The state of a budget after `elapsed` microseconds of its window, in which a share `failing` of the time or of the
 * requests failed. With a rolling window the elapsed time is the whole window. A constant rate that has not exhausted
 * such a budget never will.
 *
 * @throws RangeError for a share of failures outside [0, 1], an elapsed time outside (0, window], and an empty budget
 */
export function standing({ allowed, window }: ErrorBudget, elapsed: number, failing: number): Standing {
  if (!(allowed > 0 && allowed <= 1))
    throw new RangeError(`the allowed share must be above 0 and at most 1, not ${allowed}`)
  if (!(elapsed > 0 && elapsed <= window))
    throw new RangeError(`the elapsed time must be within the window of ${window} µs, not ${elapsed} µs`)
  if (!(failing >= 0 && failing <= 1))
    throw new RangeError(`a share of failures must be between 0 and 1, not ${failing}`)
  const burn = burnRate(failing, allowed)
  const spent = (burn * elapsed) / window
  // A rolling window regains its budget as fast as it is spent.
  const lasts = elapsed === window && spent < 1 ? Infinity : exhaustion(window, burn, spent)
  return { spent, remaining: 1 - spent, burn, exhaustion: lasts }
}

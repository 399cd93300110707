import { expm1, log } from '../numerics/index.js'
import { requireLevel } from './interval.js'
import { poissonRateBound } from './poisson.js'

/** Bounds for a study without an outage, each with confidence `level`. */
export interface NoOutageBound {
  readonly level: number
  /** Measured time over all trials. */
  readonly measured: number
  /**
   * "At most one outage every `meanUp`". It is exact for exponential up times. If parts age (Weibull shape above 1) and
   * the study starts steady, it is conservative. If failures cluster (shape below 1), it is too optimistic.
   */
  readonly meanUp: number
  /**
   * Upper bound for the share of trials of this length with an outage. It assumes only that trials are independent. U
   * itself is at most this share.
   */
  readonly trialShare: number
  /** U derived from `meanUp` and the given mean outage; null if none was given. */
  readonly unavailability: number | null
}

/**
 * Exact bounds for a study without an outage: for the rate of outages by the Poisson distribution, and for the share of trials
 * with an outage by the binomial distribution (Clopper & Pearson 1934 without hits). They are one-sided, because neither can be
 * below zero.
 *
 * @throws RangeError without a trial or measured time
 */
export function noOutageBound(
  study: { readonly trials: number; readonly measured: number; readonly meanOutage?: number },
  level = 0.95,
): NoOutageBound {
  requireLevel(level)
  const { trials, measured, meanOutage } = study
  if (!(trials >= 1)) throw new RangeError('a bound needs at least one trial')
  const meanUp = 1 / poissonRateBound(0, measured, level)
  return {
    level,
    measured,
    meanUp,
    // 1 - (1 - level)^(1/n), without losing digits for large n.
    trialShare: -expm1(log(1 - level) / trials),
    unavailability: meanOutage === undefined ? null : meanOutage / (meanOutage + meanUp),
  }
}

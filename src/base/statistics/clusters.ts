import { betaI, exp, log, normalQuantile, studentQuantile } from '../numerics/index.js'
import { spreadOf } from './ratio.js'

/** Ranks in an ordered sample, from 1. A `low` of 0 means below the whole sample, a `high` above its size beyond it. */
export interface Ranks {
  readonly low: number
  readonly high: number
}

/**
 * The ranks between which the p-quantile lies, for values that are correlated within trials. One bad hour may give a
 * thousand slow answers, but not a thousand times the evidence.
 *
 * They are the ranks of an independent sample (binomial tails) of the effective size: the size at which the share below
 * the quantile has the same variance. The R package survey bounds a proportion in this way (`svyciprop`, method beta,
 * after Korn & Graubard). So the interval is as skewed as the distribution, and exact for independent values. The variance from
 * few trials is uncertain, so Student's quantile widens the interval on the scale of the log odds.
 *
 * @param influences what each trial adds to the error of the share of values up to the quantile; the values of a single
 * trial count as independent
 */
export function quantileRanks(p: number, count: number, influences: readonly number[], level: number): Ranks {
  const { variance, dof } = influences.length < 2 ? { variance: 0, dof: 0 } : spreadOf(influences)
  if (variance === 0) return independentRanks(p, count, count, level)
  const { low, high } = independentRanks(p, count, Math.min(count, (p * (1 - p)) / variance), level)
  const stretch = studentQuantile((1 + level) / 2, dof) / normalQuantile((1 + level) / 2)
  const stretched = (rank: number): number => {
    const away = oddsOf((rank - 0.5) / count) / oddsOf(p)
    const odds = oddsOf(p) * exp(log(away) * stretch)
    return (odds / (1 + odds)) * count + 0.5
  }
  return {
    low: low < 1 ? low : Math.round(stretched(low)),
    high: high > count ? high : Math.round(stretched(high)),
  }
}

const oddsOf = (share: number): number => share / (1 - share)

/**
 * The ranks for `count` values, of which `size` are independent. Between whole numbers the binomial distribution is continued by
 * the beta function.
 */
function independentRanks(p: number, count: number, size: number, level: number): Ranks {
  const tail = (1 - level) / 2
  const scale = size / count
  // P(the r-th value is above the quantile) = P(fewer than r values are below it). Between whole numbers both ends are
  // conservative.
  const low = firstRank(count, rank => binomialCdf((rank - 1) * scale, size, p) > tail) - 1
  const high = firstRank(count, rank => binomialCdf(rank * scale - 1, size, p) >= 1 - tail)
  return { low, high }
}

/** P(B <= k) for a binomial B of n draws with probability p. */
function binomialCdf(k: number, n: number, p: number): number {
  if (k < 0) return 0
  return k >= n ? 1 : betaI(n - k, k + 1, 1 - p)
}

/**
 * The first rank from 1 to `count` for which `holds` is true, by bisection; `count` + 1 if there is none. `holds` must
 * stay true from there on.
 */
export function firstRank(count: number, holds: (rank: number) => boolean): number {
  let low = 1
  let high = Math.floor(count) + 1
  while (low < high) {
    const middle = Math.floor((low + high) / 2)
    if (holds(middle)) high = middle
    else low = middle + 1
  }
  return low
}

import { exp, studentQuantile, sum } from '../numerics/index.js'
import { type Interval, requireLevel } from './interval.js'

/** The contribution of one independent trial (or batch) to the two sums of a ratio. */
export interface Share {
  readonly numerator: number
  readonly denominator: number
}

/** The variance of an estimate, and the degrees of freedom of that variance. */
export interface Spread {
  readonly variance: number
  readonly dof: number
}

/**
 * The variance of an estimate from the influence of each independent contribution (the infinitesimal jackknife: Jaeckel
 * 1972; Efron 1982, chapter 6), with the factor n/(n-1) of a sample variance.
 *
 * The degrees of freedom are those of a variance whose own variance follows from the kurtosis k of the influences:
 * 2n/(k - 1) (Box 1953), at most n - 1. So few or very unequal outages widen the interval: one outage among a thousand
 * trials leaves two degrees, a hundred exponential ones leave forty.
 *
 * @param counts number of contributions with each influence; 1 by default
 */
export function spreadOf(influences: readonly number[], counts?: readonly number[]): Spread {
  const n = counts === undefined ? influences.length : sum(counts)
  const times = (i: number): number => counts?.[i] ?? 1
  const squares = sum(influences.map((z, i) => times(i) * (z * z)))
  if (squares === 0) return { variance: 0, dof: n - 1 }
  const fourths = sum(influences.map((z, i) => times(i) * ((z * z) / squares) * ((z * z) / squares)))
  const excess = n * fourths - 1
  const dof = excess > 0 ? Math.min(n - 1, (2 * n) / excess) : n - 1
  return { variance: (squares * n) / (n - 1), dof }
}

/** Half the width of the interval for an estimate with this spread, by Student's quantile. */
export function halfWidth({ variance, dof }: Spread, level: number): number {
  return studentQuantile((1 + level) / 2, dof) * Math.sqrt(variance)
}

/** Spread of the logarithm of sum(numerator) / sum(denominator). It needs two positive sums and at least two shares. */
export function logRatioSpread(shares: readonly Share[]): Spread {
  const numerator = sum(shares.map(share => share.numerator))
  const denominator = sum(shares.map(share => share.denominator))
  return spreadOf(shares.map(share => share.numerator / numerator - share.denominator / denominator))
}

/**
 * The interval [value / f, value * f] for a positive value, from the spread of its logarithm. The ends stay positive,
 * and the logarithm removes most of the skewness of a sum of downtimes.
 */
export function logInterval(value: number, spread: Spread, level: number, method: string): Interval {
  const factor = exp(halfWidth(spread, level))
  // An infinite factor would make the ends 0 and Infinity.
  const high = Math.min(value * factor, Number.MAX_VALUE)
  return { value, low: value / factor, high, level, method }
}

/**
 * The interval for sum(numerator) / sum(denominator) over independent contributions, on the logarithm of the ratio.
 * Null for fewer than two contributions, or if a sum is not positive.
 */
export function ratioInterval(shares: readonly Share[], level = 0.95, what = 'trials'): Interval | null {
  requireLevel(level)
  const numerator = sum(shares.map(share => share.numerator))
  const denominator = sum(shares.map(share => share.denominator))
  if (shares.length < 2 || !(numerator > 0 && denominator > 0)) return null
  const method = `jackknife on the log of the ratio, ${shares.length} ${what}`
  return logInterval(numerator / denominator, logRatioSpread(shares), level, method)
}

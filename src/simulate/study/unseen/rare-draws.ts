/**
 * Bounds the part of a distribution that n independent draws may lack. The rule of three gives the largest chance t
 * that they may all have missed. The length x that a draw X exceeds with that chance then leaves the mean excess
 * E[max(0, X − x)] unseen, which is also known as the stop-loss transform.
 */
import {
  cdf,
  coefficientOfVariation,
  type Distribution,
  equilibriumSurvival,
  mean,
  quantile,
  survival,
  survivalQuantile,
} from '../../../base/distributions/index.js'
import { expm1, log1p } from '../../../base/numerics/index.js'

/**
 * The largest chance t of an event that all of n draws may have missed, at the confidence `level`. It solves
 * (1 − t)ⁿ = 1 − level. At 95% that is about 3 / n (the rule of three): 100 draws give t = 0.0295.
 */
export const missedShare = (draws: number, level: number): number => -expm1(log1p(-level) / Math.max(1, draws))

/**
 * A length that the longest of the draws reaches, with the confidence `level`. For example, of 100 exponential draws
 * with a mean of 1 s, the longest reaches −ln 0.0295 = 3.52 s with 95% confidence.
 */
export const longestDrawn = (distribution: Distribution, draws: number, level: number): number =>
  survivalQuantile(distribution, missedShare(draws, level))

/**
 * E[max(0, X − x)], which is the area under the survival function beyond x. For example, the exponential draws above
 * exceed 3.52 s by 0.0295 s on average. If no draw counts for more than `most`, it is at most P(X > x) × (most − x).
 */
export function meanExcess(distribution: Distribution, x: number, most = Infinity): number {
  const excess = Number.isFinite(mean(distribution))
    ? mean(distribution) * equilibriumSurvival(distribution, x)
    : Infinity
  return most === Infinity ? excess : Math.min(excess, survival(distribution, x) * Math.max(0, most - x))
}

/**
 * The mean time by which a draw is shorter than the shortest that the draws reach, x.
 * It is E[max(0, x − X)] = x − E[X] + E[max(0, X − x)].
 */
export function meanShortfall(distribution: Distribution, draws: number, level: number): number {
  const shortest = quantile(distribution, missedShare(draws, level))
  if (!Number.isFinite(mean(distribution))) return cdf(distribution, shortest) * shortest
  return Math.max(0, shortest - mean(distribution) + meanExcess(distribution, shortest))
}

/**
 * With a smaller squared coefficient of variation, confidence intervals of downtime covered their level at every number
 * of outages (reports/measured/interval-coverage.md).
 */
export const WIDEST_SPREAD = 3

/**
 * Whether a sample shows enough of a distribution for a confidence interval. That is known only of smooth distributions
 * with one peak. A mixture or a list of values may have a rare long one whatever its spread.
 */
export function hasLightTail(distribution: Distribution): boolean {
  switch (distribution.kind) {
    case 'constant':
    case 'uniform':
    case 'exponential':
      return true
    case 'weibull':
    case 'gamma':
    case 'lognormal':
      return coefficientOfVariation(distribution) <= Math.sqrt(WIDEST_SPREAD)
    case 'shifted':
    case 'truncated':
      return hasLightTail(distribution.law)
    default:
      return false
  }
}

/** The part of a distribution that a limited number of draws may lack. */
import {
  cdf,
  equilibriumSurvival,
  type Law,
  mean,
  quantile,
  survival,
  survivalQuantile,
} from '../../../base/laws/index.js'
import { expm1, log1p } from '../../../base/numerics/index.js'

/** An event of this chance is missed by all of n draws with the chance 1 − level: (1 − t)^n = 1 − level, so t ≈ 3 / n. */
const missedShare = (draws: number, level: number): number => -expm1(log1p(-level) / Math.max(1, draws))

/** A length that the longest of the draws reaches, with the confidence `level`. */
export const longestDrawn = (law: Law, draws: number, level: number): number =>
  survivalQuantile(law, missedShare(draws, level))

/** E[max(0, X − x)], which is the area under the survival function beyond x. No draw counts for more than `most`. */
export function meanExcess(law: Law, x: number, most = Infinity): number {
  const whole = Number.isFinite(mean(law)) ? mean(law) * equilibriumSurvival(law, x) : Infinity
  return most === Infinity ? whole : Math.min(whole, survival(law, x) * Math.max(0, most - x))
}

/**
 * The mean time by which a draw is shorter than the shortest that the draws reach, x.
 * It is E[max(0, x − X)] = x − E[X] + E[max(0, X − x)].
 */
export function meanShortfall(law: Law, draws: number, level: number): number {
  const shortest = quantile(law, missedShare(draws, level))
  if (!Number.isFinite(mean(law))) return cdf(law, shortest) * shortest
  return Math.max(0, shortest - mean(law) + meanExcess(law, shortest))
}

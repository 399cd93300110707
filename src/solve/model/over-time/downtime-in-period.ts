/** The distribution of the downtime in a period, on a grid (Takács 1957). */
import { exp, log } from '../../../base/numerics/index.js'

/** The outages of a period. Index k stands for more than k cells of downtime. */
export interface OutageCounts {
  /** The mean number of outages that begin in the period and are so long. */
  readonly longer: Float64Array
  /** The chance that the period begins in an outage with so much left. */
  readonly left: Float64Array
}

/** Chances are scaled down when one passes this power of two. */
const HUGE = 0x1_0000_0000 * 0x1_0000_0000

/**
 * For each k, the chance of at most k cells of downtime from a Poisson number of outages. With mₖ as the mean number of
 * outages of k cells, the chances pₙ of exactly n cells follow from Panjer's recursion (1981):
 *
 *     p₀ = exp(−Σ mₖ)        pₙ = (1 / n) Σ k mₖ pₙ₋ₖ
 *
 * The factor p₀ is kept as an exponent, because it underflows where outages are many.
 */
export function chancesUpTo(longer: Float64Array): Float64Array {
  const weights = longer.map((rest, k) => (k === 0 ? 0 : k * Math.max(0, longer[k - 1] - rest)))
  const longest = weights.findLastIndex(weight => weight > 0)
  const chances = new Float64Array(longer.length).fill(1, 0, 1)
  let exponent = -longer[0]
  for (let n = 1; n < chances.length; n++) {
    let total = 0
    for (let k = Math.min(n, longest); k > 0; k--) total += weights[k] * chances[n - k]
    chances[n] = total / n
    for (; chances[n] > HUGE; exponent += log(HUGE)) for (let k = 0; k <= n; k++) chances[k] /= HUGE
  }
  let total = 0
  return chances.map(chance => Math.min(1, exp(exponent + log((total += chance)))))
}

/**
 * The chance of more than c = `cells` cells of downtime, with the outage in which the period may begin. With rₖ as the chance
 * that k cells of that one are left, and F as `upTo`, it is the sum of rₖ (1 − F(c − k)), where F is 0 below 0.
 */
export function chanceAbove(upTo: Float64Array, left: Float64Array, cells: number): number {
  let chance = (1 - left[0]) * (1 - upTo[cells]) + left[cells]
  for (let k = 1; k <= cells; k++) chance += Math.max(0, left[k - 1] - left[k]) * (1 - upTo[cells - k])
  return Math.min(1, Math.max(0, chance))
}

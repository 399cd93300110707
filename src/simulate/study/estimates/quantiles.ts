/**
 * Quantiles of the values of all trials together, with distribution-free intervals. For histograms, the ends are two
 * order statistics. Values of one trial may be correlated, so `quantileRanks` chooses the ranks for an effective sample
 * size, which it derives from the influence of each trial.
 *
 * A trial with n values, k of them up to the quantile, has the influence (k - s n) / N. N is the number of values in
 * all trials, and s the share of them up to the quantile.
 */
import {
  bucketAround,
  countUpTo,
  emptyHistogram,
  type Histogram,
  histogramQuantile,
  lengthQuantile,
  mergeHistogram,
  quantileRanks,
} from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { binnedQuantile } from './binned-lengths.js'
import { asLengths, type Durations, isBinned, numberOf, pooled, quantilesOf } from './durations.js'
import { inGroups } from './groups.js'
import { exactly } from './trials.js'

/** A quantile of the values in all trials, in order. The maximum has no interval. */
export function quantileOf(trials: readonly Durations[], p: number, level: number): Estimate | null {
  const all = pooled(trials)
  const count = numberOf(all)
  if (count === 0) return null
  if (p >= 1) return exactly(quantilesOf(all, [1])[0], level, `largest of ${count}`)
  if (trials.every(isBinned)) return binnedQuantile(trials, p, level)
  return lengthQuantile(inGroups(trials.map(asLengths)), p, level)
}

/**
 * A quantile of the values in histograms of the trials, between two values that occurred. Null if fewer than two trials
 * have values, or if there are too few for a bound.
 */
export function histogramEstimate(histograms: readonly Histogram[], p: number, level: number): Estimate | null {
  const merged = mergedHistogram(histograms)
  const { count } = merged
  if (count === 0) return null
  const value = histogramQuantile(merged, p)
  if (p >= 1) return exactly(value, level, `largest of ${count}`)
  const seen = histograms.filter(h => h.count > 0)
  if (seen.length < 2) return null
  const share = countUpTo(merged, value) / count
  const influences = seen.map(h => (countUpTo(h, value) - share * h.count) / count)
  const { low, high } = quantileRanks(p, count, influences, level)
  if (high > count) return null
  const at = (rank: number) => bucketAround(merged, histogramQuantile(merged, rank / count))
  const method = `ranks ${low} and ${high} of ${count} in ${seen.length} trials`
  return { value, low: low < 1 ? 0 : at(low).low, high: at(high).high, level, method }
}

export function mergedHistogram(histograms: readonly Histogram[]): Histogram {
  const merged = emptyHistogram()
  for (const histogram of histograms) mergeHistogram(merged, histogram)
  return merged
}

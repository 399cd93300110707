/**
 * Quantiles of the time from the start of an outage to its page. The interval lies between two order statistics, with
 * ranks that allow for correlation within a trial, as in `quantiles.ts`. Outages without a page rank above all others,
 * so a quantile or an end whose rank falls among them is infinite.
 */
import { sum } from '../../../base/numerics/index.js'
import { bucketAround, countUpTo, histogramQuantile, quantileRanks } from '../../../base/statistics/index.js'
import { type Estimate, INFINITE_LATENCY } from '../../../results/index.js'
import { jitterOf, type Pager } from '../../../scenario/index.js'
import type { DetectionSummary } from '../../tallies/index.js'
import { mergedHistogram } from './quantiles.js'

/**
 * The p-quantile of the time until a page; null if too little was seen. An outage that might still have paged when its
 * trial ended is left out of the estimate and the lower end, and counts as never paged for the upper end.
 */
export function pageDelay(
  pager: Pager,
  trials: readonly DetectionSummary[],
  p: number,
  level: number,
): Estimate | null {
  const known = quantileWith(trials, t => t.undetected, p, level)
  if (known === null) return null
  const { high } = trials.some(({ open }) => open > 0)
    ? quantileWith(trials, t => t.undetected + t.open, p, level)!
    : known
  return {
    ...known,
    high: high < INFINITE_LATENCY || p >= 1 ? high : highByIncidents(pager, trials, p, level),
  }
}

/**
 * An upper end for when the ranks over trials give none. Regular faults meet scrapes and evaluations in the same phase
 * throughout a trial, so a few trials cannot bound a high quantile. But another phase delays a page by at most
 * `jitterOf(pager)`, unless the page was a close call. So if no page was missed or a close call, and the outages would
 * bound the quantile as independent values, the bound is the longest delay plus that jitter.
 */
function highByIncidents(pager: Pager, trials: readonly DetectionSummary[], p: number, level: number): number {
  const paged = mergedHistogram(trials.map(t => t.detection))
  if (trials.some(t => t.undetected + t.paging!.closeCalls > 0)) return INFINITE_LATENCY
  const { high } = quantileRanks(p, paged.count + sum(trials.map(t => t.open)), [], level)
  return high > paged.count ? INFINITE_LATENCY : paged.max + jitterOf(pager)
}

function quantileWith(
  trials: readonly DetectionSummary[],
  unpagedOf: (trial: DetectionSummary) => number,
  p: number,
  level: number,
): Estimate | null {
  const paged = mergedHistogram(trials.map(t => t.detection))
  const sizeOf = (t: DetectionSummary): number => t.detection.count + unpagedOf(t)
  const seen = trials.filter(t => sizeOf(t) > 0)
  const count = seen.reduce((sum, t) => sum + sizeOf(t), 0)
  if (count === 0 || (p < 1 && seen.length < 2)) return null
  const valueAt = (rank: number): number =>
    rank > paged.count ? INFINITE_LATENCY : histogramQuantile(paged, Math.max(0, rank - 0.5) / paged.count)
  const value = valueAt(Math.ceil(p * count - 1e-9))
  if (p >= 1) return { value, low: value, high: value, level, method: `largest of ${count}` }
  const share = countUpTo(paged, value) / count
  const influences = seen.map(t => (countUpTo(t.detection, value) - share * sizeOf(t)) / count)
  const { low, high } = quantileRanks(p, count, influences, level)
  const endAt = (rank: number, end: 'low' | 'high'): number =>
    rank > paged.count ? INFINITE_LATENCY : bucketAround(paged, valueAt(rank))[end]
  const method = `ranks ${low} and ${high} of ${count} in ${seen.length} trials`
  return { value, low: low < 1 ? 0 : endAt(low, 'low'), high: endAt(high, 'high'), level, method }
}

/** How far a gap can move a metric. Only the worse end of the bounds moves, so a missed target stays missed. */
import { log10, pow } from '../../../base/numerics/index.js'
import { DAY, MINUTE } from '../../../base/units/index.js'
import { isAbout, isOfWorkload, largestValueOf, type MetricBounds, traitsOf } from '../../../results/index.js'
import {
  countedShare,
  type Measure,
  peakFactor,
  type Scenario,
  serviceWithHours,
  yearCountedBy,
} from '../../../scenario/index.js'
import type { Gap, Waits } from './gap.js'

type Bound = Pick<Gap, 'share' | 'waits' | 'worst'>

/** Below this share of failures, a metric that is not itself a share is taken not to change. It is a heuristic. */
export const SLIGHT_SHARE = 1e-6

/** The bounds of a metric if a further share of the time or of the requests may fail; null if that bounds nothing. */
export function withFailedShare(
  scenario: Scenario,
  measure: Measure,
  { low, high }: MetricBounds,
  ofAllTime: number,
): MetricBounds | null {
  // All of it may fall within the hours of a service.
  const share = ofAllTime / countedShare(scenario.services[serviceWithHours(scenario, measure)])
  return withCountedShare(scenario, measure, { low, high }, share) ?? (share < SLIGHT_SHARE ? { low, high } : null)
}

function withCountedShare(
  scenario: Scenario,
  measure: Measure,
  { low, high }: MetricBounds,
  share: number,
): MetricBounds | null {
  const { metric } = measure
  if (metric === 'availability' || metric === 'request-availability' || isAbout(metric, 'partial'))
    return { low, high: Math.min(1, high + share) }
  if (metric === 'downtime') return { low, high: high + share * yearCountedBy(scenario, measure) }
  if (metric === 'nines') return { low: Math.max(0, -log10(pow(10, -low) + share)), high }
  return metric === 'goodput' ? { low: low * Math.max(0, 1 - share), high } : null
}

const LONGEST_PERIOD = { minute: MINUTE, month: 31 * DAY, year: 366 * DAY }

/** The same for the metrics that count outages or measure their lengths; null for any other. */
function withWaits(scenario: Scenario, measure: Measure, bounds: MetricBounds, waits: Waits): MetricBounds | null {
  const { low, high } = bounds
  const { metric, minLength = 0 } = measure
  const { counts, unit } = traitsOf(metric)
  const year = yearCountedBy(scenario, measure)
  // Each wait may spoil every period that it reaches into.
  if (counts !== undefined) return { low, high: Math.min(1, high + waits.rate * (waits.mean + LONGEST_PERIOD[counts])) }
  const isNew = waits.lengthens ? minLength > 0 : minLength <= waits.longest
  const rate = isNew ? waits.rate : 0
  if (metric === 'outages') return { low, high: high + rate * year }
  if (metric === 'reliability') return { low: Math.max(0, low - rate * (measure.period ?? year)), high }
  // Rates of outages add, and the mean time up is the inverse of their rate.
  if (metric === 'mean-up' || metric === 'first-outage') return { low: 1 / (1 / low + rate), high }
  if (metric === 'two-at-once' || metric === 'time-to-decide') return bounds
  const isLength = unit === 'duration' && isAbout(metric, 'outages', 'leader')
  return isLength ? { low, high: waits.lengthens ? high + waits.longest : Math.max(high, waits.longest) } : null
}

/** The share of the time or of the requests that a gap can fail; 1 without a bound. */
export const shareOfGap = ({ share, waits }: Bound): number =>
  Math.min(1, waits === undefined ? (share ?? 1) : waits.rate * waits.mean)

export const isBounded = ({ share, waits }: Bound): boolean => (share ?? waits) !== undefined

/** What keeps to certain hours may fall within those of the service, and meet the peak of a load. */
function asMetBy(scenario: Scenario, measure: Measure, gap: Bound): Bound {
  if (gap.waits?.mayKeepHours === undefined) return gap
  const hours = countedShare(scenario.services[serviceWithHours(scenario, measure)])
  const factor = (isOfWorkload(measure) ? peakFactor(scenario) : 1) / hours
  return { ...gap, waits: { ...gap.waits, rate: factor * gap.waits.rate } }
}

/** @param slowerBy the upper end of a latency if a further share of the requests is slower than all others */
export function withGaps(
  scenario: Scenario,
  measure: Measure,
  bounds: MetricBounds,
  all: readonly Bound[],
  slowerBy?: (share: number) => number,
): MetricBounds {
  if (all.length === 0) return bounds
  const { higherIsBetter } = traitsOf(measure.metric)
  const unbounded = higherIsBetter
    ? { low: 0, high: bounds.high }
    : { low: bounds.low, high: largestValueOf(measure.metric) }
  const gaps = all.filter(({ worst }) => worst === undefined).map(gap => asMetBy(scenario, measure, gap))
  if (!gaps.every(isBounded)) return unbounded
  if (slowerBy !== undefined && isAbout(measure.metric, 'latency'))
    return { low: bounds.low, high: slowerBy(gaps.reduce((all, gap) => all + shareOfGap(gap), 0)) }
  const { low, high } = gaps.reduce((before, gap): MetricBounds => {
    const { waits } = gap
    // The rate of waits is already that of the hours which count.
    const byWaits =
      waits &&
      (withCountedShare(scenario, measure, before, shareOfGap(gap)) ?? withWaits(scenario, measure, before, waits))
    return byWaits ?? withFailedShare(scenario, measure, before, shareOfGap(gap)) ?? unbounded
  }, bounds)
  // A worst case has the other gaps in it, so it is not added to them.
  const worst = all.flatMap(gap => gap.worst ?? [])
  return higherIsBetter
    ? { low: Math.min(low, ...worst.map(one => one.low)), high }
    : { low, high: Math.max(high, ...worst.map(one => one.high)) }
}

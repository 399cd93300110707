/** The years of a long record, and whether its downtime has a trend. */
import { sum } from '../../../base/numerics/index.js'
import type { RecordedMonth, RecordedYear, Trend } from '../../../results/index.js'

const MONTHS = 12
/** Chance alone exceeds this standard score in one record of twenty. */
const SIGNIFICANT = 1.96

/** Twelve months each, counted back from the end, so that the forecast continues them. None under two years. */
export function yearsIn(months: readonly RecordedMonth[]): RecordedYear[] {
  if (months.length < 2 * MONTHS) return []
  const years: RecordedYear[] = []
  for (let end = months.length; end > 0; end -= MONTHS) {
    const own = months.slice(Math.max(0, end - MONTHS), end)
    const total = (key: 'known' | 'downtime' | 'incidents' | 'serviceTime'): number => sum(own.map(one => one[key]))
    years.unshift({
      first: own[0].name,
      last: own[own.length - 1].name,
      known: total('known'),
      downtime: total('downtime'),
      incidents: total('incidents'),
      partial: own.length < MONTHS || total('known') < total('serviceTime'),
    })
  }
  return years
}

/**
 * The test of Mann and Kendall on the unavailability of the months. It uses only their order, so one long outage makes no
 * trend. Among n months without a trend, the later month of a pair is as often worse as better. The surplus S of worse
 * ones then has the variance (n(n − 1)(2n + 5) − Σ t(t − 1)(2t + 5)) / 18, where each t counts months with equal values.
 *
 * Null under two years. Months that are mostly unknown are left out.
 */
export function trendIn(months: readonly RecordedMonth[]): Trend | null {
  if (months.length < 2 * MONTHS) return null
  const values = months.filter(one => one.known > one.serviceTime / 2).map(({ downtime, known }) => downtime / known)
  let surplus = 0
  for (const [i, later] of values.entries()) for (let j = 0; j < i; j++) surplus += Math.sign(later - values[j])
  const term = (n: number): number => n * (n - 1) * (2 * n + 5)
  const ties = [...Map.groupBy(values, value => value).values()]
  const variance = (term(values.length) - sum(ties.map(equal => term(equal.length)))) / 18
  // One is taken off because S is a whole number.
  if (Math.abs(surplus) - 1 <= SIGNIFICANT * Math.sqrt(variance)) return 'none'
  return surplus > 0 ? 'rising' : 'falling'
}

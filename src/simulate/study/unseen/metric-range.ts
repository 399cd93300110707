/**
 * Widens the interval that trials gave for a metric by the worst effect of the causes that they lack. A sum grows by a
 * union bound (`ofSum`), a mean is recomputed as a ratio (`ofMean`), and a quantile is read at shifted ranks
 * (`ofValues`). A cause has the rate λ and takes the share u of the time. Its growth g is the part of it that the
 * horizon cuts off, divided by the part that trials have.
 */
import { sum } from '../../../base/numerics/index.js'
import { YEAR } from '../../../base/units/index.js'
import type { Mean, Sum, UnseenFaults, Values } from './changes.js'
import { isRare, type MissedCause } from './missed.js'

export interface MetricRange {
  readonly low: number
  readonly high: number
}

/** What trials showed of a metric. */
export interface SeenMetric extends MetricRange {
  readonly value: number
  readonly trials: number
  /** Whether the range is an interval that allows for single events which did not occur, as a binomial one does. */
  readonly counted: boolean
  /** Mean number of outages or failovers in a trial. */
  events(): number
  /** The same for another quantile; null if too little was seen. */
  at(quantile: number): MetricRange | null
}

/**
 * The range of a metric with causes that the trials lack.
 *
 * A cause that the horizon cuts off in part has a second bound if trials show the rest of it often enough. At worst it
 * caused everything that they measured, and the measured figure then grows as the cause does. The tighter bound counts.
 *
 * For example, trials show a downtime of at most 0.01%. They have a fault for 1% of the time, and the long run has it
 * for 2%, so its growth is 1. By its share the downtime is at most 1.01%, but by its growth at most 0.02%.
 */
export function rangeWith(unseen: UnseenFaults, missed: readonly MissedCause[], seen: SeenMetric): MetricRange {
  const growingCauses = missed.filter(cause => cause.cutOff && !isRare(cause, seen.trials))
  const byRates = rangeBy(unseen, missed, 0, seen)
  if (growingCauses.length === 0) return byRates
  const growth = growingCauses.reduce((most, cause) => Math.max(most, cause.growth), 0)
  const others = missed.filter(cause => !growingCauses.includes(cause))
  const byGrowth = rangeBy(unseen, others, growth, seen)
  return { low: Math.max(byRates.low, byGrowth.low), high: Math.min(byRates.high, byGrowth.high) }
}

function rangeBy(unseen: UnseenFaults, missed: readonly MissedCause[], growth: number, seen: SeenMetric): MetricRange {
  const { form } = unseen
  const { low, high } =
    form.kind === 'sum'
      ? ofSum(unseen, form, missed, growth, seen)
      : form.kind === 'mean'
        ? ofMean(unseen, form, missed, growth, seen)
        : ofValues(unseen, form, missed, growth, seen)
  return { low: Math.max(0, Math.min(seen.low, low)), high: Math.max(seen.high, high) }
}

/** Outages by formula come one at a time, so an interval on their number allows for those that did not occur. */
const isSingle = (cause: MissedCause, { counted }: SeenMetric): boolean => counted && cause.exact && !cause.cutOff

/**
 * The range of a metric to which each cause adds an amount, such as its share of the time. With g as the growth, and
 * `ideal` as the value without faults:
 *
 *     high = seen high + g × (seen high − ideal) + Σ amounts
 *
 * The lower end moves likewise, by the negative amounts. Adding the causes up gives a bound, because their overlaps are
 * counted twice. For example, an upper end of 0.010% and two unseen causes of 0.002% each give 0.014%.
 */
function ofSum(
  { target }: UnseenFaults,
  form: Sum,
  missed: readonly MissedCause[],
  growth: number,
  seen: SeenMetric,
): MetricRange {
  const ideal = form.ideal?.(target) ?? 0
  let low = seen.low - growth * Math.max(0, ideal - seen.low)
  let high = seen.high + growth * Math.max(0, seen.high - ideal)
  let singleEvents = 0
  for (const cause of missed) {
    // A period that a rare fault breaks is one of a binomial count. Only a fault that breaks several adds to that.
    const amount = form.counts === 'periods' && seen.counted && !cause.cutOff ? cause.share : form.adds(cause, target)
    if (form.counts === 'events' && isSingle(cause, seen)) singleEvents += amount
    else high += Math.max(0, amount)
    low -= form.eitherWay === true ? amount : Math.max(0, -amount)
  }
  // The interval does not allow for single events if all trials had the same number, as scheduled faults give.
  return { low, high: high + Math.max(0, seen.value + singleEvents - seen.high) }
}

/**
 * The true number of the outages that trials saw is taken to be at least their count less this many standard deviations
 * of a Poisson count. That would be zero or less for up to four outages, so at least the count divided by
 * `MOST_COUNT_ERROR` is kept. This floor is a heuristic: a margin without derivation.
 */
const COUNT_DEVIATIONS = 2
const MOST_COUNT_ERROR = 4

/**
 * The range of a mean time. Unseen causes have the rates λᵢ and the shares uᵢ.
 *
 * The mean time up is the share of time up divided by the rate of outages. So its lower end is
 * (1 − Σ uᵢ) / (1 / seen low + Σ λᵢ). For example, a seen 100 h and a cause of 1 h in 1,000 h give
 * 0.999 / 0.011 = 90.8 h.
 *
 * The mean outage is the share of time down divided by the rate of outages. With ν as the lowest plausible rate of the
 * seen outages, its upper end is (ν × seen high + Σ uᵢ) / (ν + Σ λᵢ), over the causes with longer outages. For example,
 * outages of 1 min at ν = 10 a year and a cause of 600 min at 0.1 a year give 70 / 10.1 = 6.9 min. The lower end is
 * found in the same way from the causes with shorter outages.
 */
function ofMean(
  { target }: UnseenFaults,
  { of }: Mean,
  weightedCauses: readonly MissedCause[],
  growth: number,
  seen: SeenMetric,
): MetricRange {
  // The length of a partial outage is its time on the clock.
  const missed = weightedCauses.map(cause => ({ ...cause, share: cause.share / (cause.failing ?? 1) }))
  const total = (causes: readonly MissedCause[], pick: (cause: MissedCause) => number): number => sum(causes.map(pick))
  const eventRateOf = (cause: MissedCause): number => cause.rate * cause.events
  if (of === 'up') {
    const singleRate = total(missed, cause => (isSingle(cause, seen) ? cause.rate : 0))
    const highestRate = Math.max(1 / seen.low, 1 / seen.value + singleRate) + total(missed, eventRateOf) - singleRate
    return { low: (1 - total(missed, cause => cause.share)) / highestRate / (1 + growth), high: seen.high }
  }
  // The fewer the seen outages, the more the unseen ones weigh.
  const count = seen.events() * seen.trials
  const leastCount = Math.max(count - COUNT_DEVIATIONS * Math.sqrt(count), count / MOST_COUNT_ERROR)
  const seenRate = leastCount / seen.trials / target.scenario.horizon
  // A cause without a formula may give one long outage, or many of no length.
  const longCauses = missed.filter(cause => cause.share > cause.rate * seen.high)
  const shortCauses = missed.filter(cause => !cause.exact || cause.share < cause.rate * seen.low)
  const leastShare = seenRate * seen.low + total(shortCauses, cause => (cause.exact ? cause.share : 0))
  const mostShare = seenRate * seen.high + total(longCauses, cause => cause.share)
  const low = leastShare / (seenRate + total(shortCauses, eventRateOf))
  const high = mostShare / (seenRate + total(longCauses, cause => cause.rate))
  return { low: low / (1 + growth), high: high * (1 + growth) }
}

/** Any outage occurs at some time. By convention, one that is rarer than this does not count for a maximum. */
const NEGLIGIBLE_RATE = 1 / (10_000 * YEAR)

const longestOf = ({ target }: UnseenFaults, form: Values, cause: MissedCause): number =>
  Math.max(cause.rate, cause.share / cause.longest) >= NEGLIGIBLE_RATE ? form.largest(cause, target) : 0

/** The number of values that a cause adds in a microsecond. One that is cut short adds the values that it completes. */
const valuesOf = ({ rate, share, longest, events, cutOff }: MissedCause): number =>
  events * (cutOff && longest > 0 ? Math.max(rate, share / longest) : rate)

/**
 * The range of the p-quantile, if a share w of all values is unseen and may lie anywhere. If all of those are small,
 * the quantile is the seen one at (p − w) / (1 − w). If all are large, it is the seen one at p / (1 − w). A growth g
 * divides the share of values outside each end by 1 + g.
 *
 * For example, with p = 0.99 and w = 0.005, the p99 lies between the seen quantiles at 0.98995 and 0.99497. From
 * w = 0.01 on, the upper end is the largest value that was seen or that a cause can give.
 */
function ofValues(
  unseen: UnseenFaults,
  form: Values,
  missed: readonly MissedCause[],
  growth: number,
  seen: SeenMetric,
): MetricRange {
  const { target, quantile: p } = unseen
  const maximumOf = (pick: (cause: MissedCause) => number): number => missed.reduce((a, b) => Math.max(a, pick(b)), 0)
  if (p === 1) return { low: seen.low, high: maximumOf(cause => longestOf(unseen, form, cause)) }
  const unseenShare = shareOfUnseenValues(target, form, missed, seen)
  if (unseenShare === 0 && growth === 0) return seen
  const improving = missed.map(cause => ({ ...cause, share: cause.overlap ?? cause.share }))
  const smallShare = form.share === undefined ? unseenShare : shareOfUnseenValues(target, form, improving, seen)
  const lowRank = (p - smallShare) / (1 - smallShare) / (1 + growth)
  const highRank = 1 - (1 - p / (1 - unseenShare)) / (1 + growth)
  const largestValue = (): number =>
    Math.max(
      seen.at(1)?.high ?? 0,
      maximumOf(cause => form.largest(cause, target)),
    )
  return {
    low: (lowRank > 0 ? seen.at(lowRank)?.low : 0) ?? 0,
    high: (highRank < 1 ? seen.at(highRank)?.high : null) ?? largestValue(),
  }
}

function shareOfUnseenValues(
  target: UnseenFaults['target'],
  { share }: Values,
  missed: readonly MissedCause[],
  seen: SeenMetric,
): number {
  if (share !== undefined) return Math.min(1, sum(missed.map(cause => share(cause, target))))
  // An interval from ranks holds for any mixture of single lengths, whatever the rates of its parts.
  const isInInterval = (cause: MissedCause): boolean => seen.counted && !cause.cutOff && cause.events === 1
  const unseenRate = sum(missed.map(cause => (isInInterval(cause) ? 0 : valuesOf(cause))))
  return unseenRate === 0 ? 0 : unseenRate / (unseenRate + seen.events() / target.scenario.horizon)
}

/** The size of a cause's effect on a metric, for comparison with other causes. */
function weighCause(unseen: UnseenFaults, cause: MissedCause): number {
  const { form, target, quantile } = unseen
  if (form.kind === 'sum') return Math.abs(form.adds(cause, target))
  if (form.kind === 'mean') return form.of === 'up' ? cause.rate * cause.events : cause.share
  if (quantile === 1) return longestOf(unseen, form, cause)
  return form.share?.(cause, target) ?? valuesOf(cause)
}

export const chooseLargestCause = (unseen: UnseenFaults, causes: readonly MissedCause[]): MissedCause =>
  causes.reduce((most, cause) => (weighCause(unseen, cause) > weighCause(unseen, most) ? cause : most))

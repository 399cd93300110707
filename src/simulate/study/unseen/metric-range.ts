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
 * is behind everything that they measured, and that grows as the cause does. The tighter bound counts.
 */
export function rangeWith(unseen: UnseenFaults, missed: readonly MissedCause[], seen: SeenMetric): MetricRange {
  const known = missed.filter(cause => cause.cutOff && !isRare(cause, seen.trials))
  const byRates = rangeBy(unseen, missed, 0, seen)
  if (known.length === 0) return byRates
  const growth = known.reduce((most, cause) => Math.max(most, cause.growth), 0)
  const others = missed.filter(cause => !known.includes(cause))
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
  let single = 0
  for (const cause of missed) {
    // A period that a rare fault breaks is one of a binomial count. Only a fault that breaks several adds to that.
    const amount = form.counts === 'periods' && seen.counted && !cause.cutOff ? cause.share : form.adds(cause, target)
    if (form.counts === 'events' && isSingle(cause, seen)) single += amount
    else high += Math.max(0, amount)
    low -= form.eitherWay === true ? amount : Math.max(0, -amount)
  }
  // The interval does not allow for them where all trials had the same number, as scheduled faults give.
  return { low, high: high + Math.max(0, seen.value + single - seen.high) }
}

function ofMean(
  { target }: UnseenFaults,
  { of }: Mean,
  weighted: readonly MissedCause[],
  growth: number,
  seen: SeenMetric,
): MetricRange {
  // The length of a partial outage is its time on the clock.
  const missed = weighted.map(cause => ({ ...cause, share: cause.share / (cause.failing ?? 1) }))
  const total = (causes: readonly MissedCause[], pick: (cause: MissedCause) => number): number => sum(causes.map(pick))
  const events = (cause: MissedCause): number => cause.rate * cause.events
  if (of === 'up') {
    const single = total(missed, cause => (isSingle(cause, seen) ? cause.rate : 0))
    const rate = Math.max(1 / seen.low, 1 / seen.value + single) + total(missed, events) - single
    return { low: (1 - total(missed, cause => cause.share)) / rate / (1 + growth), high: seen.high }
  }
  // The fewer the other outages, the more these weigh. Their number is uncertain by two standard deviations.
  const count = seen.events() * seen.trials
  const rate = Math.max(count - 2 * Math.sqrt(count), count / 4) / seen.trials / target.scenario.horizon
  // A cause without a formula may give one long outage, or many of no length.
  const longer = missed.filter(cause => cause.share > cause.rate * seen.high)
  const shorter = missed.filter(cause => !cause.exact || cause.share < cause.rate * seen.low)
  const low = (rate * seen.low + total(shorter, one => (one.exact ? one.share : 0))) / (rate + total(shorter, events))
  const high = (rate * seen.high + total(longer, one => one.share)) / (rate + total(longer, one => one.rate))
  return { low: low / (1 + growth), high: high * (1 + growth) }
}

/** Any outage occurs at some time. One that is rarer than this does not count for a maximum. */
const NEVER = 1 / (10_000 * YEAR)

const longestOf = ({ target }: UnseenFaults, form: Values, cause: MissedCause): number =>
  Math.max(cause.rate, cause.share / cause.longest) >= NEVER ? form.largest(cause, target) : 0

/** The number of values that a cause adds in a microsecond. One that is cut short adds the values that it completes. */
const valuesOf = ({ rate, share, longest, events, cutOff }: MissedCause): number =>
  events * (cutOff && longest > 0 ? Math.max(rate, share / longest) : rate)

/** If a share w of all values may be anywhere, the p-quantile lies between those at (p − w) / (1 − w) and p / (1 − w). */
function ofValues(
  unseen: UnseenFaults,
  form: Values,
  missed: readonly MissedCause[],
  growth: number,
  seen: SeenMetric,
): MetricRange {
  const { target, quantile: p } = unseen
  const most = (pick: (cause: MissedCause) => number): number => missed.reduce((a, b) => Math.max(a, pick(b)), 0)
  if (p === 1) return { low: seen.low, high: most(cause => longestOf(unseen, form, cause)) }
  const { share } = form
  // Ranks hold for any mixture of single lengths, whatever the rates of its parts.
  const added = sum(missed.map(cause => (seen.counted && !cause.cutOff && cause.events === 1 ? 0 : valuesOf(cause))))
  const w =
    share !== undefined
      ? Math.min(1, sum(missed.map(cause => share(cause, target))))
      : added && added / (added + seen.events() / target.scenario.horizon)
  if (w === 0 && growth === 0) return seen
  const below = (p - w) / (1 - w) / (1 + growth)
  const above = 1 - (1 - p / (1 - w)) / (1 + growth)
  const largest = (): number =>
    Math.max(
      seen.at(1)?.high ?? 0,
      most(cause => form.largest(cause, target)),
    )
  return {
    low: (below > 0 ? seen.at(below)?.low : 0) ?? 0,
    high: (above < 1 ? seen.at(above)?.high : null) ?? largest(),
  }
}

/** The size of a cause's effect on a metric, for comparison with other causes. */
function weightOf(unseen: UnseenFaults, cause: MissedCause): number {
  const { form, target, quantile } = unseen
  if (form.kind === 'sum') return Math.abs(form.adds(cause, target))
  if (form.kind === 'mean') return form.of === 'up' ? cause.rate * cause.events : cause.share
  if (quantile === 1) return longestOf(unseen, form, cause)
  return form.share?.(cause, target) ?? valuesOf(cause)
}

export const largestOf = (unseen: UnseenFaults, causes: readonly MissedCause[]): MissedCause =>
  causes.reduce((most, cause) => (weightOf(unseen, cause) > weightOf(unseen, most) ? cause : most))

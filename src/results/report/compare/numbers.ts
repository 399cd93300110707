import { DAY, formatAvailability, formatDuration, nines, YEAR } from '../../../base/units/index.js'
import {
  type ComparedMetric,
  type CompareResult,
  type Estimate,
  type ExpectationResult,
  INFINITE_LATENCY,
  type InfluenceResult,
  isAbout,
  isShownAsDowntime,
  ROUGH,
  traitsOf,
} from '../../index.js'
import { toSecondOrMinute } from '../format/duration-text.js'
import { money } from '../format/money.js'
import {
  atLeast,
  availabilityInterval,
  duration,
  durationInterval,
  durationValue,
  grouped,
  numberInterval,
  shareInterval,
  uncertaintyOf,
  withInterval,
} from '../format/numbers.js'
import { decimalsFor, percentWithDigits, shareText } from '../format/percent-text.js'

type Metric = Pick<ComparedMetric, 'metric' | 'unit'>

export const AVAILABILITY = { metric: 'availability', unit: 'unavailability' } as const

/** The deciding metric, with the one period in which its report states downtime. */
export interface ShownMetric extends ComparedMetric {
  /** `a month`, `a year` or `in 2h` */
  readonly period: string
  /** Present if the period is the horizon, and not a month or a year. */
  readonly isOfHorizon?: true
  readonly length: number
}

/** Beside another metric, such as the cost, a report states the downtime of the main service. */
function withHoursOfService(result: CompareResult | InfluenceResult): ComparedMetric {
  const { by } = result
  const hours = 'serviceHours' in result ? result.serviceHours : undefined
  if (hours === undefined || by.hours !== undefined || isAbout(by.metric, 'uptime')) return by
  return { ...by, hours, month: by.month * hours.share, year: (by.year ?? YEAR) * hours.share }
}

/** The metric `downtime` and its thresholds are those of a year. A report that has one states all downtime so. */
export function shownMetric(result: CompareResult | InfluenceResult): ShownMetric {
  const by = withHoursOfService(result)
  const targets = 'variants' in result ? [...result.expectations, ...result.variants.flatMap(v => v.targets ?? [])] : []
  if ([by, ...targets].some(({ metric }) => metric === 'downtime'))
    return { ...by, period: 'a year', length: by.year ?? YEAR }
  // Faults that a script plays in an hour do not come every hour of a month.
  return by.horizon !== undefined && by.horizon < DAY
    ? { ...by, period: `in ${formatDuration(by.horizon)}`, length: by.hours?.inTrial ?? by.horizon, isOfHorizon: true }
    : { ...by, period: 'a month', length: by.month }
}

export const withDigits = (x: number, digits: number): string =>
  x === 0 ? '0' : grouped(x.toFixed(decimalsFor(x, digits)))

/** Stands for a percentile that falls among the failed requests. */
export const NO_LATENCY = 'no response'

/** Whether a value is finite. A latency is not if it is that of a failed request. */
export const isBounded = (value: number): boolean => Math.abs(value) < INFINITE_LATENCY

/** `plus` is the sign of a positive difference. It is empty for a plain duration. */
function endText(us: number, plus: string): string {
  if (us < 0) return `-${isBounded(us) ? duration(-us) : 'unbounded'}`
  if (isBounded(us)) return (us > 0 ? plus : '') + duration(Math.abs(us))
  return plus === '' ? NO_LATENCY : 'unbounded'
}

/** An interval of durations with an infinite end. */
function openText({ low, value, high, level }: Estimate, plus: string): string {
  const [from, middle, to] = [low, value, high].map(us => endText(us, plus))
  return low === high ? middle : withInterval(middle, from, to, level)
}

/** A value of the metric without its interval. `digits` are those of an unavailability or a share. */
export function valueText(value: number | undefined, { metric, unit }: Metric, digits = 3): string {
  if (value === undefined) return 'no data'
  if (metric === 'cost') return money(value)
  if (unit === 'unavailability')
    return value === 0 ? '100%' : formatAvailability(value, decimalsFor(100 * value, digits))
  if (unit === 'duration') return isBounded(value) ? duration(value, digits) : NO_LATENCY
  if (metric === 'imbalance') return withDigits(value, digits)
  if (metric === 'reliability' && value > 0.999 && value < 1)
    return valueText(1 - value, { metric, unit: 'unavailability' }, digits)
  return unit === 'share' ? percentWithDigits(value, digits) : withDigits(value, digits + 1)
}

const exponentOf = (x: number): number => Number(x.toExponential().split('e')[1])

/** The significant digits of an estimate down to the first uncertain one, and at most `most`. */
function knownDigits(estimate: Estimate, most = 3): number {
  const open = uncertaintyOf(estimate)
  return open === 0 || estimate.value === 0
    ? most
    : Math.min(most, Math.max(1, 1 + exponentOf(estimate.value) - exponentOf(open)))
}

/** The value of an estimate, rounded to the digits that are known. */
export const knownValue = (estimate: Estimate): number => Number(estimate.value.toPrecision(knownDigits(estimate)))

export const isRough = (estimate: Estimate | null): boolean =>
  estimate !== null &&
  estimate.value > 0 &&
  isBounded(estimate.high) &&
  estimate.high - estimate.low > 2 * ROUGH * estimate.value

/** The variants of a comparison have one unit, the percentage, unless it has more than twelve nines. */
const isInNines = ({ low, value }: Estimate, { unit }: Metric): boolean =>
  unit === 'unavailability' && low > 0 && value < 1e-12

const ninesText = (unavailability: number): string => (Math.floor(10 * nines(unavailability) + 1e-9) / 10).toFixed(1)

/** An estimate without its interval, with the digits that are known. A simulation without an outage gives a bound, never 100%. */
export function pointText(estimate: Estimate | null, metric: Metric): string {
  if (estimate === null) return 'no data'
  const { low, value, high } = estimate
  if (metric.unit === 'unavailability' && value === 0 && high > 0) return `≥ ${atLeast(high)}`
  if (isInNines(estimate, metric)) return `${ninesText(value)} nines`
  // With six nines, a third digit would only widen the column.
  if (low === high && metric.unit === 'unavailability' && value < 1e-6) return valueText(value, metric, 2)
  if (low === high || !isBounded(high) || value === 0 || (metric.unit === 'unavailability' && value > 0.5))
    return valueText(value, metric)
  if (metric.unit === 'duration')
    return value >= YEAR ? durationValue(estimate) : toSecondOrMinute(value, uncertaintyOf(estimate))
  if (metric.metric === 'reliability' && value > 0.999)
    return pointText({ ...estimate, low: 1 - high, value: 1 - value, high: 1 - low }, AVAILABILITY)
  if (metric.unit !== 'count') return valueText(value, metric, knownDigits(estimate))
  return withDigits(knownValue(estimate), knownDigits(estimate))
}

/** A share of failed requests, with two digits if they are known. */
export const failedText = (estimate: Estimate): string =>
  knownDigits(estimate) > 1 || estimate.value > 0.5
    ? shareText(estimate.value)
    : percentWithDigits(knownValue(estimate), 1)

/** The same with as many digits as tell it from another error rate, up to four. */
export function failedTextBeside(estimate: Estimate, other: Estimate | null): string {
  if (other === null || failedText(estimate) !== failedText(other)) return failedText(estimate)
  const digits = [2, 3, 4].find(n => percentWithDigits(estimate.value, n) !== percentWithDigits(other.value, n))
  return digits === undefined ? failedText(estimate) : percentWithDigits(estimate.value, digits)
}

/** A value of the metric with its interval, unless it is exact. */
export function estimateText(estimate: Estimate | null, metric: Metric): string {
  const { unit } = metric
  if (estimate === null || estimate.low === estimate.high || (unit === 'unavailability' && estimate.value === 0))
    return pointText(estimate, metric)
  if (isInNines(estimate, metric))
    return withInterval(pointText(estimate, metric), ninesText(estimate.high), ninesText(estimate.low), estimate.level)
  if (unit === 'duration' && !isBounded(estimate.high)) return openText(estimate, '')
  if (unit === 'unavailability') return availabilityInterval(estimate)
  return (unit === 'duration' ? durationInterval : unit === 'share' ? shareInterval : numberInterval)(estimate)
}

/** The estimate and the ends of its interval, for a table with a column for each. */
export function splitInterval(text: string): readonly [string, string] {
  const [value, ends = ''] = text.split(/ \([\d.]+% CI |\)$/)
  return [value, ends]
}

/** Puts a period between an estimate and its interval. */
export const withPeriod = (text: string, period: string): string => text.replace(/ \([\d.]+% CI |$/, `${period}$&`)

/** The downtime that an unavailability means in the period of the report. */
export const downtimeText = (unavailability: Estimate, { length }: ShownMetric): string =>
  toSecondOrMinute(unavailability.value * length, uncertaintyOf(unavailability) * length)

/** The factor that makes a difference of the metric a duration; 0 if it is none. */
const timeScaleOf = (metric: Metric, period: number): number =>
  isShownAsDowntime(metric) ? period : Number(metric.unit === 'duration')

/** The unit of other differences, as a divisor and a text. */
const unitOf = ({ unit }: Metric): readonly [number, string] =>
  unit === 'unavailability' ? [-0.01, '%'] : unit === 'share' ? [0.01, '%'] : [1, '']

/** What follows a value of the metric. */
export function periodOfValue({ metric }: Metric): string {
  const { per } = traitsOf(metric)
  return per === undefined ? '' : ` a ${per}`
}

/** What follows a difference of the metric. Differences of availability are downtime. */
export const periodOf = (by: ShownMetric): string => (isShownAsDowntime(by) ? ` ${by.period}` : periodOfValue(by))

/** The size of a difference, with two digits unless `open` says how uncertain it is: `24s a month`. */
export function amountText(size: number, by: ShownMetric, open = size / 20): string {
  const scale = timeScaleOf(by, by.length)
  if (scale > 0) return toSecondOrMinute(size * scale, open * scale) + periodOf(by)
  const [unit, name] = unitOf(by)
  return `${withDigits(Math.abs(size / unit), 2)}${name}${periodOf(by)}`
}

const signed = (x: number, text: (size: number) => string): string =>
  x === 0 ? '0' : (x < 0 ? '-' : '+') + text(Math.abs(x))

/**
 * A difference with signs: `+11m (95% CI +9m to +14m)`.
 *
 * @param period 0 for a difference of availability in percentage points
 */
export function differenceText(estimate: Estimate, metric: Metric, period: number): string {
  const { low, value, high, level } = estimate
  const size = Math.max(-low, high)
  if (size === 0) return '0'
  if (!isBounded(size)) return openText(estimate, '+')
  const scale = timeScaleOf(metric, period)
  if (scale > 0) {
    // Beside its interval, a figure may have a digit that is hardly known.
    const [from, middle, to] = [low, value, high].map(x =>
      signed(x * scale, us => toSecondOrMinute(us, (uncertaintyOf(estimate) * scale) / 3)),
    )
    return withInterval(middle, from, to, level)
  }
  const [unit, name] = unitOf(metric)
  const ends = [low, value, high].map(x => x / unit).sort((a, b) => a - b)
  const most = decimalsFor(Math.abs(size / unit), 3)
  // An interval that excludes zero must not appear to end there.
  const nearest = low > 0 || high < 0 ? decimalsFor(Math.min(...ends.map(Math.abs)), 1) : 0
  const decimals = low === high ? most : Math.min(most + 1, Math.max(nearest, decimalsFor(ends[2] - ends[0], 2)))
  const [from, middle, to] = ends.map(x => signed(x, part => grouped(part.toFixed(decimals))))
  return low === high ? middle + name : withInterval(middle + name, from, to, level)
}

/** The same for a table: `+11m (9m–14m)`. */
export function shortDifference(estimate: Estimate, by: ShownMetric): string {
  const [value, ends] = splitInterval(differenceText(estimate, by, by.length))
  return ends === '' ? value : `${value} (${ends.replace(/^\+(.*) to \+/, '$1–')})`
}

/** A difference without its interval, with the digits that are known. */
export function bareDifference(estimate: Estimate, by: ShownMetric): string {
  const scale = timeScaleOf(by, by.length)
  if (scale === 0 || !isBounded(estimate.value)) return splitInterval(differenceText(estimate, by, by.length))[0]
  return signed(estimate.value * scale, us => toSecondOrMinute(us, uncertaintyOf(estimate) * scale))
}

/** The difference in an expectation, in the unit and the period of its threshold. */
export const observedDifference = (e: ExpectationResult): string =>
  e.observed === null ? 'no data' : withPeriod(differenceText(e.observed, e, 0), periodOfValue(e))

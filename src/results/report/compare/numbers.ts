import {
  DAY,
  formatAvailability,
  formatDuration,
  HOUR,
  MILLISECOND,
  MINUTE,
  SECOND,
  YEAR,
} from '../../../base/units/index.js'
import {
  type ComparedMetric,
  type CompareResult,
  type Estimate,
  type ExpectationResult,
  INFINITE_LATENCY,
  type InfluenceResult,
  isShownAsDowntime,
  traitsOf,
} from '../../index.js'
import { money } from '../format/money.js'
import {
  atLeast,
  availabilityInterval,
  duration,
  durationInterval,
  grouped,
  numberInterval,
  shareInterval,
  withInterval,
} from '../format/numbers.js'

type Metric = Pick<ComparedMetric, 'metric' | 'unit'>

/** The deciding metric, with the one period in which its report states downtime. */
export interface ShownMetric extends ComparedMetric {
  /** `a month`, `a year` or `in 2h` */
  readonly period: string
  readonly length: number
}

/** The metric `downtime` and its thresholds are those of a year. A report that has one states all downtime so. */
export function shownMetric(result: CompareResult | InfluenceResult): ShownMetric {
  const { by } = result
  const targets = 'variants' in result ? [...result.expectations, ...result.variants.flatMap(v => v.targets ?? [])] : []
  if ([by, ...targets].some(({ metric }) => metric === 'downtime'))
    return { ...by, period: 'a year', length: by.year ?? YEAR }
  // Faults that a script plays in an hour do not come every hour of a month.
  return by.horizon !== undefined && by.horizon < DAY
    ? { ...by, period: `in ${formatDuration(by.horizon)}`, length: by.horizon }
    : { ...by, period: 'a month', length: by.month }
}

/** Decimals with which a number above zero shows this many digits. */
const decimalsFor = (x: number, digits: number): number =>
  Math.min(15, Math.max(0, digits - 1 - Number(x.toExponential(digits - 1).split('e')[1])))

export const withDigits = (x: number, digits: number): string =>
  x === 0 ? '0' : grouped(x.toFixed(decimalsFor(x, digits)))

/** Whether a value is finite. A latency is not if it is that of a failed request. */
export const isBounded = (value: number): boolean => Math.abs(value) < INFINITE_LATENCY

/** An interval of durations with an infinite end. */
function openText({ low, value, high, level }: Estimate, plus: string): string {
  const [from, middle, to] = [low, value, high].map(
    x => (x < 0 ? '-' : x > 0 ? plus : '') + (isBounded(x) ? duration(Math.abs(x)) : 'inf'),
  )
  return low === high ? middle : withInterval(middle, from, to, level)
}

/** A value of the metric without its interval. `digits` are those of an unavailability or a share. */
export function valueText(value: number | undefined, { metric, unit }: Metric, digits = 3): string {
  if (value === undefined) return 'no data'
  if (metric === 'cost') return money(value)
  if (unit === 'unavailability')
    return value === 0 ? '100%' : formatAvailability(value, decimalsFor(100 * value, digits))
  if (unit === 'duration') return isBounded(value) ? duration(value, digits) : 'inf'
  if (metric === 'imbalance') return withDigits(value, digits)
  if (metric === 'reliability' && value > 0.999 && value < 1)
    return valueText(1 - value, { metric, unit: 'unavailability' }, digits)
  return unit === 'share' ? `${withDigits(100 * value, digits)}%` : withDigits(value, digits + 1)
}

const isUnseen = (estimate: Estimate | null, { unit }: Metric): estimate is Estimate =>
  unit === 'unavailability' && estimate?.value === 0 && estimate.high > 0

/** An estimate without its interval. A simulation without an outage gives a bound, never 100%. */
export const pointText = (estimate: Estimate | null, metric: Metric): string =>
  isUnseen(estimate, metric) ? `≥ ${atLeast(estimate.high)}` : valueText((estimate as Estimate | null)?.value, metric)

/** A value of the metric with its interval, unless it is exact. */
export function estimateText(estimate: Estimate | null, metric: Metric): string {
  const { unit } = metric
  if (estimate === null || estimate.low === estimate.high || (unit === 'unavailability' && estimate.value === 0))
    return pointText(estimate, metric)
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

/** The downtime that an unavailability means in the period of the report, to the second or the minute. */
export function downtimeText(unavailability: number, { length }: ShownMetric, isExact = false): string {
  const us = unavailability * length
  const step = us >= (isExact ? HOUR : 10 * MINUTE) ? MINUTE : us >= MINUTE ? SECOND : 1
  return duration(Math.round(us / step) * step)
}

const TIMES = [
  [DAY, 'd'],
  [HOUR, 'h'],
  [MINUTE, 'm'],
  [SECOND, 's'],
  [MILLISECOND, 'ms'],
] as const

/** The unit in which differences of this size are printed, as a divisor and a text. */
function unitFor(size: number, { metric, unit }: Metric, period: number): readonly [number, string] {
  const scale = isShownAsDowntime({ metric }) ? period : unit === 'duration' ? 1 : 0
  if (scale === 0) return unit === 'unavailability' ? [-0.01, '%'] : unit === 'share' ? [0.01, '%'] : [1, '']
  const [length, name] = TIMES.find(([length]) => size * scale >= (length > SECOND ? 2 : 1) * length) ?? [1, 'us']
  return [length / scale, name]
}

/** What follows a value of the metric. */
export function periodOfValue({ metric }: Metric): string {
  const { per } = traitsOf(metric)
  return per === undefined ? '' : ` a ${per}`
}

/** What follows a difference of the metric. Differences of availability are downtime. */
export const periodOf = (by: ShownMetric): string => (isShownAsDowntime(by) ? ` ${by.period}` : periodOfValue(by))

/** The size of a difference: `24s a month`. */
export function amountText(size: number, by: ShownMetric): string {
  const [unit, name] = unitFor(size, by, by.length)
  return `${withDigits(Math.abs(size / unit), 2)}${name}${periodOf(by)}`
}

/**
 * A difference with signs: `+11.4m (95% CI +9.1 to +13.7)`.
 *
 * @param period 0 for a difference of availability in percentage points
 */
export function differenceText(estimate: Estimate, metric: Metric, period: number): string {
  const { low, value, high, level } = estimate
  const size = Math.max(-low, high)
  if (size === 0) return '0'
  if (!isBounded(size)) return openText(estimate, '+')
  const [unit, name] = unitFor(size, metric, period)
  const ends = [low, value, high].map(x => x / unit).sort((a, b) => a - b)
  const most = decimalsFor(Math.abs(size / unit), 3)
  // An interval that excludes zero must not appear to end there.
  const nearest = low > 0 || high < 0 ? decimalsFor(Math.min(...ends.map(Math.abs)), 1) : 0
  const decimals = low === high ? most : Math.min(most + 1, Math.max(nearest, decimalsFor(ends[2] - ends[0], 2)))
  const [from, middle, to] = ends.map(x =>
    x === 0 ? '0' : `${x < 0 ? '-' : '+'}${grouped(Math.abs(x).toFixed(decimals))}`,
  )
  return low === high ? middle + name : withInterval(middle + name, from, to, level)
}

/** The difference in an expectation, in the unit and the period of its threshold. */
export const observedDifference = (e: ExpectationResult): string =>
  e.observed === null ? 'no data' : withPeriod(differenceText(e.observed, e, 0), periodOfValue(e))

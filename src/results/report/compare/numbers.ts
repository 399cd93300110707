import { DAY, formatAvailability, HOUR, MILLISECOND, MINUTE, SECOND } from '../../../base/units/index.js'
import { type ComparedMetric, type Estimate, type ExpectationResult, INFINITE_LATENCY } from '../../index.js'
import { money } from '../format/money.js'
import {
  availabilityInterval,
  duration,
  durationInterval,
  grouped,
  numberInterval,
  shareInterval,
} from '../format/numbers.js'

type Metric = Pick<ComparedMetric, 'metric' | 'unit'>

/** Decimals with which a number above zero shows this many digits. */
const decimalsFor = (x: number, digits: number): number =>
  Math.min(15, Math.max(0, digits - 1 - Number(x.toExponential(digits - 1).split('e')[1])))

const withDigits = (x: number, digits: number): string => (x === 0 ? '0' : grouped(x.toFixed(decimalsFor(x, digits))))

/** Whether a value is finite. A latency is not if it is that of a failed request. */
export const isBounded = (value: number): boolean => Math.abs(value) < INFINITE_LATENCY

/** An interval of durations with an infinite end. */
function openText({ low, value, high }: Estimate, plus: string): string {
  const texts = [low, value, high].map(
    x => (x < 0 ? '-' : x > 0 ? plus : '') + (isBounded(x) ? duration(Math.abs(x)) : 'inf'),
  )
  return low === high ? texts[1] : `[${texts.join(', ')}]`
}

/** A value of the metric without its interval. `digits` are those of an unavailability or a share. */
export function valueText(value: number | undefined, { metric, unit }: Metric, digits = 3): string {
  if (value === undefined) return 'no data'
  if (metric === 'cost') return money(value)
  if (unit === 'unavailability')
    return value === 0 ? '100%' : formatAvailability(value, decimalsFor(100 * value, digits))
  if (unit === 'duration') return isBounded(value) ? duration(value, digits) : 'inf'
  return unit === 'share' ? `${withDigits(100 * value, digits)}%` : withDigits(value, digits + 1)
}

/** A value of the metric with its interval, unless it is exact. */
export function estimateText(estimate: Estimate | null, metric: Metric): string {
  if (estimate === null || estimate.low === estimate.high) return valueText(estimate?.value, metric)
  const { unit } = metric
  if (unit === 'duration' && !isBounded(estimate.high)) return openText(estimate, '')
  if (unit === 'unavailability') return availabilityInterval(estimate)
  return (unit === 'duration' ? durationInterval : unit === 'share' ? shareInterval : numberInterval)(estimate)
}

const TIMES = [
  [DAY, ' d'],
  [HOUR, ' h'],
  [MINUTE, ' min'],
  [SECOND, ' s'],
  [MILLISECOND, ' ms'],
] as const

/** The unit in which differences of this size are printed, as a divisor and a text. */
function unitFor(size: number, { metric, unit }: Metric, month: number): readonly [number, string] {
  const scale = metric === 'availability' ? month : unit === 'duration' ? 1 : 0
  if (scale === 0) return unit === 'unavailability' ? [-0.01, ' %'] : unit === 'share' ? [0.01, ' %'] : [1, '']
  const [length, name] = TIMES.find(([length]) => size * scale >= (length > SECOND ? 2 : 1) * length) ?? [1, ' us']
  return [length / scale, name]
}

/** What follows an amount of the metric. Differences of availability are downtime in a month. */
export function periodOf({ metric }: Metric): string {
  if (metric === 'availability' || metric === 'cost') return ' a month'
  return ['downtime', 'outages', 'false-suspicions'].includes(metric)
    ? ' a year'
    : metric === 'goodput'
      ? ' a second'
      : ''
}

/** The size of a difference: `0.4 min a month`. */
export function amountText(size: number, by: ComparedMetric): string {
  const [unit, name] = unitFor(size, by, by.month)
  return `${withDigits(Math.abs(size / unit), 2)}${name}${periodOf(by)}`
}

/**
 * A difference with signs: `[+9.1 +11.4 +13.7] min`.
 *
 * @param month 0 for a difference of availability in percentage points
 */
export function differenceText(estimate: Estimate, metric: Metric, month: number): string {
  const { low, value, high } = estimate
  const size = Math.max(-low, high)
  if (size === 0) return '0'
  if (!isBounded(size)) return openText(estimate, '+')
  const [unit, name] = unitFor(size, metric, month)
  const ends = [low, value, high].map(x => x / unit).sort((a, b) => a - b)
  const most = decimalsFor(Math.abs(size / unit), 3)
  // An interval that excludes zero must not appear to end there.
  const nearest = low > 0 || high < 0 ? decimalsFor(Math.min(...ends.map(Math.abs)), 1) : 0
  const decimals = low === high ? most : Math.min(most + 1, Math.max(nearest, decimalsFor(ends[2] - ends[0], 2)))
  const signed = ends.map(x => (x === 0 ? '0' : `${x < 0 ? '-' : '+'}${grouped(Math.abs(x).toFixed(decimals))}`))
  return low === high ? signed[1] + name : `[${signed.join(' ')}]${name}`
}

/** The difference in an expectation, in the unit of its threshold. */
export const observedDifference = (e: ExpectationResult): string =>
  e.observed === null ? 'no data' : differenceText(e.observed, e, 0)

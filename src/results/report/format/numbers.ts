import { inPlural } from '../../../base/diagnostics/index.js'
import { formatRounded as duration, formatAvailability, grouped } from '../../../base/units/index.js'
import type { Estimate } from '../../index.js'
import { durationWithin } from './duration-text.js'
import { levelText, MOST_DECIMALS } from './percent-text.js'

/**
 * Formats numbers with the digits that their intervals support. The estimate comes first, and its confidence interval
 * follows in the order of the printed quantity: `99.964% (95% CI 99.961–99.967)`.
 */

/** The one notation of confidence intervals. Negative ends are joined by `to`, because a dash would read as a sign. */
export function withInterval(value: string, low: string, high: string, level: number): string {
  // An interval that is narrower than the printed digits says nothing more than the estimate.
  if (low === high) return value
  const between = /^[-+−]/.test(low) || /^[-+−]/.test(high) ? ' to ' : '–'
  return `${value} (${levelText(level)} CI ${low}${between}${high})`
}

/**
 * The uncertainty of an estimate: its distance to the nearer end of the interval, because intervals on a logarithmic
 * scale are asymmetric. It is at least a hundredth of the interval, for estimates that nearly equal that end.
 */
export function uncertaintyOf({ low, value, high }: Estimate): number {
  const sides = [value - low, high - value].filter(side => side > 0)
  return sides.length === 0 ? 0 : Math.max(Math.min(...sides), (high - low) / 100)
}

/** The fewest decimals of a percentage that still show the uncertainty. Exact values get three significant digits. */
function percentDecimals(e: Estimate): number {
  const open = uncertaintyOf(e) * 100
  return decimalsAbove(open > 0 ? open : Math.min(e.value, 1 - e.value) * 10, MOST_DECIMALS)
}

/**
 * The number of decimals until one unit of the last is at most `open`. The factor of a hundredth absorbs rounding just
 * below a step.
 */
function decimalsAbove(open: number, most: number): number {
  let decimals = 0
  for (let step = 1; step > open * 1.01 && open > 0 && decimals < most; step /= 10) decimals++
  return decimals
}

/**
 * The availability for an upper bound of the unavailability, rounded down so that it does not promise more than the
 * bound.
 */
export function atLeast(bound: number): string {
  const [digits, exponent] = bound.toExponential(1).split('e')
  const rounded = Number(`${digits}e${exponent}`)
  const up = Number(`${Math.round(Number(digits) * 10) + 1}e${Number(exponent) - 1}`)
  return formatAvailability(Math.min(1, rounded < bound ? up : rounded))
}

/**
 * An availability with its confidence interval, from the estimate of its unavailability. It gets more decimals until its
 * ends differ visibly from the threshold `apart`.
 */
export function availabilityInterval(u: Estimate, apart?: number): string {
  const [low, value, high] = availabilityEnds(u, apart)
  return u.low === u.high ? value : withInterval(value, low.slice(0, -1), high.slice(0, -1), u.level)
}

/** The estimate of an availability without its interval, with the digits that the interval supports. */
export const availabilityValue = (u: Estimate, apart?: number): string => availabilityEnds(u, apart)[1]

function availabilityEnds(u: Estimate, apart?: number): string[] {
  const ends = [u.high, u.value, u.low]
  const same = (d: number): boolean =>
    apart !== undefined && ends.some(x => x !== apart && formatAvailability(x, d) === formatAvailability(apart, d))
  let decimals = percentDecimals(u)
  while (same(decimals) && decimals < MOST_DECIMALS) decimals++
  return ends.map(x => formatAvailability(x, decimals))
}

/** A duration in µs with its confidence interval. `period` follows the estimate: `5h a year (95% CI 4h 10m–5h 50m)`. */
export function durationInterval(e: Estimate, period = ''): string {
  const value = `${durationValue(e)} ${period}`.trimEnd()
  const [low, high] = [e.low, e.high].map(x => durationWithin(x, uncertaintyOf(e)))
  return e.low === e.high ? value : withInterval(value, low, high, e.level)
}

/** The estimate of a duration without its interval, with the digits that the interval supports. */
export function durationValue(e: Estimate): string {
  return e.low === e.high ? duration(e.value) : durationWithin(e.value, uncertaintyOf(e))
}

/** A share between 0 and 1 with its confidence interval, as percentages. */
export function shareInterval(e: Estimate): string {
  const decimals = Math.min(
    e.value > 0 && e.value < 1 && Math.min(e.value, 1 - e.value) < 1e-7 ? 14 : 6,
    percentDecimals(e),
  )
  const [low, value, high] = [e.low, e.value, e.high].map(x => (x * 100).toFixed(decimals))
  return e.low === e.high ? `${value}%` : withInterval(`${value}%`, low, high, e.level)
}

/** A plain number with its confidence interval. */
export function numberInterval(e: Estimate, period = ''): string {
  const open = uncertaintyOf(e)
  const decimals = open === 0 && !Number.isInteger(e.value) ? 2 : decimalsAbove(open, 6)
  const [low, value, high] = [e.low, e.value, e.high].map(x => grouped(x.toFixed(decimals)))
  const estimate = `${value} ${period}`.trimEnd()
  return e.low === e.high ? estimate : withInterval(estimate, low, high, e.level)
}

export { duration, grouped }

/** `1 outage`, `2,000 outages`. */
export function counted(n: number, noun: string): string {
  return `${grouped(n)} ${n === 1 ? noun : inPlural(noun)}`
}

/** At most three significant digits: `1.5`, `0.0123`. */
export const threeDigits = (x: number): string => String(Number(x.toPrecision(3)))

/** Three significant digits, for relative figures and for very small numbers. */
export function scientific(x: number): string {
  return x.toPrecision(3).replace(/e([+-])/, (_, sign) => (sign === '-' ? 'e-' : 'e'))
}

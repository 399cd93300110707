import { DAY, formatDuration } from '../../../base/units/index.js'
import type { Estimate, QuantileTable } from '../../index.js'
import { duration, grouped, numberInterval } from './numbers.js'

/** Shorter trials usually play faults at given times, so their figures cannot be scaled to a year. */
export const fitForYears = 30 * DAY

/** The period of counts: a year, or a trial if that is short. */
export interface CountPeriod {
  /** `a year`, `in a trial of 10m` */
  readonly text: string
  /** Its length in years. */
  readonly years: number
}

export const A_YEAR: CountPeriod = { text: 'a year', years: 1 }

export const countPeriodOf = (horizon: number, year: number): CountPeriod =>
  horizon < fitForYears ? { text: `in a trial of ${formatDuration(horizon)}`, years: horizon / year } : A_YEAR

/** A count that need not be whole, with at most three digits: `0.042`, `12`, `1,210,000`. */
export function amountText(count: number): string {
  if (count >= 10) return grouped(Math.round(Number(count.toPrecision(3))))
  return count === 0 ? '0' : count < 1e-6 ? count.toExponential(1) : String(Number(count.toPrecision(2)))
}

/** `1 write`, `0.5 writes` */
export const amountOf = (count: number, noun: string): string =>
  `${amountText(count)} ${noun}${amountText(count) === '1' ? '' : 's'}`

/** A count of a year in another period, with its interval and the digits that this supports. */
export function countIn({ value, low, high, ...rest }: Estimate, { text, years }: CountPeriod): string {
  if (low === high) return `${amountText(value * years)} ${text}`
  const open = years * Math.min(value - low || high - low, high - value || high - low)
  let step = 1
  while (step * 100 <= open) step *= 10
  const [from, middle, to] = [low, value, high].map(x => (step > 1 ? Math.round((x * years) / step) * step : x * years))
  return numberInterval({ ...rest, value: middle, low: from, high: to }, text)
}

/** `RPO 1s`, or `RPO p50 1s, max 4h`. The few longest losses may be most of all. */
export function rpoText({ p50, max }: QuantileTable): string {
  const usual = duration(p50)
  const longest = duration(max)
  return usual === longest ? `RPO ${usual}` : `RPO p50 ${usual}, max ${longest}`
}

/** The first outage and the months over the budget, by formulas. */
import { type SolvedExpectation, type SolvedFigure, type SolvedService, traitsOf } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { dominateFailovers, longTime, OF_A_YEAR, WITHOUT_FAILOVERS } from '../format/first-outage.js'

/** Bounds within this share of the estimate are not printed. */
const NEAR = 0.1

function figureText({ value, low, high }: SolvedFigure, text: (value: number) => string, isNear: boolean): string {
  if (low === high) return text(value)
  if (high === null) return low > 0 ? `at least ${text(low)}` : 'unknown'
  if (isNear || text(low) === text(high)) return `about ${text(value)}`
  return low === 0 ? `at most ${text(high)}` : `${text(low)} to ${text(high)}`
}

export const timeText = (one: SolvedFigure): string =>
  figureText(one, longTime, (one.high ?? Infinity) - one.low <= NEAR * one.value)

/** A percentage with so many digits of the chance or of its complement, whichever is smaller. */
export function chanceValue(chance: number, digits: number): string {
  if (chance === 0 || chance === 1) return `${100 * chance}%`
  if (chance < 1e-6) return '<0.0001%'
  const exponent = Number((100 * Math.min(chance, 1 - chance)).toExponential().split('e')[1])
  return `${(100 * chance).toFixed(Math.min(14, Math.max(0, digits - 1 - exponent)))}%`
}

/** A third digit needs bounds within a hundredth. */
export const digitsOf = ({ value, low, high }: SolvedFigure): number =>
  (high ?? 1) - low <= 0.01 * Math.min(value, 1 - value) ? 3 : 2

export function chanceText(one: SolvedFigure, withBounds = false): string {
  const width = (one.high ?? 1) - one.low
  if (width > 0.999) return 'unknown'
  const size = Math.min(one.value, 1 - one.value)
  return figureText(
    one,
    chance => chanceValue(chance, withBounds ? 3 : digitsOf(one)),
    !withBounds && width <= NEAR * size,
  )
}

/** What stands under a target on the first outage. */
export function solvedFirstOutageLines({
  metric,
  observed,
  yearWithoutOutage,
  withoutFailovers,
}: SolvedExpectation): string[] {
  const differs = observed !== null && withoutFailovers && dominateFailovers(metric, observed, withoutFailovers.value)
  const text = traitsOf(metric).overPeriod ? chanceText : timeText
  return [
    ...(yearWithoutOutage ? [`${OF_A_YEAR}: ${chanceText(yearWithoutOutage)}`] : []),
    ...(differs ? [`${WITHOUT_FAILOVERS}: ${text(withoutFailovers)}`] : []),
  ]
}

/** Wider bounds are left to the details. */
const WIDEST = 0.25

/** `about 26.2% of months are over the budget`; empty if that is not known well enough. */
export function monthsText({ monthsBroken: months }: SolvedService, widest = WIDEST): string {
  if (months === undefined || (months.high ?? 1) - months.low > widest) return ''
  if (months.high === 0) return ''
  if (months.low > 0.999) return 'over 99.9% of months are over the budget'
  return `${months.high !== null && months.high < 0.001 ? 'under 0.1%' : chanceText(months)} of months are over the budget`
}

export function overTimeFacts(service: SolvedService): Fact[] {
  const { mean, yearWithoutOutage, withoutFailovers } = service.firstOutage ?? {}
  const months = monthsText(service, 0.9)
  const differs = mean && withoutFailovers && dominateFailovers('first-outage', mean.value, withoutFailovers.value)
  return [
    ...(mean ? [{ label: 'first outage', value: `after ${timeText(mean)} on average, from all up` }] : []),
    ...(yearWithoutOutage ? [{ label: '', value: `${OF_A_YEAR}: ${chanceText(yearWithoutOutage)}` }] : []),
    ...(differs ? [{ label: '', value: `${WITHOUT_FAILOVERS}: ${timeText(withoutFailovers)}` }] : []),
    ...(months === '' ? [] : [{ label: 'months', value: months.replace(' of months', '') }]),
  ]
}

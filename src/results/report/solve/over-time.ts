/** The first outage and the months over the budget, by formulas. */

import { type SolvedExpectation, type SolvedFigure, type SolvedService, traitsOf } from '../../index.js'
import type { Fact } from '../document/blocks.js'
import { longTime } from '../format/duration-text.js'
import { dominateFailovers, OF_A_YEAR, WITHOUT_FAILOVERS } from '../format/first-outage.js'
import { chanceValue } from '../format/percent-text.js'

/** Bounds within this share of the estimate are not printed. */
const NEAR = 0.1

function figureText({ value, low, high }: SolvedFigure, text: (value: number) => string, isNear: boolean): string {
  if (low === high) return text(value)
  if (high === null) return low > 0 ? `at least ${text(low)}` : 'unknown'
  if (isNear || text(low) === text(high)) return `about ${text(value)}`
  return low === 0 ? `at most ${text(high)}` : `${text(low)} to ${text(high)}`
}

export const solvedTimeText = (one: SolvedFigure): string =>
  figureText(one, longTime, (one.high ?? Infinity) - one.low <= NEAR * one.value)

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
  const text = traitsOf(metric).overPeriod ? chanceText : solvedTimeText
  return [
    ...(yearWithoutOutage ? [`${OF_A_YEAR}: ${chanceText(yearWithoutOutage)}`] : []),
    ...(differs ? [`${WITHOUT_FAILOVERS}: ${text(withoutFailovers)}`] : []),
  ]
}

/** Wider bounds are left to the details. */
const WIDEST = 0.25

/** `about 26.2% of months are over the budget`; empty if that is not known well enough. */
export function monthsText({ monthsBroken: months }: SolvedService, widest = WIDEST, of = ' of months'): string {
  if (months === undefined || (months.high ?? 1) - months.low > widest) return ''
  if (months.high === 0) return ''
  if (months.low > 0.999) return `over 99.9%${of} are over the budget`
  return `${months.high !== null && months.high < 0.001 ? 'under 0.1%' : chanceText(months)}${of} are over the budget`
}

export function overTimeFacts(service: SolvedService): Fact[] {
  const { mean, yearWithoutOutage, withoutFailovers } = service.firstOutage ?? {}
  const months = monthsText(service, 0.9, '')
  const differs = mean && withoutFailovers && dominateFailovers('first-outage', mean.value, withoutFailovers.value)
  return [
    ...(mean ? [{ label: 'first outage', value: `after ${solvedTimeText(mean)} on average, from all up` }] : []),
    ...(yearWithoutOutage ? [{ label: '', value: `${OF_A_YEAR}: ${chanceText(yearWithoutOutage)}` }] : []),
    ...(differs ? [{ label: '', value: `${WITHOUT_FAILOVERS}: ${solvedTimeText(withoutFailovers)}` }] : []),
    ...(months === '' ? [] : [{ label: 'months', value: months }]),
  ]
}

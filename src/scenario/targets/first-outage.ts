/** The metrics about the time from all up and new to the first outage. */
import { printDuration, yearLength } from '../../base/units/index.js'
import { isAboutFirstOutage, traitsOf } from '../../results/index.js'
import type { Measure, Scenario } from '../scenario.js'

/** The period that must pass without an outage; null for a metric without one. */
export const periodAsked = ({ metric, period }: Measure, { calendar }: Pick<Scenario, 'calendar'>): number | null =>
  traitsOf(metric).overPeriod ? (period ?? yearLength(calendar)) : null

/** Those of a service that the file or a comparison asks for. */
export function firstOutageMeasures(
  { expectations, differences = [], compared = [] }: Scenario,
  id: string,
): Measure[] {
  return [...expectations, ...differences, ...compared].filter(one => isAboutFirstOutage(one) && one.subject === id)
}

/** As a target has it: `reliability(shop, 5w, 1m)`. */
export function firstOutageText({ metric, subject, period, minLength }: Measure): string {
  const times = [period ?? (traitsOf(metric).overPeriod && minLength !== undefined ? '1y' : undefined), minLength]
  const words = times.flatMap(time => (typeof time === 'number' ? printDuration(time) : (time ?? [])))
  return `${metric}(${[subject, ...words].join(', ')})`
}

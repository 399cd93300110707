/** The metrics about the time from all up and new to the first outage. */
import { printDuration } from '../../base/units/index.js'
import type { Measure, Scenario } from '../scenario.js'

export const isAboutFirstOutage = ({ metric }: Pick<Measure, 'metric'>): boolean =>
  metric === 'first-outage' || metric === 'reliability'

/** Those of a service that the file or a comparison asks for. */
export function firstOutageMeasures(
  { expectations, differences = [], compared = [] }: Scenario,
  id: string,
): Measure[] {
  return [...expectations, ...differences, ...compared].filter(one => isAboutFirstOutage(one) && one.subject === id)
}

/** As a target has it: `reliability(shop, 5w, 1m)`. */
export function firstOutageText({ metric, subject, period, minLength }: Measure): string {
  const times = [period ?? (metric === 'reliability' && minLength !== undefined ? '1y' : undefined), minLength]
  const words = times.flatMap(time => (typeof time === 'number' ? printDuration(time) : (time ?? [])))
  return `${metric}(${[subject, ...words].join(', ')})`
}

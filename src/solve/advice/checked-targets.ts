/** Which other targets of a file formulas protect from a change. Their advice names all the rest, and ticks nothing beside them. */
import { isAbout, type MetricName } from '../../results/index.js'
import type { Expectation, Scenario } from '../../scenario/index.js'
import { findGaps, hasUnmodelledFault } from '../model/index.js'

/** `isSafe` refuses a further soft dependency, and a change that ends a guarantee on data. */
const CHECKED: readonly string[] = [
  'availability',
  'nines',
  'downtime',
  'degraded',
  'durability',
] satisfies MetricName[]

/**
 * The targets that a change for service `s` could break unnoticed, as `metric(subject)`.
 *
 * @param areTried false if no change was solved
 */
export function uncheckedTargets({ expectations, services }: Scenario, s: number, areTried: boolean): string[] {
  const ids = new Set(services.map(({ id }) => id))
  const isChecked = ({ metric, subject, unplanned }: Expectation): boolean => {
    if (unplanned || !ids.has(subject)) return false
    if (areTried) return CHECKED.includes(metric)
    return subject === services[s].id && ['availability', 'nines', 'downtime'].includes(metric)
  }
  const textOf = ({ metric, subject, unplanned }: Expectation): string =>
    `${metric}(${subject}${unplanned ? ', unplanned' : ''})`
  return [...new Set(expectations.filter(target => !isChecked(target)).map(textOf))]
}

/** Whether advice on the data of service `s` may tick a change. It knows only such targets, and those on downtime. */
export function mayTickForData(scenario: Scenario, s: number, metric: 'lost-writes' | 'durability'): boolean {
  const measure = { metric, subject: scenario.services[s].id, quantile: 0 }
  const areChecked = scenario.expectations.every(target => isAbout(target.metric, 'uptime', 'lost-data', 'durability'))
  return areChecked && !hasUnmodelledFault(scenario, s) && findGaps(scenario, measure).length === 0
}

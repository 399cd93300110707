/** Faults and operations that are `planned`, and the targets that leave them out. */

import { TARGET_METRICS, traitsOf } from '../../results/index.js'
import { timetablesOf } from '../faults/operations.js'
import type { Scenario } from '../scenario.js'

/** The metrics of a service that take the word `unplanned`. */
export const unplannedMetrics: readonly string[] = Object.keys(TARGET_METRICS).filter(name => traitsOf(name).unplanned)

/** The ids that results give to the causes which are maintenance. */
export const plannedCauses = (scenario: Scenario): string[] => [
  ...scenario.faults.flatMap(({ id, planned }) => (planned ? [id] : [])),
  ...timetablesOf(scenario).flatMap(({ id, planned }) => (planned ? [`operations/${id}`] : [])),
]

/** The scenario with only the targets that leave out maintenance, as if there were no other kind. */
export function unplannedTargets<S extends Pick<Scenario, 'expectations'>>(scenario: S): S {
  const expectations = scenario.expectations.flatMap(({ unplanned, ...target }) => (unplanned ? [target] : []))
  return { ...scenario, expectations }
}

import type { Scenario } from '../scenario.js'
import type { Timetable } from './calendar.js'

/** Operations of all kinds: orders to services and balancers, rolling restarts, and orders to Kubernetes. */
export function timetablesOf(scenario: Scenario): (Timetable & { readonly id: string })[] {
  const { operations = [], restarts = [], kubernetes } = scenario
  return [...operations, ...restarts, ...(kubernetes?.orders ?? [])]
}

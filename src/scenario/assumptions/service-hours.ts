/**
 * Random faults that know nothing of the week take the same share of any hours, so formulas hold for a service with
 * `hours`. Whatever keeps to the calendar may fall wholly inside them, or wholly outside.
 */
import { timetablesOf } from '../faults/operations.js'
import type { Scenario } from '../scenario.js'
import { type BreachFinder, periodicFailures, periodicFaults } from './rules.js'

/** Something of which the time of the week decides when it begins or ends, in words; null if there is nothing. */
export function findCalendarCause(scenario: Scenario): string | null {
  const { faults, crews = [], workloads, pagers, kubernetes } = scenario
  const [timed] = [
    ...faults.filter(({ when }) => when.kind === 'at' || when.hours !== undefined),
    ...timetablesOf(scenario),
    ...crews.filter(({ hours, onCall }) => (hours ?? onCall) !== undefined),
    // Alert rules and autoscalers follow the load, and decide how long an outage lasts.
    ...((pagers ?? kubernetes) === undefined ? [] : workloads.filter(({ arrivals }) => arrivals !== undefined)),
  ]
  if (timed !== undefined) return `${timed.id} keeps to the calendar`
  return [...periodicFaults.find(scenario), ...periodicFailures.find(scenario)].at(0)?.reason ?? null
}

export const hoursBesideCalendar: BreachFinder = {
  breaks: 'even-hours',
  find(scenario) {
    const counting = scenario.services.filter(({ hours }) => hours !== undefined)
    const cause = counting.length === 0 ? null : findCalendarCause(scenario)
    if (cause === null) return []
    return counting.map(({ id, members }) => ({
      reason: `${id} counts only its hours, and ${cause}`,
      of: id,
      nodes: members,
    }))
  },
}

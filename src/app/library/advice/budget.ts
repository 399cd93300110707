/** The work of advice is counted in events, of about two microseconds each. So every machine gives the same advice. */
import type { RunResult } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import { workOfEvent } from '../../../simulate/study/index.js'

/** Events in the time of a unit of `readWork`. */
export const EVENTS_PER_WORK = 4

/** The work of a trial by its events. A trial also builds its nodes and services. */
export function workOfTrials(scenario: Scenario): (events: number) => number {
  const ofEvent = workOfEvent(scenario)
  const ofStart = 50 + 3 * scenario.nodes.length + 6 * scenario.services.length
  return events => ofEvent * events + ofStart
}

export function workOfResult({ events, trials }: RunResult, scenario: Scenario): number {
  return trials.done * workOfTrials(scenario)(events / trials.done)
}

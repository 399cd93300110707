/** The time that a person needs for a failover, and how the time of the week ties it to a failure. */

import { mean, quantile, representatives } from '../../../base/distributions/index.js'
import { log, sum } from '../../../base/numerics/index.js'
import { closedTimes, type Hours, longestClosed, meanWait, openShare, WEEK } from '../../../base/units/index.js'
import { type Crew, type Fault, type ManualFailover, responsesOf, type Scenario } from '../../../scenario/index.js'
import type { Component } from '../components/component.js'
import { failureModeFor } from '../components/component.js'
import { LONG_QUANTILE } from '../shared-limits.js'
import type { Delay } from './delays.js'

export const AT_ONCE: readonly Delay[] = [{ chance: 1, time: 0 }]

/** A distribution is replaced by so many values. */
const POINTS = 32

/** The wait for the crew's hours: from a random moment, none, or the longest. */
export type Opening = 'random' | 'now' | 'latest'

/** The wait for the crew's hours, its response, and the work times `factor`; null if one of them has no mean. */
export function personTimesOf(
  { crews = [] }: Scenario,
  { time, crew = -1 }: ManualFailover,
  factor: number,
  opening: Opening = 'random',
  response = crews[crew]?.response,
): Delay[] | null {
  const hours = crews[crew]?.hours
  if (mean(time) === Infinity || (response !== undefined && mean(response) === Infinity)) return null
  const evenly = (times: readonly number[]): Delay[] => times.map(one => ({ chance: 1 / times.length, time: one }))
  const steps = [
    evenly(representatives(time, POINTS).map(one => factor * one)),
    response === undefined ? AT_ONCE : evenly(representatives(response, POINTS)),
    hours === undefined || opening === 'now'
      ? AT_ONCE
      : opening === 'latest'
        ? evenly([longestClosed(hours)])
        : openingsOf(hours),
  ]
  return steps.reduce<Delay[]>(
    (before, step) =>
      merged(before.flatMap(a => step.map(b => ({ chance: a.chance * b.chance, time: a.time + b.time })))),
    [...AT_ONCE],
  )
}

/** The time from a random moment to the next opening. */
function openingsOf(hours: Hours): Delay[] {
  const slices = Array.from({ length: POINTS }, (_, i) => (i + 0.5) / POINTS)
  const closed = closedTimes(hours).flatMap(length =>
    slices.map(part => ({ chance: length / WEEK / POINTS, time: part * length })),
  )
  return merged([{ chance: openShare(hours), time: 0 }, ...closed])
}

/** The classes of times within a factor of e. Each then spans e^(1/5) = 1.22. */
const CLASSES_PER_E = 5

/** Joins times that differ by less than about a fifth, and keeps their mean. */
function merged(delays: readonly Delay[]): Delay[] {
  const possible = delays.filter(({ chance }) => chance > 0)
  return [...Map.groupBy(possible, ({ time }) => Math.floor(CLASSES_PER_E * log(Math.max(1, time)))).values()].map(
    near => {
      const chance = sum(near.map(one => one.chance))
      return { chance, time: sum(near.map(one => one.chance * one.time)) / chance }
    },
  )
}

/** The index of the crew that repairs a component. */
export function repairCrewOf(scenario: Scenario, component: Component): number | undefined {
  const { part, bootStage } = component
  // The failovers inside a member stand as a fault that the scenario does not have.
  if (part.kind === 'fault') return scenario.faults[part.index]?.crew
  return bootStage === undefined ? failureModeFor(scenario, component)?.crew : undefined
}

const isTimed = ({ when }: Fault): boolean => when.kind === 'at' || when.hours !== undefined
const followsWeek = (crew?: Crew): boolean => (crew?.hours ?? crew?.onCall) !== undefined

/** What makes the wait for the hours of a crew depend on a failure. */
export interface WeeklyTies {
  /** The failure comes at certain times of the week. */
  readonly isTimed: boolean
  /** The hours on which its repair depends, beside those of the crew. */
  readonly repair: 'none' | 'same' | 'other'
}

/**
 * @param periodic the ids of the components that keep their phases
 * @param one undefined for an outage without a single component, which any fault or repair may be part of
 */
export function weeklyTiesOf(
  scenario: Scenario,
  periodic: ReadonlySet<string>,
  { crew = -1 }: ManualFailover,
  one?: Component,
): WeeklyTies {
  const { crews = [], faults } = scenario
  const hours = crews[crew]?.hours
  if (hours === undefined) return { isTimed: false, repair: 'none' }
  const fault = one?.part.kind === 'fault' ? faults[one.part.index] : undefined
  if (one === undefined || (one.part.kind === 'fault' && fault === undefined)) {
    const repairs = [...scenario.nodes, ...scenario.domains].flatMap(({ failures }) => failures)
    const waits = [...repairs, ...faults].some(repair => followsWeek(crews[repair.crew ?? -1]))
    return { isTimed: periodic.size > 0 || faults.some(isTimed), repair: waits ? 'other' : 'none' }
  }
  const repairing = crews[repairCrewOf(scenario, one) ?? -1]
  const isSame = `${repairing?.hours?.windows}` === `${hours.windows}`
  return {
    isTimed: periodic.has(one.id) || (fault !== undefined && isTimed(fault)),
    repair: !followsWeek(repairing) ? 'none' : isSame ? 'same' : 'other',
  }
}

/**
 * The mean time that a free person needs from the failed failover on, and a time that few exceed. A fault at certain
 * times of the week may always meet the longest wait.
 */
export function personTimeOf({ crews = [], faults }: Scenario, { time, crew = -1 }: ManualFailover, isNested: boolean) {
  const { hours, onCall, response: usual } = crews[crew] ?? {}
  const response = onCall === undefined ? usual : responsesOf(onCall).slower
  const distributions = response === undefined ? [time] : [time, response]
  const mayBeTimed = faults.some(fault => isTimed(fault) && (isNested || fault.effect.kind !== 'errors'))
  const longest = hours === undefined ? 0 : longestClosed(hours)
  return {
    usual: sum(distributions.map(mean)) + (hours === undefined || mayBeTimed ? longest : meanWait(hours)),
    long:
      sum(distributions.map(distribution => Math.max(mean(distribution), quantile(distribution, LONG_QUANTILE)))) +
      longest,
  }
}

/**
 * Failovers that fail. One that waits a time W for a person is a failover whose detection takes W longer: it ends with
 * the repair of the old primary if that comes first. To first order a share p of them adds p × rate × E[min(W, repair)].
 * If the same person has the repair, it waits for the failover, which then adds p × rate × E[W].
 */

import { mean, quantile, representatives } from '../../../base/laws/index.js'
import { groupBy, log, sum } from '../../../base/numerics/index.js'
import { closedTimes, type Hours, longestClosed, meanWait, openShare, WEEK } from '../../../base/units/index.js'
import {
  type ManualFailover,
  meanWorkOf,
  repairLoadsOf,
  responsesOf,
  type Scenario,
  writtenServices,
} from '../../../scenario/index.js'
import { type Component, failoverFactor, type Tuning } from '../components/component.js'
import { neededBy } from '../structure/needed.js'
import type { Delay, DelaysOf } from './delays.js'
import { ASSUMED_FAILOVER_ERROR, type FailoverDowntime, type FailoverEstimate } from './failover.js'

const AT_ONCE: readonly Delay[] = [{ chance: 1, time: 0 }]

/** Longer than any repair. */
const NEVER: readonly Delay[] = [{ chance: 1, time: 2 ** 50 }]

/** Adds the failovers that fail to an estimate. `estimateWith` computes it for given delays. */
export function withManual(
  { scenario, tuning }: { readonly scenario: Scenario; readonly tuning: Tuning },
  s: number,
  estimateWith: (delaysOf: DelaysOf) => FailoverEstimate | null,
): FailoverEstimate | null {
  const { id, manual } = scenario.services[s]
  const automatic = estimateWith(() => AT_ONCE)
  if (manual === undefined || automatic === null || 'why' in automatic) return automatic
  const { fails } = manual
  const factor = failoverFactor(tuning, id)
  const times = personTimesOf(scenario, manual, factor)
  if (times === null) return { why: 'the time of its manual failover has no mean' }
  const estimateOf = (waitsOf: DelaysOf): FailoverDowntime => {
    const delaysOf: DelaysOf = component => [{ chance: 1 - fails, time: 0 }, ...scaled(waitsOf(component), fails)]
    return (estimateWith(delaysOf) as { estimate: FailoverDowntime }).estimate
  }
  const free = estimateOf(() => times)
  const busy = busyChanceOf(scenario, s)
  const inOrder = (waits: readonly Delay[]): FailoverDowntime =>
    estimateOf(one => (isRepairedAfterwards(scenario, manual, one) ? holdingRepair(waits) : waits))
  const usual = busy === 0 ? free : inOrder(times)
  const arrived = manual.crew === undefined ? automatic.estimate : inOrder(personTimesOf(scenario, manual, 0)!)
  const onCall = scenario.crews?.[manual.crew ?? -1]?.onCall
  const [quick, slow] = onCall
    ? Object.values(responsesOf(onCall)).map(law => personTimesOf(scenario, manual, factor, law) ?? NEVER)
    : [times, times]
  const unqueued = slow === times ? free : estimateOf(() => slow)
  // A failover that queues lasts at most until the repair would have ended, and then for the work of its person.
  const queued =
    busy === 0 ? 0 : estimateOf(() => NEVER).unavailability + estimateOf(() => holdingRepair(slow)).unavailability
  const worst = (1 - busy) * unqueued.unavailability + busy * queued
  const least = Math.min(usual.least, (quick === times ? free : estimateOf(() => quick)).least)
  // No primary fails while the service waits.
  const serving = 1 / (1 + Math.max(0, usual.unavailability - automatic.estimate.unavailability))
  const unavailability = serving * usual.unavailability
  const addedBy = (one: FailoverDowntime): number =>
    Math.max(0, serving * (one.unavailability - automatic.estimate.unavailability))
  const length = sum(times.map(({ chance, time }) => chance * time))
  const reason = busy > 0 ? 'its crew may be busy with other work' : 'its crew responds by the hour'
  const queueing = { reason, most: ASSUMED_FAILOVER_ERROR * (worst - unavailability) }
  return {
    estimate: {
      ...usual,
      ...{ rate: serving * usual.rate, unavailability, least: serving * least },
      manual: { fails, length, unavailability: addedBy(usual), waiting: addedBy(arrived) },
      omissions: [...usual.omissions, ...((busy > 0 || onCall) && worst > usual.unavailability ? [queueing] : [])],
    },
  }
}

const scaled = (delays: readonly Delay[], factor: number): Delay[] =>
  delays.map(delay => ({ ...delay, chance: factor * delay.chance }))

const holdingRepair = (delays: readonly Delay[]): Delay[] => delays.map(delay => ({ ...delay, holdsRepair: true }))

/** A distribution is replaced by so many values. */
const POINTS = 32

/** The wait for the crew's hours, its response, and the work times `factor`; null if one of them has no mean. */
function personTimesOf(
  { crews = [] }: Scenario,
  { time, crew = -1 }: ManualFailover,
  factor: number,
  response = crews[crew]?.response,
): Delay[] | null {
  const hours = crews[crew]?.hours
  if (mean(time) === Infinity || (response !== undefined && mean(response) === Infinity)) return null
  const evenly = (times: readonly number[]): Delay[] => times.map(one => ({ chance: 1 / times.length, time: one }))
  const steps = [
    evenly(representatives(time, POINTS).map(one => factor * one)),
    response === undefined ? AT_ONCE : evenly(representatives(response, POINTS)),
    hours === undefined ? AT_ONCE : openingsOf(hours),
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

/** Joins times that differ by less than about a fifth, and keeps their mean. */
function merged(delays: readonly Delay[]): Delay[] {
  const possible = delays.filter(({ chance }) => chance > 0)
  return [...groupBy(possible, ({ time }) => Math.floor(5 * log(Math.max(1, time)))).values()].map(near => {
    const chance = sum(near.map(one => one.chance))
    return { chance, time: sum(near.map(one => one.chance * one.time)) / chance }
  })
}

/** Whether the only person of the crew also repairs a component. */
function isRepairedAfterwards(
  { nodes, domains, faults, crews }: Scenario,
  { crew }: ManualFailover,
  one?: Component,
): boolean {
  if (crew === undefined || one === undefined || crews![crew].count > 1) return false
  const { id, part } = one
  // The failovers inside a member stand as a fault that the scenario does not have.
  if (part.kind === 'fault') return faults[part.index]?.crew === crew
  const { failures } = (part.kind === 'node' ? nodes : domains)[part.index]
  return failures.some(mode => mode.crew === crew && id.endsWith(`/${mode.name}`))
}

/**
 * An upper bound on the chance that a manual failover of service `s` finds no free person. The failure itself may give
 * the crew a repair and other failovers. Markov's inequality covers the jobs that have other causes.
 */
export function busyChanceOf(scenario: Scenario, s: number): number {
  const { services, nodes, crews } = scenario
  const { crew } = services[s].manual!
  if (crew === undefined) return 0
  const { count, hours } = crews![crew]
  const loads = repairLoadsOf(scenario).filter(load => load.crew === crew)
  const failovers = writtenServices({ services }).filter(({ manual }) => manual?.crew === crew).length - 1
  if (sum(loads.map(({ ids, mostJobs }) => ids.length * mostJobs)) + failovers < count) return 0
  if (loads.some(({ fault, mostJobs }) => mostJobs > 1 || fault?.when.kind === 'at')) return 1
  const needed = new Set(neededBy(scenario, s).flatMap(one => services[one].members))
  const elsewhere = new Set(
    nodes.flatMap(({ id, failures }, n) => (needed.has(n) ? [] : failures.map(({ name }) => `${id}/${name}`))),
  )
  const spare = count - failovers - Number(loads.some(({ ids }) => ids.some(id => !elsewhere.has(id))))
  const closed = hours === undefined ? 0 : longestClosed(hours)
  const jobs = sum(loads.map(load => (load.ids.length * (closed + meanWorkOf(load))) / mean(load.life)))
  return spare > jobs ? jobs / spare : 1
}

/** The mean time that a free person needs from the failed failover on, and a time that few exceed. */
export function personTimeOf({ crews = [] }: Scenario, { time, crew = -1 }: ManualFailover) {
  const { hours, onCall, response: usual } = crews[crew] ?? {}
  const response = onCall === undefined ? usual : responsesOf(onCall).slower
  const laws = response === undefined ? [time] : [time, response]
  return {
    usual: sum(laws.map(mean)) + (hours === undefined ? 0 : meanWait(hours)),
    long:
      sum(laws.map(law => Math.max(mean(law), quantile(law, 0.99)))) + (hours === undefined ? 0 : longestClosed(hours)),
  }
}

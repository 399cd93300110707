/** Retry storms: overloads that retries or hedged requests keep up after their cause has ended. */
import { sum } from '../../base/numerics/index.js'
import { MINUTE, SECOND } from '../../base/units/index.js'
import type { Scenario, Service, Workload } from '../scenario.js'
import { highestUtilization, timeAt } from './fallbacks.js'
import { BUSY_SHARE, longestBackOff, measuresRetries, peakRate, refillTime, slowestWork, workOf } from './retries.js'
import { countServing, longestQueue, usableSlots } from './slots.js'

/** Whether a request may have more than one attempt. */
export const sendsAgain = ({ retries, hedge }: Workload): boolean => retries > 0 || hedge !== undefined

const mostAttempts = ({ retries, retryBudget, hedge }: Workload): number =>
  1 + (retryBudget?.share ?? retries) + (hedge === undefined ? 0 : 1)

/** The first service that can stay in a retry storm, among this one and all that its requests reach. */
export function stormOf(scenario: Scenario, first: number): Service | undefined {
  const { services, workloads } = scenario
  const reached = new Set([first])
  for (const s of reached) for (const { caller, service } of workloads) if (caller === s) reached.add(service)
  const pressureOf = pressuresIn(scenario, workload => peakRate(workload) / workload.rate)
  return services[[...reached].find(s => canKeepStorm(scenario, s, pressureOf)) ?? -1]
}

/** @param peak the factor by which clients raise their rate without any retry */
function pressuresIn({ workloads }: Scenario, peak: (workload: Workload) => number): (workload: Workload) => Pressure {
  const known = new Map<number, Pressure>()
  const ofCaller = (s: number): Pressure => {
    if (!known.has(s)) {
      // Calls in a circle are an error, and must not recur here.
      known.set(s, { factor: 1, timeout: Infinity })
      for (const { factor, timeout } of workloads.filter(({ service }) => service === s).map(pressureOf)) {
        known.set(s, {
          factor: Math.max(factor, known.get(s)!.factor),
          timeout: Math.min(timeout, known.get(s)!.timeout),
        })
      }
    }
    return known.get(s)!
  }
  const pressureOf = (workload: Workload): Pressure => {
    const { caller, timeout } = workload
    const above = caller === undefined ? { factor: peak(workload), timeout } : ofCaller(caller)
    return {
      factor: above.factor * mostAttempts(workload),
      timeout: Math.min(timeout, workload.hedge ?? Infinity, above.timeout),
    }
  }
  return pressureOf
}

/** The shortest time after which a request to service `s`, or one that has caused it, is sent again. */
export function timeUntilRepeat(scenario: Scenario, s: number): number {
  const asking = scenario.workloads.filter(({ service }) => service === s)
  return Math.min(...asking.map(pressuresIn(scenario, () => 1)).map(({ timeout }) => timeout))
}

/** Whether the requests to service `s` can have more than one attempt, by their own rules or those of a caller. */
export const getsRepeats = (scenario: Scenario, s: number): boolean =>
  scenario.workloads
    .filter(({ service }) => service === s)
    .map(pressuresIn(scenario, () => 1))
    .some(({ factor }) => factor > 1)

/** Heuristics. The margin is for the network and the queues of called services, which the time in a slot leaves out. */
const RETRIED_LOAD = { margin: 1.25, most: 0.99 }

/**
 * The time in which service `s` works off a full queue. New requests go on arriving, so at the utilization ρ only the share 1 − ρ
 * of the slots works on it. ρ takes every request for a miss of its caches, so it counts for at most `BUSY_SHARE`.
 * If requests time out in that queue, ρ includes all their retries, and may come close to 1. `stormOf` finds a queue that never empties.
 *
 * For example, 1,000 requests before 4 slots of 80 ms take 20 s. At ρ = 0.2 that becomes 25 s, and with three attempts 80 s.
 */
export function timeToDrain(scenario: Scenario, s: number): number {
  const service = scenario.services[s]
  const asking = scenario.workloads.filter(one => one.service === s)
  const times = asking.map(one =>
    service.calls?.blocking ? timeAt(scenario, one, 'slot') : slowestWork(scenario, one),
  )
  const wait = (service.queue / usableSlots(service)) * Math.max(0, ...times)
  const timingOut = asking.map(pressuresIn(scenario, () => 1)).filter(({ timeout }) => wait > timeout / 2)
  const attempts = Math.max(1, ...timingOut.map(({ factor }) => factor))
  const utilization = highestUtilization(scenario, s)
  if (attempts === 1) return wait / (1 - Math.min(BUSY_SHARE, utilization))
  return wait / (1 - Math.min(RETRIED_LOAD.most, RETRIED_LOAD.margin * attempts * utilization))
}

/** The most by which peaks and the retries of all levels multiply the rate of a workload, and the shortest time after which one is sent again. */
interface Pressure {
  readonly factor: number
  readonly timeout: number
}

/**
 * A storm keeps itself up if a full queue makes attempts time out, so that their work is wasted, and if their retries
 * then keep the queue full. Chance alone can start it. Both conditions have a margin, because work varies.
 */
function canKeepStorm(scenario: Scenario, s: number, pressureOf: (workload: Workload) => Pressure): boolean {
  const service = scenario.services[s]
  const { members, pods } = service
  const concurrency = usableSlots(service)
  const queue = longestQueue(service)
  const asking = scenario.workloads.filter(one => one.service === s).map(one => ({ ...one, ...pressureOf(one) }))
  const serving = members.slice(0, pods?.replicas)
  return serving.some((_, m) => {
    const slots = sum(asking.map(one => (one.rate * one.factor * timeInSlot(scenario, one, m)) / SECOND))
    const timesOut = asking.some(one => (1 + queue / concurrency) * timeInSlot(scenario, one, m) > one.timeout / 2)
    return timesOut && slots > BUSY_SHARE * countServing(service) * concurrency
  })
}

/** The mean time for which a request holds a slot of member `m`. A blocking call holds it too. */
function timeInSlot(scenario: Scenario, workload: Workload, m: number): number {
  const work = workOf(scenario, workload, m)
  if (!scenario.services[workload.service].calls?.blocking) return work
  return work + timeAt(scenario, workload, 'slot') - slowestWork(scenario, workload)
}

/** Each simulation of a sample must outlast the waits, and the memory of the budget. */
const LONGEST_SAMPLED = 10 * MINUTE

/** Why the retries of a workload cannot be sampled; null if they can. */
export function whyRetriesUnsampled(scenario: Scenario, workload: Workload): string | null {
  const service = scenario.services[workload.service]
  if (!measuresRetries(workload, service)) return null
  if (longestBackOff(workload) > LONGEST_SAMPLED) return 'its backoff may last more than 10 minutes'
  if (refillTime(workload) > LONGEST_SAMPLED) return 'its retry budget takes more than 10 minutes to fill'
  const overloaded = stormOf(scenario, workload.service)
  return overloaded === undefined
    ? null
    : `retries can keep ${overloaded.id} overloaded, and a sample may miss the start of such a retry storm`
}

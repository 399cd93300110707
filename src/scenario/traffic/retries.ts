import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { HOUR, MINUTE, SECOND } from '../../base/units/index.js'
import type { Scenario, Service, Workload } from '../scenario.js'
import type { BackOff } from './requests.js'
import { longestQueue, usableSlots } from './slots.js'

/** The wait before a retry without its jitter. The first retry has the number 0. */
export function waitBefore({ delay, factor, max = Number.MAX_SAFE_INTEGER }: BackOff, retry: number): number {
  let wait = delay
  for (let i = 0; i < retry && wait < max; i++) wait *= factor
  return Math.min(wait, max)
}

/** The greatest sum of the waits of one request. */
export function longestBackOff({ retries, backOff, deadline = Infinity }: Workload): number {
  let all = 0
  for (let retry = 0; backOff !== undefined && retry < retries; retry++) all += waitBefore(backOff, retry)
  return Math.min(deadline, all)
}

/** The greatest time from a request to its outcome: all timeouts and all waits. */
export function longestRequest(workload: Workload): number {
  const { timeout, retries, deadline = Infinity, hedge = 0 } = workload
  return Math.min(deadline, Math.max(hedge + timeout, (retries + 1) * timeout + longestBackOff(workload)))
}

/** The mean time in which requests fill an empty budget; 0 without a budget. */
export function refillTime({ retryBudget, rate }: Workload): number {
  return retryBudget === undefined ? 0 : (SECOND * retryBudget.burst) / (retryBudget.share * rate)
}

/** The warm-up after which as many requests leave their back-off as enter it, and as many breakers close as open. */
export function backOffWarmup(workloads: readonly Workload[], horizon: number): number {
  const lengths = workloads.map(
    workload => (workload.backOff === undefined ? 0 : longestRequest(workload)) + (workload.breaker?.openFor ?? 0),
  )
  return Math.ceil(
    Math.min(
      HOUR,
      horizon,
      lengths.reduce((most, length) => Math.max(most, length), 0),
    ),
  )
}

/** Each simulation of a sample must outlast the waits, and the memory of the budget. */
const LONGEST_SAMPLED = 10 * MINUTE

/** Why the retries of a workload cannot be sampled; null if they can. */
export function whyRetriesUnsampled(scenario: Scenario, workload: Workload): string | null {
  const service = scenario.services[workload.service]
  if (!measuresRetries(workload, service)) return null
  if (longestBackOff(workload) > LONGEST_SAMPLED) return 'its back-off may last more than 10 minutes'
  if (refillTime(workload) > LONGEST_SAMPLED) return 'its retry budget takes more than 10 minutes to fill'
  const overloaded = stormOf(scenario, workload.service)
  return overloaded === undefined
    ? null
    : `retries can keep ${overloaded.id} overloaded, and a sample may miss the start of such a retry storm`
}

/** Whether the results of a workload count its retries. */
export const measuresRetries = ({ retries, backOff, retryBudget }: Workload, { errors, of }: Service): boolean =>
  backOff !== undefined || retryBudget !== undefined || (retries > 0 && (errors ?? of) !== undefined)

/** The first service that can stay in a retry storm, among this one and all that its requests reach. */
export function stormOf(scenario: Scenario, first: number): Service | undefined {
  const { services, workloads } = scenario
  const reached = new Set([first])
  for (const s of reached) for (const { caller, service } of workloads) if (caller === s) reached.add(service)
  const known = new Map<number, Pressure>()
  const ofCaller = (s: number): Pressure => {
    if (!known.has(s)) {
      // Calls in a circle are an error, and must not recur here.
      known.set(s, { factor: 1, timeout: Infinity })
      for (const { factor, timeout } of workloads.filter(({ service }) => service === s).map(pressureOf))
        known.set(s, {
          factor: Math.max(factor, known.get(s)!.factor),
          timeout: Math.min(timeout, known.get(s)!.timeout),
        })
    }
    return known.get(s)!
  }
  const pressureOf = (workload: Workload): Pressure => {
    const { caller, rate, timeout } = workload
    const above = caller === undefined ? { factor: peakRate(workload) / rate, timeout } : ofCaller(caller)
    return { factor: above.factor * mostAttempts(workload), timeout: Math.min(timeout, above.timeout) }
  }
  return services[[...reached].find(s => canKeepStorm(scenario, s, pressureOf)) ?? -1]
}

/** The most by which peaks and the retries of all levels multiply the rate of a workload, and the shortest timeout. */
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
    const slots = sum(asking.map(one => (one.rate * one.factor * workOf(scenario, one, m)) / SECOND))
    const timesOut = asking.some(one => (1 + queue / concurrency) * workOf(scenario, one, m) > one.timeout / 2)
    return timesOut && slots > BUSY_SHARE * serving.length * concurrency
  })
}

/** Above this utilisation, a queue can grow for a long time. */
export const BUSY_SHARE = 0.9

/** The mean work of a request at member `m` of its service. */
function workOf({ services, nodes }: Scenario, { service, serviceTime, classes = [] }: Workload, m: number): number {
  const { work, members } = services[service]
  const own = work?.[m] ?? null
  const isPlain = own !== null || classes.length === 0
  const times = isPlain ? [mean(own ?? serviceTime)] : classes.map(c => c.share * mean(c.serviceTime ?? serviceTime))
  return sum(times) / nodes[members[m]].speed
}

/** The same at the slowest member. */
export function slowestWork(scenario: Scenario, workload: Workload): number {
  const { members } = scenario.services[workload.service]
  if (members.length === 0) return mean(workload.serviceTime)
  return members.reduce((most, _, m) => Math.max(most, workOf(scenario, workload, m)), 0)
}

/**
 * Whether so many members of service `s` are known to keep up with its peak load, so that no queue grows for as long
 * as the others are away. It is not known where a request holds its slot for more than its work.
 */
export const keepsUpWith = (scenario: Scenario, s: number, remaining: number): boolean =>
  remaining >= membersForLoad(scenario, s)

/** The members, in fractions, from which `keepsUpWith` holds: 0 without requests, and Infinity where it is not known. */
export function membersForLoad(scenario: Scenario, s: number): number {
  const { members, calls, cache } = scenario.services[s]
  const asking = scenario.workloads.filter(({ service }) => service === s)
  if (asking.length === 0) return 0
  if (calls?.blocking || calls?.after || cache || asking.some(({ arrivals }) => arrivals?.kind === 'replay'))
    return Infinity
  const peak = peakFactor(scenario)
  const slotsAt = (m: number): number => sum(asking.map(one => (one.rate * peak * workOf(scenario, one, m)) / SECOND))
  return (
    members.reduce((most, _, m) => Math.max(most, slotsAt(m)), 0) / (BUSY_SHARE * usableSlots(scenario.services[s]))
  )
}

/** The mean number of requests that service `s` would work on at the peak, at its fastest member's speed. */
export function offeredLoad(scenario: Scenario, s: number): number {
  const asking = scenario.workloads.filter(({ service }) => service === s)
  const peakOf = (one: Workload): number => (one.caller === undefined ? peakRate(one) : one.rate)
  const slotsAt = (m: number): number => sum(asking.map(one => (peakOf(one) * workOf(scenario, one, m)) / SECOND))
  return scenario.services[s].members.reduce((least, _, m) => Math.min(least, slotsAt(m)), Infinity)
}

/** The most by which the rate of any workload exceeds its mean. */
export const peakFactor = ({ workloads }: Scenario): number =>
  Math.max(1, ...workloads.map(workload => peakRate(workload) / workload.rate || 1))

const mostAttempts = ({ retries, retryBudget }: Workload): number => 1 + (retryBudget?.share ?? retries)

function peakRate({ rate, arrivals }: Workload): number {
  if (arrivals?.kind === 'phases') return arrivals.phases.reduce((most, phase) => Math.max(most, phase.rate), rate)
  if (arrivals?.kind !== 'profile') return rate
  return arrivals.pieces.reduce((most, piece) => Math.max(most, piece.rate, piece.end), rate)
}

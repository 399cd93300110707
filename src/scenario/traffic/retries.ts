import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { HOUR, SECOND } from '../../base/units/index.js'
import type { Scenario, Service, Workload } from '../scenario.js'
import type { BackOff } from './requests.js'
import { usableSlots } from './slots.js'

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
  const { retries, deadline = Infinity, hedge = 0 } = workload
  const timeout = workload.timeout + (workload.queueTimeout ?? 0)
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

/** Whether the results of a workload count its retries. */
export const measuresRetries = ({ retries, backOff, retryBudget }: Workload, { errors, of }: Service): boolean =>
  backOff !== undefined || retryBudget !== undefined || (retries > 0 && (errors ?? of) !== undefined)

/** Above this utilisation, a queue can grow for a long time. */
export const BUSY_SHARE = 0.9

/** The mean work of a request at member `m` of its service. */
export function workOf(
  { services, nodes }: Scenario,
  { service, serviceTime, classes = [] }: Workload,
  m: number,
): number {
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

export function peakRate({ rate, arrivals }: Workload): number {
  if (arrivals?.kind === 'phases') return arrivals.phases.reduce((most, phase) => Math.max(most, phase.rate), rate)
  if (arrivals?.kind !== 'profile') return rate
  return arrivals.pieces.reduce((most, piece) => Math.max(most, piece.rate, piece.end), rate)
}

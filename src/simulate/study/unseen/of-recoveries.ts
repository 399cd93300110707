/**
 * Bounds for the time after a fault until its members serve in full again: they start, pass their health checks, warm up
 * and refill their caches. That can take much longer than the fault, and than a trial.
 */
import { mean } from '../../../base/distributions/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  BUSY_SHARE,
  calledBy,
  detectionTime,
  dividesKeys,
  exclusionTime,
  hasLeader,
  highestUtilization,
  keySourcesOf,
  natureOf,
  offeredLoad,
  type Scenario,
  sendsAgain,
  servingSlots,
  stormOf,
  timeAt,
  usableSlots,
} from '../../../scenario/index.js'
import { askedBy, timeWithoutReplicas } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import type { FaultImpact } from './consequence.js'
import { type FaultGroup, faultsWith, impactOf, missedOfGroups } from './fault-groups.js'
import { labelOfEqual } from './fault-process.js'
import { boundUnseenCause, FOREVER, type MissedCause, unknownEffect } from './missed.js'
import { unending } from './of-fallbacks.js'
import { takesDown, timeToDrainAll } from './of-requests.js'

/** After each fault, this `part` of the requests may be affected for the time `length`. */
interface Recovery {
  readonly length: number
  readonly part: number
}

/** The mean of max(0, x − t) over the measured times t of a trial. */
function meanExcess({ warmup, horizon }: Scenario, x: number): number {
  const atStart = Math.max(0, x - warmup)
  return atStart >= horizon ? atStart - horizon / 2 : (atStart * atStart) / (2 * horizon)
}

/**
 * Faults of rate λ whose recovery lasts A take λ A of the time in the long run. No trial begins within a recovery. So with
 * faults of length D, the time t of a trial lacks max(0, D + A − t) − max(0, D − t) of A, however many trials there are.
 *
 * For example, with D = 0 and A = 10 min, trials of 2 min lack 9 min on average.
 */
function missedRecovery(
  { timed, sources }: FaultGroup,
  impact: FaultImpact,
  { length, part }: Recovery,
): MissedCause[] {
  const { plan, length: faultLength } = impact
  const { scenario } = plan
  if (length === 0 || faultLength >= FOREVER) return []
  const lacking = meanExcess(scenario, faultLength + length) - meanExcess(scenario, faultLength)
  const trialRate = sources.length * timed.trials.rate
  const longRunRate = sources.length * timed.longRun.rate
  const causes = boundUnseenCause({
    ...unknownEffect,
    label: labelOfEqual(plan, timed, sources.length),
    trials: { rate: trialRate, share: Math.min(1, trialRate * part * Math.max(0, length - lacking)) },
    longRun: { rate: longRunRate, share: Math.min(1, longRunRate * part * length) },
    begun: trialRate * scenario.horizon,
    ended: trialRate * Math.max(0, scenario.horizon - faultLength - length),
    longest: length,
  })
  // A recovery makes no request faster.
  return causes.map(cause => ({ ...cause, overlap: 0 }))
}

/** The causes for the faults of these services. `recover` also gets the number of members that a fault strikes. */
function missedRecoveries(
  plan: Plan,
  places: readonly number[],
  recover: (impact: FaultImpact, members: number) => Recovery,
): MissedCause[] {
  return places.flatMap(place =>
    faultsWith(plan, 'requests', [place]).flatMap(group => {
      const impact = impactOf(plan, group.timed, place)
      return missedRecovery(group, impact, recover(impact, group.bound.members ?? 1))
    }),
  )
}

/** The time from the end of a stop until the slowest member runs, and has its data. */
function startTime({ plan: { scenario }, place, effect }: FaultImpact): number {
  const service = scenario.services[place]
  const startTimes = service.members.map(n => {
    const { boot, process } = scenario.nodes[n]
    const delay = effect.kind === 'crash-loop' ? process?.supervisor?.maxDelay : process?.supervisor?.delay
    return mean(boot) + (process === undefined ? 0 : mean(process.start)) + (delay ?? 0)
  })
  // Writes may stall until a replica that is back has caught up.
  const isResyncing = service.replication !== undefined && service.redundancy.kind === 'standby'
  return startTimes.reduce((a, b) => Math.max(a, b), 0) + (isResyncing ? timeWithoutReplicas(service) : 0)
}

/** The time that the health checks or the probes of a service need to take a member back. */
function readmissionTime({ services, kubernetes }: Scenario, s: number): number {
  const { balancer, pods } = services[s]
  const set = kubernetes?.sets[pods?.set ?? -1]
  const probes = [set?.startup ?? [], set?.readiness ?? []].flat()
  const ofProbes = probes.reduce(
    (all, { initialDelay, period, successes }) => all + initialDelay + period * successes,
    0,
  )
  return ofProbes + (balancer === null ? 0 : detectionTime(balancer))
}

/** Kubernetes may replace or restart a pod after any fault. */
const mayRestart = ({ plan, place, effect }: FaultImpact): boolean =>
  natureOf(effect.kind) === 'stop' || (effect.kind !== 'errors' && plan.scenario.services[place].pods !== undefined)

/** The time after a fault until the members that it struck serve at their full speed. */
function returnTime(impact: FaultImpact): number {
  const { scenario } = impact.plan
  // Health checks pass a member that answers with errors.
  const readmission = impact.effect.kind === 'errors' ? 0 : readmissionTime(scenario, impact.place)
  if (!mayRestart(impact)) return readmission
  // Formulas count the start as a part of the outage.
  const start = takesDown(impact) ? 0 : startTime(impact)
  const { warmUp } = scenario.services[impact.place]
  return start + Math.max(readmission, warmUp?.window ?? 0) + overloadByMisses(scenario, impact.place)
}

/** Trials lack under 5% of a recovery that takes at most this share of their length, by `meanExcess`. */
const SHORT_SHARE = 0.1

/** The bound of the fault itself has the time to empty the queues, but only as far as a trial reaches. */
function longDrainTime({ plan, place }: FaultImpact): number {
  const time = timeToDrainAll(plan, place)
  return time > SHORT_SHARE * plan.scenario.horizon ? time : 0
}

/** Every request to service `s` may fail during a recovery. Policies on its way also avoid members whose calls have failed. */
export function ofRecoveries(plan: Plan, s: number): MissedCause[] {
  const { scenario } = plan
  const called = calledBy(scenario, s)
  const balancers = called.flatMap(one => scenario.services[one].balancer ?? [])
  return missedRecoveries(plan, [...new Set([...called, ...askedBy(scenario, s)])], impact => {
    const exclusion = Math.max(0, ...balancers.map(balancer => exclusionTime(balancer, impact.length)))
    const length = exclusion + (called.includes(impact.place) ? returnTime(impact) + longDrainTime(impact) : 0)
    return { length: Math.min(FOREVER, length), part: 1 }
  })
}

/** Any fault may fill a queue. If retries can then keep it full, service `s` never recovers. */
export function ofStorms(plan: Plan, s: number): MissedCause[] {
  const { scenario } = plan
  const called = calledBy(scenario, s)
  const hasRetries = scenario.workloads.some(one => sendsAgain(one) && called.includes(one.service))
  // A sample has a doubt of its own for that, which holds without any fault.
  if (!hasRetries || scenario.traffic !== undefined || stormOf(scenario, s) === undefined) return []
  const reached = [...new Set([...called, ...askedBy(scenario, s)])]
  return missedOfGroups(plan, faultsWith(plan, 'requests', reached)).map(unending)
}

/** The number of different keys that can recur among the requests to service `s`. */
function countKeys(scenario: Scenario, s: number): number {
  const sources = scenario.workloads.flatMap(({ service }, w) => (service === s ? keySourcesOf(scenario, w) : []))
  const counts = sources.map(w => {
    const { keys, arrivals } = scenario.workloads[w]
    if (arrivals?.kind === 'replay' && arrivals.keys !== null) return arrivals.keys.length
    if (keys === undefined) return 0
    return keys.kind === 'sessions' ? keys.active : keys.count
  })
  return Math.max(0, ...counts)
}

/**
 * How long its own misses can overload a member that has lost its cache. All its c slots are then busy, and hits take at most
 * the share ρ of them. So K misses of the length m are done within K m / (c (1 − ρ)). For example, 1,000 keys of 400 ms at 4 slots
 * that are half busy take 200 s. A cache that calls fill may never recover, and `of-fallbacks.ts` has its bound.
 */
function overloadByMisses(scenario: Scenario, s: number): number {
  const service = scenario.services[s]
  if (service.cache === undefined || highestUtilization(scenario, s) <= BUSY_SHARE) return 0
  const keys = Math.min(service.cache.entries, countKeys(scenario, s))
  const missTime = Math.max(...scenario.workloads.map(w => (w.service === s ? timeAt(scenario, w, 'slot') : 0)))
  const spareShare = 1 - offeredLoad(scenario, s) / servingSlots(service)
  return spareShare > 0 ? (keys * missTime) / (usableSlots(service) * spareShare) : FOREVER
}

/**
 * The further misses that a fault costs. A least-recently-used cache that has seen as many keys as it holds is the same as one
 * that was never lost. Under a hash, any absence also moves keys to the other members, where they displace as many.
 */
function countMisses(impact: FaultImpact, members: number): number {
  const { scenario } = impact.plan
  const service = scenario.services[impact.place]
  const { entries } = service.cache!
  const keys = countKeys(scenario, impact.place)
  if (dividesKeys(service)) return Math.min(service.members.length * entries, keys)
  if (hasLeader(service)) return Math.min(entries, keys)
  return mayRestart(impact) ? members * Math.min(entries, keys) : 0
}

/** An exponential time exceeds this many times its mean in under 1% of the cases. */
const SAFE_TIMEOUT = 5

/** Whether the misses of workload `w` are known to be answered: no service on its way has errors, and every timeout has room for them. */
export function areMissesAnswered(scenario: Scenario, w: number): boolean {
  const { services, workloads } = scenario
  const called = calledBy(scenario, workloads[w].service)
  if (called.every(s => services[s].cache === undefined)) return true
  return workloads
    .filter((one, i) => i === w || called.includes(one.caller ?? -1))
    .every(one => {
      const limit = Math.min(one.timeout, one.deadline ?? Infinity)
      return services[one.service].errors === undefined && limit >= SAFE_TIMEOUT * timeAt(scenario, one, 'answer')
    })
}

/**
 * The requests of workload `w` that miss a cache because of a fault. With r requests a second, M misses are those of M / r
 * seconds. The share of misses falls as the cache fills, so they are taken as half of the requests of twice that time.
 */
export function ofRefills(plan: Plan, w: number): MissedCause[] {
  const { scenario } = plan
  const { service, rate } = scenario.workloads[w]
  const caches = calledBy(scenario, service).filter(s => scenario.services[s].cache !== undefined)
  return missedRecoveries(plan, rate > 0 ? caches : [], (impact, members) => ({
    length: (2 * SECOND * countMisses(impact, members)) / rate,
    part: 0.5,
  }))
}

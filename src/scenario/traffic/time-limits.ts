/** The requests that miss their timeouts even in an idle system. Simulated requests show them, and formulas need them too. */
import { mean, quantile, survival } from '../../base/distributions/index.js'
import { pow, sum } from '../../base/numerics/index.js'
import { MILLISECOND, printDuration } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import type { Scenario, Workload } from '../scenario.js'
import { pathOfRequests } from '../written-file.js'
import { longestRequest } from './retries.js'

/** The workload or call that gives up first on a request to a service. */
export interface CallerLimit {
  readonly id: string
  readonly timeout: number
  /** The part of `timeout` that is certainly spent on work, and not on the calls of the service. */
  readonly work: number
}

/** `optional`, `fallback` and `retries` act on a silent member only when the call times out. This call's caller has given up by then. */
export interface OutlastingCall {
  readonly call: Workload
  /** Its place among the calls of its service. */
  readonly place: number
  readonly limit: CallerLimit
  /** Whether it is optional or has a fallback, and so must end in time. Otherwise only its retries come too late. */
  readonly mustEnd: boolean
  readonly needed: number
  /** A limit of the call that leaves half of the time. */
  readonly shorter: ScenarioEdit
}

export function callsThatOutlast(scenario: Scenario): OutlastingCall[] {
  const limitOf = callerLimits(scenario)
  return scenario.services.flatMap(({ calls }, s) => {
    const limit = calls === undefined ? null : limitOf(s)
    if (limit === null) return []
    // The longest time that the earlier calls of a chain take.
    let spent = 0
    return calls!.stages.flat().flatMap(({ workload: w, optional, share, isFallback }, place): OutlastingCall[] => {
      spent = isFallback ? spent + longestRequest(scenario.workloads[w - 1]) : 0
      const left = timeLeft(limit)
      if (share === 0 || (isFallback && spent >= left)) return []
      const call = scenario.workloads[w]
      const { timeout, deadline = Infinity, retries, backOff, hasFallback = false } = call
      const mustEnd = optional || hasFallback
      const firstWait = backOff === undefined ? 0 : backOff.delay * (1 - backOff.jitter)
      const needed = mustEnd ? spent + longestRequest(call) : Math.min(deadline, timeout + firstWait)
      if ((!mustEnd && retries === 0) || needed < left) return []
      const half = MILLISECOND * Math.max(1, Math.floor((left - spent) / 2 / MILLISECOND))
      const path = [...pathOfRequests(scenario, call), mustEnd && retries > 0 ? 'deadline' : 'timeout']
      return [{ call, place, limit, mustEnd, needed, shorter: { path, value: printDuration(half) } }]
    })
  })
}

/**
 * The share of the requests of a workload whose work, with the mean latency of the clients, is longer than their time. A
 * retry draws its work again, and helps if the callers above still wait. Waits in queues are left out.
 */
export function shareOfTimeouts(scenario: Scenario, workload: Workload): number {
  const { services, nodes, network } = scenario
  const { caller, service, serviceTime, classes, timeout, deadline = Infinity, retries, retryBudget } = workload
  const { members, work } = services[service]
  const above = caller === undefined ? null : callerLimits(scenario)(caller)
  const whole = Math.min(deadline, above === null ? Infinity : timeLeft(above))
  const spent =
    leastOfCalls(scenario, service) + (caller === undefined ? 2 * mean(network.classes[network.clients].latency) : 0)
  const left = Math.min(timeout, whole) - spent
  const ofMember = (m: number): number => {
    const own = work?.[m] ?? null
    const kinds = own === null && classes !== undefined ? classes : [{ share: 1, serviceTime: own }]
    const attempts = retryBudget === undefined ? Math.max(1, Math.min(1 + retries, Math.floor(whole / timeout))) : 1
    const limit = left * nodes[members[m]].speed
    return sum(
      kinds.map(one => one.share * (limit <= 0 ? 1 : pow(survival(one.serviceTime ?? serviceTime, limit), attempts))),
    )
  }
  return members.reduce((most, _, m) => Math.max(most, ofMember(m)), 0)
}

/** The least work behind the calls that every request makes. Stages follow each other, and the calls of one stage overlap. */
function leastOfCalls(scenario: Scenario, s: number): number {
  const { calls, cache } = scenario.services[s]
  const ofCall = ({ workload, optional, share, isFallback }: NonNullable<typeof calls>['stages'][0][0]): number =>
    optional || isFallback || share < 1 ? 0 : leastWork(scenario, scenario.workloads[workload])
  return cache === undefined ? sum(calls?.stages.map(stage => Math.max(0, ...stage.map(ofCall))) ?? []) : 0
}

const timeLeft = ({ timeout, work }: CallerLimit): number => timeout - work

/** For each service, the tightest limit of all callers above it; null if no request reaches it. */
function callerLimits(scenario: Scenario): (s: number) => CallerLimit | null {
  const incoming = Map.groupBy(scenario.workloads, ({ service }) => service)
  const known = new Map<number, CallerLimit | null>()
  const limitsBy = (workload: Workload): CallerLimit[] => {
    const { id, caller, forwarded, timeout, deadline = Infinity } = workload
    const own = { id, timeout: Math.min(timeout, deadline), work: 0 }
    const above = caller === undefined ? own : limitOf(caller)
    if (above === null) return []
    const work = leastWork(scenario, workload)
    return (forwarded ? [above] : [above, own]).map(limit => ({ ...limit, work: limit.work + work }))
  }
  const limitOf = (s: number): CallerLimit | null => {
    if (!known.has(s)) {
      const limits = (incoming.get(s) ?? []).flatMap(limitsBy)
      known.set(s, limits.sort((a, b) => timeLeft(a) - timeLeft(b))[0] ?? null)
    }
    return known.get(s)!
  }
  return limitOf
}

/** The shortest work of a member on a request, before and after its calls. */
function leastWork({ services, nodes }: Scenario, { service, serviceTime, classes, arrivals }: Workload): number {
  const { members, work, calls } = services[service]
  const isReplaced = work !== undefined || classes !== undefined || arrivals?.kind === 'replay'
  const before = isReplaced ? 0 : quantile(serviceTime, 0)
  const after = calls?.after === undefined ? 0 : quantile(calls.after, 0)
  const speed = members.reduce((fastest, n) => Math.max(fastest, nodes[n].speed), 0)
  return speed === 0 ? 0 : (before + after) / speed
}

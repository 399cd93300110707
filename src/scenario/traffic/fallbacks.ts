/** What methods ask about calls with a `fallback`, and about caches that shield other services. */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import { asReceived } from '../resolve/routing.js'
import type { Scenario, Service, Workload } from '../scenario.js'
import type { Call } from '../services/calls.js'
import { receiversOf } from '../services/nesting.js'
import { BUSY_SHARE, peakFactor, slowestWork } from './retries.js'
import { servingSlots } from './slots.js'

/** A service, and all that its requests call, also by optional calls and fallbacks. */
export function calledBy({ services, workloads }: Scenario, s: number): number[] {
  const found = new Set([s])
  for (const caller of found) {
    for (const call of services[caller].calls?.stages.flat() ?? []) found.add(workloads[call.workload].service)
    for (const member of receiversOf(services[caller])) found.add(member)
  }
  return [...found]
}

/** The calls of a service, each with its fallbacks in their order. */
export function callChainsOf({ calls }: Service): Call[][] {
  const chains: Call[][] = []
  for (const call of calls?.stages.flat() ?? []) {
    if (call.isFallback) chains[chains.length - 1].push(call)
    else chains.push([call])
  }
  return chains
}

/** Whether a call has a fallback, or is one. */
export const isInChain = ({ workloads }: Scenario, { workload, isFallback }: Call): boolean =>
  isFallback === true || workloads[workload].hasFallback === true

/** Whether a miss leads to the fallback of these requests, whose answer then fills the cache. */
export const isCacheAside = ({ hasFallback }: Workload, { cache, calls }: Service): boolean =>
  hasFallback === true && cache !== undefined && calls === undefined

/** The same for a call, which may reach its caches through a service of services. */
export function mayMiss(scenario: Scenario, w: number): boolean {
  const workload = scenario.workloads[w]
  const { service, forwards = [] } = workload
  return isCacheAside(workload, scenario.services[service]) || forwards.some(next => mayMiss(scenario, next))
}

/** The last calls of those chains of fallbacks that have a cache before them. */
export const callsOfMisses = (scenario: Scenario, service: Service): Call[] =>
  callChainsOf(service)
    .filter(chain => chain.some(({ workload }) => mayMiss(scenario, workload)))
    .flatMap(chain => chain.slice(-1))

/** Load moves from one service to another when the first fails, or when its cache lacks keys. */
export interface LoadShift {
  readonly from: number
  readonly to: number
  /** The service whose members call `to`. */
  readonly caller: number
  /** Whether `from` has a cache that only the answers of `to` fill. */
  readonly refills: boolean
}

const knownShifts = new WeakMap<Scenario, readonly LoadShift[]>()

/** Cached, because this is asked for each workload of each trial. */
export function loadShiftsOf(scenario: Scenario): readonly LoadShift[] {
  if (!knownShifts.has(scenario)) {
    knownShifts.set(
      scenario,
      scenario.services.flatMap((_, caller) => shiftsByCaller(scenario, caller)),
    )
  }
  return knownShifts.get(scenario)!
}

function shiftsByCaller(scenario: Scenario, caller: number): LoadShift[] {
  const { services, workloads } = scenario
  const shifts: LoadShift[] = []
  for (const chain of callChainsOf(services[caller])) {
    for (const [i, call] of chain.entries()) {
      const to = workloads[call.workload].service
      if (services[caller].cache !== undefined) shifts.push({ from: caller, to, caller, refills: true })
      for (const { workload: w } of chain.slice(0, i))
        shifts.push({ from: workloads[w].service, to, caller, refills: mayMiss(scenario, w) })
    }
  }
  return shifts
}

/** The shifts whose load reaches a service that the requests of `s` use too. */
export function loadShiftsNear(scenario: Scenario, s: number): LoadShift[] {
  const used = new Set(calledBy(scenario, s))
  return loadShiftsOf(scenario).filter(({ to }) => calledBy(scenario, to).some(loaded => used.has(loaded)))
}

/** The first service that is too small for the whole load of a shift, or null. It may be the caller, whose slots wait for the slower service. */
export function overloadedBy(scenario: Scenario, { to, caller }: LoadShift): Service | null {
  const overloaded = [...calledBy(scenario, to), caller].find(s => highestUtilization(scenario, s) > BUSY_SHARE)
  return overloaded === undefined ? null : scenario.services[overloaded]
}

/**
 * The share of its slots that service `s` needs at the peak, if all members are as slow as the slowest and no cache has a key.
 * The rate of a call already counts every request as a miss, and as a failure before a fallback.
 *
 * By Little's law, requests occupy their rate times their time in a slot. For example, 100 queries a second of 100 ms
 * each need 10 slots.
 */
export function highestUtilization(scenario: Scenario, s: number): number {
  const { services, workloads } = scenario
  if (services[s].members.length === 0) return 0
  const peak = peakFactor(scenario)
  const asking = workloads.filter(({ service }) => service === s).map(one => asReceived(one, services, workloads))
  const needed = sum(asking.map(one => one.rate * peak * timeAt(scenario, one, 'slot'))) / SECOND
  return needed / servingSlots(services[s])
}

/**
 * The mean time for which a miss holds a slot of the slowest member, or until its answer, if it waits in no queue. Calls
 * that are made at once count as if they followed each other.
 */
export function timeAt(scenario: Scenario, workload: Workload, until: 'slot' | 'answer'): number {
  const { services, workloads } = scenario
  const { cache, calls } = services[workload.service]
  const timeOfCall = (w: number): number => timeAt(scenario, workloads[w], 'answer')
  if (workload.forwards !== undefined) return Math.max(...workload.forwards.map(timeOfCall))
  const work = slowestWork(scenario, workload)
  const furtherWork = (cache ? mean(cache.miss) : 0) + (calls?.after ? mean(calls.after) : 0)
  const awaited = calls && (calls.blocking || until === 'answer') ? calls.stages.flat() : []
  return work + furtherWork + sum(awaited.map(call => call.share * timeOfCall(call.workload)))
}

/** The workloads and calls that draw the keys which the requests of `w` carry. */
export function keySourcesOf({ services, workloads }: Scenario, w: number): number[] {
  const sources: number[] = []
  const met = new Set([w])
  for (const next of met) {
    const { caller, forwarded } = workloads[next]
    const calls = caller === undefined ? [] : (services[caller].calls?.stages.flat() ?? [])
    const call = calls.find(({ workload }) => workload === next)
    if (caller === undefined || call?.ownKeys) {
      sources.push(next)
    } else if (call?.isFallback) {
      met.add(next - 1)
    } else {
      for (const [above, { service, forwards }] of workloads.entries())
        if (forwarded ? forwards?.includes(next) : service === caller) met.add(above)
    }
  }
  return sources
}

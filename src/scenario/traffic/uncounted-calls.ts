/** Needed calls whose failures do not follow from the outages of their services. */
import type { ScenarioEdit } from '../../results/index.js'
import type { Scenario, Service } from '../scenario.js'
import type { Call } from '../services/calls.js'
import { alwaysNeeded, hasPartialDependency, receiversOf, servicesUsed } from '../services/nesting.js'
import { withItsReads } from '../services/reads.js'
import { followsReplication } from '../services/replication.js'
import { isProtocol, shapeOf } from '../services/service-shape.js'
import type { UncountedCall } from '../services/services.js'
import { loadShiftsOf, mayMiss, overloadedBy } from './fallbacks.js'

/** The services whose figures on time leave out a way in which a needed call fails, and so may be too good. */
export const callsThatTimeCannotCount = (scenario: Scenario): (UncountedCall & { service: number })[] =>
  scenario.services.flatMap(({ uncountedCall }, s) =>
    uncountedCall === undefined ? [] : withItsReads(scenario, s).map(service => ({ ...uncountedCall, service })),
  )

const dependency = (caller: string, callee: string, value = 'hard'): ScenarioEdit[] => [
  { path: ['services', caller, 'depends-on', callee], value },
]

const COUNTS_ALL = 'to count each of its outages'

/** At worst, the caller is down whenever the callee is. */
export function boundedByDependency(why: string, caller: string, callee: string): UncountedCall {
  const lines = dependency(caller, callee)
  return { why, lines, purpose: COUNTS_ALL, atWorst: lines }
}

/** Why a call with its fallbacks is not a dependency of service `s`; null if it is one. */
export function whyUncounted(scenario: Scenario, s: number, chain: readonly Call[]): UncountedCall | null {
  const { services, workloads } = scenario
  const { id, cache, dependsOn } = services[s]
  const last = workloads[chain[chain.length - 1].workload].service
  const followsCache = cache !== undefined || chain.some(({ workload }) => mayMiss(scenario, workload))
  const statesMisses = cache === undefined && dependsOn.some(({ service }) => service === last)
  const unlike = chain.map(call => whyNotAsCallee(scenario, id, call)).find(one => one !== null) ?? null
  if (!followsCache || statesMisses) return unlike
  const { id: called } = services[last]
  return {
    why: `only the cache misses of ${id} need ${called}`,
    lines: dependency(id, called, '10%'),
    purpose: 'with your share of misses',
    atWorst: unlike === null ? dependency(id, called) : unlike.atWorst,
  }
}

/** Why a call does not fail just while its service is down; null if it does. */
function whyNotAsCallee(scenario: Scenario, caller: string, call: Call): UncountedCall | null {
  const { services, workloads } = scenario
  const { service: s, orders } = workloads[call.workload]
  const { id } = services[s]
  const bounded = (why: string): UncountedCall => boundedByDependency(`${caller} ${why}`, caller, id)
  // These calls can fail while their service is up.
  const unbounded = (why: string): UncountedCall => ({ ...bounded(why), atWorst: null })
  if (call.each && !needsAsMany(services[s], call)) {
    const why = `needs answers from ${call.needs} of the members of ${id}`
    const shape = shapeOf(services[s])
    if (shape.kind !== 'pool') return unbounded(why)
    if (call.needs < shape.needs) return bounded(why)
    const lines = [{ path: ['services', id, 'needs'], value: `${call.needs}` }]
    return { why: `${caller} ${why}`, lines, atWorst: lines }
  }
  if (call.requests > 1 && mayFailPartly(scenario, s))
    return unbounded(`sends ${call.requests} requests to ${id}, which can fail only some of them`)
  const answering = new Set([s])
  for (const n of answering) {
    const { sharding, members, replication } = services[n]
    if (sharding !== undefined && sharding.shards > 1 && sharding.replicas < members.length)
      return bounded(`needs only some shards of ${id} for a request`)
    const needsOnlyPrimary = replication?.readFrom === 'primary' && replication.acks <= 1
    if ((orders?.reads ?? 0) > 0 && followsReplication(services[n]) && !needsOnlyPrimary) {
      const why = `reads from ${id}, which may work while writes do not`
      const needsMore = typeof replication?.readFrom === 'number' && replication.readFrom > replication.acks
      return needsMore || replication?.readFrom === 'replicas' ? unbounded(why) : bounded(why)
    }
    for (const member of receiversOf(services[n])) answering.add(member)
  }
  return null
}

/** Whether a service is up just while a call to each of its members gets enough answers. */
function needsAsMany({ redundancy, needsMajority }: Service, { needs }: Call): boolean {
  if (isProtocol(redundancy)) return needs === 1
  // Without its quorum no member answers.
  return needsMajority ? needs <= redundancy.needs : needs === redundancy.needs
}

function mayFailPartly(scenario: Scenario, s: number): boolean {
  const reached = servicesReached(scenario, s)
  const hasShares = (service: Service): boolean =>
    hasPartialDependency(service) || service.calls?.stages.flat().some(({ share }) => share < 1) === true
  return (
    [...reached].some(n => hasShares(scenario.services[n])) ||
    scenario.faults.some(({ effect }) => effect.kind === 'errors' && effect.share < 1 && reached.has(effect.service))
  )
}

/** A service, and all that it uses or calls, directly or through others. */
export function servicesReached({ services, workloads }: Scenario, s: number): Set<number> {
  const found = new Set([s])
  for (const n of found) {
    for (const used of servicesUsed(services[n])) found.add(used)
    for (const { workload } of services[n].calls?.stages.flat() ?? []) found.add(workloads[workload].service)
  }
  return found
}

/** Why service `s` may fail although one of the services of a call with fallbacks is up; null if they carry the load. */
export function whyFallbackMayFail(scenario: Scenario, s: number, callees: readonly number[]): UncountedCall | null {
  const { services } = scenario
  if (callees.length === 1) return null
  for (const shift of loadShiftsOf(scenario)) {
    const { caller, from, to } = shift
    if (caller !== s || !callees.includes(from) || !callees.includes(to)) continue
    const overloaded = alwaysNeeded(services[s]).includes(from) ? null : overloadedBy(scenario, shift)
    if (overloaded === null) continue
    const lost = services[from].id
    return boundedByDependency(`${overloaded.id} may not carry the load without ${lost}`, services[s].id, lost)
  }
  return null
}

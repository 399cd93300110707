/** Needed calls whose failures do not follow from the outages of their services. Each reason says what to write. */
import type { Scenario, Service } from '../scenario.js'
import type { Call } from '../services/calls.js'
import { alwaysNeeded, hasPartialDependency, receiversOf, servicesUsed } from '../services/nesting.js'
import { withItsReads } from '../services/reads.js'
import { followsReplication } from '../services/replication.js'
import { isProtocol, shapeOf } from '../services/service-shape.js'
import { loadShiftsOf, mayMiss, overloadedBy } from './fallbacks.js'

const OR_REQUESTS = 'or put the target on `request-availability`'

/** The services whose figures on time leave out a way in which a needed call fails, and so may be too good. */
export const callsThatTimeCannotCount = (scenario: Scenario): { service: number; why: string }[] =>
  scenario.services.flatMap(({ uncountedCall: why }, s) =>
    why === undefined ? [] : withItsReads(scenario, s).map(service => ({ service, why })),
  )

/** Why a call with its fallbacks is not a dependency of service `s`; null if it is one. */
export function whyUncounted(scenario: Scenario, s: number, chain: readonly Call[]): string | null {
  const { services, workloads } = scenario
  const { id, cache, dependsOn } = services[s]
  const last = workloads[chain[chain.length - 1].workload].service
  const followsCache = cache !== undefined || chain.some(({ workload }) => mayMiss(scenario, workload))
  const statesMisses = cache === undefined && dependsOn.some(({ service }) => service === last)
  if (followsCache && !statesMisses) {
    const { id: called } = services[last]
    return `only the cache misses of ${id} need ${called}: give ${id} \`depends-on: { ${called}: 10% }\` with your share of misses, ${OR_REQUESTS}`
  }
  for (const call of chain) {
    const why = whyNotAsCallee(scenario, call)
    if (why !== null) return `${id} ${why}, ${OR_REQUESTS}`
  }
  return null
}

/** Why a call does not fail just while its service is down; null if it does. */
function whyNotAsCallee(scenario: Scenario, call: Call): string | null {
  const { services, workloads } = scenario
  const { service: s, orders } = workloads[call.workload]
  const { id } = services[s]
  const writeDependency = `write \`depends-on: ${id}\` to count each of its outages`
  if (call.each && !needsAsMany(services[s], call)) {
    const remedy = shapeOf(services[s]).kind === 'pool' ? `give ${id} \`needs: ${call.needs}\`` : writeDependency
    return `needs answers from ${call.needs} of the members of ${id}: ${remedy}`
  }
  if (call.requests > 1 && mayFailPartly(scenario, s))
    return `sends ${call.requests} requests to ${id}, which can fail only some of them: ${writeDependency}`
  const answering = new Set([s])
  for (const n of answering) {
    const { sharding, members, replication } = services[n]
    if (sharding !== undefined && sharding.shards > 1 && sharding.replicas < members.length)
      return `needs only some shards of ${id} for a request: ${writeDependency}`
    const needsOnlyPrimary = replication?.readFrom === 'primary' && replication.acks <= 1
    if ((orders?.reads ?? 0) > 0 && followsReplication(services[n]) && !needsOnlyPrimary)
      return `reads from ${id}, which may work while writes do not: ${writeDependency}`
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
export function whyFallbackMayFail(scenario: Scenario, s: number, callees: readonly number[]): string | null {
  const { services } = scenario
  if (callees.length === 1) return null
  for (const shift of loadShiftsOf(scenario)) {
    const { caller, from, to } = shift
    if (caller !== s || !callees.includes(from) || !callees.includes(to)) continue
    const overloaded = alwaysNeeded(services[s]).includes(from) ? null : overloadedBy(scenario, shift)
    if (overloaded === null) continue
    const lost = services[from].id
    return `${overloaded.id} may not carry the load without ${lost}: give it more \`concurrency\`, give ${services[s].id} \`depends-on: ${lost}\`, ${OR_REQUESTS}`
  }
  return null
}

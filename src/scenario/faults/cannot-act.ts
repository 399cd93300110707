/**
 * Faults that can harm a real system, and that have nothing to act on in its model. All others act, or are known to be
 * harmless: a fault of links that nothing uses, a stalled disk under `stateful: false`, and a step of a clock that
 * nothing reads.
 */
import type { FaultEffect, Scenario, Service } from '../scenario.js'
import { productOf } from '../services/failover-owners.js'
import { logsRequests } from '../services/keeps-log.js'
import { comesBetween, isCutting, isOfLinks, machinesRunning, neededLinksOf } from '../services/needed-links.js'
import { servicesNeeded } from '../services/nesting.js'
import { writtenServices } from '../services/reads.js'
import { hasPrimary, isProtocol } from '../services/service-shape.js'
import { hasPlainQuorum, holdsData } from '../services/stateful.js'

export interface FaultThatCannotAct {
  /** The id of a fault, or a failure of a group of nodes, such as `web/throttled`. */
  readonly fault: string
  /** The service that it strikes, and then all that need it. */
  readonly services: number[]
  /** One sentence that says what to write. */
  readonly why: string
}

export function faultsThatCannotAct(scenario: Scenario): FaultThatCannotAct[] {
  const suspects = [...scenario.faults, ...slowFailuresOf(scenario)].filter(
    ({ effect }) => effect.kind === 'slow' || isOfLinks(effect),
  )
  return suspects.flatMap(({ id, effect }) =>
    writtenServices(scenario).flatMap((_, s) => {
      const why = whyCannotAct(scenario, effect, s)
      return why === null ? [] : [{ fault: id, services: withDependents(scenario, s), why: `${id} ${why}` }]
    }),
  )
}

/** The failures that slow nodes down, once for each group. */
function slowFailuresOf({ nodes }: Scenario): { id: string; effect: FaultEffect }[] {
  const found = new Map<string, { kind: 'slow'; nodes: number[]; factor: number }>()
  for (const [n, { group, failures }] of nodes.entries()) {
    for (const { name, factor } of failures.filter(({ effect }) => effect === 'slow')) {
      const id = `${group}/${name}`
      if (!found.has(id)) found.set(id, { kind: 'slow', nodes: [], factor })
      found.get(id)!.nodes.push(n)
    }
  }
  return [...found].map(([id, effect]) => ({ id, effect }))
}

function withDependents({ services }: Scenario, s: number): number[] {
  const found = new Set([s])
  for (const needed of found) {
    for (const [other, service] of services.entries())
      if (service.readsOf === needed || servicesNeeded(service).includes(needed)) found.add(other)
  }
  return [...found]
}

function whyCannotAct(scenario: Scenario, effect: FaultEffect, s: number): string | null {
  if (effect.kind === 'slow') return effect.factor > 1 ? whyNotSlowed(scenario, effect.nodes, s) : null
  const amongMembers = whyMembersAreUnaffected(scenario, effect, s)
  return amongMembers ?? (isCutting(effect) ? null : whyNotDisturbed(scenario, effect, s))
}

/** A call sends nothing unless requests reach its caller. */
function hasRequests({ workloads }: Scenario, s: number): boolean {
  const leading = new Set<number | undefined>([s])
  for (const one of leading) for (const { service, caller } of workloads) if (service === one) leading.add(caller)
  return leading.has(undefined)
}

const awaitsReplicas = (service: Service): boolean => hasPrimary(service) && (service.replication?.acks ?? 1) > 1

const askForRequests = ({ id }: Service): string =>
  `send ${id} requests with a \`workload\` or \`calls\`, and set a target on \`request-availability\``

/** Whether the first member stays the primary. That is known if nothing but slowdowns happen. */
function keepsFirstPrimary(scenario: Scenario, machines: readonly number[]): boolean {
  const { nodes, domains, faults, operations = [], restarts = [] } = scenario
  const failures = [...machines.map(n => nodes[n]), ...domains].flatMap(part => part.failures)
  const kinds = [...failures.map(({ effect }) => effect), ...faults.map(({ effect }) => effect.kind)]
  return kinds.every(kind => kind === 'slow') && operations.length + restarts.length === 0
}

/** A log waits for slow disks, and a primary for its slow replicas. Anything else is slow only for its requests. */
function whyNotSlowed(scenario: Scenario, nodes: readonly number[], s: number): string | null {
  const service = scenario.services[s]
  if (service.of !== undefined || hasRequests(scenario, s) || logsRequests(service)) return null
  const slowed = new Set(nodes)
  const machines = machinesRunning(scenario, s)
  if (!machines.some(n => slowed.has(n))) return null
  // The slowness of a primary itself is not simulated. It shows only if the primary must wait for replicas that are as slow.
  const sparesPrimary = !slowed.has(machines[0]) && keepsFirstPrimary(scenario, machines)
  const keepsWaiting = (service.replication?.minAcks ?? 1) > 1 && machines.every(n => slowed.has(n))
  if (awaitsReplicas(service) && (sparesPrimary || keepsWaiting)) return null
  return `slows ${service.id} down, and no simulated request waits for it; ${askForRequests(service)}`
}

/** Members that hold data or form a quorum talk to each other, even if no key says how. */
function whyMembersAreUnaffected(scenario: Scenario, effect: FaultEffect, s: number): string | null {
  const service = scenario.services[s]
  const { id, redundancy, replication, sharding, needsMajority, of } = service
  if (of !== undefined || isProtocol(redundancy)) return null
  if (replication !== undefined) return isCutting(effect) ? null : whyReplicasAreUnaffected(scenario, effect, s)
  const isQuorum = needsMajority === true || (sharding?.needs ?? 1) > 1
  const hasCopies = holdsData(service) === true && (sharding?.replicas ?? 2) > 1
  const mayBeQuorum = sharding === undefined && service.stateful !== false && hasPlainQuorum(service)
  if (isQuorum ? isCutting(effect) : !hasCopies && !mayBeQuorum) return null
  const machines = machinesRunning(scenario, s)
  if (!comesBetween(effect, machines, machines)) return null
  const what = `strikes the links among the members of ${id}, which send each other nothing in the model`
  if (isQuorum || hasCopies) return `${what}; give ${id} a \`protocol\`, a \`standby\` or \`replication\``
  return `${what}; write \`needs: majority\` if they form a quorum, or \`stateful: false\` if they never talk`
}

/** Without a primary, only requests wait for the answers of replicas. */
function whyReplicasAreUnaffected(scenario: Scenario, effect: FaultEffect, s: number): string | null {
  const service = scenario.services[s]
  const machines = machinesRunning(scenario, s)
  // A preset knows the timeouts of its product, and `solve/model/late-messages.ts` bounds what misses them.
  if (hasRequests(scenario, s) || productOf(service) !== null || !comesBetween(effect, machines, machines)) return null
  return `strikes the links among the replicas of ${service.id}, which no simulated request uses; ${askForRequests(service)}`
}

/** A delay or a partial loss takes no member away, so it acts only on the requests that use its links. */
function whyNotDisturbed(scenario: Scenario, effect: FaultEffect, s: number): string | null {
  const { services, workloads } = scenario
  const service = services[s]
  const isCalled = (callee: number): boolean =>
    hasRequests(scenario, s) && workloads.some(one => one.caller === s && one.service === callee)
  const unused = neededLinksOf(scenario, s).find(
    ({ from, to, kind, service: callee }) => kind === 'hard' && !isCalled(callee) && comesBetween(effect, from, to),
  )
  if (unused !== undefined) {
    const callee = services[unused.service].id
    return `strikes the links from ${service.id} to ${callee}, which no simulated request uses; give ${service.id} a \`workload\` and \`calls\` to ${callee}, and set a target on \`request-availability\``
  }
  if (service.of !== undefined || hasRequests(scenario, s)) return null
  if (!comesBetween(effect, [-1], machinesRunning(scenario, s))) return null
  return `strikes the links from the clients to ${service.id}, which no simulated request uses; ${askForRequests(service)}`
}

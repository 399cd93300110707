/**
 * Faults that can harm a real system, and that have nothing to act on in its model. All others act, or are known to be
 * harmless: a fault of links that nothing uses, a stalled disk under `stateful: false`, and a step of a clock that
 * nothing reads.
 */

import type { ScenarioEdit } from '../../results/index.js'
import type { FaultEffect, FaultTime, Scenario, Service } from '../scenario.js'
import { productOf } from '../services/failover-owners.js'
import { logsRequests } from '../services/keeps-log.js'
import { linesForMembers, linesForRequests } from '../services/lines.js'
import { comesBetween, isCutting, isOfLinks, machinesRunning, neededLinksOf } from '../services/needed-links.js'
import { servicesNeeded } from '../services/nesting.js'
import { writtenServices } from '../services/reads.js'
import { hasPrimary, isProtocol } from '../services/service-shape.js'
import { hasPlainQuorum, holdsData } from '../services/stateful.js'
import { printText } from '../text/print-tree.js'
import { timeOfAll, timeOfFailure, timeOfFault } from './fault-time.js'

/** What the model lacks, and the lines that would give it that. */
interface Lack {
  readonly why: string
  readonly lines: readonly ScenarioEdit[]
  /** Another way, where the file does not tell which one is right. */
  readonly otherwise?: string
}

export interface FaultThatCannotAct extends Lack {
  /** The id of a fault, or a failure of a group of nodes, such as `web/throttled`. */
  readonly fault: string
  /** The service that it strikes, and then all that need it. */
  readonly services: number[]
  readonly time: FaultTime
}

interface Suspect {
  readonly id: string
  readonly effect: FaultEffect
  readonly time: FaultTime
}

export function faultsThatCannotAct(scenario: Scenario): FaultThatCannotAct[] {
  const written = scenario.faults
    .filter(({ effect }) => effect.kind === 'slow' || isOfLinks(effect))
    .map((fault): Suspect => ({ id: fault.id, effect: fault.effect, time: timeOfFault(scenario, fault) }))
  return [...written, ...slowFailuresOf(scenario)].flatMap(({ id, effect, time }) =>
    writtenServices(scenario).flatMap((_, s) => {
      const lack = whyCannotAct(scenario, effect, s)
      if (lack === null) return []
      return [{ ...lack, fault: id, services: withDependents(scenario, s), why: `${id} ${lack.why}`, time }]
    }),
  )
}

/** The failures that slow nodes down, once for each group. */
function slowFailuresOf(scenario: Scenario): Suspect[] {
  const all = scenario.nodes.flatMap(({ group, failures }, n) =>
    failures.filter(({ effect }) => effect === 'slow').map(mode => ({ id: `${group}/${mode.name}`, n, mode })),
  )
  return [...Map.groupBy(all, ({ id }) => id)].map(([id, own]) => ({
    id,
    effect: { kind: 'slow', nodes: own.map(({ n }) => n), factor: own[0].mode.factor },
    time: timeOfAll(own.map(({ mode }) => timeOfFailure(scenario, mode))),
  }))
}

function withDependents({ services }: Scenario, s: number): number[] {
  const found = new Set([s])
  for (const needed of found) {
    for (const [other, service] of services.entries())
      if (service.readsOf === needed || servicesNeeded(service).includes(needed)) found.add(other)
  }
  return [...found]
}

function whyCannotAct(scenario: Scenario, effect: FaultEffect, s: number): Lack | null {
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

/** Whether the first member stays the primary. That is known if nothing but slowdowns happen. */
function keepsFirstPrimary(scenario: Scenario, machines: readonly number[]): boolean {
  const { nodes, domains, faults, operations = [], restarts = [] } = scenario
  const failures = [...machines.map(n => nodes[n]), ...domains].flatMap(part => part.failures)
  const kinds = [...failures.map(({ effect }) => effect), ...faults.map(({ effect }) => effect.kind)]
  return kinds.every(kind => kind === 'slow') && operations.length + restarts.length === 0
}

/** A log waits for slow disks, and a primary for its slow replicas. Anything else is slow only for its requests. */
function whyNotSlowed(scenario: Scenario, nodes: readonly number[], s: number): Lack | null {
  const service = scenario.services[s]
  if (service.of !== undefined || hasRequests(scenario, s) || logsRequests(service)) return null
  const slowed = new Set(nodes)
  const machines = machinesRunning(scenario, s)
  if (!machines.some(n => slowed.has(n))) return null
  // The slowness of a primary itself is not simulated. It shows only if the primary must wait for replicas that are as slow.
  const sparesPrimary = !slowed.has(machines[0]) && keepsFirstPrimary(scenario, machines)
  const keepsWaiting = (service.replication?.minAcks ?? 1) > 1 && machines.every(n => slowed.has(n))
  if (awaitsReplicas(service) && (sparesPrimary || keepsWaiting)) return null
  return {
    why: `slows ${service.id} down, and no simulated request waits for it`,
    lines: linesForRequests(scenario, s),
  }
}

/** Members that hold data or form a quorum talk to each other, even if no key says how. */
function whyMembersAreUnaffected(scenario: Scenario, effect: FaultEffect, s: number): Lack | null {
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
  const why = `strikes the links among the members of ${id}, which send each other nothing in the model`
  if (isQuorum || hasCopies) return { why, lines: linesForMembers(service, isQuorum) }
  return {
    why,
    lines: [{ path: ['services', id, 'stateful'], value: 'false' }],
    otherwise: 'if they never talk, or else `needs: majority` for a quorum',
  }
}

/** Without a primary, only requests wait for the answers of replicas. */
function whyReplicasAreUnaffected(scenario: Scenario, effect: FaultEffect, s: number): Lack | null {
  const service = scenario.services[s]
  const machines = machinesRunning(scenario, s)
  // A preset knows the timeouts of its product, and `solve/model/late-messages.ts` bounds what misses them.
  if (hasRequests(scenario, s) || productOf(service) !== null || !comesBetween(effect, machines, machines)) return null
  const why = `strikes the links among the replicas of ${service.id}, which no simulated request uses`
  return { why, lines: linesForRequests(scenario, s) }
}

/** A delay or a partial loss takes no member away, so it acts only on the requests that use its links. */
function whyNotDisturbed(scenario: Scenario, effect: FaultEffect, s: number): Lack | null {
  const { services, workloads } = scenario
  const service = services[s]
  const isCalled = (callee: number): boolean =>
    hasRequests(scenario, s) && workloads.some(one => one.caller === s && one.service === callee)
  const unused = neededLinksOf(scenario, s).find(
    ({ from, to, kind, service: callee }) => kind === 'hard' && !isCalled(callee) && comesBetween(effect, from, to),
  )
  if (unused !== undefined) {
    const callee = services[unused.service].id
    const call = { path: ['services', service.id, 'calls', '-'], value: printText(callee) }
    return {
      why: `strikes the links from ${service.id} to ${callee}, which no simulated request uses`,
      lines: [
        ...(workloads.some(one => one.caller === s && one.service === unused.service) ? [] : [call]),
        ...(hasRequests(scenario, s) ? [] : linesForRequests(scenario, s)),
      ],
    }
  }
  if (service.of !== undefined || hasRequests(scenario, s)) return null
  if (!comesBetween(effect, [-1], machinesRunning(scenario, s))) return null
  const why = `strikes the links from the clients to ${service.id}, which no simulated request uses`
  return { why, lines: linesForRequests(scenario, s) }
}

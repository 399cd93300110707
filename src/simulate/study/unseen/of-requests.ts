/**
 * Bounds on what one occurrence of a fault does to the requests of a service. They take the worst case: every request
 * may fail while the fault affects a member, and for a time after it that `aftermath` adds up. Node -1 stands for
 * the clients.
 */
import {
  isProtocol,
  leaderStruck,
  longestBackOff,
  messagesHit,
  natureOf,
  timeToDrain,
  type Workload,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { type ConsequenceRule, type FaultImpact, throughout } from './consequence.js'
import { failoverBound } from './failover-bound.js'
import { remembered } from './missed.js'
import { onMembers } from './of-protocols.js'

/** Whether the requests of a workload go to service `s`, also through services of services. */
const reaches = (all: readonly Workload[], { service, forwards = [] }: Workload, s: number): boolean =>
  service === s || forwards.some(w => reaches(all, all[w], s))

/** Whether a fault affects the messages between the member services that a write waits for. The first node of each stands for its place. */
function delaysCopies({ plan, effect, place }: FaultImpact): boolean {
  const hits = messagesHit(effect, plan.nodesOfDomain)
  const nodes = plan.replicaNodes![place].flatMap(ofMember => ofMember.slice(0, 1))
  return hits !== null && nodes.some(a => nodes.some(b => a !== b && hits(a, b)))
}

/** The members that a fault stops or slows, or whose messages it affects. */
function membersHit(impact: FaultImpact): number {
  const { plan, effect, source, place } = impact
  const { services, workloads } = plan.scenario
  const { members, redundancy, pods, replication, of } = services[place]
  if (of !== undefined && replication !== undefined) return Number(delaysCopies(impact))
  if (!onMembers(impact)) return 0
  // Pods move, so any of them may be on the struck machine.
  if (pods !== undefined) return members.length
  const hits = messagesHit(effect, plan.nodesOfDomain)
  const struck = new Set(source.nodes)
  if (hits === null) return members.filter(n => struck.has(n)).length
  const callers = workloads.flatMap(w =>
    reaches(workloads, w, place) && w.caller !== undefined ? services[w.caller].members : [],
  )
  const peers = [-1, ...callers, ...(!isProtocol(redundancy) && replication === undefined ? [] : members)]
  return members.filter(n => peers.some(peer => peer !== n && (hits(peer, n) || hits(n, peer)))).length
}

/** Every request may fail while a fault lasts, and until the queues have emptied. */
export const requestsHit: ConsequenceRule = impact => {
  const { effect } = impact
  const members = membersHit(impact)
  if (members === 0 || (effect.kind === 'slow' && effect.factor === 1)) return null
  return { ...throughout, members, after: aftermath(impact) }
}

/** Errors of a service that requests can do without may still delay them, by retries. */
export const optionalErrors: ConsequenceRule = impact => (onMembers(impact) ? throughout : null)

/**
 * Failed requests are charged to a fault for this many timeouts after its end. As a bound on how long they go on
 * failing, it is a heuristic: a margin without derivation. `ofStorms` allows for retries that never let a queue empty.
 */
export const TIMEOUTS = 10

/**
 * The time after a fault in which requests may still fail:
 *
 *     10 timeouts + the longest back-off + the time to work off full queues + one failover
 *
 * For example, a timeout of 1 s, no retries, and a queue of 100 before 10 slots of 50 ms that are half busy give 11 s.
 * `of-recoveries.ts` has the time until a member serves in full again.
 */
function aftermath({ plan, place }: FaultImpact): number {
  const { scenario } = plan
  const waits = scenario.workloads
    .filter(w => w.service === place)
    .map(w => TIMEOUTS * (w.timeout + (w.queueTimeout ?? 0)) + longestBackOff(w))
  return Math.max(0, ...waits) + timeToDrainAll(plan, place) + failoverBound(plan, place)
}

/** The time until the queues of service `s` and of its callers are empty again. */
export const timeToDrainAll = (plan: Plan, s: number): number =>
  timeToDrain(plan.scenario, s) + timeToDrainCallers(plan, s)

const timesOfCallers = remembered<number>()

/** A call that blocks holds its slot, so a fault also fills the queues of the callers, and of theirs. They may empty one after the other. */
function timeToDrainCallers(plan: Plan, s: number): number {
  const { services, workloads } = plan.scenario
  return timesOfCallers(plan, `${s}`, () => {
    const callers = workloads.flatMap(w => (w.caller !== undefined && reaches(workloads, w, s) ? [w.caller] : []))
    const ownTime = (caller: number): number =>
      services[caller].calls?.blocking ? timeToDrain(plan.scenario, caller) : 0
    return Math.max(0, ...callers.map(caller => ownTime(caller) + timeToDrainCallers(plan, caller)))
  })
}

const knownSets = new WeakMap<readonly number[], ReadonlySet<number>>()

/** Cached, because the failure of a zone can have hundreds of nodes and is checked for every service. */
function nodesAsSet(nodes: readonly number[]): ReadonlySet<number> {
  if (!knownSets.has(nodes)) knownSets.set(nodes, new Set(nodes))
  return knownSets.get(nodes)!
}

/**
 * Whether the fault alone is certainly an outage of the service, which the formulas count. False is the safe answer,
 * since the fault then keeps its own bound. So it is given where the victims vary, and while a protocol has any survivor.
 */
export function takesDown({ plan, effect, source, place }: FaultImpact): boolean {
  const { members, redundancy, pods, sharding } = plan.scenario.services[place]
  if (effect.kind === 'errors') return effect.service === place
  if (pods !== undefined || sharding !== undefined || leaderStruck(effect) >= 0 || source.hits !== undefined)
    return false
  const nature = natureOf(effect.kind)
  const hits =
    nature === 'cut' || (effect.kind === 'loss' && effect.loss === 1) ? messagesHit(effect, plan.nodesOfDomain) : null
  if (hits === null && nature !== 'stop' && nature !== 'pause') return false
  const struck = nodesAsSet(source.nodes)
  const survivors = members.filter(n => (hits === null ? !struck.has(n) : !hits(-1, n) && !hits(n, -1)))
  return survivors.length < (isProtocol(redundancy) ? 1 : redundancy.needs)
}

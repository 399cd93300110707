import { followsReplication, isAlwaysNeeded, loadShiftsNear, longestBackOff } from '../../../scenario/index.js'
import {
  ascending,
  type Charge,
  type ChargeSets,
  chargeRequest,
  extendFailureRun,
  minimalSets,
} from '../../tallies/index.js'
import { blockersOf } from '../fleet/nodes.js'
import { nodeOf, nodesOf } from '../fleet/placement.js'
import { linkFault } from '../network/cuts.js'
import { affects } from '../network/link-faults.js'
import { falseSuspicion } from '../services/charges.js'
import type { MemberIndex, NodeIndex, RequestIndex, ServiceIndex, WorkloadIndex } from '../world/indices.js'
import type { Cause, Plan } from '../world/plan.js'
import type { World } from '../world/world.js'
import { childOf } from './forwarded.js'
import { callerOf } from './place.js'
import { causesOfRound, lostCopy } from './replicated/causes.js'
import { tallyOf } from './sampler.js'
import type { MemberState, RequestState } from './state.js'

/** Causes of failed requests for which no fault is responsible. Their numbers follow those of all other causes. */
const requestCauses: readonly Cause[] = [
  { id: 'load', label: 'load' },
  { id: 'message-loss', label: 'lost messages' },
]

/** Returns the cause number of overload. */
const overload = (plan: Plan): number => plan.causes.length
/** Returns the cause number of a message that was lost without a fault. */
const messageLoss = (plan: Plan): number => plan.causes.length + 1

/** Returns the cause number of the errors of a service. A member that has more than others is a cause of its own. */
function ownErrors({ causes, scenario: { services } }: Plan, s: ServiceIndex, member = -1): number {
  const { errors = [] } = services[s]
  const standsOut = errors.some(share => share < errors[member])
  return causes.length + requestCauses.length + s + (standsOut ? (member + 1) * services.length : 0)
}

/** Causes of timeouts in which no queue was long. Stored trials name causes by number, so these come after all others. */
const slowCauses: readonly Cause[] = [
  { id: 'service-time', label: 'long service times' },
  { id: 'network-latency', label: 'network latency' },
]

function firstSlowCause(plan: Plan): number {
  const { services, nodes } = plan.scenario
  return ownErrors(plan, 0) + (nodes.length + 1) * services.length
}

/** Returns the cause of a failed request by its number. */
export function causeOfRequest(plan: Plan, cause: number): Cause {
  if (cause >= firstSlowCause(plan)) return slowCauses[cause - firstSlowCause(plan)]
  if (cause < ownErrors(plan, 0)) return plan.causes[cause] ?? requestCauses[cause - plan.causes.length]
  const { services, nodes } = plan.scenario
  const place = cause - ownErrors(plan, 0)
  const { id, members } = services[place % services.length]
  if (place < services.length) return { id: `${id}/errors`, label: `errors of ${id}` }
  const node = nodes[members[Math.floor(place / services.length) - 1]].id
  return { id: `${id}/errors/${node}`, label: `errors of ${id} on ${node}` }
}

/**
 * Charges a failed request to the most direct cause. The order is: faults that affect the member it was last sent to;
 * the causes of an outage of its service or of a dependency; faults of other members, whose work this member had to do;
 * a lost message; and otherwise what took the time. If a call to another service made it fail or delayed it, the cause of that
 * call counts.
 */
export function chargeFailure(world: World, request: RequestState, error: string): void {
  const tally = tallyOf(world, request)
  if (tally.charges === null) return
  const sets = setsOf(world, request, error)
  chargeRequest(tally, sets)
  if (tally.runs !== undefined && isOfFault(world.plan, sets))
    extendFailureRun(tally.runs, world.now, tally.answered + tally.failed - 1)
}

/** Whether a fault or an operation is among these causes, and not only load or ordinary errors. */
export const isOfFault = (plan: Plan, sets: ChargeSets): boolean =>
  sets.some(set => set.some(({ cause }) => cause < plan.causes.length))

/** The causes of a request that needed two failures. Both are necessary, so they share the charge. */
export function jointCauses(first: ChargeSets, second: ChargeSets): ChargeSets {
  if (first.length === 0 || second.length === 0) return first.length === 0 ? second : first
  return sharedBy(ascending([...first, ...second].flat().map(({ cause }) => cause)))
}

/** The faults because of which the cache of service `s` may lack a key: a member has lost its keys, or is away. */
export function causesOfMiss(world: World, s: ServiceIndex, caller: NodeIndex): ChargeSets {
  const causes = world.state.pools[s].keyLoss?.causes ?? faultsOfMembers(world, s, caller)
  return causes.length === 0 ? [] : sharedBy(causes)
}

/** Records that a request of call `w` is made because of these causes, so that they answer for the overload that follows. */
export function noteShiftedLoad(world: World, w: WorkloadIndex, sets: ChargeSets): void {
  const { service, timeout } = world.plan.scenario.workloads[w]
  if (isOfFault(world.plan, sets))
    world.state.pools[service].shiftedLoad = { sets, until: world.now + aftermath * timeout }
}

const shiftTargets = new WeakMap<Plan, (readonly ServiceIndex[])[]>()

/** The causes of an overload of service `s`: the faults that have shifted load to it or to what it calls, or else the load. */
export function causesOfOverload({ plan, state, now }: World, s: ServiceIndex): ChargeSets {
  if (!shiftTargets.has(plan)) shiftTargets.set(plan, [])
  for (const to of (shiftTargets.get(plan)![s] ??= loadShiftsNear(plan.scenario, s).map(shift => shift.to))) {
    const { shiftedLoad } = state.pools[to]
    if (shiftedLoad !== undefined && now <= shiftedLoad.until) return shiftedLoad.sets
  }
  return sharedBy([overload(plan)])
}

/** A fault is taken to influence requests for this many client timeouts after its end, and for their back-off. */
const aftermath = 10

export function setsOf(world: World, request: RequestState, error: string): ChargeSets {
  if (error === 'circuit-open' && request.failure !== null) return request.failure.sets
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  const ofReplicas = followsReplication(service) ? causesOfRound(world, request, error) : null
  if (ofReplicas !== null) return ofReplicas
  if (service.members.length === 0) {
    const child = childOf(world, request)
    if (child !== null) return setsOf(world, child, error)
    return request.failure?.sets ?? sharedBy([overload(world.plan)])
  }
  if (error === 'dependency') {
    const down = service.dependsOn.find(d => isAlwaysNeeded(d) && !world.state.services[d.service].up)
    if (down !== undefined) return world.state.services[down.service].charges
    if (state.restoring !== undefined) return state.charges
  }
  if (ofOutages.has(error) && !state.up) return state.charges
  const { failedBy = -1 } = request
  if (error === 'error' && failedBy >= 0) return sharedBy([failedBy])
  if (error === 'error') return sharedBy([ownErrors(world.plan, s, lastMemberOf(request))])
  if (request.failure !== null && error.startsWith('call-')) return request.failure.sets
  const caller = callerOf(world, request)
  const { members } = world.state.pools[s]
  const ordered = unionOf(members.map(ordersAgainst))
  if (error === 'no-backend' && ordered.length > 0) {
    // One available member would be enough. So each member gives a set of causes that would have to be removed.
    const perMember = nodesOf(world, s).map((n, m) => [
      ...faultsAffecting(world, n, caller),
      ...ordersAgainst(members[m]),
    ])
    return minimalSets(perMember.filter(causes => causes.length > 0).flatMap(sharedBy))
  }
  const last = lastMemberOf(request)
  const nearest = last < 0 || error === 'no-backend' ? [] : faultsAffecting(world, nodeOf(world, s, last), caller)
  if (nearest.length > 0) return sharedBy(nearest)
  const { lostBy = -1 } = request
  if (lostBy >= 0 && world.state.workloads[request.workload].connections !== undefined) return sharedBy([lostBy])
  // The request was lost with a member that has since recovered.
  if (last >= 0 && state.lastDisturbance >= 0 && state.disturbedAt >= request.sentAt)
    return sharedBy([state.lastDisturbance])
  const awaited = pendingCallOf(world, request)
  if (awaited !== null) return setsOf(world, awaited, awaited.member < 0 && awaited.why !== '' ? awaited.why : error)
  if (!state.up && state.charges.length > 0) return state.charges
  const elsewhere = [...faultsOfMembers(world, s, caller), ...ordered]
  if (elsewhere.length > 0) return sharedBy(elsewhere)
  // Queues that filled during a fault remain after it.
  const workload = world.plan.scenario.workloads[request.workload]
  if (
    state.lastDisturbance >= 0 &&
    world.now - state.disturbedAt <= aftermath * workload.timeout + longestBackOff(workload)
  )
    return sharedBy([state.lastDisturbance])
  // Passive health checks take out members that answer with errors.
  if (error === 'no-backend' && state.partial?.failing !== undefined) return [state.partial.failing]
  if (error === 'no-backend')
    return sharedBy([service.errors === undefined ? falseSuspicion(world.plan) : ownErrors(world.plan, s)])
  if (!withoutAnswer.has(error)) return causesOfOverload(world, s)
  const cause = request.lost || lostCopy(request) ? messageLoss(world.plan) : slowestStep(world, request)
  return cause === overload(world.plan) ? causesOfOverload(world, s) : sharedBy([cause])
}

/** Returns the cause number of what took the most time of the last attempt: a queue, its own work or the network. */
function slowestStep({ plan, now }: World, request: RequestState): number {
  // Messages to the process of a log have no times of their own.
  if (request.queued || request.ask > 0) return overload(plan)
  const [arrived, began, served] = [request.arrivedAt, request.beganAt, request.servedAt].map(time =>
    time >= request.sentAt ? time : now,
  )
  const [network, queue, work] = [arrived - request.sentAt + (now - served), began - arrived, served - began]
  if (queue >= Math.max(network, work)) return overload(plan)
  return firstSlowCause(plan) + (work >= network ? 0 : 1)
}

/** Of a service with a log, `member` is the last member that the client asked, and `last` is not set. */
const lastMemberOf = ({ last, member }: RequestState): MemberIndex => (last >= 0 ? last : member)

/** Returns the faults that affect any member. */
function faultsOfMembers(world: World, s: ServiceIndex, caller: NodeIndex): readonly number[] {
  return unionOf(nodesOf(world, s).map(n => faultsAffecting(world, n, caller)))
}

/** Errors with which a member that works says that its service is down. */
const ofOutages: ReadonlySet<string> = new Set(['shard', 'no-primary', 'no-quorum'])

/** Errors of requests that receive no answer. */
const withoutAnswer: ReadonlySet<string> = new Set(['timeout', 'connect-timeout'])

/** Records that the answer to an attempt was lost. */
export function noteLostAnswer(world: World, r: RequestIndex, serial: number): void {
  const request = world.state.requests[r]
  if (request !== undefined && serial > 0 && (request.ask > 0 ? request.ask : request.serial) === serial)
    request.lost = true
}

/** Returns the faults that keep a node from serving, slow it down, or disturb its link to the caller. */
function faultsAffecting(world: World, n: NodeIndex, caller: NodeIndex): readonly number[] {
  const onLink = world.state.networkFaults.filter(f => {
    const fault = linkFault(world, f)
    return affects(fault, caller, n) || affects(fault, n, caller)
  })
  return unionOf([blockersOf(world, n), world.state.nodes[n].slows, onLink])
}

/** Returns the causes of all lists once each, ascending. Most lists are empty. */
function unionOf(lists: readonly (readonly number[])[]): readonly number[] {
  const all: number[] = []
  for (const list of lists) for (let i = 0; i < list.length; i++) all.push(list[i])
  return ascending(all)
}

/** Returns a single set, whose causes share the charge equally. */
function sharedBy(causes: readonly number[]): ChargeSets {
  return [causes.map((cause): Charge => ({ cause, phase: 'repair' }))]
}

/** Returns the operators' orders that keep requests away from a member. */
function ordersAgainst({ drainedBy = -1, weightlessBy = -1 }: MemberState): number[] {
  return (drainedBy === weightlessBy ? [drainedBy] : [drainedBy, weightlessBy]).filter(cause => cause >= 0)
}

/**
 * Returns a call that a member was still waiting for when the client abandoned the request, or null when there was
 * none.
 */
function pendingCallOf(world: World, { calling: c, serial }: RequestState): RequestState | null {
  if (c < 0 || world.state.callings === undefined) return null
  const calling = world.state.callings.all[c]
  if (calling.serial === 0 || calling.job.serial !== serial) return null
  for (const { requests, over } of calling.joins) {
    if (over) continue
    for (const r of requests) {
      const request = world.state.requests[r]
      if (request.serial > 0 && request.call?.serial === calling.serial) return request
    }
  }
  return null
}

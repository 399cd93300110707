import { followsReplication, keepsLog } from '../../../scenario/index.js'
import { ascending, type ChargeSets, chargeRequest, extendFailureRun, minimalSets } from '../../tallies/index.js'
import { nodeOf, nodesOf } from '../fleet/placement.js'
import { falseSuspicion } from '../services/charges.js'
import type { MemberIndex, NodeIndex, RequestIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { findDependencyDown } from './dependencies.js'
import { causesOfFailover, causesOfOutage } from './failover-causes.js'
import { childOf } from './forwarded.js'
import { hindrancesOn } from './hindrances.js'
import { faultsAffecting, faultsBehindWarmUp, faultsOfMembers } from './member-faults.js'
import { callerOf } from './place.js'
import { causesOfRound, lostCopy } from './replicated/causes.js'
import {
  isOfFault,
  longServiceTime,
  messageLoss,
  networkLatency,
  overload,
  ownErrors,
  sharedBy,
  unionOf,
} from './request-causes.js'
import type { MemberState, RequestState } from './state.js'
import { aftermathFor, explainOverload, explainSymptom, noteAftermath } from './symptoms.js'

/**
 * Charges a failed request to the most direct cause. The order is: a failover of its service; faults that affect the member it was last sent to;
 * the causes of an outage of its service or of a dependency; faults of other members, whose work this member had to do;
 * a lost message; and otherwise what took the time. If a call to another service made it fail or delayed it, the cause of that
 * call counts. `symptoms.ts` looks for a fault behind an overload.
 */
export function chargeFailure(world: World, request: RequestState, error: string): void {
  const tally = world.state.workloads[request.workload].tally
  if (tally.charges === null) return
  const sets = explainFailure(world, request, error)
  chargeRequest(tally, sets)
  if (tally.runs !== undefined && isOfFault(world.plan, sets))
    extendFailureRun(tally.runs, world.now, tally.answered + tally.failed - 1)
}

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

/** Returns the causes of a failure. Its service remembers them, because they may explain the failures that follow. */
export function explainFailure(world: World, request: RequestState, error: string): ChargeSets {
  const sets = findCauses(world, request, error)
  noteAftermath(world, world.plan.scenario.workloads[request.workload].service, sets)
  return sets
}

/** Why a member that runs could not do its work; null if it can by now. */
function causesOfInability(world: World, s: ServiceIndex, request: RequestState): ChargeSets | null {
  const down = findDependencyDown(world, s)
  if (down >= 0) return causesOfOutage(world, down)
  const { restoring, charges } = world.state.services[s]
  if (restoring !== undefined) return charges
  const hindrances = request.last < 0 ? [] : hindrancesOn(world, s, nodeOf(world, s, request.last), request)
  return hindrances.length > 0 ? sharedBy(hindrances) : null
}

function findCauses(world: World, request: RequestState, error: string): ChargeSets {
  if (error === 'circuit-open' && request.failure !== null) return request.failure.sets
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  const direct = causesInProtocol(world, request, error)
  if (direct !== null) return direct
  if (service.members.length === 0) {
    const child = childOf(world, request)
    if (child !== null) return explainFailure(world, child, error)
    return request.failure?.sets ?? sharedBy([overload(world.plan)])
  }
  const ofRefusal = error === 'dependency' ? causesOfInability(world, s, request) : null
  if (ofRefusal !== null) return ofRefusal
  if (ofOutages.has(error) && !state.up) return causesOfOutage(world, s)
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
  if (awaited !== null) {
    const ofCall = explainFailure(world, awaited, awaited.member < 0 && awaited.why !== '' ? awaited.why : error)
    // A healthy call that has just begun is not why the request is late.
    if (isOfFault(world.plan, ofCall) || awaited.started - request.sentAt < world.now - awaited.started) return ofCall
  }
  if (!state.up && state.charges.length > 0) return causesOfOutage(world, s)
  const elsewhere = [...faultsOfMembers(world, s, caller), ...ordered]
  if (elsewhere.length > 0) return sharedBy(elsewhere)
  return causesAtHealthyMembers(world, request, error)
}

/** The failover that a request has met, or the replicas that it has waited for; null if it failed for another reason. */
function causesInProtocol(world: World, request: RequestState, error: string): ChargeSets | null {
  const { service: s } = world.plan.scenario.workloads[request.workload]
  const isAnswer = error === 'error' || error === 'dependency' || error.startsWith('call-')
  const ofFailover = isAnswer ? null : causesOfFailover(world, s, request.sentAt)
  return (
    ofFailover ?? (followsReplication(world.plan.scenario.services[s]) ? causesOfRound(world, request, error) : null)
  )
}

/** The causes of a failure while no fault acts on any member of its service. */
function causesAtHealthyMembers(world: World, request: RequestState, error: string): ChargeSets {
  const { plan, now } = world
  const workload = plan.scenario.workloads[request.workload]
  const { service: s } = workload
  const { lastDisturbance, disturbedAt, partial } = world.state.services[s]
  // Queues that filled during a fault remain after it.
  if (lastDisturbance >= 0 && now - disturbedAt <= aftermathFor(workload)) return sharedBy([lastDisturbance])
  if (error === 'no-backend') {
    // Passive health checks take out members that answer with errors.
    if (partial?.failing !== undefined) return [partial.failing]
    return explainSymptom(world, s, plan.scenario.services[s].errors ? ownErrors(plan, s) : falseSuspicion(plan))
  }
  if (!withoutAnswer.has(error)) return explainOverload(world, s)
  const cause = request.lost || lostCopy(request) ? messageLoss(plan) : slowestStep(world, request)
  const member = world.state.pools[s].members[lastMemberOf(request)]
  const ofWarmUp = member === undefined ? [] : faultsBehindWarmUp(world, s, member, request.sentAt)
  if (cause === longServiceTime(plan) && ofWarmUp.length > 0) return sharedBy(ofWarmUp)
  return explainSymptom(world, s, cause)
}

/** Returns the cause number of what took the most time of the last attempt: a queue, its own work or the network. */
function slowestStep({ plan, now }: World, request: RequestState): number {
  const { services, workloads } = plan.scenario
  const service = services[workloads[request.workload].service]
  // Messages to the process of a log have no times of their own.
  if (request.queued || (keepsLog(service) && !followsReplication(service))) return overload(plan)
  const [arrived, began, served] = [request.arrivedAt, request.beganAt, request.servedAt].map(time =>
    time >= request.sentAt ? time : now,
  )
  const network = arrived - request.sentAt + (now - served)
  const work = served - began
  if (began - arrived >= Math.max(network, work)) return overload(plan)
  return work >= network ? longServiceTime(plan) : networkLatency(plan)
}

/** Of a service with a log, `member` is the last member that the client asked, and `last` is not set. */
const lastMemberOf = ({ last, member }: RequestState): MemberIndex => (last >= 0 ? last : member)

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

/**
 * Whether a service with a protocol is up, and which causes are charged for its downtime. An outage is in one of four
 * states, and may pass from one to another:
 *
 * | state | example with three members | charged to |
 * | --- | --- | --- |
 * | a failover is under way | the leader has crashed | the cause that began the outage |
 * | a repair is needed | two members have crashed | each minimal set of faults whose end allows a leader |
 * | disks stall | the leader's disk hangs, and it keeps the lead | the stalls |
 * | no repair helps | too many members have lost their state | the faults that stopped them |
 *
 * Sets of members are bit masks, in which bit m stands for member m. A leader of -1 means that there is none.
 */
import { type FailoverStep, traitsFor } from '../../../algorithms/protocols/index.js'
import type { ChargePhase } from '../../../base/units/index.js'
import { hasLeader, limitsCandidates, mayLead, needsQuorum, type Service, standbyOf } from '../../../scenario/index.js'
import { ascending } from '../../tallies/index.js'
import { blockersOf } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { chargeFor, falseSuspicion, type OwnCondition, startUp } from './charges.js'
import { beginFailover, cutFailoverShort, endFailover } from './decisions.js'
import { enterStep, reportedStep } from './failover-steps.js'
import { allowStart, awaitPerson, noteServing } from './manual-failover.js'
import { minimalSets } from './minimal-sets.js'
import { commits, inQuorum, learnQuorums, type Statuses, withoutRecovering } from './service-quorum.js'
import { noteSplitBrain } from './split-brain.js'
import type { ServiceState } from './state.js'
import { hasBit, maskOfAll, type View, viewOf } from './views.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Adds to `by` the operators' orders that are moving the leadership of a service. */
    findLeadMoves(world: World, service: ServiceIndex, by: number[]): void
    /** Something has happened that the condition of a service with a protocol depends on. */
    protocolChanged(world: World, service: ServiceIndex): void
  }
}

/**
 * Returns the condition of a service whose members run a protocol. The service is up while a leader serves and can
 * commit, even if no other leader could be elected. Without leaders in the protocol, it is up while a quorum is
 * available. An outage in which no leader can be elected is charged to the faults that prevent the election. Otherwise
 * it is charged to the cause that began it.
 */
export function protocolCondition(world: World, s: ServiceIndex, service: Service): OwnCondition {
  const state = world.state.services[s]
  world.hooks.protocolChanged?.(world, s)
  const statuses = statusesOf(world, s, service)
  const view = withoutRecovering(viewOf(world, s), statuses)
  learnQuorums(state, statuses)
  noteSplitBrain(world, s, service, view, statuses)
  const leader = leaderOf(service, state, view, statuses)
  const isElectionPossible = leader < 0 && canElect(service, state, view)
  const isUp = leader >= 0 || (isElectionPossible && !hasLeader(service))
  if (!isUp) return outageCondition(world, s, view, statuses, isElectionPossible)
  if (resumesLead(service, state, leader, statuses)) cutFailoverShort(world, state)
  endFailover(world, state)
  if (state.manual !== undefined) noteServing(world, s, statuses)
  // `ownUp` still has the condition before this event. After an outage, the causes of that outage moved the leader.
  if (leader !== state.leader) state.movedBy = state.ownUp ? initiatorsOf(world, s) : state.initiators
  state.leader = leader
  state.everUp = true
  state.termAtStart = statuses[leader]?.term ?? 0
  return { up: true, sets: [] }
}

/** Whether the former leader serves again, and nothing has failed over. A leader that won another election does not count. */
function resumesLead(service: Service, state: ServiceState, leader: number, statuses: Statuses): boolean {
  if (state.failoverSince < 0 || leader !== state.leader) return false
  // A user's protocol need not count its terms, so an equal one does not show that no election was held.
  if (service.redundancy.kind === 'own') return false
  return standbyOf(service) !== null || statuses[leader]?.term === state.termAtStart
}

/** Returns the condition of a service that is down. `state.leader` is the member that led last. */
function outageCondition(
  world: World,
  s: ServiceIndex,
  view: View,
  statuses: Statuses,
  isElectionPossible: boolean,
): OwnCondition {
  const state = world.state.services[s]
  if (state.ownUp) state.lostAt = world.now
  if (state.manual !== undefined && (!isElectionPossible || hasSteppedDown(world, state, statuses)))
    allowStart(world, s)
  const manualPhase = state.manual === undefined ? null : awaitPerson(world, s, state.leader)
  const lastLeader = statuses[state.leader]
  if (lastLeader?.stalled === true && lastLeader.keepsLead === true) return stallCondition(world, s, [state.leader])
  if (!isElectionPossible || awaitsAbsent(world, s, view, statuses)) return repairCondition(world, s, statuses)
  noteInitiators(world, s, statuses)
  return failoverCondition(world, s, view, statuses, manualPhase)
}

/**
 * Returns the condition of a service that gets no leader until a fault ends. It is charged to each minimal set of
 * faults without which a member would lead or could be elected.
 *
 * For example, two of three members have crashed. Either repair restores the quorum, so each crash is a set and gets
 * half of the downtime. A slow disk of the third member is in no set, and gets nothing.
 */
function repairCondition(world: World, s: ServiceIndex, statuses: Statuses): OwnCondition {
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  // A failover that needs a repair is not measured as a failover.
  state.failoverSince = -1
  const sets = minimalSets(faultsOn(world, s), endedFaults => {
    const repairedView = withoutRecovering(viewOf(world, s, endedFaults), statuses)
    const mayElect = canElect(service, state, repairedView) && !awaitsAbsent(world, s, repairedView, statuses)
    return mayElect || leaderOf(service, state, repairedView, statuses) >= 0
  })
  if (sets.length === 0) {
    // The end of no fault would help, so the obstacle is in the members' own state.
    const stalledMembers = [...statuses.keys()].filter(m => statuses[m]?.stalled === true)
    return stalledMembers.length > 0 ? stallCondition(world, s, stalledMembers) : lostStateCondition(world, s)
  }
  state.initiators = ascending(sets.flat())
  return { up: false, sets: sets.map(set => set.map(source => chargeFor(world, source))) }
}

/**
 * Records the causes of an outage that has just begun, and starts to measure its failover. An outage that is already
 * under way keeps its causes. So the election after a repair is charged to the faults that had prevented it.
 */
function noteInitiators(world: World, s: ServiceIndex, statuses: Statuses): void {
  const state = world.state.services[s]
  if (!state.everUp) {
    if (state.initiators.length === 0) state.initiators = [startUp(world.plan)]
    return
  }
  if (!state.ownUp) return
  const plannedCauses = handOverCauses(world, s)
  state.initiators = plannedCauses ?? initiatorsOf(world, s)
  const isLeaderLost = plannedCauses === null && statuses[state.leader]?.keepsLead !== true
  if (isLeaderLost) beginFailover(world, state)
}

/**
 * Returns the condition of a service that will get a leader without a repair. The causes that began the outage are
 * charged together, in the phase that the failover has reached. For example, a crash of Raft's leader is charged as
 * `detect` until a follower times out, as `decide` during the election, and as `restore` until the winner serves.
 *
 * @param manualPhase the phase of the wait for a person; null if the failover waits for none
 */
function failoverCondition(
  world: World,
  s: ServiceIndex,
  view: View,
  statuses: Statuses,
  manualPhase: ChargePhase | null,
): OwnCondition {
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  const electors = electorsIn(service, state, view)
  const step = reportedStep(statuses, electors) ?? stepByRoles(service, electors, statuses, state.termAtStart)
  // A promotion that has begun waits for no person. Before it, the wait counts as the step in which members agree.
  const waitingPhase = step === 'promote' ? null : manualPhase
  enterStep(world, state, waitingPhase === null ? step : 'agree')
  const phase = waitingPhase ?? phaseOfStep(step)
  return { up: false, sets: [state.initiators.map(cause => ({ cause, phase }))] }
}

function phaseOfStep(step: FailoverStep): ChargePhase {
  if (step === 'detect') return 'detect'
  return step === 'agree' ? 'decide' : 'restore'
}

/**
 * Whether no member of a standby with `stale: refuse` takes over, because each may lack writes and cannot reach all
 * others. A member that starts after a crash may lack writes too. Where writes wait for replicas, `data` decides.
 */
function awaitsAbsent(world: World, s: ServiceIndex, view: View, statuses: Statuses): boolean {
  const service = world.plan.scenario.services[s]
  if (standbyOf(service)?.stale !== 'refuse' || !world.state.services[s].everUp) return false
  if (service.replication !== undefined && limitsCandidates(service.replication)) return false
  const allMembers = maskOfAll(statuses.length)
  return statuses.every((status, m) => {
    if (!hasBit(view.live, m)) return true
    const mayLackWrites = status === null || status.awaitsAll === true
    return mayLackWrites && view.peers[m] !== allMembers
  })
}

/** Whether the primary of a standby has given up its role in this event, for a preferred member. */
const hasSteppedDown = ({ now }: World, { handedOverAt, leader }: ServiceState, statuses: Statuses): boolean =>
  handedOverAt === now && statuses[leader]?.role === 'backup'

/** Returns the condition of a service that waits for the disks of these members. No failover ends such an outage. */
function stallCondition(world: World, s: ServiceIndex, members: readonly number[]): OwnCondition {
  const state = world.state.services[s]
  const nodes = nodesOf(world, s)
  const stalls = ascending(members.flatMap(m => world.state.nodes[nodes[m]].stalls))
  // A paused member has not yet seen the end of its stall.
  if (stalls.length === 0) return lostStateCondition(world, s)
  state.failoverSince = -1
  state.initiators = stalls
  return { up: false, sets: [stalls.map(source => chargeFor(world, source))] }
}

/**
 * Returns the condition of a service that no repair can restore, because too many members lost their state at once. The
 * outage remains charged to the faults that stopped them.
 */
function lostStateCondition(world: World, s: ServiceIndex): OwnCondition {
  const state = world.state.services[s]
  if (state.ownUp || state.initiators.length === 0) state.initiators = initiatorsOf(world, s)
  return { up: false, sets: [state.initiators.map(cause => ({ cause, phase: 'restore' }))] }
}

/**
 * Returns the member with the highest term that serves clients and is reachable, or -1. A service with primary and
 * backup needs no quorum, so any serving member counts.
 */
function leaderOf(service: Service, state: ServiceState, view: View, statuses: Statuses): number {
  let leader = -1
  for (let m = 0; m < statuses.length; m++) {
    const status = statuses[m]
    if (status?.serving !== true || !hasBit(view.reachable, m)) continue
    if (leader >= 0 && status.term <= statuses[leader]!.term) continue
    if (!needsQuorum(service) || commits(view, m, statuses, state.quorum)) leader = m
  }
  return leader
}

/**
 * Returns the live members. If the protocol needs a quorum, only members that can reach one that elects a leader are
 * included.
 */
function electorsIn(service: Service, state: ServiceState, view: View): number {
  return needsQuorum(service) ? inQuorum(view, service.members.length, state.elects) : view.live
}

/** The mask in which all bits are set. */
const EVERY_MEMBER = -1

/**
 * Whether some member could be elected and then serve. It must reach the clients, a quorum that elects, and a quorum
 * that commits.
 */
function canElect(service: Service, state: ServiceState, view: View): boolean {
  const { quorum, elects } = state
  const hasSeparateCommitQuorum = quorum !== elects && needsQuorum(service)
  const committers = hasSeparateCommitQuorum ? inQuorum(view, service.members.length, quorum) : EVERY_MEMBER
  const candidates = electorsIn(service, state, view) & view.reachable & committers & eligibleMembersOf(service)
  return candidates !== 0
}

/** Whether a service without a leader can get one without a repair. */
export const isElectable = (world: World, s: ServiceIndex, service: Service): boolean =>
  canElect(service, world.state.services[s], withoutRecovering(viewOf(world, s), statusesOf(world, s, service)))

/** Returns the members that the settings allow to lead. */
function eligibleMembersOf(service: Service): number {
  return service.members.reduce((mask, _, m) => (mayLead(service, m) ? mask | (1 << m) : mask), 0)
}

/** Returns what each member last reported about its role, or null where its process has no status. */
export function statusesOf(world: World, s: ServiceIndex, service: Service): Statuses {
  const first = world.plan.firstProcess[s]
  // `map` returns another kind of array once V8 has optimised it, and all readers would be compiled again.
  const statuses: Statuses[number][] = new Array(service.members.length)
  for (let m = 0; m < statuses.length; m++) statuses[m] = world.state.processes[first + m].status
  return statuses
}

/** Returns all active faults that can keep a member from serving, ascending. */
function faultsOn(world: World, s: ServiceIndex): number[] {
  const faults = new Set<number>()
  const members = nodesOf(world, s)
  for (const n of members) for (const source of blockersOf(world, n)) faults.add(source)
  for (const source of world.state.networkFaults) {
    const { nodes } = world.plan.sources[source]
    if (members.some(n => nodes.includes(n))) faults.add(source)
  }
  return [...faults].sort((a, b) => a - b)
}

/** Whether the current event is a fault that affects the service. */
const isAffected = (world: World, s: ServiceIndex): boolean =>
  world.currentSource >= 0 && world.plan.sources[world.currentSource].services.includes(s)

/**
 * Returns the causes of an outage that begins with a planned handover, or null when the leader was lost. The cause is
 * an operator's order. When a preferred member takes over again, the cause is what had moved the leadership away from
 * it.
 */
function handOverCauses(world: World, s: ServiceIndex): readonly number[] | null {
  if (isAffected(world, s)) return null
  const orders: number[] = []
  world.hooks.findLeadMoves?.(world, s, orders)
  if (orders.length > 0) return orders
  const { handedOverAt, movedBy } = world.state.services[s]
  return handedOverAt === world.now && movedBy.length > 0 ? movedBy : null
}

/**
 * Returns the causes of an outage that begins although a quorum is available. It is the first that exists of: the fault
 * of the current event; active faults that disturb members without stopping them (loss, delay, slowness, pause); the
 * fault that recently began or ended on a member; a false suspicion.
 */
export function initiatorsOf(world: World, s: ServiceIndex): number[] {
  if (isAffected(world, s)) return [world.currentSource]
  const activeFaults = disturbances(world, s)
  if (activeFaults.length > 0) return activeFaults
  const { lastDisturbance, disturbedAt } = world.state.services[s]
  if (lastDisturbance >= 0 && world.now - disturbedAt <= world.plan.settle[s]) return [lastDisturbance]
  return [falseSuspicion(world.plan)]
}

/** Returns the active faults of links, and the pauses, slowdowns and stalls, that affect a service, ascending. */
function disturbances(world: World, s: ServiceIndex): number[] {
  const active = new Set<number>(world.state.networkFaults)
  for (const n of nodesOf(world, s)) {
    const { pauses, slows, stalls } = world.state.nodes[n]
    for (const source of [...pauses, ...slows, ...stalls]) active.add(source)
  }
  return [...active].filter(source => world.plan.sources[source].services.includes(s)).sort((a, b) => a - b)
}

/**
 * Returns the step of a failover. `detect`: no member has reacted yet. `agree`: an election is in progress.
 * `promote`: the new leader does not serve yet.
 */
function stepByRoles(service: Service, electors: number, statuses: Statuses, termAtStart: number): FailoverStep {
  const { leading, choosing } = traitsFor(service.redundancy)!.roles
  let hasElectionBegun = false
  for (let m = 0; m < statuses.length; m++) {
    const status = statuses[m]
    if (status === null || !hasBit(electors, m)) continue
    if (leading.includes(status.role) && (status.term > termAtStart || !status.serving)) return 'promote'
    if (choosing.includes(status.role) || status.term > termAtStart) hasElectionBegun = true
  }
  return hasElectionBegun ? 'agree' : 'detect'
}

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
  const electable = leader < 0 && canElect(service, state, view)
  if (leader >= 0 || (electable && !hasLeader(service))) {
    if (resumesLead(service, state, leader, statuses)) cutFailoverShort(world, state)
    endFailover(world, state)
    if (state.manual !== undefined) noteServing(world, s, statuses)
    if (leader !== state.leader) state.movedBy = state.ownUp ? initiatorsOf(world, s) : state.initiators
    state.leader = leader
    state.everUp = true
    state.termAtStart = statuses[leader]?.term ?? 0
    return { up: true, sets: [] }
  }
  return outageCondition(world, s, view, statuses, electable)
}

/** Whether the former leader serves again, and nothing has failed over. A leader that won another election does not count. */
function resumesLead(service: Service, state: ServiceState, leader: number, statuses: Statuses): boolean {
  if (state.failoverSince < 0 || leader !== state.leader) return false
  // A user's protocol need not count its terms, so an equal one does not show that no election was held.
  if (service.redundancy.kind === 'own') return false
  return standbyOf(service) !== null || statuses[leader]?.term === state.termAtStart
}

function outageCondition(
  world: World,
  s: ServiceIndex,
  view: View,
  statuses: Statuses,
  electable: boolean,
): OwnCondition {
  const service = world.plan.scenario.services[s]
  const state = world.state.services[s]
  if (state.ownUp) state.lostAt = world.now
  if (state.manual !== undefined && (!electable || hasSteppedDown(world, state, statuses))) allowStart(world, s)
  const byHand = state.manual === undefined ? null : awaitPerson(world, s, state.leader)
  if (statuses[state.leader]?.stalled === true && statuses[state.leader]?.keepsLead === true)
    return stallCondition(world, s, [state.leader])
  if (!electable || awaitsAbsent(world, s, view, statuses)) {
    // A failover that needs a repair is not measured as a failover.
    state.failoverSince = -1
    const sets = minimalSets(faultsOn(world, s), without => {
      const then = withoutRecovering(viewOf(world, s, without), statuses)
      const mayElect = canElect(service, state, then) && !awaitsAbsent(world, s, then, statuses)
      return mayElect || leaderOf(service, state, then, statuses) >= 0
    })
    if (sets.length === 0) {
      const stalled = [...statuses.keys()].filter(m => statuses[m]?.stalled === true)
      return stalled.length > 0 ? stallCondition(world, s, stalled) : lostState(world, s)
    }
    state.initiators = ascending(sets.flat())
    return { up: false, sets: sets.map(set => set.map(source => chargeFor(world, source))) }
  }
  if (!state.everUp) {
    if (state.initiators.length === 0) state.initiators = [startUp(world.plan)]
  } else if (state.ownUp) {
    const planned = handOverCauses(world, s)
    state.initiators = planned ?? initiatorsOf(world, s)
    if (planned === null && statuses[state.leader]?.keepsLead !== true) beginFailover(world, state)
  }
  const electors = electorsIn(service, state, view)
  const step = reportedStep(statuses, electors) ?? stepByRoles(service, electors, statuses, state.termAtStart)
  const waitsFor = step === 'promote' ? null : byHand
  enterStep(world, state, waitsFor === null ? step : 'agree')
  const phase: ChargePhase = waitsFor ?? (step === 'detect' ? step : step === 'agree' ? 'decide' : 'restore')
  return { up: false, sets: [state.initiators.map(cause => ({ cause, phase }))] }
}

/**
 * Whether no member of a standby with `stale: refuse` takes over, because each may lack writes and cannot reach all
 * others. A member that starts after a crash may lack writes too. Where writes wait for replicas, `data` decides.
 */
function awaitsAbsent(world: World, s: ServiceIndex, view: View, statuses: Statuses): boolean {
  const service = world.plan.scenario.services[s]
  if (standbyOf(service)?.stale !== 'refuse' || !world.state.services[s].everUp) return false
  if (service.replication !== undefined && limitsCandidates(service.replication)) return false
  const all = maskOfAll(statuses.length)
  return statuses.every(
    (status, m) => !hasBit(view.live, m) || ((status === null || status.awaitsAll === true) && view.peers[m] !== all),
  )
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
  if (stalls.length === 0) return lostState(world, s)
  state.failoverSince = -1
  state.initiators = stalls
  return { up: false, sets: [stalls.map(source => chargeFor(world, source))] }
}

/**
 * Returns the condition of a service that no repair can restore, because too many members lost their state at once. The
 * outage remains charged to the faults that stopped them.
 */
function lostState(world: World, s: ServiceIndex): OwnCondition {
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

/**
 * Whether some member could be elected and then serve. It must reach the clients, a quorum that elects, and a quorum
 * that commits.
 */
function canElect(service: Service, state: ServiceState, view: View): boolean {
  const { quorum, elects } = state
  const commit = quorum === elects || !needsQuorum(service) ? -1 : inQuorum(view, service.members.length, quorum)
  return (electorsIn(service, state, view) & view.reachable & commit & leadersOf(service)) !== 0
}

/** Whether a service without a leader can get one without a repair. */
export const isElectable = (world: World, s: ServiceIndex, service: Service): boolean =>
  canElect(service, world.state.services[s], withoutRecovering(viewOf(world, s), statusesOf(world, s, service)))

function leadersOf(service: Service): number {
  return service.members.reduce((mask, _, m) => (mayLead(service, m) ? mask | (1 << m) : mask), 0)
}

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
  const ordered: number[] = []
  world.hooks.findLeadMoves?.(world, s, ordered)
  if (ordered.length > 0) return ordered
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
  const disturbing = disturbances(world, s)
  if (disturbing.length > 0) return disturbing
  const { lastDisturbance, disturbedAt } = world.state.services[s]
  if (lastDisturbance >= 0 && world.now - disturbedAt <= world.plan.settle[s]) return [lastDisturbance]
  return [falseSuspicion(world.plan)]
}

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
  let moved = false
  for (let m = 0; m < statuses.length; m++) {
    const status = statuses[m]
    if (status === null || !hasBit(electors, m)) continue
    if (leading.includes(status.role) && (status.term > termAtStart || !status.serving)) return 'promote'
    if (choosing.includes(status.role) || status.term > termAtStart) moved = true
  }
  return moved ? 'agree' : 'detect'
}

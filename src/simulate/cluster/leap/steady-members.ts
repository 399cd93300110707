import { detectorFor } from '../../../algorithms/detectors/index.js'
import { keepsLog, type Monitor, needsQuorum } from '../../../scenario/index.js'
import { isLive } from '../fleet/nodes.js'
import { nodeOf, nodesOf } from '../fleet/placement.js'
import { isCut, linkFault } from '../network/cuts.js'
import { linkIndex, linkOf } from '../network/links.js'
import { monitorOf } from '../processes/peers.js'
import { hasRefusals } from '../processes/refusals.js'
import type { PeerState } from '../processes/state.js'
import { listeningOf } from '../services/listening.js'
import { statusesOf } from '../services/protocol-service.js'
import { inQuorum, type Statuses } from '../services/service-quorum.js'
import { hasBit, type View, viewOf } from '../services/views.js'
import { hasOpenRequests } from '../traffic/log-clients.js'
import type { PairState } from '../watches/state.js'
import type { NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { usualFinalBeats } from './final-beats.js'
import type { LeapGroup } from './group.js'
import { hasKnownProtocol } from './known-protocols.js'
import { areOutsidersIgnored, audienceOf } from './outsiders.js'
import { hasPausedListener, needsLongerBacklog } from './pauses.js'
import { isIsolated } from './sides.js'
import { surroundingsOf } from './surroundings.js'

/**
 * Returns the members of a group whose state will not change until the next fault, as a bit mask (all bits for a
 * watch). Returns null when this cannot be guaranteed. The check uses the members' statuses, their suspicions and the
 * actual faults, but not the protocols' own state.
 */
export function steadyMembers(world: World, group: LeapGroup): number | null {
  if (isDisturbed(world, group) || needsLongerBacklog(world, group)) return null
  return group.kind === 'watch' ? steadyWatch(world, group) : steadyService(world, group)
}

/**
 * Whether a fault adds loss or delay to the group's links. It changes the outcome of heartbeats, so such times are
 * simulated.
 */
export function isDisturbed(world: World, group: LeapGroup): boolean {
  return world.state.networkFaults.some(
    s => linkFault(world, s).loss < 1 && surroundingsOf(world, group).sources.includes(s),
  )
}

/** Returns all bits when every observer suspects exactly the members that it cannot hear; otherwise null. */
function steadyWatch(world: World, group: LeapGroup): number | null {
  const { index } = group
  const watch = world.plan.watches[index]
  const { pairs } = world.state.watches[index]
  const { members, observers } = watch
  for (const [o, observer] of observers.entries()) {
    if (observer >= 0 && !isLive(world, observer)) continue
    for (const [m, member] of members.entries()) {
      if (member === observer) continue
      const pair = pairs[o * members.length + m]
      if (!isCorrect(world, group, watch.monitor, pair, member, observer)) return null
    }
  }
  return -1
}

/** Whether an observer suspects a member exactly if it cannot hear it, and will go on doing so. */
export function isCorrect(
  world: World,
  { shortest, spreads, channel }: LeapGroup,
  { detector }: Monitor,
  belief: PairState | PeerState,
  member: NodeIndex,
  observer: NodeIndex,
): boolean {
  if (belief.detector === null) return false
  const heard = isLive(world, member) && !isCut(world, member, observer)
  if (heard === belief.suspected) return false
  if (!heard) return true
  const { memory, settled } = detectorFor(detector)
  if (belief.handle < 0 || memory(detector) === 0) return belief.handle >= 0
  const { number } = linkOf(world, linkIndex(world, channel, member, observer), channel, member, observer)
  return settled(detector, belief.detector, shortest, spreads[number])
}

function steadyService(world: World, group: LeapGroup): number | null {
  const service = world.plan.scenario.services[group.index]
  if (keepsLog(service) && hasOpenRequests(world, group.index)) return null
  const view = viewOf(world, group.index)
  if (view.live === 0) return 0
  if (hasRefusals(world, group.index) && !hasKnownProtocol(world, group)) return null
  // The leader must first miss the answers of a paused member. One of ZAB then drops it, and it has to join again.
  const isRecent = world.now < world.state.services[group.index].disturbedAt + usualFinalBeats * group.period
  if (isRecent && hasPausedListener(world, group)) return null
  const statuses = statusesOf(world, group.index, service)
  const leader = leaderOf(view, statuses)
  if (leader < 0) return null
  if (!willRemain(world, group.index, view, leader)) return null
  const together = view.peers[leader]
  if (together !== view.live && !leapsAlone(world, group.index, view, together)) {
    const isFollowed = areInSync(audienceOf(world, group, leader), statuses, leader)
    return isFollowed && areOutsidersIgnored(world, group, statuses, leader) ? view.live : null
  }
  if (!areInSync(together, statuses, leader)) return null
  if (!areDetectorsCorrect(world, group, together)) return null
  return together === view.live ? together : withFormerLeaders(world, group, view, statuses, together)
}

/** Returns the serving member with the highest term, or -1. */
function leaderOf(view: View, statuses: Statuses): number {
  let leader = -1
  for (let m = 0; m < statuses.length; m++) {
    const status = statuses[m]
    if (status === null || !hasBit(view.live, m) || !status.serving) continue
    if (leader < 0 || status.term > statuses[leader]!.term) leader = m
  }
  return leader
}

/** Whether the leader will remain. A leader that steps down without contact to a quorum needs one. */
function willRemain(world: World, s: ServiceIndex, view: View, leader: number): boolean {
  const service = world.plan.scenario.services[s]
  if ((listeningOf(service)?.leaderPatience ?? 0) === 0) return true
  const { quorum } = world.state.services[s]
  return hasBit(inQuorum(view, service.members.length, quorum), leader)
}

/**
 * Whether one side of a partition can leap while the others are simulated. No other side may be able to elect a leader,
 * because the group is not checked again during the leap. Without quorums every side may serve.
 */
function leapsAlone(world: World, s: ServiceIndex, view: View, side: number): boolean {
  const service = world.plan.scenario.services[s]
  const electors = inQuorum(view, service.members.length, world.state.services[s].elects)
  return needsQuorum(service) && (electors & ~side) === 0 && isIsolated(world, s, view, side)
}

/** Adds the sides whose members go on following a deposed leader. */
function withFormerLeaders(world: World, group: LeapGroup, view: View, statuses: Statuses, steady: number): number {
  return statuses.reduce((mask, status, m) => {
    const side = view.peers[m]
    const leads = status?.serving === true && !hasBit(mask, m) && willRemain(world, group.index, view, m)
    const isSteady = leads && isIsolated(world, group.index, view, side) && areInSync(side, statuses, m)
    return isSteady && areDetectorsCorrect(world, group, side) ? mask | side : mask
  }, steady)
}

/** Whether the members in the mask follow the leader in its term, have its complete log, and have no pending work. */
function areInSync(mask: number, statuses: Statuses, leader: number): boolean {
  const lead = statuses[leader]!
  for (let m = 0; m < statuses.length; m++) {
    const status = statuses[m]
    if (!hasBit(mask, m)) continue
    if (status === null || status.pending > 0 || status.leader !== leader || status.term !== lead.term) return false
    if (status.serving !== (m === leader)) return false
    if (status.lastIndex !== lead.lastIndex || status.commitIndex !== lead.lastIndex) return false
  }
  return true
}

export function areDetectorsCorrect(world: World, group: LeapGroup, together: number): boolean {
  const monitor = monitorOf(world, group.index)
  if (monitor === null) return true
  const first = world.plan.firstProcess[group.index]
  for (const [m, observer] of nodesOf(world, group.index).entries()) {
    if (!hasBit(together, m)) continue
    for (const [other, peer] of world.state.processes[first + m].peers!.entries()) {
      if (other === m) continue
      const member = nodeOf(world, group.index, other)
      if (!isCorrect(world, group, monitor, peer, member, observer)) return false
    }
  }
  return true
}

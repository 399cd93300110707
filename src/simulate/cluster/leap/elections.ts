/** Members without a quorum hold elections until the next repair, and none succeeds. Most of those are skipped. */

import { MOST_WAITING_REPLIES } from '../../../algorithms/protocols/index.js'
import { nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { noteSkippedProposals } from '../services/decisions.js'
import { statusesOf } from '../services/protocol-service.js'
import { inQuorum, withoutRecovering } from '../services/service-quorum.js'
import { hasBit, viewOf } from '../services/views.js'
import { hasOpenRequests } from '../traffic/log-clients.js'
import type { GroupIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nextBoundary } from './boundary.js'
import type { LeapGroup } from './group.js'
import { hasBacklogUpTo, needsLongerBacklog } from './pauses.js'
import { processesOf, timeToSettle } from './processes.js'
import { isIsolated } from './sides.js'
import { standStill } from './standstill.js'
import { isDisturbed } from './steady-members.js'

/** The live members that are cut off from every quorum, follow no leader and do not stand still yet, as a bit mask. */
export function strandedMembers(world: World, group: LeapGroup): number {
  const { index } = group
  if (world.state.services[index].ownUp && world.state.networkFaults.length === 0) return 0
  const statuses = statusesOf(world, index, world.plan.scenario.services[index])
  const view = viewOf(world, index)
  const answering = withoutRecovering(view, statuses)
  let hopeful = 0
  for (const [m, status] of statuses.entries()) {
    if (status === null) continue
    // During a change of members, each has its own idea of a quorum.
    const { serving, elects = status.quorum ?? null } = status
    if (serving || (inQuorum(answering, statuses.length, elects) & view.peers[m]) !== 0) hopeful |= view.peers[m]
  }
  if (hopeful === view.live) return 0
  for (const [m, { timers }] of processesOf(world, group).entries()) {
    if (timers.some(({ due, value, period }) => due - (period || value) > world.now + group.period))
      hopeful |= view.peers[m]
  }
  return view.peers.reduce(
    (mask, side) => ((side & hopeful) === 0 && isIsolated(world, index, view, side) ? mask | side : mask),
    0,
  )
}

/**
 * Lets stranded members stand still, once they have been so for long enough. Their terms do not grow in that time.
 *
 * @returns the time of the next check
 */
export function skipElections(world: World, g: GroupIndex, group: LeapGroup, stranded: number): number {
  const { now } = world
  const state = world.state.groups[g]
  const { disturbedAt } = world.state.services[group.index]
  const soon = now + group.period
  // In a partition a leader may step down later, while the others leap. The time between such checks doubles.
  const later = world.state.networkFaults.length > 0 ? Math.max(soon, 2 * now - disturbedAt) : Number.POSITIVE_INFINITY
  if (stranded !== state.stranded) state.strandedSince = now
  state.stranded = stranded
  if (stranded === 0) return later
  const processes = processesOf(world, group).filter((_, m) => hasBit(stranded, m))
  const step = timeToSettle(group, processes)
  const from = Math.max(state.strandedSince, disturbedAt) + step
  const boundary = Math.min(nextBoundary(world, group), world.tools.nextVisit)
  if (now < from) return Math.max(soon, Math.min(from, boundary))
  const isBusy = hasOpenRequests(world, group.index) || processes.some(({ unsynced }) => unsynced.length > 0)
  if (isBusy || isDisturbed(world, group) || needsLongerBacklog(world, group)) return soon
  if (awaitsSuspicion(world, group, stranded)) return soon
  // A member that wakes to very many requests for votes drops the answers to the newest, and must be asked again.
  if (hasBacklogUpTo(world, group, MOST_WAITING_REPLIES, m => hasBit(stranded, m)))
    return Math.max(soon, Math.min(now + step, boundary))
  const steps = Math.floor((Math.min(boundary, world.tools.leapsUntil) - now) / step)
  if (steps > 0) {
    standStill(world, g, stranded, steps * step)
    noteSkippedProposals(world, group.index, steps * step)
  }
  state.stranded = 0
  return Math.max(soon, Math.min(later, boundary))
}

/** Whether the failure detector of a stranded member still trusts a peer that it cannot hear. */
function awaitsSuspicion(world: World, group: LeapGroup, stranded: number): boolean {
  const nodes = nodesOf(world, group.index)
  const hears = (m: number, other: number): boolean => hasBit(stranded, other) && !isCut(world, nodes[other], nodes[m])
  return processesOf(world, group).some(
    ({ peers }, m) => hasBit(stranded, m) && peers?.some(({ handle }, other) => handle >= 0 && !hears(m, other)),
  )
}

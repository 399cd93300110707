/** Members without a quorum hold elections until the next repair, and none succeeds. Most of those are skipped. */
import { isPaused } from '../fleet/nodes.js'
import { statusesOf } from '../services/protocol-service.js'
import { inQuorum, withoutRecovering } from '../services/service-quorum.js'
import { hasBit, viewOf } from '../services/views.js'
import { hasOpenRequests } from '../traffic/log-clients.js'
import type { GroupIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nextBoundary } from './boundary.js'
import type { LeapGroup } from './group.js'
import { isIsolated } from './sides.js'
import { processesOf, standStill } from './standstill.js'
import { isDisturbed } from './steady-members.js'

/**
 * So many of their longest timeouts are simulated first, and time is skipped in multiples of as many. By then back-offs
 * have their full length, and the members' terms are beyond those of any others. Timeouts that are drawn have lost
 * their phase, and fixed ones keep it, also where 2, 3 or 4 of them make a cycle.
 */
const TIMEOUTS = 12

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
  for (const [m, { timers }] of processesOf(world, group).entries())
    if (timers.some(({ due, value, period }) => due - (period || value) > world.now + group.period))
      hopeful |= view.peers[m]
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
  let longest = group.period
  for (const { timers } of processes)
    for (const { due, value } of timers) if (due >= 0) longest = Math.max(longest, value)
  const step = TIMEOUTS * Math.ceil(longest)
  const from = Math.max(state.strandedSince, disturbedAt) + step
  const boundary = Math.min(nextBoundary(world, group), world.tools.nextVisit)
  if (now < from) return Math.max(soon, Math.min(from, boundary))
  const isBusy = hasOpenRequests(world, group.index) || processes.some(({ unsynced }) => unsynced.length > 0)
  if (isBusy || isDisturbed(world, group) || group.nodes.some(n => isPaused(world, n))) return soon
  const steps = Math.floor((Math.min(boundary, world.tools.leapsUntil) - now) / step)
  if (steps > 0) standStill(world, g, stranded, steps * step)
  state.stranded = 0
  return Math.max(soon, Math.min(later, boundary))
}

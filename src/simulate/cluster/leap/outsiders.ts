/**
 * An outsider is a member that does not hear the leader, but still has a link to its side. It asks for votes until the
 * link is repaired. Where the others ignore that, the whole group only repeats itself.
 */
import { isQuorum } from '../../../algorithms/quorum/index.js'
import { nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { listeningOf } from '../services/listening.js'
import type { Statuses } from '../services/service-quorum.js'
import { bitCount, hasBit, viewOf } from '../services/views.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'
import { hasKnownProtocol } from './known-protocols.js'
import { processesOf, timeToSettle } from './processes.js'

/** The live members that the messages of the leader reach, itself included, as a bit mask. */
export function audienceOf(world: World, { index }: LeapGroup, leader: MemberIndex): number {
  const nodes = nodesOf(world, index)
  const { live } = viewOf(world, index)
  return nodes.reduce(
    (mask, to, m) => (m !== leader && isCut(world, nodes[leader], to) ? mask & ~(1 << m) : mask),
    live,
  )
}

/** Whether all live members outside the leader's audience are outsiders that try in vain. */
export function areOutsidersIgnored(world: World, group: LeapGroup, statuses: Statuses, leader: MemberIndex): boolean {
  const { index } = group
  if (!hasKnownProtocol(world, group) || !listeningOf(world.plan.scenario.services[index])?.ignoresCandidates)
    return false
  const { live } = viewOf(world, index)
  const processes = processesOf(world, group)
  const running = processes.filter((_, m) => hasBit(live, m))
  if (world.now < world.state.services[index].disturbedAt + timeToSettle(group, running)) return false
  const nodes = nodesOf(world, index)
  const audience = audienceOf(world, group, leader)
  const outsiders = live & ~audience
  return statuses.every((status, m) => {
    if (!hasBit(outsiders, m)) return true
    // During a change of members, each has its own idea of a quorum.
    const { leader: followed, quorum, elects = quorum } = status!
    const mayWin =
      elects === undefined ? 2 * bitCount(outsiders) > nodes.length : isQuorum(elects, one => hasBit(outsiders, one))
    // A member without any such link stands still by itself (`elections.ts`), and must not be moved twice.
    const isLinked = nodes.some(
      (other, o) => hasBit(audience, o) && !(isCut(world, other, nodes[m]) && isCut(world, nodes[m], other)),
    )
    const isWriting = processes[m].unsynced.length > 0
    return isLinked && !mayWin && !isWriting && (followed < 0 || followed === leader)
  })
}

/**
 * To the others a paused member is as silent as a crashed one. But it wakes to the heartbeats that were sent to it, and
 * those that are skipped never reach it.
 */
import { detectorFor } from '../../../algorithms/detectors/index.js'
import { isLive, isPaused } from '../fleet/nodes.js'
import { isCut } from '../network/cuts.js'
import { monitorOf } from '../processes/peers.js'
import { HEARD, MESSAGE } from '../world/events.js'
import type { MemberIndex, NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'
import { hasKnownProtocol } from './known-protocols.js'
import { listenersOf, membersOf } from './ways.js'

/** Whether a node runs and is paused. The listener -1 is a balancer, which never is. */
export const runsPaused = (world: World, n: NodeIndex): boolean =>
  n >= 0 && world.state.nodes[n].running && isPaused(world, n)

export const hasPausedListener = (world: World, group: LeapGroup): boolean =>
  listenersOf(world, group).some(n => runsPaused(world, n))

/** Whether a paused member might act differently if it woke to fewer heartbeats. */
export function needsLongerBacklog(world: World, group: LeapGroup): boolean {
  if (!hasPausedListener(world, group)) return false
  if (!hasKnownProtocol(world, group)) return true
  const monitor = group.kind === 'watch' ? world.plan.watches[group.index].monitor : monitorOf(world, group.index)
  const memory = monitor === null ? 0 : detectorFor(monitor.detector).memory(monitor.detector)
  // A phi accrual detector learns an interval of zero from each heartbeat of the backlog, until its window is full.
  return memory > 0 && hasBacklogUpTo(world, group, memory)
}

/** Whether a paused node holds at most `count` messages of a live member that reaches it, and that `sends`. */
export function hasBacklogUpTo(
  world: World,
  group: LeapGroup,
  count: number,
  sends: (member: MemberIndex) => boolean = () => true,
): boolean {
  const members = membersOf(world, group)
  return listenersOf(world, group).some(to => {
    if (!runsPaused(world, to)) return false
    const held = backlogOf(world, group, to)
    return members.some((from, m) => held[m] <= count && sends(m) && isLive(world, from) && !isCut(world, from, to))
  })
}

/** Counts for each member of the group its messages that wait for a paused node. */
function backlogOf(world: World, group: LeapGroup, node: NodeIndex): number[] {
  const held = membersOf(world, group).map(() => 0)
  for (const { kind, target, a } of world.state.nodes[node].deferred) {
    const isOfGroup =
      group.kind === 'watch'
        ? kind === HEARD && target === group.index
        : kind === MESSAGE && world.plan.processes[target].service === group.index
    // `a` is the sender, or in a watch the number of the pair.
    if (isOfGroup) held[a % held.length]++
  }
  return held
}

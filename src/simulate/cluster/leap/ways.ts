import { nodesOf } from '../fleet/placement.js'
import { isUndisturbed } from '../network/beats.js'
import type { World } from '../world/world.js'
import type { Cadence } from './cadence.js'
import type { LeapGroup } from './group.js'

/** Returns the nodes of a group that send heartbeats, in the order of its members. */
export function membersOf(world: World, { kind, index }: LeapGroup): readonly number[] {
  return kind === 'watch' ? world.plan.watches[index].members : nodesOf(world, index)
}

/** Returns the nodes that receive heartbeats in a group; -1 stands for a balancer. */
export function listenersOf(world: World, { kind, index }: LeapGroup): readonly number[] {
  return kind === 'watch' ? world.plan.watches[index].observers : nodesOf(world, index)
}

/**
 * Calls `visit` for each link of a member's heartbeats that no fault affects, with the number of the directed pair in
 * the group's state.
 */
export function eachWay(
  world: World,
  group: LeapGroup,
  { member, node }: Cadence,
  visit: (way: number, from: number, to: number) => void,
): void {
  const members = membersOf(world, group).length
  const listeners = listenersOf(world, group)
  for (let o = 0; o < listeners.length; o++) {
    const other = listeners[o]
    if (other !== node && isUndisturbed(world, node, other)) visit(o * members + member, node, other)
  }
}

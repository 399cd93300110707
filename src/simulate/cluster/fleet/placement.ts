import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/**
 * Functions that return where members run. Members do not move during a trial. Watches, leap groups and names of
 * streams also rely on that: they are compiled with the nodes of the scenario. A pod is a node of its own, whose `host`
 * changes.
 */

/** Returns the node that a member of a service runs on. */
export const nodeOf = (world: World, service: ServiceIndex, member: MemberIndex): NodeIndex =>
  world.plan.scenario.services[service].members[member]

/** Returns the nodes of all members of a service, in the order of the members. */
export const nodesOf = (world: World, service: ServiceIndex): readonly NodeIndex[] =>
  world.plan.scenario.services[service].members

/** Returns the services that have a member on a node, ascending. */
export const servicesOn = (world: World, node: NodeIndex): readonly ServiceIndex[] => world.plan.servicesOfNode[node]

const places = new WeakMap<readonly number[], ReadonlyMap<number, number>>()

/** For services with at most this many members, a linear search is as fast as a map. */
const FEW = 16

/** Returns the member of a service that runs on a node, or -1. */
export function memberOn(world: World, service: ServiceIndex, node: NodeIndex): MemberIndex {
  const members = nodesOf(world, service)
  if (members.length <= FEW) return members.indexOf(node)
  let known = places.get(members)
  if (known === undefined) {
    known = new Map(members.map((member, place) => [member, place]))
    places.set(members, known)
  }
  return known.get(node) ?? -1
}

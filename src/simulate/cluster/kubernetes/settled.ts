import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { earliestTime, timeAt } from './min-tree.js'
import { WITH_CLUSTER } from './requeue.js'
import { isInDesiredState } from './sets.js'
import { kubeOf, podAt, specOf } from './state.js'

/**
 * Returns the slots and present hosts of the sets that have pods among `nodes`, if these sets are settled: in their
 * desired state, without an autoscaler, and waiting for nothing. Otherwise, and while nodes are drained, it returns null.
 */
export function nodesOfSettledSets(world: World, nodes: readonly NodeIndex[]): NodeIndex[] | null {
  const { sets, setsDueAt, ordersDueAt } = kubeOf(world)
  if (earliestTime(ordersDueAt) <= world.now) return null
  const found: NodeIndex[] = []
  for (const set of new Set(nodes.flatMap(n => podAt(world, n)?.set ?? []))) {
    const { autoscaler, slots } = specOf(world, set)
    if (autoscaler !== null || timeAt(setsDueAt, set) < WITH_CLUSTER || !isInDesiredState(world, sets[set])) return null
    for (const slot of slots) {
      const { host } = world.state.nodes[slot]
      found.push(slot)
      if (host >= 0) found.push(host)
    }
  }
  return found
}

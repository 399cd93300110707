import { nodesOfSettledSets } from '../kubernetes/settled.js'
import { isManaged } from '../kubernetes/state.js'
import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'

/** A group with all nodes and fault sources that can affect it until its next boundary. Some may be listed twice. */
export interface Surroundings extends LeapGroup {
  /** True if Kubernetes has nothing to do for the group, unless one of these nodes changes or an order begins. */
  readonly isSettled?: boolean
}

/**
 * Settled pods depend only on their present hosts. Otherwise a change of any node or pod may reach them through the
 * controllers, as when it makes room for a pending pod.
 */
export function surroundingsOf(world: World, group: LeapGroup): Surroundings {
  if (world.state.kube === null || !group.nodes.some(n => isManaged(world, n))) return group
  const { sourcesOfNode, managed } = world.plan
  const near = nodesOfSettledSets(world, group.nodes)
  if (near === null)
    return { ...group, nodes: group.nodes.concat(managed.nodes), sources: group.sources.concat(managed.sources) }
  const nodes = group.nodes.concat(near)
  return { ...group, nodes, sources: nodes.flatMap(n => sourcesOfNode[n]), isSettled: true }
}

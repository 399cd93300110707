import { nodesOf } from '../fleet/placement.js'
import type { NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/**
 * Returns the leader with the highest term among the processes whose node satisfies `counts`, or -1 when there is none.
 */
export function leaderOf(
  world: World,
  service: ServiceIndex,
  counts: (node: NodeIndex) => boolean = () => true,
): number {
  let leader = -1
  let term = -1
  for (const [m, node] of nodesOf(world, service).entries()) {
    const p = world.plan.firstProcess[service] + m
    const status = world.state.processes[p]?.status
    if (status?.serving !== true || status.term <= term || !counts(node)) continue
    leader = p
    term = status.term
  }
  return leader
}

import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** Returns the factor by which service times and disk times on a node are multiplied. */
export function slowness(world: World, n: NodeIndex): number {
  let factor = 1
  for (const s of world.state.nodes[n].slows) {
    const { effect } = world.plan.sources[s]
    if (effect.kind === 'slow') factor *= effect.factor
  }
  return factor
}

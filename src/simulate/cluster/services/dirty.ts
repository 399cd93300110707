import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** Marks service `s`, so that its condition is updated at the end of the current event. */
export function markDirty(world: World, s: ServiceIndex): void {
  world.tools.dirty[s] = true
  world.unsettled = true
}

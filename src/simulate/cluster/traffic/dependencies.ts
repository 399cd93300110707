import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** A service that is down, and that all requests of service `s` need without calling it; -1 if there is none. */
export function findDependencyDown({ plan, state }: World, s: ServiceIndex): ServiceIndex {
  const uncalled = plan.uncalled[s]
  for (let i = 0; i < uncalled.length; i++)
    if (uncalled[i].share === undefined && !state.services[uncalled[i].service].up) return uncalled[i].service
  return -1
}

export const areDependenciesUp = (world: World, s: ServiceIndex): boolean => findDependencyDown(world, s) < 0

import { sample } from '../../../base/random/index.js'
import { ARRIVAL } from '../world/events.js'
import type { WorkloadIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** Schedules the next request of a client in a closed loop, after the given share of its think time. */
export function scheduleNextRequest(world: World, w: WorkloadIndex, client: number, share = 1): void {
  const { arrivals } = world.plan.scenario.workloads[w]
  if (arrivals?.kind !== 'clients') return
  const at = Math.round(world.now + share * sample(arrivals.think, world.tools.draws.think(w)))
  if (at <= world.plan.to) world.sim.schedule(at, ARRIVAL, w, client)
}

import { isPaused } from '../fleet/nodes.js'
import type { NodeIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { processesOn } from './plan.js'
import { stepProcess } from './step.js'

/** Tells the processes of a node that its disk has begun or ceased to hang. A paused one learns it when it resumes. */
export function tellOfStall(world: World, n: NodeIndex): void {
  if (isPaused(world, n)) return
  const isStalled = world.state.nodes[n].stalls.length > 0
  for (const p of processesOn(world, n)) {
    const { protocol, state } = world.tools.hosts[p]
    if (protocol.seesStalls !== true || state.status === null) continue
    if (isStalled !== (state.status.stalled === true)) stepProcess(world, p, { kind: 'disk', isStalled })
  }
}

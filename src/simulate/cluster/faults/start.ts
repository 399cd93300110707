import { sample } from '../../../base/random/index.js'
import { bootWithin, stopNode } from '../fleet/nodes.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { refreshAgeing, scheduleNextTime, setLifetime } from './ageing.js'
import type { Standing } from './equilibrium/standing.js'
import { drawSteady } from './equilibrium/steady-start.js'
import { beginFault } from './repair.js'
import { lifeStream } from './streams.js'

/** Starts every fault source when measuring begins, either new or in equilibrium, as the scenario says. */
export function startSources(world: World): void {
  const begun = drawSteady(world)
  const steady = new Map<SourceIndex, { readonly standing: Standing; readonly m: number }>()
  for (const { clocks, standing } of begun) {
    for (let m = 0; m < clocks.members.length; m++) steady.set(clocks.members[m].source, { standing, m })
  }
  for (const [s, source] of world.plan.sources.entries()) {
    const found = steady.get(s)
    if (source.lifetime === null) {
      scheduleNextTime(world, s)
    } else if (found === undefined) {
      startLifetime(world, s, sample(source.lifetime, lifeStream(world, s)))
    } else {
      // Faults begin one after the other, so that each is charged for the outages it begins.
      world.currentSource = s
      const { standing, m } = found
      if (standing.active === m) beginFault(world, s, standing.step, standing.rest)
      else startLifetime(world, s, standing.left[m])
      world.settle()
    }
  }
  for (const { clocks, standing } of begun) {
    if (standing.boot === 0) continue
    world.currentSource = standing.after
    stopNode(world, clocks.node)
    bootWithin(world, clocks.node, standing.after, standing.boot)
    world.settle()
  }
}

function startLifetime(world: World, s: SourceIndex, length: number): void {
  setLifetime(world, s, length)
  refreshAgeing(world, s)
}

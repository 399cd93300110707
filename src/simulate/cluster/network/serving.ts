import { observeComponent } from '../../tallies/index.js'
import { isLive } from '../fleet/nodes.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { isCut } from './cuts.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Node `n` began or ceased to serve. Its state `serving` has the new value. */
    servingChanged(world: World, n: NodeIndex): void
  }
}

/** Whether a node is live and listed, is not shutting down, and exchanges messages with the clients both ways. */
export const isServing = (world: World, n: NodeIndex): boolean =>
  isLive(world, n) &&
  world.state.nodes[n].closingBy < 0 &&
  !world.state.nodes[n].unlisted &&
  !isCut(world, -1, n) &&
  !isCut(world, n, -1)

/** Updates whether a node serves, and runs the hooks when that changed. */
export function refreshServing(world: World, n: NodeIndex): void {
  const node = world.state.nodes[n]
  const serving = isServing(world, n)
  if (serving === node.serving) return
  node.serving = serving
  world.hooks.servingChanged?.(world, n)
  if (world.state.stage === 'measuring') observeComponent(world.state.nodeLedgers[n], world.now, serving)
}

/** Activates a network fault. */
export function cutLinks(world: World, source: SourceIndex): void {
  world.state.networkFaults.push(source)
  refreshAll(world, source)
}

/** Ends a network fault. */
export function healLinks(world: World, source: SourceIndex): void {
  const { networkFaults } = world.state
  networkFaults.splice(networkFaults.indexOf(source), 1)
  refreshAll(world, source)
}

function refreshAll(world: World, source: SourceIndex): void {
  for (const n of world.plan.sources[source].nodes) refreshServing(world, n)
}

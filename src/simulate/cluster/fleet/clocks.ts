import { sample } from '../../../base/random/index.js'
import type { NodeIndex } from '../world/indices.js'
import { wholeTime } from '../world/whole-time.js'
import type { World } from '../world/world.js'

/** Draws the clock rate error of every node, uniformly within the bound of the scenario. */
export function drawDrifts(world: World): void {
  for (const [n, { id, clock }] of world.plan.scenario.nodes.entries()) {
    if (clock.drift === 0) continue
    world.state.nodes[n].drift = clock.drift * (2 * world.streams.of('node', id, 'clock').unit() - 1)
  }
}

/**
 * Returns the monotonic clock of a node at `time`, which is `time * (1 + drift)`. Timers run on this clock. The wall
 * clock adds the steps it has taken. Neither is rounded; only the true time of an event is.
 */
export function monotonic(world: World, node: NodeIndex, time: number): number {
  return node < 0 ? time : time * (1 + world.state.nodes[node].drift)
}

/**
 * Returns the true time at which a node's monotonic clock shows `local`, as a whole microsecond that is not before now.
 */
export function trueTime(world: World, node: NodeIndex, local: number): number {
  const exact = node < 0 ? local : local / (1 + world.state.nodes[node].drift)
  return Math.max(world.now, wholeTime(exact))
}

/** Returns the wall clock of a node, in whole microseconds. */
export function wallClock(world: World, node: NodeIndex): number {
  return Math.round(monotonic(world, node, world.now) + world.state.nodes[node].stepped)
}

/**
 * Returns the number of the next tick of a cadence. Tick k is due at `base + k * period` on the node's clock. Ticks
 * that fell into a pause are skipped, as with a Go ticker or a Linux interval timer.
 */
export function nextTick(
  world: World,
  node: NodeIndex,
  cadence: { base: number; count: number },
  period: number,
): number {
  const passed = Math.floor((monotonic(world, node, world.now) - cadence.base) / period)
  return Math.max(cadence.count, passed) + 1
}

/** Draws the delay with which a timer of the node fires, in whole microseconds. It is 0 for balancers. */
export function lateness(world: World, node: NodeIndex): number {
  const slack = node < 0 ? undefined : world.plan.scenario.nodes[node].timerSlack
  if (slack === undefined) return 0
  return Math.round(sample(slack, world.streams.of('node', world.endpointName(node), 'timer-slack')))
}

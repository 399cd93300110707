import type { World } from '../world/world.js'
import type { LeapGroup } from './group.js'
import { type Surroundings, surroundingsOf } from './surroundings.js'

declare module '../world/part.js' {
  interface Hooks {
    /** Adds to `at` the next time at which a part may affect `group`. No leap of the group goes beyond it. */
    findBoundaries(world: World, group: Surroundings, at: number[]): void
    /** The heartbeats of `group` were skipped up to `until` at the latest. */
    skipped(world: World, group: LeapGroup, until: number): void
  }
}

/**
 * Returns the next time at which something outside a group may affect it: a fault, a repair step, a boot, a client's
 * request, or the beginning or end of measuring.
 */
export function nextBoundary(world: World, group: LeapGroup): number {
  const at = [world.state.stage === 'warm-up' ? world.plan.from : world.plan.to]
  world.hooks.findBoundaries?.(world, surroundingsOf(world, group), at)
  return at.reduce((next, moment) => Math.min(next, moment))
}

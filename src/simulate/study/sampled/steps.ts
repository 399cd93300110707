import { stride, type World } from '../../cluster/index.js'

/** Work that pauses every few milliseconds, so that its caller can report progress or drop it. */
export type Steps<T = void> = Generator<void, T>

/**
 * Runs a world up to a time from the start of measuring. It pauses at each multiple of `stride` events, however short
 * the single runs are.
 */
export function* runInSteps(world: World, until: number): Steps {
  const time = world.plan.from + until
  while (time >= world.now && world.run(time, stride - (world.sim.dispatched % stride)) === 'events') yield
}

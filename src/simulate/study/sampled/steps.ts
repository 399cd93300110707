import { stride, type World } from '../../cluster/index.js'

/** Work that pauses every few milliseconds, so that its caller can report progress or drop it. */
export type Steps<T = void> = Generator<void, T>

/** Pauses at each multiple of `stride` events, however short the single runs of a world are. */
export function* runInSteps(world: World, until: number): Steps {
  while (world.run(until, stride - (world.sim.dispatched % stride)) === 'events') yield
}

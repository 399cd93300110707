import type { Stream } from '../../../base/random/index.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

declare module '../world/state.js' {
  interface Tools {
    /** The streams of lifetimes, repairs and chances of each source, side by side; null before their first use. */
    readonly faultStreams: (Stream | null)[]
  }
}

export const lifeStream = (world: World, s: SourceIndex): Stream =>
  (world.tools.faultStreams[3 * s] ??= world.streams.of('fault', world.plan.sources[s].id, 'lifetime'))

/** Decides whether an occurrence happens, and which nodes a shock strikes. */
export const chanceStream = (world: World, s: SourceIndex): Stream =>
  (world.tools.faultStreams[3 * s + 2] ??= world.streams.of('fault', world.plan.sources[s].id, 'chance'))

export const repairStream = (world: World, s: SourceIndex): Stream =>
  (world.tools.faultStreams[3 * s + 1] ??= world.streams.of('fault', world.plan.sources[s].id, 'repair'))

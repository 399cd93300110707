import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'

/** Returns when a fault source next begins a fault or changes its repair step. The end of a wait is not known. */
export function nextChangeOf(world: World, s: SourceIndex): number {
  const { shock } = world.state.sources[s]
  const own = nextOwnChangeOf(world, s)
  return shock === undefined || shock.handle < 0 ? own : Math.min(own, Math.max(world.now, Math.round(shock.due)))
}

/** The same without the victims of a shock. */
export function nextOwnChangeOf({ plan, state, now }: World, s: SourceIndex): number {
  const { stage, handle, due, next } = state.sources[s]
  const { times } = plan.sources[s]
  if (times.length === 0) return handle >= 0 ? Math.max(now, Math.round(due)) : Number.POSITIVE_INFINITY
  const ends = stage === 'repairing' ? Math.max(now, Math.round(due)) : Number.POSITIVE_INFINITY
  const strikes = next > 0 ? plan.from + times[next - 1] : 0
  return strikes > now ? Math.min(ends, strikes) : ends
}

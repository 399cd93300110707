import { survival } from '../../../base/laws/index.js'
import type { LinkClass } from '../../../scenario/index.js'
import { type BeatModel, learns, type SilenceCheck } from '../network/beat-model.js'

/** The guard is the number of heartbeat intervals that are simulated between a leap and its boundary. */
export const usualGuard = 3
const unlikely = 1e-6

/**
 * The guard of a group without false suspicions. It needs none if the heartbeats of a round and their answers all
 * arrive before the next. Each round then replaces whatever earlier ones left, unless a detector remembers intervals. So
 * the last round before the leap can stand for the last one before the boundary.
 */
export function guardOfLinks(links: readonly LinkClass[], silenceCheck: SilenceCheck): number {
  const isPrompt = ({ loss, latency }: LinkClass): boolean =>
    loss === 0 && survival(latency, silenceCheck.period / 4) <= unlikely
  return links.every(isPrompt) && !learns(silenceCheck) ? 0 : usualGuard
}

/**
 * Returns a number of heartbeats that are missed in a row with a probability of at most one in a million, unless a
 * suspicion becomes possible earlier.
 */
export function guardOf(model: BeatModel | null): number {
  let guard = usualGuard
  if (model === null) return guard
  let run = 1
  for (let i = 0; i < guard; i++) run *= model.chain.mild
  for (; run > unlikely && guard < model.margin; guard++) run *= model.chain.mild
  return guard
}

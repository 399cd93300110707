import { survival } from '../../../base/distributions/index.js'
import type { LinkClass } from '../../../scenario/index.js'
import { type BeatModel, learns, type SilenceCheck } from '../network/beat-model.js'

/** The number of heartbeat intervals that are simulated between a leap and its boundary. */
export const usualFinalBeats = 3
export const unlikely = 1e-6

/**
 * That number for a group without false suspicions. It needs none if the heartbeats of a round and their answers all
 * arrive before the next. Each round then replaces whatever earlier ones left, unless a detector remembers intervals. So
 * the last round before the leap can stand for the last one before the boundary.
 */
export function finalBeatsOfLinks(links: readonly LinkClass[], silenceCheck: SilenceCheck): number {
  const isPrompt = ({ loss, latency }: LinkClass): boolean =>
    loss === 0 && survival(latency, silenceCheck.period / 4) <= unlikely
  return links.every(isPrompt) && !learns(silenceCheck) ? 0 : usualFinalBeats
}

/**
 * Returns a number of heartbeats that are missed in a row with a probability of at most one in a million, unless a
 * suspicion becomes possible earlier.
 */
export function finalBeatsOf(model: BeatModel | null): number {
  let finalBeats = usualFinalBeats
  if (model === null) return finalBeats
  let run = 1
  for (let i = 0; i < finalBeats; i++) run *= model.chain.mild
  for (; run > unlikely && finalBeats < model.margin; finalBeats++) run *= model.chain.mild
  return finalBeats
}

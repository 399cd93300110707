import type { Stream } from '../../../base/random/index.js'
import { described } from '../description.js'
import { BLIND } from '../traits.js'
import { type GenericConfig, genericPolicy, totalWeight } from './generic-policy.js'
import type { Roster } from './roster.js'

/** Any server, with probability in proportion to its weight. */
export const weightedRandom = genericPolicy<GenericConfig, Record<string, never>>({
  name: 'weighted-random',
  start: () => ({}),
  choose: ({ roster, candidates, stream }) => drawByWeight(roster, candidates, stream),
})

export function drawByWeight(roster: Roster, candidates: readonly number[], stream: Stream): number {
  let left = stream.below(totalWeight(roster, candidates))
  for (const i of candidates) {
    left -= roster.weight[i]
    if (left < 0) return i
  }
  throw new Error('weights are positive whole numbers')
}

/** Two different candidates; every pair has the same probability. With one candidate, the same twice. */
export function drawTwo(candidates: readonly number[], stream: Stream): [number, number] {
  if (candidates.length === 1) return [candidates[0], candidates[0]]
  const first = stream.below(candidates.length)
  const second = stream.below(candidates.length - 1)
  return [candidates[first], candidates[second < first ? second : second + 1]]
}

export const describedWeightedRandom = described(weightedRandom, {
  about: 'a random server, by weight; `retry-elsewhere` is on by default',
  source: 'textbook',
  traits: { ...BLIND, symmetry: 'any', retries: 'elsewhere' },
  options: {},
  server: {},
})

import { described } from '../description.js'
import { BLIND } from '../traits.js'
import { type GenericConfig, genericPolicy } from './generic-policy.js'

/**
 * Smooth weighted round robin (nginx commit 52327e062). All servers gain their weight. The one with the highest sum is
 * chosen, and loses the total of all weights.
 */
export const smoothWeighted = genericPolicy<GenericConfig, { readonly current: number[] }>({
  name: 'smooth-weighted',
  start: ({ servers }) => ({ current: servers.map(() => 0) }),
  choose: ({ own, roster, candidates }) => smoothest(own.current, roster.weight, candidates),
})

/** One step of smooth round robin for any weights. Of equal sums the first server wins. */
export function smoothest(current: number[], weight: readonly number[], candidates: readonly number[]): number {
  let best = -1
  let total = 0
  for (const i of candidates) {
    current[i] += weight[i]
    total += weight[i]
    if (best === -1 || current[i] > current[best]) best = i
  }
  current[best] -= total
  return best
}

export const describedSmoothWeighted = described(smoothWeighted, {
  about: 'round robin by weight; `retry-elsewhere` is on by default',
  source: 'nginx 52327e062',
  traits: { ...BLIND, placement: 'in-turn', retries: 'elsewhere' },
  options: {},
  server: {},
})

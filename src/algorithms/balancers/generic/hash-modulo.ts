import { described } from '../description.js'
import { BY_KEY } from '../traits.js'
import { genericPolicy, totalWeight } from './generic-policy.js'
import { type HashConfig, hashOptions, requestHash } from './hashed-text.js'

/** The hash modulo the sum of the weights. The load is even, but nearly every key moves when a server leaves. */
export const hashModulo = genericPolicy<HashConfig, Record<string, never>>({
  name: 'hash-modulo',
  start: () => ({}),
  choose({ config, roster, candidates, request }) {
    let left = requestHash(config, request) % totalWeight(roster, candidates)
    for (const i of candidates) {
      left -= roster.weight[i]
      if (left < 0) return i
    }
    throw new Error('weights are positive whole numbers')
  },
})

export const describedHashModulo = described(hashModulo, {
  about: 'a hash modulo the sum of the weights',
  source: 'textbook',
  traits: BY_KEY,
  options: hashOptions,
  server: {},
})

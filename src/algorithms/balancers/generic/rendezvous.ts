import { log } from '../../../base/numerics/index.js'
import { choice } from '../../../base/options/index.js'
import type { Request } from '../contract.js'
import { described } from '../description.js'
import { bytesOf } from '../hashes/bytes.js'
import { murmurMix } from '../hashes/integer-mix.js'
import { murmur3 } from '../hashes/murmur3.js'
import { BY_KEY } from '../traits.js'
import { genericPolicy } from './generic-policy.js'
import { type HashConfig, hashedText, hashOptions, requestHash } from './hashed-text.js'

export interface RendezvousConfig extends HashConfig {
  /** Scores by weight (the default), or those of memcached's Python clients, which ignore weights. */
  readonly lots?: 'by-weight' | 'pymemcache'
}

/**
 * Highest random weight (Thaler and Ravishankar 1998). Each server has an exponential variable, computed from the key,
 * with its weight as the rate. The smallest one wins. So each server wins in proportion to its weight, and a key moves
 * only when its server leaves or a better one joins.
 */
export const rendezvous = genericPolicy<RendezvousConfig, { readonly salt: number[] }>({
  name: 'rendezvous',
  start: ({ servers }) => ({ salt: servers.map(({ name }) => murmur3(bytesOf(name))) }),
  choose({ config, own, roster, candidates, request }) {
    if (config.lots === 'pymemcache') return highest(config, candidates, request)
    const hash = requestHash(config, request)
    let best = candidates[0]
    let least = Infinity
    for (const i of candidates) {
      const lot = -log((murmurMix(hash ^ own.salt[i]) + 0.5) / 4294967296) / roster.weight[i]
      if (lot < least) {
        least = lot
        best = i
      }
    }
    return best
  },
})

/** The score of a server is the hash of its name, a hyphen and the key. Of equal scores the later name wins. */
function highest(config: RendezvousConfig, candidates: readonly number[], request: Request): number {
  const text = hashedText(config, request)
  const scores = candidates.map(i => ({ i, name: config.servers[i].name, score: 0 }))
  for (const one of scores) one.score = murmur3(bytesOf(`${one.name}-${text}`))
  return scores.reduce((best, one) => {
    return one.score > best.score || (one.score === best.score && one.name > best.name) ? one : best
  }).i
}

export const describedRendezvous = described(rendezvous, {
  about: 'rendezvous hashing: the highest random weight',
  source: 'Thaler and Ravishankar 1998',
  traits: ({ lots }) => (lots === 'pymemcache' ? { ...BY_KEY, runTimeWeights: 'ignored' } : BY_KEY),
  options: {
    ...hashOptions,
    lots: choice(
      ['by-weight', 'pymemcache'],
      'by-weight',
      'how servers are scored: by weight, or as in memcached’s Python clients, which ignore weights',
      'pymemcache, client/rendezvous.py',
    ),
  },
  server: {},
})

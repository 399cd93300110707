import { described } from '../description.js'
import { BY_KEY } from '../traits.js'
import { genericPolicy } from './generic-policy.js'
import { type HashConfig, hashOptions, requestHash } from './hashed-text.js'
import { currentMembers } from './roster.js'

/**
 * Jump consistent hash (Lamping and Veach 2014) over all servers; a server has as many buckets as its configured
 * weight. Buckets cannot be removed. If the server of a key is unavailable, the key is hashed again, so no other keys
 * move. But a server that service discovery removes has no buckets, so those of later servers get other numbers.
 */
export const jump = genericPolicy<HashConfig, Record<string, never>>({
  name: 'jump',
  start: () => ({}),
  choose({ config, roster, candidates, request }) {
    const buckets = currentMembers(roster).flatMap(i => new Array<number>(config.servers[i].weight).fill(i))
    for (let attempt = 0; attempt < 64 && buckets.length > 0; attempt++) {
      const key =
        (BigInt(requestHash(config, request, 2 * attempt)) << 32n) |
        BigInt(requestHash(config, request, 2 * attempt + 1))
      const server = buckets[jumpHash(key, buckets.length)]
      if (candidates.includes(server)) return server
    }
    return candidates[requestHash(config, request) % candidates.length]
  },
})

export const describedJump = described(jump, {
  about: 'jump consistent hashing',
  source: 'Lamping and Veach 2014',
  traits: { ...BY_KEY, runTimeWeights: 'ignored' },
  options: hashOptions,
  server: {},
})

const MASK = 0xffffffffffffffffn

/** Jump consistent hash (Lamping and Veach, arXiv 1406.2294, figure 1): the bucket of a 64-bit key among `buckets`. */
export function jumpHash(key: bigint, buckets: number): number {
  let word = key & MASK
  let bucket = -1
  let next = 0
  while (next < buckets) {
    bucket = next
    word = (word * 2862933555777941757n + 1n) & MASK
    next = Math.floor((bucket + 1) * (2147483648 / (Number(word >> 33n) + 1)))
  }
  return bucket
}

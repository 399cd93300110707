import { lowerBound } from '../../../base/numerics/index.js'
import { real, whole } from '../../../base/options/index.js'
import { described } from '../description.js'
import { bytesOf } from '../hashes/bytes.js'
import { murmur3 } from '../hashes/murmur3.js'
import { sharedTables } from '../shared-tables.js'
import { BY_KEY } from '../traits.js'
import { genericPolicy, type PickContext, totalWeight } from './generic-policy.js'
import { type HashConfig, hashOptions, requestHash } from './hashed-text.js'
import { describeUsable, isUsable, type Roster } from './roster.js'

export interface RingConfig extends HashConfig {
  /** Points for each unit of weight; 100 by default. */
  readonly points?: number
}

export interface BoundedConfig extends RingConfig {
  /** The limit of a server's load, in multiples of its fair share; above 1, 1.25 by default. */
  readonly bound?: number
}

type None = Record<string, never>

/** Consistent hashing (Karger et al. 1997): the first point at or after the hash whose server may be chosen. */
export const ringHash = genericPolicy<RingConfig, None>({
  name: 'ring',
  start: () => ({}),
  choose: context => along(context, i => context.candidates.includes(i)),
})

/**
 * Consistent hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam 2016). The request goes along the ring
 * past every server that has reached its limit. The limit is the server's share by weight of all requests, this one
 * included, times the factor, rounded up.
 */
export const boundedLoads = genericPolicy<BoundedConfig, None>({
  name: 'bounded-loads',
  start: () => ({}),
  choose(context) {
    const { config, roster, candidates } = context
    const total = totalWeight(roster, candidates)
    const requests = candidates.reduce((sum, i) => sum + roster.inFlight[i], 1)
    const bound = (i: number) => Math.ceil(((config.bound ?? 1.25) * requests * roster.weight[i]) / total)
    return along(context, i => candidates.includes(i) && roster.inFlight[i] < bound(i))
  },
})

interface Ring {
  readonly points: readonly number[]
  readonly owners: readonly number[]
}

const rings = new WeakMap<Roster, { readonly changes: number; readonly ring: Ring }>()
const findRing = sharedTables<Ring>()

/** The first server along the ring from the hash for which `will` holds. */
function along(
  { config, roster, candidates, request }: PickContext<RingConfig, None>,
  will: (i: number) => boolean,
): number {
  const { points, owners } = ringOf(config, roster)
  const start = lowerBound(points, requestHash(config, request))
  for (let step = 0; step < points.length; step++) {
    const owner = owners[(start + step) % points.length]
    if (will(owner)) return owner
  }
  return candidates[0]
}

/**
 * The ring depends only on the usable servers and their weights. It is cached outside of the state, and built again
 * when these change.
 */
function ringOf(config: RingConfig, roster: Roster): Ring {
  const known = rings.get(roster)
  if (known !== undefined && known.changes === roster.changes) return known.ring
  const ring = findRing(config, describeUsable(roster), () => buildRing(config, roster))
  rings.set(roster, { changes: roster.changes, ring })
  return ring
}

function buildRing({ servers, points: each = 100 }: RingConfig, roster: Roster): Ring {
  const all: [number, number][] = []
  for (const [i, { name }] of servers.entries()) {
    if (!isUsable(roster, i)) continue
    for (let j = 0; j < each * roster.weight[i]; j++) all.push([murmur3(bytesOf(`${name}#${j}`)), i])
  }
  all.sort((a, b) => a[0] - b[0] || a[1] - b[1])
  return { points: all.map(([point]) => point), owners: all.map(([, owner]) => owner) }
}

const points = whole('points', [1, 10_000], 100, 'points on the ring for each unit of weight', 'Karger et al. 1997')

export const describedRing = described(ringHash, {
  about: 'consistent hashing on a ring',
  source: 'Karger et al. 1997',
  traits: BY_KEY,
  options: { ...hashOptions, points },
  server: {},
})

export const describedBoundedLoads = described(boundedLoads, {
  about: 'consistent hashing that skips servers above a limit of load',
  source: 'Mirrokni, Thorup and Zadimoghaddam 2016',
  traits: { ...BY_KEY, watchesRequests: true },
  options: {
    ...hashOptions,
    points,
    bound: real(
      '1',
      [1, 100],
      1.25,
      'maximum load of a server, in multiples of its fair share',
      'Mirrokni et al. 2016',
    ),
  },
  server: {},
})

import { described } from '../description.js'
import { type GenericConfig, genericPolicy } from '../generic/generic-policy.js'
import { describeUsable, type Roster, usable } from '../generic/roster.js'
import { bytesOf } from '../hashes/bytes.js'
import { md5 } from '../hashes/md5.js'
import { sharedTables } from '../shared-tables.js'
import { BY_KEY } from '../traits.js'

interface Continuum {
  readonly changes: number
  readonly points: readonly Point[]
}

type Point = readonly [point: number, server: number]

const continua = new WeakMap<Roster, Continuum>()
const findPoints = sharedTables<readonly Point[]>()

/**
 * ketama (RJ/ketama, libketama/ketama.c), the consistent hashing of memcached clients. A server has 160 points on
 * average, in proportion to its weight: four from each MD5 of `host:port-i`. It has no health checks; a server that
 * leaves is removed from the list.
 */
export const ketama = genericPolicy<GenericConfig, Record<string, never>>({
  name: 'ketama',
  start: () => ({}),
  choose({ config, roster, candidates, request }) {
    const points = pointsOf(config, roster)
    const start = firstAtOrAfter(points, ketamaHash(request.key ?? ''))
    for (let step = 0; step < points.length; step++) {
      const server = points[(start + step) % points.length][1]
      if (candidates.includes(server)) return server
    }
    return candidates[0]
  },
})

function pointsOf(config: GenericConfig, roster: Roster): readonly Point[] {
  let known = continua.get(roster)
  if (known?.changes !== roster.changes) {
    const points = findPoints(config, describeUsable(roster), () => continuum(config, roster, usable(roster)))
    known = { changes: roster.changes, points }
    continua.set(roster, known)
  }
  return known.points
}

/** The point of the continuum for a hash. */
export function ketamaPoint(config: GenericConfig, roster: Roster, hash: number): number {
  const points = pointsOf(config, roster)
  return points[firstAtOrAfter(points, hash) % points.length][0]
}

/** `ketama_hashi`: the first word of the MD5. */
export function ketamaHash(key: string): number {
  return md5(bytesOf(key))[0]
}

/** `ketama_create_continuum`, which computes shares in single precision. */
function continuum({ servers }: GenericConfig, roster: Roster, members: readonly number[]): Point[] {
  const total = members.reduce((sum, i) => sum + roster.weight[i], 0)
  const points: Point[] = []
  for (const i of members) {
    const share = Math.fround(Math.fround(roster.weight[i]) / Math.fround(total))
    const digests = Math.floor(Math.fround(share * 40 * members.length))
    for (let k = 0; k < digests; k++) {
      for (const word of md5(bytesOf(`${servers[i].name}-${k}`))) points.push([word, i])
    }
  }
  return points.sort((a, b) => a[0] - b[0])
}

/** `ketama_get_server`: the first point at or after the hash, around the circle. */
function firstAtOrAfter(points: readonly Point[], hash: number): number {
  let low = 0
  let high = points.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if (points[middle][0] < hash) low = middle + 1
    else high = middle
  }
  return low
}

export const describedKetama = described(ketama, {
  about: 'the consistent hashing of memcached clients',
  source: 'libketama, ketama.c',
  traits: BY_KEY,
  options: {},
  server: {},
})

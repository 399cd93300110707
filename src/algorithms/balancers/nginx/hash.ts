import { lowerBound } from '../../../base/numerics/index.js'
import type { Request } from '../contract.js'
import { bytesOf } from '../hashes/bytes.js'
import { crc32, crc32Feed, crc32Start } from '../hashes/crc32.js'
import { sharedTables } from '../shared-tables.js'
import type { NginxConfig } from './config.js'
import { mostMisses } from './random.js'
import { byRoundRobin, smoothest } from './round-robin.js'
import { give, groupOf, isSingle, mayHave, type NginxOpen, type NginxState } from './state.js'

/**
 * `ip_hash` (ngx_http_upstream_ip_hash_module.c): h = (113 h + octet) mod 6271 over three octets of an IPv4 address,
 * or all octets of an IPv6 address. While the peer is not available, the hash continues from its last value.
 */
export function byAddress(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  second: number,
  request: Request,
): number {
  const octets = request.source.length === 4 ? request.source.slice(0, 3) : request.source
  if (open.rehash === 0) open.hash = 89
  open.rehash = 1
  while (!(open.misses > mostMisses || isSingle(state) || open.backups)) {
    let hash = open.hash
    for (const octet of octets) hash = (hash * 113 + octet) % 6271
    open.hash = hash
    const i = atWeight(config, state, hash)
    if (mayHave(config, state, open, i, second)) return give(config, state, open, i, second)
    open.misses++
  }
  return byRoundRobin(config, state, open, second)
}

/**
 * `hash` (ngx_http_upstream_hash_module.c), as in Cache::Memcached: 15 bits of the CRC-32 of the key. After a miss,
 * the number of the attempt is put before the key, and the new bits are added.
 */
export function byKey(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  second: number,
  request: Request,
): number {
  const key = request.key ?? ''
  while (!(open.misses > mostMisses || isSingle(state) || open.backups || key === '')) {
    const text = open.rehash > 0 ? `${open.rehash}${key}` : key
    open.hash = (open.hash + ((crc32(bytesOf(text)) >>> 16) & 0x7fff)) >>> 0
    open.rehash++
    const i = atWeight(config, state, open.hash)
    if (mayHave(config, state, open, i, second)) return give(config, state, open, i, second)
    open.misses++
  }
  return byRoundRobin(config, state, open, second)
}

/** The primary at this place, if each primary has as many places as its weight. */
function atWeight(config: NginxConfig, state: NginxState, hash: number): number {
  const primaries = groupOf(config, state, false)
  let left = hash % primaries.reduce((sum, i) => sum + config.servers[i].weight, 0)
  for (const i of primaries) {
    if (left < config.servers[i].weight) return i
    left -= config.servers[i].weight
  }
  return -1
}

/**
 * `hash … consistent`, as in Cache::Memcached::Fast: 160 points for each unit of weight. If the server of a point is
 * not available, the next point is tried, at most 20 times.
 */
export function byRing(
  config: NginxConfig,
  state: NginxState,
  open: NginxOpen,
  second: number,
  request: Request,
): number {
  const key = request.key ?? ''
  const { points, names } = ringOf(config, state)
  if (open.rehash === 0) open.hash = lowerBound(points, crc32(bytesOf(key)))
  open.rehash = 1
  while (!(open.misses > mostMisses || isSingle(state) || open.backups || key === '')) {
    const name = names[open.hash % points.length]
    const candidates = groupOf(config, state, false).filter(
      i => config.servers[i].name === name && mayHave(config, state, open, i, second),
    )
    if (candidates.length > 0) return give(config, state, open, smoothest(state, candidates), second)
    open.hash++
    open.misses++
  }
  return byRoundRobin(config, state, open, second)
}

interface Ring {
  readonly points: Float64Array
  readonly names: readonly string[]
}

const rings = new WeakMap<NginxConfig | readonly number[], Ring>()
const findRing = sharedTables<Ring>()

/** The ring depends only on the configuration, and on the list of members if that has changed. */
function ringOf(config: NginxConfig, state: NginxState): Ring {
  const known = rings.get(state.members ?? config)
  if (known !== undefined) return known
  const members = groupOf(config, state, false)
  const ring = findRing(config, members.join(), () => buildRing(config, members))
  rings.set(state.members ?? config, ring)
  return ring
}

function buildRing(config: NginxConfig, members: readonly number[]): Ring {
  const all: [number, string][] = []
  for (const i of members) {
    const { name, weight } = config.servers[i]
    const base = crc32Feed(crc32Start, hostAndPort(name))
    let previous = 0
    for (let j = 0; j < 160 * weight; j++) {
      const word = [previous & 255, (previous >>> 8) & 255, (previous >>> 16) & 255, previous >>> 24]
      previous = ~crc32Feed(base, word) >>> 0
      all.push([previous, name])
    }
  }
  // nginx sorts by insertion, and this sort is stable. Of two points at the same place, the one declared first stays.
  all.sort((a, b) => a[0] - b[0])
  const kept = all.filter(([point], at) => at === 0 || point !== all[at - 1][0])
  return { points: Float64Array.from(kept, point => point[0]), names: kept.map(point => point[1]) }
}

/** Host, a zero byte, port. The port is the part after the last colon if it consists of digits. */
function hostAndPort(name: string): Uint8Array {
  if (/^unix:/i.test(name)) return bytesOf(`${name.slice(5)}\0`)
  const port = /:([0-9]*)$/.exec(name)
  return port === null ? bytesOf(`${name}\0`) : bytesOf(`${name.slice(0, port.index)}\0${port[1]}`)
}

import type { Stream } from '../../../base/random/index.js'
import type { Request } from '../contract.js'
import { type Lookup, ringLookup } from '../envoy/hash-tables.js'
import { currentMembers } from '../generic/roster.js'
import { bytesOf } from '../hashes/bytes.js'
import { xxh64 } from '../hashes/xxh64.js'
import { sharedTables } from '../shared-tables.js'
import type { GrpcConfig } from './config.js'
import type { GrpcState } from './state.js'

const rings = new WeakMap<GrpcState, { changes: number; members: number[]; lookup: Lookup }>()
const findLookup = sharedTables<Lookup>()

/**
 * A42: the ring contains all addresses, healthy or not, and a request goes along the ring until it reaches a healthy
 * one. Envoy's ring contains only healthy hosts.
 */
export function byRing(
  config: GrpcConfig,
  state: GrpcState,
  well: readonly number[],
  { key }: Request,
  stream: Stream,
): number {
  const { servers, policy } = config
  if (policy.by !== 'ring_hash') return -1
  const { roster } = state
  let known = rings.get(state)
  if (known?.changes !== roster.changes) {
    const members = currentMembers(roster).filter(i => roster.weight[i] > 0 && !roster.away[i])
    const total = members.reduce((sum, i) => sum + roster.weight[i], 0)
    const hosts = members.map(i => ({ key: servers[i].name, share: roster.weight[i] / total }))
    const lookup = findLookup(config, JSON.stringify(hosts), () =>
      ringLookup(hosts, Math.min(policy.minimum ?? 1024, 4096), Math.min(policy.maximum ?? 4096, 4096)),
    )
    known = { changes: roster.changes, members, lookup }
    rings.set(state, known)
  }
  const hash = key === null ? (BigInt(stream.uint32()) << 32n) | BigInt(stream.uint32()) : xxh64(bytesOf(key))
  for (let step = 0; step < 2 * 4096; step++) {
    const server = known.members[known.lookup(hash, step)]
    if (well.includes(server)) return server
  }
  return well[0]
}

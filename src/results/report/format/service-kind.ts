import type { ServiceLayout } from '../../index.js'
import { counted } from './numbers.js'

const NAMES: ReadonlyMap<string, string> = new Map([
  ['raft', 'Raft'],
  ['multi-paxos', 'Multi-Paxos'],
  ['paxos lock', 'Paxos lock'],
  ['vsr', 'Viewstamped Replication'],
  ['zab', 'ZAB'],
])

/** `needs 5 of 6 nodes`, or `Raft, 3 members`. */
export function kindText(
  { kind = '', layout }: { readonly kind?: string; readonly layout?: ServiceLayout },
  node = 'node',
): string {
  if (layout === undefined) return kind
  const { needs, protocol, count, ofServices, shards } = layout
  const members = counted(count, ofServices ? 'service' : protocol === undefined ? node : 'member')
  if (protocol !== undefined) return `${NAMES.get(protocol) ?? protocol}, ${members}`
  if (shards !== undefined) return `${counted(shards, 'shard')}, needs ${needs} of ${count} replicas`
  return count === 1 && !ofServices ? members : `needs ${needs} of ${members}`
}

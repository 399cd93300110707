import { readServiceKind } from '../../stored-text/index.js'
import { counted } from './numbers.js'

const NAMES: ReadonlyMap<string, string> = new Map([
  ['raft', 'Raft'],
  ['multi-paxos', 'Multi-Paxos'],
  ['paxos lock', 'Paxos lock'],
  ['vsr', 'Viewstamped Replication'],
  ['zab', 'ZAB'],
])

/** The `kind` of a result in words: `5 of 6` is `needs 5 of 6 nodes`, and `raft of 3` is `Raft, 3 members`. */
export function kindText(kind: string, node = 'node'): string {
  const found = readServiceKind(kind)
  if (found === null) return kind
  const { count } = found
  switch (found.shape) {
    case 'nodes':
      return count === 1 ? `1 ${node}` : `needs ${kind} ${node}s`
    case 'services':
      return `needs ${kind}`
    case 'shards':
      return `${counted(found.shards, 'shard')}, needs ${found.needs} of ${count} replicas`
    case 'members':
      return `${NAMES.get(found.rule) ?? found.rule}, ${counted(count, 'member')}`
    case 'member-services':
      return `${found.rule}, ${counted(count, 'service')}`
  }
}

/** What Redis, PostgreSQL and MySQL have in common: a primary with replicas. */
import { entry, guess, type OutputEntry } from '../entry.js'
import { figures } from '../figures.js'
import { LARGEST_GROUP, type ProductServer, type ProductService, replicasOf } from './product.js'
import { word } from './settings.js'

export const manualStandby = entry('standby', [figures.manualFailover, figures.promotion])

function isReplica({ own, unit }: ProductServer): boolean {
  const mode = own.find('replication mode', word)?.value
  if (mode !== undefined) return !/^(master|primary|source)$/.test(mode)
  return (
    own.has(/--(replicaof|slaveof)\b|pg_basebackup|^\w*_(MASTER|PRIMARY)_HOST=/) ||
    /(?<![a-z])(replicas?|slaves?|secondary|standby|follower)(?![a-z])/.test(unit.name)
  )
}

export const primaryFirst = (servers: readonly ProductServer[]): ProductServer[] => [
  ...servers.filter(one => !isReplica(one)),
  ...servers.filter(isReplica),
]

/**
 * Servers without a tool for failovers. They are one service if they have one primary, and pods that keep their
 * names. Otherwise nothing says that they share their data.
 */
export function withoutFailover(all: readonly ProductServer[], name: string, rule: OutputEntry[]): ProductService[] {
  const servers = primaryFirst(all)
  const primaries = servers.filter(one => !isReplica(one))
  const { length } = replicasOf(servers)
  const keepNames = servers.every(({ unit }) => unit.section === 'nodes' || unit.section === 'stateful-sets')
  const hasOnePrimary =
    primaries.length === 1 && (primaries[0].replicas.length === 1 || primaries[0].unit.section === 'stateful-sets')
  if (keepNames && hasOnePrimary && length > 1 && length <= LARGEST_GROUP)
    return [{ servers, note: `${name} without automatic failover`, rule }]
  if (servers.length > 1) return servers.flatMap(server => withoutFailover([server], name, rule))
  const needs = isReplica(servers[0])
    ? guess('needs', 'any', 'for reads')
    : guess('needs', 'all', 'each seems to have data of its own')
  return [{ servers, note: name, needs }]
}

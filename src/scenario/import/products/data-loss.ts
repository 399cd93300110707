/** Lists the settings that decide whether writes are lost, and that the scenario lacks. */
import type { OutputEntry } from '../entry.js'
import { type ProductCluster, type ProductService, replicasOf } from './product.js'

interface LossSetting {
  /** The product's name for it. `*` stands for either word of MySQL's pairs, such as `source` and `master`. */
  readonly name: string
  /** The keys of a scenario that stand for it, if they differ from the name. */
  readonly keys?: readonly string[]
  /** The values that a scenario assumes. */
  readonly assumed?: RegExp
}

const ON = /^(on|true|yes|1)$/i
const OFF = /^(off|false|no|0)$/i

const OF_POSTGRESQL: readonly LossSetting[] = [
  { name: 'fsync', assumed: ON },
  { name: 'synchronous_commit', assumed: /^(on|true|remote_apply)$/i },
]

const SETTINGS: { readonly [product: string]: readonly LossSetting[] } = {
  etcd: [{ name: 'unsafe-no-fsync', assumed: OFF }],
  ZooKeeper: [{ name: 'force_sync', assumed: ON }],
  Kafka: [
    { name: 'min.insync.replicas', keys: ['min.insync.replicas', 'needs'] },
    { name: 'unclean.leader.election.enable', assumed: OFF },
  ],
  Redis: [
    { name: 'appendonly', assumed: ON },
    { name: 'appendfsync', assumed: /^always$/i },
    { name: 'min-replicas-to-write', assumed: OFF },
    { name: 'min-slaves-to-write', keys: ['min-replicas-to-write'], assumed: OFF },
  ],
  PostgreSQL: [...OF_POSTGRESQL, { name: 'synchronous_standby_names', assumed: /^$/ }],
  Patroni: [
    ...OF_POSTGRESQL,
    { name: 'synchronous_mode', assumed: OFF },
    { name: 'maximum_lag_on_failover', keys: ['maximum_lag_on_failover', 'synchronous_mode'] },
    { name: 'check_timeline', assumed: OFF },
  ],
  MySQL: [
    { name: 'sync_binlog', assumed: ON },
    { name: 'innodb_flush_log_at_trx_commit', assumed: ON },
    { name: 'rpl_semi_sync_*_enabled', keys: ['rpl_semi_sync_source_enabled'], assumed: OFF },
    { name: 'rpl_semi_sync_*_wait_no_*', assumed: ON },
  ],
  Cassandra: [
    { name: 'commitlog_sync', assumed: /^(batch|group)$/i },
    { name: 'hinted_handoff_enabled', assumed: ON },
  ],
  MongoDB: [{ name: 'write_concern_majority_journal_default', assumed: ON }, { name: 'nojournal' }],
}

const keysIn = ({ key, value }: OutputEntry): string[] => [
  key,
  ...(typeof value === 'string' ? [] : value.flatMap(keysIn)),
]

export function listLossSettings(
  { servers, settings, system }: ProductCluster,
  services: readonly ProductService[],
): void {
  // A scenario says nothing about the data of a single server.
  if (replicasOf(servers).length === 1) return
  const written = new Set(services.flatMap(({ rule = [], needs = [] }) => rule.concat(needs)).flatMap(keysIn))
  for (const { name, keys = [name], assumed } of SETTINGS[servers[0].product.name] ?? []) {
    if (keys.some(key => written.has(key))) continue
    const pattern = name.replace(/[._-]/g, ' ').replaceAll('*', '(?:source|master|replica|slave)')
    for (const { value, place } of settings.all(pattern)) {
      if (!assumed?.test(value))
        system.omit(place, `\`${name}\` decides whether writes are lost, and is not taken over`)
    }
  }
}

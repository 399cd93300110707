import { patroniReleases } from '../../../algorithms/protocols/index.js'
import { SECOND } from '../../../base/units/index.js'
import { entry, guess, listOf, type OutputEntry } from '../entry.js'
import { figures } from '../figures.js'
import { printTime, type ValueForm } from '../values.js'
import { manualStandby, withoutFailover } from './primaries.js'
import {
  hasImage,
  hasPods,
  LARGEST_GROUP,
  type Product,
  type ProductCluster,
  type ProductServer,
  protocolOf,
  releaseOf,
  replicasOf,
  startsProgram,
} from './product.js'
import { imageOf, isProxy } from './roles.js'
import { flag, ProductSettings, positive, wholeSeconds, withUnit, word } from './settings.js'

const IMAGES = 'postgres|postgresql|postgis|pgvector|timescaledb|postgresql-repmgr|cloudnative-pg'
/** CloudNativePG acts when a pod is not ready, which for a lost node takes `node-monitor-grace-period`. */
const NODE_GRACE_SECONDS = 50
/** CloudNativePG's default, in pkg/postgres/configuration.go. */
const WAL_SENDER_TIMEOUT = '5s'
const PROXIES = 'haproxy|pgbouncer|confd'

export const postgresql: Product = {
  name: 'PostgreSQL',
  runs: container => hasImage(container, IMAGES) || startsProgram(container, 'postgres'),
  servicesOf(cluster) {
    const { servers, settings } = cluster
    const { length } = replicasOf(servers)
    const replication = replicationOf(cluster)
    const byOperator = hasImage(servers[0].container, 'cloudnative-pg')
    const byRepmgr =
      (hasImage(servers[0].container, 'repmgr') || settings.has(/^REPMGR_/)) &&
      settings.find('failover', word)?.value !== 'manual'
    if (length === 1 || length > LARGEST_GROUP || !(byOperator || byRepmgr))
      return withoutFailover(servers, 'PostgreSQL', [manualStandby, replication])
    const detector = byOperator ? operatorDetectorOf(cluster) : repmgrDetectorOf(cluster)
    const stale = byOperator ? operatorStaleOf(cluster) : []
    const standby = entry('standby', [detector, figures.promotion, entry('elect', 'newest'), ...stale])
    const note = `PostgreSQL with ${byOperator ? 'CloudNativePG' : 'repmgr'}`
    return [{ servers, note, rule: [standby, replication], handsOver: byOperator }]
  },
}

/**
 * CloudNativePG promotes the most advanced instance that answers, even the only one. With `failoverQuorum` it waits until
 * one of those that answer must have every write ("Failover Quorum" in its manual).
 */
function operatorStaleOf({ settings }: ProductCluster): OutputEntry[] {
  if (settings.find('synchronous number', positive) === undefined || waitsForNone(settings)) return []
  // The annotation of earlier releases overrides the field.
  const quorum =
    settings.find('alpha cnpg io/failover quorum', flag) ?? settings.find('synchronous failover quorum', flag)
  return quorum?.value
    ? [entry('stale', 'refuse', quorum.place)]
    : [entry('stale', 'any', quorum?.place, 'failoverQuorum is off')]
}

function replicationOf({ servers, settings }: ProductCluster): OutputEntry {
  const stated = settings.find('num synchronous replicas|synchronous number', positive)
  // CloudNativePG aims at `maxSyncReplicas`, and goes below `minSyncReplicas` if fewer standbys are ready.
  const target = settings.find('max sync replicas', positive) ?? settings.find('min sync replicas', positive)
  const awaited = stated ?? target
  if (awaited === undefined || waitsForNone(settings)) return entry('replication', [guess('acks', 1, 'asynchronous')])
  const acks = entry('acks', Math.min(replicasOf(servers).length, awaited.value + 1), awaited.place)
  const durability = settings.find('data durability', word)
  const heals = stated === undefined ? target : durability?.value === 'preferred' ? durability : undefined
  const method = settings.find('synchronous method', word)
  const awaits = method?.value === 'first' ? [entry('awaits', 'first', method.place)] : []
  if (heals !== undefined) {
    const wait = printTime(NODE_GRACE_SECONDS * SECOND)
    const fallBack = guess('fall-back', wait, 'until the operator sees a lost standby', heals.place)
    return entry('replication', [acks, ...awaits, fallBack])
  }
  if (awaits.length === 0) return entry('replication', [acks])
  // The next standby takes the place of a silent one when the primary has closed its connection.
  const [written] = settings.take('fall-back', 'wal sender timeout', senderTimeout)
  const timeout = written ?? entry('fall-back', WAL_SENDER_TIMEOUT, undefined, 'wal_sender_timeout')
  return entry('replication', [acks, ...awaits, timeout, entry('min-acks', acks.value)])
}

/** PostgreSQL reads a bare number as milliseconds. */
const senderTimeout: ValueForm<string> = {
  ...withUnit,
  parse: text => withUnit.parse(/^\d+$/.test(text) ? `${text}ms` : text.replace(/min$/, 'm')),
}

/** With these values a commit waits for no standby, whatever else is set. */
const waitsForNone = (settings: ProductSettings): boolean =>
  /^(off|false|no|0|local)$/.test(settings.find('synchronous commit', word)?.value ?? '')

const timeoutOf = (seconds: number): string => `{ timeout: ${printTime(seconds * SECOND)} }`

function repmgrDetectorOf({ settings }: ProductCluster): OutputEntry {
  const attempts = settings.find('reconnect attempts', positive)
  const interval = settings.find('reconnect interval', positive)
  const connect = settings.find('connect timeout', positive)?.value ?? 0
  const timeout = timeoutOf((attempts?.value ?? 6) * ((interval?.value ?? 10) + connect))
  const note = 'all attempts to reconnect'
  return attempts && interval ? entry('detector', timeout, attempts.place, note) : guess('detector', timeout, note)
}

function operatorDetectorOf({ settings }: ProductCluster): OutputEntry {
  const delay = settings.find('failover delay', positive)
  return guess(
    'detector',
    timeoutOf(NODE_GRACE_SECONDS + (delay?.value ?? 0)),
    'until the operator sees a lost node',
    delay?.place,
  )
}

const synchronousMode: ValueForm<string> = {
  ...word,
  parse: text => (text === 'quorum' ? text : flag.parse(text) ? 'true' : null),
  print: String,
}

export const patroni: Product = {
  name: 'Patroni',
  runs: (container, settings) =>
    !startsProgram(container, PROXIES) &&
    !hasImage(container, PROXIES) &&
    (/patroni|spilo|timescaledb-ha/.test(imageOf(container).name) ||
      startsProgram(container, 'patroni') ||
      settings.has(/^(PATRONI_(NAME|SCOPE|CONFIGURATION)|SPILO_CONFIGURATION)=/)),
  clusterName: 'scope',
  servicesOf(cluster) {
    const { servers, settings } = cluster
    const { length } = replicasOf(servers)
    const note = 'PostgreSQL with Patroni'
    if (length === 1) return [{ servers, note }]
    const { store, joined } = storeOf(cluster)
    if (length + Math.max(3, replicasOf(joined).length) > LARGEST_GROUP) return withoutFailover(servers, note, [])
    const mode = waitsForNone(settings) ? [] : settings.take('synchronous_mode', 'synchronous mode', synchronousMode)
    const { name, tag } = imageOf(servers[0].container)
    const keys = [
      // Many images of Patroni have the tag of PostgreSQL.
      ...(name === 'patroni' && /^v?[2-5]\.\d/.test(tag) ? releaseOf(cluster, servers[0], patroniReleases) : []),
      store,
      ...['ttl', 'loop_wait', 'retry_timeout'].flatMap(key => settings.take(key, key.replace('_', ' '), wholeSeconds)),
      ...settings.take('primary_start_timeout', '(?:primary|master) start timeout', wholeSeconds),
      ...settings.take('failsafe_mode', 'failsafe mode', flag),
      ...(mode.length === 0 ? maximumLagOf(cluster) : mode),
      ...(mode.length === 0 ? [] : settings.take('synchronous_mode_strict', 'synchronous mode strict', flag)),
      ...(mode.length === 0 ? [] : settings.take('synchronous_node_count', 'synchronous node count', positive)),
    ]
    const scope = settings.find('scope', word)?.value
    const proxies = cluster.system.units.filter(
      unit => scope && isProxy(unit) && new ProductSettings(unit.containers).find('scope', word)?.value === scope,
    )
    return [{ servers, joined, proxies, note, rule: [protocolOf('patroni', keys)] }]
  },
}

const bytes: ValueForm<string> = {
  ...word,
  parse: text => (/^\d{1,15}$/.test(text) ? `${text}B` : null),
  print: String,
}

function maximumLagOf({ servers, settings }: ProductCluster): OutputEntry[] {
  const key = 'maximum_lag_on_failover'
  const stated = settings.take(key, 'maximum lag on failover', bytes)
  const isSpilo = /spilo/.test(imageOf(servers[0].container).name)
  return isSpilo && settings.all('maximum lag on failover').length === 0
    ? [entry(key, '32MiB', undefined, 'default of Spilo')]
    : stated
}

/** Where the leader key is. Without `store`, the members themselves would need a majority. */
function storeOf(cluster: ProductCluster): { readonly store: OutputEntry; readonly joined: readonly ProductServer[] } {
  const { servers, settings, others, system } = cluster
  const usesStore = settings.has(/(etcd3?|consul|zookeeper)(_(hosts?|url)=|:\s)/i)
  if (hasPods(servers) && !usesStore) {
    const api = cluster.addNodes('kubernetes-api', [], 'has the leader key of Patroni, and never fails')
    return { store: entry('store', api), joined: [] }
  }
  const joined = others.find(([{ product }]) => /^(etcd|Consul|ZooKeeper)$/.test(product.name))
  if (joined === undefined) {
    const nodes = [guess('count', 3), figures.serverMtbf, figures.repair]
    return { store: entry('store', cluster.addNodes('patroni-store', nodes, 'it is not in the files')), joined: [] }
  }
  const [{ product, unit }] = joined
  if (product.name !== 'etcd') system.omit(unit.place, `as the store of Patroni, ${product.name} is modelled as etcd`)
  return { store: entry('store', listOf(joined.map(({ name }) => name))), joined }
}

import { redisReleases } from '../../../algorithms/protocols/index.js'
import { entry, guess, listOf, type OutputEntry } from '../entry.js'
import type { ImportedContainer } from '../system.js'
import { count } from '../values.js'
import { manualStandby, primaryFirst, withoutFailover } from './primaries.js'
import {
  hasImage,
  LARGEST_GROUP,
  type Product,
  type ProductCluster,
  type ProductServer,
  type ProductService,
  protocolOf,
  releaseOf,
  replicasOf,
  startsProgram,
} from './product.js'
import { imageOf } from './roles.js'
import { flag, milliseconds, positive, wholeSeconds } from './settings.js'

const FEWEST_MASTERS = 3

const yesOrNo: typeof flag = { ...flag, print: value => (value ? 'yes' : 'no') }

const isRedis = (container: ImportedContainer): boolean =>
  hasImage(container, '(redis|valkey)(-cluster|-sentinel|-stack|-stack-server)?') ||
  imageOf(container).name === 'sentinel' ||
  startsProgram(container, '(redis|valkey)-(server|sentinel)')

const isSentinel = (container: ImportedContainer): boolean =>
  /sentinel/.test(container.name) ||
  hasImage(container, 'sentinel') ||
  /(redis|valkey|start|-)-sentinel\b|sentinel[\w-]*\.conf/.test(container.command?.text ?? '')

const hasSentinel = ({ unit }: ProductServer): boolean => unit.containers.filter(isRedis).some(isSentinel)

const hasData = ({ unit }: ProductServer): boolean => !unit.containers.filter(isRedis).every(isSentinel)

export const redis: Product = {
  name: 'Redis',
  runs: isRedis,
  peer: 'sentinel monitor *|replicaof|slaveof',
  servicesOf(cluster) {
    const { servers, settings } = cluster
    const data = primaryFirst(servers.filter(hasData))
    const sentinels = servers.filter(hasSentinel)
    if (data.length === 0) return [{ servers, note: 'Sentinels', needs: entry('needs', 'majority') }]
    if (settings.find('cluster enabled', flag)?.value || hasImage(data[0].container, 'cluster'))
      return [clusterOf(cluster)]
    if (sentinels.length === 0 || replicasOf(data).length === 1 || replicasOf(servers).length > LARGEST_GROUP)
      return withoutFailover(data, 'Redis', [manualStandby])
    return [withSentinels(cluster, data, sentinels)]
  },
}

/** Valkey and Redis Stack count their releases differently. */
const redisReleaseOf = (cluster: ProductCluster, server: ProductServer): OutputEntry[] =>
  /^redis(-cluster)?$/.test(imageOf(server.container).name) ? releaseOf(cluster, server, redisReleases) : []

function withSentinels(
  cluster: ProductCluster,
  servers: readonly ProductServer[],
  sentinels: readonly ProductServer[],
): ProductService {
  const { settings } = cluster
  const { length } = replicasOf(sentinels)
  const quorum = settings.find('sentinel monitor * * *|quorum', positive)
  const downAfter = settings.take(
    'down-after',
    'down after milliseconds *|down after milliseconds|down after',
    milliseconds,
  )
  const isBeside = sentinels.length === servers.length && servers.every(hasSentinel)
  const keys = [
    ...redisReleaseOf(cluster, servers[0]),
    ...(isBeside ? [] : [entry('sentinels', listOf(sentinels.map(({ name }) => name)))]),
    quorum !== undefined && quorum.value <= length
      ? entry('quorum', quorum.value, quorum.place)
      : guess('quorum', Math.floor(length / 2) + 1, `of ${length} sentinels`, quorum?.place),
    ...(downAfter.length > 0 ? downAfter : [guess('down-after', '30s', 'not in the files')]),
    ...settings.take('failover-timeout', 'failover timeout *|failover timeout', milliseconds),
    ...settings.take('parallel-syncs', 'parallel syncs *|parallel syncs', positive),
    ...settings.take('min-replicas-to-write', 'min (?:replicas|slaves) to write', positive),
    ...settings.take('min-replicas-max-lag', 'min (?:replicas|slaves) max lag', wholeSeconds),
  ]
  const handsOver = settings.has(/sentinel failover /)
  return {
    servers,
    joined: sentinels,
    note: 'Redis with Sentinel',
    rule: [protocolOf('redis-sentinel', keys)],
    handsOver,
  }
}

function clusterOf(cluster: ProductCluster): ProductService {
  const { servers, settings } = cluster
  const all = replicasOf(servers)
  const stated = settings.find('cluster replicas', count)
  const copies = 1 + (stated?.value ?? 1)
  const shards = Math.floor(all.length / copies)
  const coverage = settings.take('cluster-require-full-coverage', 'cluster require full coverage', yesOrNo)
  const note = 'Redis Cluster'
  if (copies === 1 || shards < FEWEST_MASTERS)
    return { servers, note, needs: guess('needs', 'all', 'no master seems to have a replica', stated?.place) }
  if (all.length > LARGEST_GROUP)
    return { servers, note, needs: guess('needs', all.length - copies + 1, 'more may be a whole shard') }
  // The first nodes are the masters. The files do not say whose replica the others are, so a shard gets nodes that
  // the usual spread puts into different zones.
  const nodeOf = (shard: number, copy: number): string => all[copy * shards + ((shard + copy) % shards)]
  const rounds = Array.from({ length: copies }, (_, copy) => copy)
  const shard = rounds.map(copy => nodeOf(0, copy))
  const dealt = rounds.slice(1).flatMap(copy => all.slice(1, shards).map((_, i) => nodeOf(i + 1, copy)))
  const replicas = listOf([...dealt, ...all.slice(copies * shards)])
  const keys = [
    ...redisReleaseOf(cluster, servers[0]),
    entry('other-masters', listOf(all.slice(1, shards))),
    guess('other-replicas', replicas, 'as CLUSTER NODES shows them', stated?.place),
    ...settings.take('cluster-node-timeout', 'cluster node timeout', milliseconds),
    ...settings.take('cluster-replica-validity-factor', 'cluster (?:replica|slave) validity factor', count),
    ...coverage,
  ]
  return { servers, note, on: shard, rule: [protocolOf('redis-cluster', keys)] }
}

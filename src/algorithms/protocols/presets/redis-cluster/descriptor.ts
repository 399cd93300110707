import { words } from '../../../../base/diagnostics/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import { moreThanHalf } from '../../../quorum/index.js'
import type { BuiltInProtocol, ConfigWarning } from '../../built-in-protocol.js'
import { waitsFor } from '../../failover.js'
import { releaseSetting } from '../../releases.js'
import { manyOrNone, positiveIn, type ValuesOf } from '../../settings.js'
import { action, type NoteTexts } from '../../trace-texts.js'
import { usualTraits } from '../../traits.js'
import { clientsLearnSetting } from '../clients.js'
import { loadOf, loadSetting } from '../loading.js'
import { atLeast, firstPlaces } from '../members.js'
import { presets } from '../presets.js'
import { redisReleases } from '../releases.js'
import { redisCluster } from './shard.js'
import { coverageOf, electorsOf, type ShardConfig, silenceOf } from './state.js'

const settings = {
  release: releaseSetting(redisReleases),
  'other-masters': {
    is: 'nodes',
    default: null,
    about: 'the first master of each other shard; at least two are required',
    misspellings: ['masters'],
  },
  'other-replicas': {
    is: 'nodes',
    default: null,
    about: 'the replicas of the other shards, assigned to their masters in turn',
  },
  'cluster-node-timeout': {
    ...positiveIn(MILLISECOND, '15s', 'time without an answer to a ping after which a node is suspected'),
    misspellings: ['node-timeout'],
  },
  'cluster-replica-validity-factor': manyOrNone(10, 'maximum age of the data of a candidate, in timeouts; 0: no limit'),
  'cluster-require-full-coverage': {
    is: 'choice',
    of: ['yes', 'no', 'true', 'false'],
    default: 'yes',
    about: 'whether this shard refuses commands while another one has a failed master',
    misspellings: ['full-coverage', 'require-full-coverage', 'coverage'],
  },
  load: loadSetting,
  'clients-learn': clientsLearnSetting,
} as const

function configure(parsed: ValuesOf<typeof settings>, members: number, own: number): ShardConfig {
  const shard = firstPlaces(own)
  const masters = parsed['other-masters'] ?? []
  const majority = moreThanHalf(masters.length + 1)
  const replicas = parsed['other-replicas'] ?? []
  const others = masters.map((master, s) => [master, ...replicas.filter((_, r) => r % masters.length === s)])
  const fullCoverage = ['yes', 'true'].includes(parsed['cluster-require-full-coverage'])
  const cluster = { shard, masters, replicas, shards: [shard, ...others], fullCoverage, majority }
  // Any node of a shard may be its master. With more than three shards, this count is too lenient.
  const outOfMinority = fullCoverage ? [] : [atLeast(majority - 1, others.flat())]
  return {
    members,
    ...cluster,
    ...loadOf(parsed.load),
    timeout: parsed['cluster-node-timeout'],
    validityFactor: parsed['cluster-replica-validity-factor'],
    clientsLearn: parsed['clients-learn'],
    serves: atLeast(1, shard),
    quorums: {
      elect: electorsOf(cluster, [0, ...masters]),
      commit: { kind: 'joint', of: [...coverageOf(cluster), ...outOfMinority] },
    },
  }
}

function conflicts({ members, shard, masters, replicas }: ShardConfig): ConfigWarning[] {
  const at = 'other-masters'
  const help = [words('`on` has the nodes of one shard, and `other-masters` one node for each other shard')]
  if (masters.length < 2)
    return [{ code: 'S261', at, message: words('a failover needs the votes of at least 2 `other-masters`'), help }]
  if (shard.length + masters.length + replicas.length === members) return []
  return [{ code: 'S260', at, message: words('a node of Redis Cluster must have only one role'), help }]
}

const notes: NoteTexts = {
  pfail: () => ({ kind: 'suspect', text: 'suspects the master' }),
  'master-failed': () => action('has a quorum of suspicions'),
  'other-master-failed': () => action('has a quorum of suspicions of the master of another shard'),
  'other-master': () => action('becomes the master of another shard'),
}

export const redisClusterDescriptor: BuiltInProtocol<ShardConfig, typeof settings> = {
  protocol: redisCluster,
  settings,
  traits: {
    ...usualTraits,
    inWords: ({ type, epoch }: { type: string; epoch?: number }) =>
      epoch === undefined ? type : `${type} in epoch ${epoch}`,
    round: 'epoch',
    roles: { leading: ['master'], choosing: [] },
    quorums: ({ quorums }) => quorums,
    mayLead: ({ shard }, member) => shard.includes(member),
    waits: ({ timeout, clientsLearn, load = 0 }) => [Math.max(timeout, SECOND), clientsLearn, load],
    patience: ({ timeout }) => timeout,
    orders: {},
    unclaimed: {
      'one-at-a-time': 'a replaced master serves until it is told',
      progress: 'all replicas can be too stale',
    },
  },
  title: 'redis-cluster',
  about: 'one shard of Redis Cluster; the first node of `on` starts as its master',
  preset: presets['redis-cluster'],
  trace: { notes, routine: /^(ping|pong|stream|ack)\b/ },
  voters: ({ masters }) => [0, ...masters],
  configure,
  conflicts,
  owners: config => ({
    detect: { setting: 'cluster-node-timeout', value: config.timeout, silence: factor => silenceOf(config, factor) },
    learn: waitsFor('clients-learn', config.clientsLearn),
  }),
}

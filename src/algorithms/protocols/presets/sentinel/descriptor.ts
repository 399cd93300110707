import { say, words } from '../../../../base/diagnostics/index.js'
import { type Distribution, mean } from '../../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import { moreThanHalf } from '../../../quorum/index.js'
import type { BuiltInProtocol, ConfigWarning } from '../../built-in-protocol.js'
import { type Owner, waitsFor } from '../../failover.js'
import { isSince, releaseSetting } from '../../releases.js'
import { many, manyOrNone, positive, positiveIn, type ValuesOf } from '../../settings.js'
import { action, type NoteTexts } from '../../trace-texts.js'
import { usualTraits } from '../../traits.js'
import { clientsLearnSetting } from '../clients.js'
import { loadOf, loadSetting } from '../loading.js'
import { atLeast, firstPlaces, leaderAndVoters } from '../members.js'
import { presets } from '../presets.js'
import { redisReleases } from '../releases.js'
import { HELLO_PERIOD, type SentinelConfig, silenceOf } from './config.js'
import { inWords } from './messages.js'
import { redisSentinel } from './sentinel.js'

const settings = {
  release: releaseSetting(redisReleases),
  sentinels: {
    is: 'nodes',
    default: null,
    about: 'the nodes of the sentinels; by default those of `on`',
    misspellings: ['observers'],
  },
  quorum: many(2, 'number of sentinels that must suspect the master'),
  'down-after': positive('30s', 'time without an answer to a ping after which a sentinel suspects a server'),
  'failover-timeout': positiveIn(
    MILLISECOND,
    '3m',
    'limit of each stage of a failover; the next attempt begins after twice this time',
  ),
  'parallel-syncs': many(1, 'number of replicas that attach to a new master at once'),
  'replica-priority': {
    is: 'numbers',
    default: null,
    about: 'priorities by node or group, 100 by default; the lowest is promoted, but never 0',
  },
  'min-replicas-to-write': manyOrNone(0, 'number of attached replicas without which a master refuses writes', 30),
  'min-replicas-max-lag': positiveIn(
    SECOND,
    '10s',
    'time without an acknowledgement after which a replica does not count',
  ),
  gone: {
    ...manyOrNone(0, 'number of sentinels that no longer exist, but count until `SENTINEL RESET`', 1000),
    misspellings: ['remembered', 'ghosts'],
  },
  resync: { is: 'law', default: '0s', about: 'time that a replica needs to attach to a master' },
  load: loadSetting,
  'master-reboot-down-after-period': {
    is: 'duration',
    default: '0s',
    unit: MILLISECOND,
    about: 'time after which a sentinel suspects a master that it has seen loading; 0s: never',
    misspellings: ['reboot-down-after'],
  },
  'clients-learn': clientsLearnSetting,
} as const

function configure(parsed: ValuesOf<typeof settings>, members: number, own: number): SentinelConfig {
  const {
    quorum,
    gone,
    resync,
    'min-replicas-to-write': minReplicas,
    'master-reboot-down-after-period': rebootDownAfter,
  } = parsed
  const servers = firstPlaces(own)
  const sentinels = parsed.sentinels ?? servers
  const votes = Math.max(quorum, moreThanHalf(sentinels.length + gone))
  const commit = atLeast(1 + minReplicas, servers)
  const elect = leaderAndVoters(servers, votes, sentinels)
  return {
    members,
    servers,
    sentinels,
    quorum,
    votes,
    gone,
    downAfter: parsed['down-after'],
    failoverTimeout: parsed['failover-timeout'],
    parallelSyncs: parsed['parallel-syncs'],
    priorities: servers.map(m => parsed['replica-priority']?.[m] ?? 100),
    minReplicas,
    maxLag: parsed['min-replicas-max-lag'],
    resync,
    clientsLearn: parsed['clients-learn'],
    ...loadOf(parsed.load),
    ...(rebootDownAfter > 0 && { rebootDownAfter }),
    ...(parsed.release && !isSince(parsed.release, '7.0') && { exitsAtOnce: true }),
    serves: atLeast(1, servers),
    quorums: { commit, elect: minReplicas === 0 ? elect : { kind: 'joint', of: [elect, commit] } },
  }
}

function conflicts({ votes, quorum, sentinels, minReplicas, servers }: SentinelConfig): ConfigWarning[] {
  if (votes > sentinels.length) {
    const at = quorum > sentinels.length ? 'quorum' : 'gone'
    const message = say`a failover needs the votes of ${votes} sentinels, but the service has ${sentinels.length}`
    return [{ code: 'S261', at, message, help: [say`lower ${at}, or add sentinels`] }]
  }
  if (minReplicas < servers.length) return []
  const message = say`a write needs ${minReplicas} replicas, but the service has ${servers.length - 1}`
  return [{ code: 'S260', at: 'min-replicas-to-write', message, help: [words('lower it, or add nodes to `on`')] }]
}

/** Clients wait for a master that loads until it is ready, or until it is replaced. */
function ownerOfLoad(load: Distribution, rebootDownAfter = Infinity): Owner {
  return rebootDownAfter < mean(load)
    ? { setting: 'master-reboot-down-after-period', value: rebootDownAfter }
    : waitsFor('load', load)
}

const notes: NoteTexts = {
  sdown: isDown =>
    isDown === 'true'
      ? { kind: 'suspect', text: 'suspects the master' }
      : { kind: 'trust', text: 'trusts the master again' },
  odown: isDown => (isDown === 'true' ? action('has a quorum of suspicions') : null),
  'leads-failover': () => action('is elected to perform the failover'),
  'failover-ended': reason => action(`ends the failover: ${reason}`),
  'switch-master': () => action('names the new master to clients'),
  loading: isLoading => action(isLoading === 'true' ? 'loads its data' : 'has loaded its data'),
  tilt: () => action('was paused, and only watches for 30s'),
}

export const sentinelDescriptor: BuiltInProtocol<SentinelConfig, typeof settings> = {
  protocol: redisSentinel,
  settings,
  traits: {
    ...usualTraits,
    inWords,
    round: 'epoch',
    roles: { leading: ['master'], choosing: [] },
    quorums: ({ quorums }) => quorums,
    mayLead: ({ priorities }, member) => member === 0 || (priorities[member] ?? 0) > 0,
    waits: ({ downAfter, resync, clientsLearn, load = 0 }) => [downAfter, HELLO_PERIOD, resync, clientsLearn, load],
    patience: ({ downAfter, maxLag }) => Math.max(downAfter, maxLag),
    orders: {},
    unclaimed: {
      'one-at-a-time': 'a replaced master serves until it is told',
      progress: 'all replicas can be too stale',
    },
  },
  title: 'redis-sentinel',
  about: 'Redis with Sentinel; the first node of `on` starts as the master',
  preset: presets['redis-sentinel'],
  trace: { notes, routine: /^(ping|pong|hello|get-info|info|stream|ack)\b/ },
  voters: ({ sentinels }) => sentinels,
  configure,
  conflicts,
  owners: config => ({
    detect: { setting: 'down-after', value: config.downAfter, silence: factor => silenceOf(config, factor) },
    ...(config.load && { promote: { ...ownerOfLoad(config.load, config.rebootDownAfter), beyond: SECOND } }),
    attach: waitsFor('resync', config.resync),
    learn: waitsFor('clients-learn', config.clientsLearn),
  }),
  doubts({ votes, gone, sentinels }) {
    if (gone === 0 || votes < sentinels.length) return []
    const message = say`a failover needs the votes of all ${votes} sentinels, because ${sentinels.length + gone} are counted`
    return [{ code: 'S333', at: 'gone', message, help: [words('run `SENTINEL RESET` on each sentinel')] }]
  },
}

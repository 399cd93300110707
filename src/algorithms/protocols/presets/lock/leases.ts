import { words } from '../../../../base/diagnostics/index.js'
import { quantile } from '../../../../base/distributions/index.js'
import { MILLISECOND, SECOND } from '../../../../base/units/index.js'
import type { BuiltInProtocol, ConfigWarning } from '../../built-in-protocol.js'
import type { Owners } from '../../failover.js'
import { isSince, releaseSetting } from '../../releases.js'
import { positive, positiveIn } from '../../settings.js'
import { consulConfig, multiplierSetting, preVoteSetting } from '../consul.js'
import { etcdConfig } from '../etcd.js'
import { clientGoReleases, consulReleases, etcdReleases } from '../releases.js'
import { type LockConfig, PROBE_INTERVAL, silenceOf } from './config.js'
import { JITTER } from './contender.js'
import { lockConfig, lockConflicts, lockDescriptor, lockOwners, lockSettings } from './descriptor.js'
import { lock } from './lock.js'
import { failsAfter } from './serf-health.js'

/** For a client library that derives its other times from the `ttl`. */
function ownedByTtl(config: LockConfig, value: number, least: number): Owners {
  const { ttl, period, givesUp, serfHealth } = config
  const silence = (factor: number) =>
    silenceOf({ ...config, ttl: factor * ttl, period: factor * period, givesUp: factor * givesUp })
  // Where only machines are lost, the check of the agent ends the session, whatever the `ttl` is.
  const sooner = serfHealth && { beyond: Math.min(quantile(serfHealth, 1) + PROBE_INTERVAL, ttl - period) }
  return lockOwners(config, { setting: 'ttl', value, unit: SECOND, least, silence, ...sooner })
}

const ofEtcd = {
  release: releaseSetting(etcdReleases),
  ttl: positiveIn(SECOND, '60s', 'time to live of the lease; it is renewed after a third'),
  ...lockSettings,
} as const

export const etcdLockDescriptor: BuiltInProtocol<LockConfig, typeof ofEtcd> = {
  ...lockDescriptor('etcd-lock'),
  settings: ofEtcd,
  about: 'a leader that holds a lease in etcd',
  configure(parsed, members, own) {
    const period = Math.ceil(parsed.ttl / 3)
    const preVote = parsed.release === null || isSince(parsed.release, '3.5')
    const raft = etcdConfig(parsed.store?.length ?? own, 100 * MILLISECOND, SECOND, preVote)
    return lockConfig(parsed, members, own, { raft, ttl: parsed.ttl, period, givesUp: parsed.ttl - period })
  },
  owners: config => ownedByTtl(config, config.ttl, 2 * SECOND),
}

const ofConsul = {
  release: releaseSetting(consulReleases),
  ttl: positive('15s', 'time to live of the session; it is renewed after half, and expires after twice this time'),
  'lock-delay': {
    is: 'duration',
    default: '15s',
    about: 'time for which the lock of an expired session stays blocked',
  },
  'serf-health': {
    is: 'flag',
    default: true,
    about: "whether the session has the check `serfHealth`, and ends when the holder's agent has failed",
    misspellings: ['serfHealth', 'checks'],
  },
  agents: {
    is: 'count',
    default: null,
    least: 1,
    most: 100_000,
    about: 'number of agents in the datacenter; by default the nodes of `on` and `store`',
  },
  session_ttl_min: positive('10s', 'the shortest `ttl` that the servers accept'),
  raft_multiplier: multiplierSetting,
  'pre-vote': preVoteSetting,
  ...lockSettings,
} as const

export const consulLockDescriptor: BuiltInProtocol<LockConfig, typeof ofConsul> = {
  ...lockDescriptor('consul-lock'),
  protocol: { ...lock, name: 'consul-lock', seesHangs: true },
  settings: ofConsul,
  about: 'a leader that holds a lock with a session in Consul',
  configure(parsed, members, own) {
    const period = Math.ceil(parsed.ttl / 2)
    const agents = Math.max(parsed.agents ?? 0, members - (parsed.resource?.length ?? 0))
    return lockConfig(parsed, members, own, {
      engine: 'consul',
      raft: consulConfig(parsed.store?.length ?? own, parsed.raft_multiplier, parsed['pre-vote']),
      ttl: 2 * parsed.ttl,
      period,
      givesUp: period,
      sweep: 0,
      extension: 0,
      lockDelay: parsed['lock-delay'],
      ...(parsed['serf-health'] && { serfHealth: failsAfter(agents) }),
    })
  },
  owners: config => ownedByTtl(config, config.ttl / 2, 10 * SECOND),
}

const ofKubernetes = {
  release: releaseSetting(clientGoReleases),
  'lease-duration': positive('15s', 'time for which a candidate must see no renewal, on its own clock'),
  'renew-deadline': positive('10s', 'time after which a leader that cannot renew steps down'),
  'retry-period': positive('2s', 'time between renewals; candidates read the Lease after 1 to 2.2 times as long'),
  'release-on-cancel': {
    is: 'flag',
    default: false,
    about: 'whether a leader releases the Lease when it is told to stop',
  },
  ...lockSettings,
} as const

function leaseConflicts(config: LockConfig): ConfigWarning[] {
  const { ttl, period, givesUp } = config
  // `ranges` reports times in the wrong order.
  const isTight = givesUp === ttl || (givesUp >= period && givesUp <= JITTER * period)
  if (!isTight) return lockConflicts(config)
  const message = words('`renew-deadline` must be above 1.2 times `retry-period`, and below `lease-duration`')
  return [{ code: 'S260', at: 'renew-deadline', message, help: [words('client-go does not start with other values')] }]
}

/** The times with a shorter Lease. If its deadline does not fit, the others shrink in proportion, to steps of 10ms. */
function shorter(config: LockConfig, ttl: number): LockConfig {
  if (ttl > config.givesUp) return { ...config, ttl }
  const scaled = (time: number): number => Math.floor((time * ttl) / config.ttl / 10_000) * 10_000
  return { ...config, ttl, givesUp: scaled(config.givesUp), period: scaled(config.period) }
}

export const kubernetesLeaseDescriptor: BuiltInProtocol<LockConfig, typeof ofKubernetes> = {
  ...lockDescriptor('kubernetes-lease'),
  settings: ofKubernetes,
  conflicts: leaseConflicts,
  ranges: [
    ['retry-period', 'renew-deadline'],
    ['renew-deadline', 'lease-duration'],
  ],
  about: 'leader election with a Lease of Kubernetes, as in client-go',
  configure: (parsed, members, own) =>
    lockConfig(parsed, members, own, {
      ttl: parsed['lease-duration'],
      period: parsed['retry-period'],
      givesUp: parsed['renew-deadline'],
      releases: parsed['release-on-cancel'],
      expiry: 'contenders',
    }),
  owners: config =>
    lockOwners(config, {
      setting: 'lease-duration',
      value: config.ttl,
      // A Lease has `leaseDurationSeconds`.
      unit: SECOND,
      along: (ttl): Record<string, number> =>
        ttl > config.givesUp
          ? {}
          : { 'renew-deadline': shorter(config, ttl).givesUp, 'retry-period': shorter(config, ttl).period },
      silence: factor => silenceOf(shorter(config, Math.round(factor * config.ttl))),
    }),
}

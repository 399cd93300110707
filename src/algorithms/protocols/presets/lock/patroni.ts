import { say, words } from '../../../../base/diagnostics/index.js'
import { formatDuration, SECOND } from '../../../../base/units/index.js'
import type { BuiltInProtocol } from '../../built-in-protocol.js'
import { releaseSetting } from '../../releases.js'
import { positiveIn } from '../../settings.js'
import { patroniLeast, patroniReleases } from '../releases.js'
import { type LockConfig, silenceOf } from './config.js'
import { lockConfig, lockDescriptor, lockOwners, lockSettings } from './descriptor.js'

/** The three distributions are work of PostgreSQL. Their defaults are the recorded times of an idle database, rounded. */
const settings = {
  release: releaseSetting(patroniReleases),
  ttl: positiveIn(SECOND, '30s', 'time to live of the leader key'),
  loop_wait: positiveIn(SECOND, '10s', 'time between two loops, each of which renews the key'),
  retry_timeout: positiveIn(
    SECOND,
    '10s',
    'time without an answer of the store after which the primary demotes itself',
  ),
  primary_start_timeout: {
    is: 'duration',
    default: '5m',
    unit: SECOND,
    about: 'time in `recovery` after which a primary releases the key, if a replica answers',
    misspellings: ['master_start_timeout'],
  },
  failsafe_mode: {
    is: 'flag',
    default: false,
    about: 'whether a primary without a store continues while all members answer',
  },
  synchronous_mode: {
    is: 'choice',
    of: ['false', 'true', 'quorum', 'off', 'on'],
    default: null,
    about: 'whether a commit waits for chosen standbys, or with `quorum` for any; by default for none',
    misspellings: ['synchronous', 'synchronous_commit', 'sync'],
  },
  synchronous_mode_strict: {
    is: 'flag',
    default: null,
    about: 'whether writes stop when no standby is left; by default the primary continues alone',
    misspellings: ['strict'],
  },
  synchronous_node_count: {
    is: 'count',
    default: null,
    least: 1,
    about: 'number of standbys that a commit waits for; 1 by default',
  },
  maximum_lag_on_failover: {
    is: 'bytes',
    default: null,
    about: 'an asynchronous replica that is further behind is not promoted; `1MiB` by default',
  },
  'write-size': { is: 'size', default: null, about: 'bytes of WAL for one write; `1KiB` by default' },
  ...lockSettings,
  promotion: { ...lockSettings.promotion, default: '100ms..300ms' },
  // Patroni looks once a second whether PostgreSQL has stopped (`STOP_POLLING_INTERVAL`).
  demotion: { ...lockSettings.demotion, default: '1s..1.5s' },
  recovery: {
    is: 'law',
    default: '300ms..600ms',
    about: 'time until a restarted primary serves, if it still has the key',
  },
} as const

/** The other two times, lowered in proportion, if they do not fit into a shorter `ttl`. */
function fittedTo({ period, givesUp }: LockConfig, ttl: number): { readonly [setting: string]: number } {
  const needed = period + 2 * givesUp
  if (needed <= ttl) return {}
  const seconds = (time: number): number => Math.floor(time / SECOND) * SECOND
  const scaled = Math.min(seconds((givesUp * ttl) / needed), seconds((ttl - patroniLeast.loop_wait) / 2))
  const retry = Math.max(patroniLeast.retry_timeout, scaled)
  const loop = Math.max(patroniLeast.loop_wait, seconds(Math.min(period, ttl - 2 * retry)))
  return { ...(loop !== period && { loop_wait: loop }), ...(retry !== givesUp && { retry_timeout: retry }) }
}

export const patroniDescriptor: BuiltInProtocol<LockConfig, typeof settings> = {
  ...lockDescriptor('patroni'),
  settings,
  ranges: [['loop_wait', 'ttl']],
  about: 'Patroni: PostgreSQL with a leader key in etcd',
  configure: (parsed, members, own) =>
    lockConfig(parsed, members, own, {
      ttl: parsed.ttl,
      period: parsed.loop_wait,
      givesUp: parsed.retry_timeout,
      failsafe: parsed.failsafe_mode,
      recovery: parsed.recovery,
      // Patroni looks at this time once a loop.
      startTimeout: Math.ceil(parsed.primary_start_timeout / parsed.loop_wait) * parsed.loop_wait,
      replicates: true,
    }),
  owners: config =>
    lockOwners(config, {
      setting: 'ttl',
      value: config.ttl,
      unit: SECOND,
      least: patroniLeast.ttl,
      along: ttl => fittedTo(config, ttl),
      silence(factor) {
        const ttl = factor * config.ttl
        const { loop_wait: period = config.period, retry_timeout: givesUp = config.givesUp } =
          factor < 1 ? fittedTo(config, Math.round(ttl)) : {}
        return silenceOf({ ...config, ttl, period, givesUp })
      },
    }),
  doubts({ ttl, period, givesUp }) {
    const needed = period + 2 * givesUp
    if (needed <= ttl) return []
    const message = say`loop_wait + 2 × retry_timeout is ${formatDuration(needed)}, more than the ttl of ${formatDuration(ttl)}`
    return [
      {
        code: 'S331',
        at: 'ttl',
        message,
        help: [words('the key can expire while the primary accepts writes; raise `ttl`, or lower the other two')],
      },
    ]
  },
}

import { say, words } from '../../../../base/diagnostics/index.js'
import { formatDuration } from '../../../../base/units/index.js'
import type { BuiltInProtocol } from '../../built-in-protocol.js'
import { positive } from '../../settings.js'
import { type LockConfig, silenceOf } from './config.js'
import { lockConfig, lockDescriptor, lockOwners, lockSettings } from './descriptor.js'

/** The three laws are work of PostgreSQL. Their defaults are the recorded times of an idle database, rounded. */
const settings = {
  ttl: positive('30s', 'time to live of the leader key'),
  loop_wait: positive('10s', 'time between two loops, each of which renews the key'),
  retry_timeout: positive('10s', 'time without an answer of the store after which the primary demotes itself'),
  primary_start_timeout: {
    is: 'duration',
    default: '5m',
    about: 'time in `recovery` after which a primary releases the key, if a replica answers',
    slips: ['master_start_timeout'],
  },
  failsafe_mode: {
    is: 'flag',
    default: false,
    about: 'whether a primary without a store continues while all members answer',
  },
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
      silence: factor => silenceOf({ ...config, ttl: factor * config.ttl }),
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

/** The releases of the products that have a protocol as their preset. */
import { words } from '../../../base/diagnostics/index.js'
import { DAY, MINUTE, SECOND } from '../../../base/units/index.js'
import type { BrokenLimit, KeyValues, Releases } from '../releases.js'

/** `Session.Apply` and `MaxLockDelay`. */
function sessionLimits(values: KeyValues): BrokenLimit[] {
  const [ttl, least, delay] = [values['ttl'], values['session_ttl_min'], values['lock-delay']] as number[]
  const broken: BrokenLimit[] = []
  if (ttl < least || ttl > DAY)
    broken.push({ key: 'ttl', used: null, rule: words('`ttl` must be between `session_ttl_min` and 24h') })
  if (delay > MINUTE) broken.push({ key: 'lock-delay', used: MINUTE, rule: words('`lock-delay` must be at most 60s') })
  return broken
}

export const consulReleases: Releases = {
  product: 'Consul',
  oldest: '1.0',
  newest: '1.21',
  changes: [
    { since: '1.0', limits: sessionLimits },
    { since: '1.20', before: { 'pre-vote': false }, adds: ['pre-vote: true'] },
  ],
}

/** `MinLeaseTTL` is one and a half election time-outs, rounded up to seconds. */
function leaseLimits({ ttl }: KeyValues): BrokenLimit[] {
  const used = 2 * SECOND
  return (ttl as number) < used ? [{ key: 'ttl', used, rule: words('`ttl` must be at least 2s') }] : []
}

export const etcdReleases: Releases = {
  product: 'etcd',
  oldest: '3.4',
  newest: '3.6',
  changes: [
    { since: '3.4', limits: leaseLimits },
    { since: '3.5', after: { 'pre-vote': true } },
  ],
}

export const zooKeeperReleases: Releases = { product: 'ZooKeeper', oldest: '3.4', newest: '3.9', changes: [] }

export const redisReleases: Releases = {
  product: 'Redis',
  oldest: '5.0',
  newest: '8.0',
  changes: [{ since: '7.0', adds: ['master-reboot-down-after-period'] }],
}

/** `vrrp_preempt_delay_handler` in vrrp_parser.c. */
const keepalivedLimits = ({ preempt_delay: delay }: KeyValues): BrokenLimit[] =>
  (delay as number) > 1000 * SECOND
    ? [{ key: 'preempt_delay', used: 0, rule: words('`preempt_delay` must be at most 1000s') }]
    : []

export const keepalivedReleases: Releases = {
  product: 'keepalived',
  oldest: '2.0',
  newest: '2.4',
  changes: [{ since: '2.0', limits: keepalivedLimits }],
}

/** Before 5.0 the default write concern is 1, which `mongodb/descriptor.ts` applies. */
export const mongodbReleases: Releases = { product: 'MongoDB', oldest: '4.0', newest: '8.3', changes: [] }

export const clientGoReleases: Releases = { product: 'Kubernetes', oldest: '1.20', newest: '1.34', changes: [] }

export const patroniLeast = { ttl: 20 * SECOND, loop_wait: SECOND, retry_timeout: 3 * SECOND } as const

/** `_validate_and_adjust_timeouts` in patroni/config.py. */
function patroniLimits(values: KeyValues): BrokenLimit[] {
  const broken: BrokenLimit[] = []
  const atLeast = (key: keyof typeof patroniLeast): number => {
    const used = Math.max(values[key] as number, patroniLeast[key])
    if (used !== values[key]) broken.push({ key, used, rule: words(`\`${key}\` must be at least ${used / SECOND}s`) })
    return used
  }
  const loop = atLeast('loop_wait')
  const retry = atLeast('retry_timeout')
  const ttl = atLeast('ttl')
  if (loop + 2 * retry <= ttl) return broken
  const rule = words('loop_wait + 2 × retry_timeout must not exceed the `ttl`')
  const fitting = Math.min(retry, Math.floor((ttl - SECOND) / (2 * SECOND)) * SECOND)
  const lowered = [
    { key: 'loop_wait', used: fitting < retry ? SECOND : ttl - 2 * retry, rule },
    { key: 'retry_timeout', used: fitting, rule },
  ]
  return [...broken, ...lowered.filter(({ key, used }) => used < (values[key] as number))]
}

export const patroniReleases: Releases = {
  product: 'Patroni',
  oldest: '2.0',
  newest: '4.1',
  changes: [
    { since: '3.0.0', adds: ['failsafe_mode: true'] },
    { since: '3.2.0', limits: patroniLimits },
    { since: '4.0.0', adds: ['synchronous_mode: quorum'] },
  ],
}

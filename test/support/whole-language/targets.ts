/** What observes the system: detectors, pagers, costs and targets. */
import { detectorKeys } from './protocols.js'
import { hasKey } from './schema.js'
import { hasLeader, keepsLog, protocolOf } from './services.js'

function pager({ dice: { maybe, pick } }, service: string) {
  const rule = (expr: string) => ({ rules: [{ alert: 'Down', expr, for: '5m' }] })
  const byRatio = pick(
    { ...rule('rate(failed_total[5m]) / rate(all_total[5m]) > 0.1'), errors: 'failed_total', total: 'all_total' },
    { ...rule('rate(good_total[5m]) / rate(all_total[5m]) < 0.9'), good: 'good_total', total: 'all_total' },
  )
  const byMember = { ...rule('up == 0'), ...maybe(0.3, { up: 'up' }) }
  return { service, prometheus: { ...pick(byRatio, byMember), ...maybe(0.3, { page: 'Down' }) } }
}

export function addDetectors(system) {
  const { dice, scale, file } = system
  const group = Object.keys(file.nodes ?? {}).find(name => file.nodes[name].count > 1)
  if (group === undefined) return
  if (scale === 'hours' && dice.chance(0.15))
    file.detectors = { watch: { on: group, heartbeat: '5s', ...detectorKeys(dice) } }
  if (scale !== 'weeks' || !dice.chance(0.06)) return
  file.detectors = { pager: pager(system, 'db') }
  const outage = { mtbf: '60d', errors: { service: 'db', share: '100%' }, repair: { detect: 'pager', repair: '30m' } }
  if (dice.chance(0.5)) file.faults = { ...file.faults, paged: outage }
}

export function addCosts({ dice: { chance, maybe }, file, spread }) {
  if (!chance(0.15)) return
  const groups = Object.keys(file.nodes ?? {})
  const transfers = { 'per-gigabyte': 0.02, transfers: [{ from: groups[0], to: groups.at(-1), gigabytes: 1000 }] }
  file.costs = {
    currency: 'EUR',
    'per-node-month': 70,
    ...(spread === 'zones' && groups.length > 0 && maybe(0.5, transfers)),
  }
}

function targetsOfService({ file, scale }, name: string) {
  const service = file.services[name]
  const isRead = Object.values(file.workload ?? {}).some(({ to, reads }) => to === name && reads)
  const given = (condition, ...targets) => (condition ? targets : [])
  return [
    `nines(${name}) >= 3`,
    `downtime(${name}) <= 8h`,
    `longest-outage(${name}) <= 1h`,
    `mean-outage(${name}) <= 20m`,
    `mean-up(${name}) >= 20d`,
    `outage-length(${name}, p90) <= 1h`,
    `good-minutes(${name}, 5%) >= 99.9%`,
    ...given(
      scale === 'weeks',
      `months-broken(${name}) <= 10%`,
      `first-outage(${name}) >= 30d`,
      `reliability(${name}, 1w) >= 80%`,
    ),
    ...given(file.horizon === '1y', `years-broken(${name}) <= 10%`),
    ...given(hasKey(file, 'planned'), `availability(${name}, unplanned) >= 99.9%`),
    ...given(hasLeader(service), `failover(${name}, p90) <= 1m`),
    ...given(hasLeader(service) && service.on, `two-at-once(${name}) <= 0s`),
    ...given(service.replication || (keepsLog(service) && isRead), `lost-writes(${name}) <= 10`),
    ...given(isRead, `stale-reads(${name}) <= 0.1%`),
    ...given(service.replication && hasLeader(service), `data-loss(${name}, p90) <= 1s`, `conflicts(${name}) <= 1`),
    ...given(
      service['depends-on']?.some(({ soft }) => soft),
      `degraded(${name}) <= 1%`,
    ),
    ...given(service.shards, `shards-down(${name}) <= 0.01%`),
    ...given(service.balancer && file.nodes[service.on] && !file.traffic, `imbalance(${name}) <= 1.5`),
    ...given(protocolOf(service) === 'single-paxos', `time-to-decide(${name}, p90) <= 1s`),
    ...given(scale === 'weeks' && file.nodes?.[service.on]?.effect === 'erase', `durability(${name}) >= 99%`),
  ]
}

const targetsOfWorkload = (name: string) => [
  `request-availability(${name}) >= 99%`,
  `latency(${name}, p90) <= 100ms`,
  `goodput(${name}) >= 0.5`,
  `good-minutes(${name}, 5%) >= 90%`,
]

/** A disaster of days in some decades costs 0.003% to 0.08%, so it decides these targets. */
const NEAR_DISASTERS = ['99.95%', '99.99%', '99.999%']

/** The availability of every service, a number of outages, and some other targets. */
export function addTargets(system) {
  const { dice, scale, file } = system
  const { pick } = dice
  const services = Object.keys(file.services)
  const level = () =>
    pick(
      ...(system.aim === 'disaster'
        ? NEAR_DISASTERS
        : scale === 'weeks'
          ? ['99%', '99.9%', '99.99%']
          : ['80%', '97%', '99.5%']),
    )
  const kinds = [
    targetsOfService(system, 'db'),
    targetsOfService(system, pick(...services)),
    ...Object.keys(file.workload ?? {}).map(targetsOfWorkload),
    ...Object.keys(file.detectors ?? {}).map(name => [
      `detection(${name}, p90) <= 10m`,
      `false-suspicions(${name}) <= 1`,
    ]),
  ]
  const others = new Set(kinds.map(targets => pick(...targets)))
  file.expect = [
    ...services.map(name => `availability(${name}) >= ${level()}`),
    'outages(db) <= 12',
    ...[...others].map((that, i) => (dice.chance(0.1) ? { name: `promise ${i + 1}`, that } : that)),
  ]
}

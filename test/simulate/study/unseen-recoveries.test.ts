// A short run has seen no fault, so only the bounds know how long its recovery takes.
import { describe, expect, it } from 'vitest'
import { HOUR, SECOND } from '../../../src/base/units/index.js'
import { ofRecoveries, ofRefills } from '../../../src/simulate/study/unseen/of-recoveries.js'
import { verdictOf } from '../../support/request-runs.js'
import { about, planOf, STANDBY, totalOf } from './support/by-hand.js'

const LOAD = 'workload: { u: { to: s, arrivals: 2/s, service: 50ms, timeout: 1s, keys: 1000 } }'
const planWith = (nodes, service, effect = 'crash: n-1', horizon = '1m') =>
  planOf(
    nodes,
    service,
    `horizon: ${horizon}\n${LOAD}\nfaults: { f: { mtbf: 999h, for: { constant: 1h }, ${effect} } }`,
  )
const longestOf = causes => Math.max(0, ...causes.map(({ longest }) => longest)) / SECOND

describe('the recovery after a fault', () => {
  const replicated = `${STANDBY.replace('0s', '0s, resync: 40s')}, replication: { lag: 1s }`

  it.each([
    ['takes no time in a plain pool', 'count: 2', '', 0],
    ['has the boot', 'count: 2, boot: 60s', '', 60],
    ['has the warm-up after that', 'count: 2, boot: 60s', 'warm-up: { for: 5m, factor: 2 }', 360],
    ['has the resync of a replica', 'count: 2, boot: 60s', replicated, 100],
    // The ALB wants five good checks, each after 30 s and within 5 s.
    ['has the checks that take a member back', 'count: 2', 'balancer: { health-check: { aws-alb: {} } }', 175],
  ])('%s', (_, nodes, service, seconds) => {
    expect(longestOf(ofRecoveries(planWith(nodes, service), 0))).toEqual(about(seconds))
  })

  it('lasts while the misses of a lost cache overload its member', () => {
    // Hits keep the one slot 10% busy. A miss holds it for 1.05 s, so 300 of them are done within 315 s / 0.9.
    // A tenth of the slot then works off 100 requests of 50 ms.
    const causes = ofRecoveries(planWith('count: 1', 'cache: { entries: 300, miss: 1s }'), 0)
    expect(longestOf(causes)).toEqual(about(350 + 50))
  })

  it('has no boot if the member was only slow', () => {
    expect(ofRecoveries(planWith('count: 2, boot: 60s', '', 'slow: n-1, factor: 10'), 0)).toEqual([])
  })

  it('counts in full, although it is longer than a trial', () => {
    const causes = ofRecoveries(planWith('count: 2, boot: 10m', ''), 0)
    expect(totalOf(causes, 'share')).toEqual(about((600 * SECOND) / (1000 * HOUR), 0.01))
  })

  it.each([
    [300, 300],
    [5000, 1000],
  ])('costs a cache of %i entries %i misses', (entries, misses) => {
    const causes = ofRefills(planWith('count: 2', `cache: { entries: ${entries}, miss: 100ms }`), 0)
    const requestsPerFault = 2 * 1000 * 3600
    expect(totalOf(causes, 'share')).toEqual(about(misses / requestsPerFault, 0.01))
  })
})

describe('a short run', () => {
  const fileWith = (nodes, service, load, target) =>
    `horizon: 40s\ntrials: 10\nnodes: { ${nodes} }\nservices: { ${service} }
workload: { users: { to: shop, ${load} } }\nexpect: ['${target}']`

  // One server cannot carry the load, and is away for 70 s and over two minutes of checks. That is 0.14% with a crash in 3 d.
  const checked = days =>
    fileWith(
      `web: { count: 2, mtbf: ${days}d, mttr: { constant: 70s } }`,
      'shop: { on: web, concurrency: 1, balancer: { health-check: { aws-alb: {} } } }',
      'arrivals: { regular: 10/s }, service: 140ms',
      'request-availability(users) >= 99.9%',
    )
  // The server is overloaded for 400 s after a crash of 30 s. That is 0.25% with a crash in 2 d.
  const warming = days =>
    fileWith(
      `web: { mtbf: ${days}d, mttr: { constant: 30s } }`,
      'shop: { on: web, concurrency: 1, warm-up: { for: 10m, factor: 4 } }',
      'arrivals: { regular: 10/s }, service: 50ms',
      'request-availability(users) >= 99.9%',
    )
  // Each crash costs 5,000 misses, which are 1.6% of the requests of 17 h.
  const refilling = days =>
    fileWith(
      `web: {}, store: {}, memory: { mtbf: ${days}d, mttr: 1m }`,
      `shop: { on: web, concurrency: 50, calls: [{ to: memo, timeout: 50ms, fallback: { to: db, service: 50ms, timeout: 500ms } }] },
  memo: { on: memory, concurrency: 8, cache: { entries: 5000 } }, db: { on: store, concurrency: 20 }`,
      'arrivals: 5/s, keys: 5000',
      'latency(users, p99) <= 20ms',
    )

  it.each([
    [10_000, 'unknown'],
    [5, 'pass'],
  ])('with retries and a queue of %i is %s, because only a long queue keeps up a storm', async (queue, verdict) => {
    const text = fileWith(
      'web: { failures: { hiccup: { mtbf: 30d, mttr: { constant: 10s }, effect: slow, factor: 5 } } }',
      `shop: { on: web, concurrency: 1, queue: ${queue} }`,
      'arrivals: { regular: 25/s }, service: 20ms, timeout: 1s, retries: 2',
      'request-availability(users) >= 99%',
    )
    expect(await verdictOf(text)).toBe(verdict)
  })

  it.each([
    ['health checks', checked, 3],
    ['a warm-up', warming, 2],
    ['the refill of a cache', refilling, 0.7],
  ])('passes no target that is missed by %s, unless faults are rare', async (_, fileOf, days) => {
    expect(await verdictOf(fileOf(days))).toBe('unknown')
    expect(await verdictOf(fileOf(days * 1000))).toBe('pass')
  })
})

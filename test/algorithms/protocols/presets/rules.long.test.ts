import { describe, expect, it } from 'vitest'
import { loadScenario } from '../../../../src/scenario/index.js'
import { sized } from '../../../support/effort.js'
import { ksOneSample } from '../../../support/ks.js'
import { downtimes, median, type Setup, textOf, trialsOf } from '../support/presets.js'

const TRIALS = sized(1, 20)
const crash = 'at: 10s, crash-leader: s, for: 1h'
const once = (setup: Setup) => trialsOf({ horizon: '3m', ...setup }, 1)[0].services[0]

function isDown(setup: Setup, least: number, most: number): void {
  for (const time of downtimes({ horizon: '3m', ...setup }, TRIALS)) {
    expect(time / 1000).toBeGreaterThanOrEqual(least)
    expect(time / 1000).toBeLessThanOrEqual(most)
  }
}

it.each([
  ['keepalived: { advert_int: X }', '255s', '256s'],
  ['keepalived: { version: 3, advert_int: X }', '10ms', '15ms'],
  ['keepalived: { version: 3, advert_int: X }', '40950ms', '40960ms'],
  ['etcd: { election-timeout: X }', '50s', '51s'],
  ['kubernetes-lease: { renew-deadline: X }', '14s', '15s'],
  ['kubernetes-lease: { renew-deadline: X }', '2401ms', '2400ms'],
])('%s accepts %s and rejects %s', (text, ...values) => {
  const isRejected = (value: string) =>
    loadScenario(textOf({ protocol: `{ ${text.replace('X', value)} }` }), 'a.yaml').problems.some(
      ({ code }) => code === 'S260',
    )
  expect(values.map(isRejected)).toEqual([false, true])
})

describe('ZooKeeper', () => {
  it('waits for a better vote, a second connection and the promotion', () => {
    const setup = { protocol: '{ zookeeper: { promotion: 2s } }', faults: ['at: 10s, kill-leader: s, for: 1h'] }
    expect(Math.min(...downtimes({ ...setup, horizon: '20s' }, 6)) / 1000).toBeCloseTo(0.2 + 0.1 + 2, 1)
  })
})

describe('keepalived', () => {
  it.each([
    [2, 12_500],
    [3, 14_000],
  ])('version %i waits for Master_Down_Interval after the last advertisement', (version, interval) => {
    const protocol = `{ keepalived: { version: ${version}, advert_int: 4s, priority: { db-1: 200, db: 128 } } }`
    const times = downtimes({ protocol, count: 2, faults: [crash] }, sized(40, 1000))
    const { distance, critical } = ksOneSample(times, time => 1 + (time - interval) / 4000, 0.001)
    expect(distance).toBeLessThan(critical)
  })

  it('waits only for the skew time after a stop', () => {
    isDown({ protocol: 'keepalived', count: 2, faults: ['at: 10s, stop-leader: s, for: 1h'] }, 156 / 256, 0.61)
  })

  it.each([
    ['', 2],
    ['nopreempt: true', 1],
    ['preempt_delay: 20s', 2],
    ['preempt_delay: 2m', 1],
  ])('with "%s" two crashes of the preferred node cause %i outages', (more, outages) => {
    const protocol = `{ keepalived: { priority: { db-1: 150 }, ${more} } }`
    expect(once({ protocol, count: 2, faults: ['at: [10s, 90s], crash: db-1, for: 20s'] }).outages).toBe(outages)
  })
})

describe('Sentinel', () => {
  const sentinel = (more = '') => `{ redis-sentinel: { down-after: 1s, failover-timeout: 5s, ${more} } }`
  const usual = (more: string, faults = [crash]) =>
    median(downtimes({ protocol: sentinel(more), faults, horizon: '1m' }, 3)) / 1000

  it('serves without sentinels, but does not fail over with a minority of them', () => {
    const lost = 'at: 1s, crash: [aux-1, aux-2], for: 1h'
    expect(usual('sentinels: aux, quorum: 1', [lost])).toBe(0)
    expect(usual('sentinels: aux, quorum: 1', [lost, crash])).toBe(50)
  })

  it('counts a sentinel that is gone', () => {
    expect(usual('')).toBeLessThan(3.5)
    expect(usual('gone: 1')).toBe(50)
  })

  it('promotes no replica of priority 0', () => {
    expect(usual('replica-priority: { db: 0 }')).toBe(50)
  })

  it('does nothing for 30 seconds after a pause of the sentinels', () => {
    expect(usual('sentinels: aux', ['at: 5s, pause: aux, for: 4s', crash])).toBeGreaterThan(29)
  })

  it('waits for a required replica and for clients', () => {
    const { failoverSteps } = once({
      protocol: sentinel('min-replicas-to-write: 1, resync: 5s, clients-learn: 2s'),
      faults: [crash],
    })
    const [, , , attach, learn] = failoverSteps!
    expect(attach / 1e6).toBeCloseTo(3, 0)
    expect(learn).toBeGreaterThan(2e6)
  })

  it.each([
    ['40s', 1],
    ['2m', undefined],
  ])('promotes a replica that was cut off for %s only within the limit', (at, promotions) => {
    const faults = [
      'at: 0s, for: 1h, loss: { between: [db-1, db-2], probability: 100% }',
      `at: ${at}, crash: db-1, for: 1h`,
    ]
    expect(once({ protocol: sentinel('sentinels: aux'), count: 2, faults }).failoverData?.stalePromotions).toBe(
      promotions,
    )
  })

  it('counts a stop as one failover', () => {
    expect(once({ protocol: sentinel(), faults: ['at: 10s, stop-leader: s, for: 1h'] }).failovers).toHaveLength(1)
  })
})

describe('Redis Cluster', () => {
  it('refuses writes in a minority', () => {
    const protocol = '{ redis-cluster: { other-masters: more, cluster-node-timeout: 2s } }'
    isDown({ protocol, faults: ['at: 10s, crash: more, for: 20s'] }, 18, 22)
  })
})

describe('locks', () => {
  const patroni = (more = '') => `{ patroni: { store: aux, ${more} } }`
  const storeDown = (time: string) => [`at: 10s, crash: [aux-1, aux-2], for: ${time}`]

  it('a healthy primary demotes itself without a store, except briefly or in failsafe mode', () => {
    isDown({ protocol: patroni(), faults: storeDown('1m') }, 40, 65)
    isDown({ protocol: patroni(), faults: storeDown('4s') }, 0, 0)
    isDown({ protocol: patroni('failsafe_mode: true'), faults: storeDown('1m') }, 0, 0)
  })

  it('a primary that is cut off demotes itself in time only if the ttl is long enough', () => {
    const faults = ['at: 10s, partition: [[db-1]], for: 1m']
    const rest = 'operations: [{ at: 1s, service: s, transfer: db-1 }]'
    expect(once({ protocol: patroni(), faults, rest }).dual).toBe(0)
    expect(once({ protocol: patroni('retry_timeout: 40s'), faults, rest }).dual).toBeGreaterThan(10e6)
  })

  it.each([
    ['5m', 3, 60],
    ['15s', 3, 20],
    ['0s', 3, 0],
    ['0s', 1, 60],
  ])('with a primary_start_timeout of %s and %i members, a recovery of 1m costs %i s', (timeout, count, time) => {
    const protocol = patroni(`recovery: 1m, primary_start_timeout: ${timeout}`)
    isDown({ protocol, count, faults: ['at: 10s, kill-leader: s, for: 1s'] }, 1 + time, 1.4 + time)
  })

  it('a new leader of etcd restarts a lease, and adds an election time-out', () => {
    const faults = [crash, 'at: 10s, crash: aux, for: 1s']
    isDown({ protocol: '{ etcd-lock: { store: aux, ttl: 10s } }', faults }, 1 + 0.9 + 10 + 1, 17)
  })

  it('a switchover is no failover', () => {
    const rest = 'operations: [{ at: 1s, service: s, transfer: db-2 }, { at: 1m, service: s, transfer: db-3 }]'
    const { failovers, longest } = once({ protocol: patroni(), rest })
    expect(failovers).toEqual([])
    expect(longest!.length).toBeLessThan(2e6)
  })

  it('a Lease is taken within two polls of its end, or one of its release', () => {
    const faults = ['at: 10s, stop-leader: s, for: 1h']
    isDown({ protocol: '{ kubernetes-lease: { store: aux-1 } }', faults }, 13, 15 + 2 * 4.4)
    isDown({ protocol: '{ kubernetes-lease: { store: aux-1, release-on-cancel: true } }', faults }, 0, 4.41)
  })

  it('a slow clock lets a holder outlive its lease', () => {
    const setup = {
      protocol: '{ etcd-lock: { store: aux-1 } }',
      faults: ['at: 10s, partition: [[db-1]], for: 2m'],
      rest: 'operations: [{ at: 1s, service: s, transfer: db-1 }]',
    }
    const overlaps = (node: string) => trialsOf({ ...setup, node }, 6).some(({ services }) => services[0].dual > 0)
    expect([overlaps(''), overlaps('clock: { drift: 50000ppm }')]).toEqual([false, true])
  })
})

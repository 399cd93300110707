import type { Estimate, RunResult } from '../../../src/results/index.js'
import { mm1kLoss } from '../../simulate/support/queues.js'

/** What a report says with an interval, and what is true of it. Durations in microseconds. */
export interface Printed {
  readonly what: string
  readonly truth: number
  readonly of: (result: RunResult) => Estimate | null | undefined
}

/** A system small enough for hundreds of studies, of which something is known without simulating it. */
export interface KnownSystem {
  readonly name: string
  readonly scenario: string
  readonly printed: readonly Printed[]
}

const MS = 1000
const SECOND = 1000 * MS
const DAY = 86_400 * SECOND
const YEAR = 365 * DAY

const service = ({ services }: RunResult) => services[0]
/** What the expectation at that place observed. */
const observed =
  (place: number) =>
  ({ expectations }: RunResult): Estimate | null =>
    expectations[place].observed

/** A repairable unit in the long run: the renewal theorem (Ross 2014, section 7.5). */
function timesOf(up: number, down: number): Printed[] {
  return [
    { what: 'unavailability', truth: down / (up + down), of: r => service(r).unavailability },
    { what: 'mean up', truth: up, of: r => service(r).outages.meanUp },
    { what: 'mean outage', truth: down, of: r => service(r).outages.meanOutage },
    { what: 'start to start', truth: up + down, of: r => service(r).outages.meanBetweenStarts },
  ]
}

const repairs = (days: number, trials: number) => ({
  scenario: `
horizon: 30d
trials: ${trials}
start: steady
nodes: { web: { mtbf: 20d, mttr: ${days}d } }
services: { web: { on: web } }
expect: ['outages(web) <= 9', 'outage-length(web, p50) <= 9d', 'outage-length(web, p90) <= 9d']`,
  printed: [
    ...timesOf(20 * DAY, days * DAY),
    { what: 'outages a year', truth: 365 / (20 + days), of: observed(0) },
    { what: 'length of outages, p50', truth: days * DAY * Math.log(2), of: observed(1) },
    { what: 'length of outages, p90', truth: days * DAY * Math.log(10), of: observed(2) },
  ],
})

const aging = (shape: number, start: 'new' | 'steady') => ({
  scenario: `
horizon: 60d
trials: 100
start: ${start}
nodes: { web: { mtbf: { weibull: { shape: ${shape}, mean: 20d } }, mttr: 1d..3d } }
services: { web: { on: web } }`,
  // What is true of the first 60 days is no simple formula.
  printed: timesOf(20 * DAY, 2 * DAY).filter(({ what }) => start === 'steady' || what !== 'unavailability'),
})

/** Of so many equal nodes each is down for this share of the time. */
const share = 0.05
const worstOf = (parts: RunResult['nodes']): Estimate =>
  parts.reduce((worst, part) => (part.unavailability.value > worst.unavailability.value ? part : worst)).unavailability

const queue = (room: string) => `
horizon: 20s
warmup: 5s
trials: 20
nodes: { web: {} }
network: { default: { latency: 0us } }
services: { shop: { on: web, concurrency: 1, ${room} } }`

const full = mm1kLoss(70, 100, 5)

export const knownSystems: readonly KnownSystem[] = [
  { name: 'repairs of 1 day, trials of 30', ...repairs(1, 100) },
  { name: 'repairs of 5 days, trials of 30', ...repairs(5, 100) },
  // Too few to bound a high quantile.
  { name: 'the same, 5 trials', scenario: repairs(5, 5).scenario, printed: repairs(5, 5).printed.slice(0, -1) },
  { name: 'wears out, began new', ...aging(3, 'new') },
  { name: 'wears out, steady', ...aging(3, 'steady') },
  { name: 'wears in, began new', ...aging(0.7, 'new') },
  { name: 'wears in, steady', ...aging(0.7, 'steady') },
  {
    name: 'three that wear out, all needed, began new',
    scenario: `
horizon: 100d
trials: 100
nodes: { web: { count: 3, mtbf: { weibull: { shape: 3, mean: 20d } }, mttr: 1d } }
services: { web: { on: web, needs: all } }`,
    // Up time over the frequency of failures: A³ and 3 A³ / 20 days.
    printed: [{ what: 'mean up', truth: (20 * DAY) / 3, of: r => service(r).outages.meanUp }],
  },
  {
    name: 'both of two units down',
    scenario: `
horizon: 100d
trials: 100
start: steady
nodes: { web: { count: 2, mtbf: 9d, mttr: 1d } }
services: { web: { on: web, needs: 1 } }
expect: ['availability(web) >= 99.9999999%', 'months-broken(web) <= 1%']`,
    // Units fail 1/10 a day: both are down 1 % of the time, and it ends at 2 a day.
    printed: [
      { what: 'unavailability', truth: 0.01, of: r => service(r).unavailability },
      { what: 'mean up', truth: 49.5 * DAY, of: r => service(r).outages.meanUp },
      { what: 'mean outage', truth: DAY / 2, of: r => service(r).outages.meanOutage },
    ],
  },
  {
    name: 'months with an outage',
    scenario: `
horizon: 360d
trials: 20
start: steady
nodes: { web: { mtbf: 100d, mttr: 1h } }
services: { web: { on: web } }
expect: ['availability(web) >= 99.9999999%']`,
    // Not down at the start, and no failure in 30 days.
    printed: [
      {
        what: 'months broken',
        truth: 1 - Math.exp(-0.3) / (1 + 1 / 2400),
        of: r => service(r).months?.share,
      },
    ],
  },
  {
    name: 'years with a long outage',
    scenario: `
horizon: 5y
trials: 20
start: steady
nodes: { web: { mtbf: 1500d, mttr: { constant: 1d } } }
services: { web: { on: web } }
expect: ['availability(web) >= 99.9%']`,
    // As in `test/simulate/study/years-broken.test.ts`.
    printed: [
      {
        what: 'years broken',
        truth: 1 - Math.exp(-(365 - 0.365) / 1500) * (1 - 0.635 / 1501),
        of: r => service(r).years?.share,
      },
    ],
  },
  {
    name: 'a site lost once in 25 years',
    scenario: `
horizon: 1y
trials: 20
start: steady
zones: { a: { mtbf: 25y, mttr: 5d } }
nodes: { web: { in: a, mtbf: 30d, mttr: 1h } }
services: { web: { on: web } }`,
    // Both are up: 1825/1826 and 720/721.
    printed: [
      { what: 'unavailability', truth: 1 - (1825 / 1826) * (720 / 721), of: r => service(r).unavailability },
      { what: 'unavailability of the site', truth: 1 / 1826, of: r => r.domains[0].unavailability },
    ],
  },
  {
    name: 'stops at ±20 %',
    scenario: `
horizon: 1y
trials: 20
precision: 20%
start: steady
nodes: { web: { mtbf: 30d, mttr: 1h } }
services: { web: { on: web } }`,
    printed: [{ what: 'unavailability', truth: 1 / 721, of: r => service(r).unavailability }],
  },
  {
    name: 'requests in outages rarer than the trials are long',
    scenario: `
horizon: 10m
trials: 50
start: steady
nodes: { web: { mtbf: 5d, mttr: 30m } }
services: { web: { on: web } }
workload: { users: { to: web, arrivals: { poisson: 1/s } } }`,
    printed: [{ what: 'failed requests', truth: 1 / 241, of: r => r.workloads[0].unavailability }],
  },
  {
    name: 'a soft dependency',
    scenario: `
horizon: 100d
trials: 50
start: steady
nodes: { web: { mtbf: 19d, mttr: 1d }, db: { mtbf: 9d, mttr: 1d } }
services: { web: { on: web, depends-on: [{ service: db, soft: true }] }, db: { on: db } }`,
    printed: [{ what: 'degraded', truth: 0.95 * 0.1, of: r => service(r).degraded }],
  },
  {
    name: '30 equal nodes in 10 equal racks',
    scenario: `
horizon: 100d
trials: 30
start: steady
racks: { ${Array.from({ length: 10 }, (_, i) => `r${i}: { mtbf: 95d, mttr: 5d }`).join(', ')} }
nodes: { web: { count: 30, spread: rack, mtbf: 95d, mttr: 5d } }`,
    printed: [
      { what: 'worst node', truth: 1 - (1 - share) ** 2, of: r => worstOf(r.nodes) },
      { what: 'worst rack', truth: share, of: r => worstOf(r.domains) },
    ],
  },
  {
    name: 'an M/M/1 queue, half busy',
    scenario: `${queue('queue: 10000')}
workload: { users: { to: shop, arrivals: { poisson: 50/s }, service: { exponential: 10ms }, timeout: 10s } }
expect: ['latency(users, p50) <= 1s', 'latency(users, p99) <= 1s', 'goodput(users) >= 1']`,
    // The time in it is exponential, at 100 - 50 a second (Kleinrock 1975, section 3.2).
    printed: [
      { what: 'latency, p50', truth: (SECOND * Math.log(2)) / 50, of: observed(0) },
      { what: 'latency, p99', truth: (SECOND * Math.log(100)) / 50, of: observed(1) },
      { what: 'goodput', truth: 50, of: observed(2) },
    ],
  },
  {
    name: 'an M/M/1 queue with room for 5',
    scenario: `${queue('queue: 4')}
workload:
  users:
    to: shop
    arrivals: { poisson: 70/s }
    service: { exponential: 10ms }
    timeout: 10s
    classes: { some: { share: 20% }, most: { share: 80% } }`,
    printed: [
      { what: 'failed requests', truth: full, of: r => r.workloads[0].unavailability },
      { what: 'failed requests of a class', truth: full, of: r => r.workloads[0].classes?.[0].unavailability },
      { what: 'goodput', truth: 70 * (1 - full), of: r => r.workloads[0].goodput },
    ],
  },
  {
    name: 'a year of sampled traffic',
    scenario: `
horizon: 1y
trials: 50
start: steady
nodes: { web: { mtbf: 30d, mttr: 8h } }
network: { default: { latency: 0us } }
services: { shop: { on: web, concurrency: 1, queue: 8 } }
workload: { users: { to: shop, arrivals: { poisson: 50/s }, service: { exponential: 10ms }, timeout: 1s } }
traffic: { sampled: { precision: 20%, requests: 10000 } }
expect: ['latency(users, p50) <= 1s']`,
    // Down, or up and full.
    printed: [
      {
        what: 'failed requests',
        truth: 1 - (90 / 91) * (1 - mm1kLoss(50, 100, 9)),
        of: r => r.workloads[0].unavailability,
      },
    ],
  },
  {
    name: 'four equal members, by lots',
    scenario: `
horizon: 20s
trials: 20
nodes: { web: { count: 4 } }
services: { shop: { on: web, concurrency: 4, queue: 100, balancer: { policy: random } } }
workload: { users: { to: shop, arrivals: { poisson: 50/s }, service: { exponential: 10ms }, timeout: 10s } }`,
    printed: [{ what: 'imbalance of work', truth: 1, of: r => service(r).traffic?.imbalance.interval }],
  },
  {
    name: 'heartbeats of 1 s, time-out of 3 s',
    scenario: `
horizon: 1d
trials: 20
network: { default: { latency: 1ms } }
nodes: { db: { count: 2, mtbf: 6h, mttr: 5m } }
detectors: { watch: { on: db, heartbeat: 1s, timeout: 3s } }
services: { db: { on: db, standby: { heartbeat: 1s, detector: { timeout: 3s }, promotion: 0s } } }
expect: ['detection(watch, p50) <= 9s', 'detection(watch, p90) <= 9s', 'failover(db, p50) <= 9s']`,
    // A crash strikes anywhere between two heartbeats: 2 to 3 s, and the millisecond that the last one took.
    printed: [
      { what: 'detection, p50', truth: 2501 * MS, of: observed(0) },
      { what: 'detection, p90', truth: 2901 * MS, of: observed(1) },
      { what: 'failover, p50', truth: 2502 * MS, of: observed(2) },
    ],
  },
  {
    name: 'one heartbeat in fifty lost',
    scenario: `
horizon: 1h
trials: 20
network: { default: { latency: 1ms, loss: 2% } }
nodes: { db: { count: 2 } }
detectors: { watch: { on: db, heartbeat: 1s, timeout: 2500ms } }
expect: ['false-suspicions(watch) <= 1']`,
    // Two in a row behind one that came, on two links.
    printed: [{ what: 'false suspicions a year', truth: (2 * 0.98 * 0.02 ** 2 * YEAR) / SECOND, of: observed(0) }],
  },
]

import { describe, expect, it } from 'vitest'
import { parse, stringify } from 'yaml'
import { constant, exponential, mixture, quantile, uniform } from '../../../src/base/distributions/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import { compile } from '../../../src/simulate/cluster/index.js'
import { longestDrawn, meanExcess, meanShortfall, randomTimesOf } from '../../../src/simulate/study/unseen/index.js'
import { scenarioOf } from '../../support/durability.js'
import { keysOf, merged, withKey } from '../../support/schema-keys.js'
import { studyOf } from '../../support/studies.js'

const BASE = `
nodes: { x: { count: 3, mtbf: 1d, mttr: 1m }, other: { count: 3 } }
services: { x: { on: x }, called: { on: other } }
workload: { x: { to: x, arrivals: 1/s } }`
const failing = '{ mtbf: 1d, mttr: 1m }'
const pods = kind => `{ kubernetes: { ${kind}: { p: { on: x, replicas: 2 } } }, services: { x: { on: p } } }`
const protocolNeeds = {
  'redis-sentinel': '{ sentinels: other }',
  'redis-cluster': '{ other-masters: other }',
  patroni: '{ store: other }',
  'consul-lock': '{ store: other }',
  'etcd-lock': '{ store: other }',
  'kubernetes-lease': '{ store: other }',
}

/** What a key needs around it to have any effect. */
const SETTINGS = [
  [/^crews/, () => '{ crews: { x: { hours: Mon-Fri 08:00-18:00 } }, nodes: { x: { crew: x } } }'],
  [/^(regions|zones|racks|domains)/, ([, kind]) => `{ ${kind}: { x: ${failing} }, nodes: { x: { in: x } } }`],
  [/^(\w+)\.\*\.failures/, ([, kind]) => `{ ${kind}: { x: { failures: { x: ${failing} } } } }`],
  [/^faults.*delay/, () => '{ faults: { x: { mtbf: 1d, for: 1m, delay: { between: [x-1, x-2] } } } }'],
  [/^faults(?!.*delay)/, () => '{ faults: { x: { mtbf: 1d, for: 1m, crash: x } } }'],
  [/^kubernetes\.[\w-]+$/, () => pods('deployments')],
  [/pod-gc/, () => '{ kubernetes: { delete-lost-node: 1m } }'],
  [/^kubernetes\.([\w-]+)\.\*/, ([, kind]) => pods(kind)],
  [
    /^kubernetes\.([\w-]+)\.\*\.failures/,
    ([, kind]) => `{ kubernetes: { ${kind}: { p: { failures: { x: { mtbf: 1d, effect: hang-process } } } } } }`,
  ],
  [/^network\.links/, () => '{ zones: { a: {}, b: {} }, network: { links: [{ between: [a, b] }] } }'],
  [/disk\.stall$/, () => '{ nodes: { x: { disk: { stall-every: 1h } } } }'],
  [/spares/, () => '{ nodes: { x: { spares: { count: 1 } } } }'],
  [/^nodes\.\*\.warning/, () => '{ nodes: { x: { warning: { share: 100% } } } }'],
  [/failures\.\*\.warning/, () => '{ nodes: { x: { failures: { x: { warning: { share: 100% } } } } } }'],
  [/drain-nodes/, () => pods('deployments')],
  [/drain-nodes/, () => '{ operations: { x: { at: 1h, drain-nodes: { nodes: x } } } }'],
  [/restart/, () => '{ operations: { x: { at: 1h, service: x } } }'],
  [/calls/, () => '{ services: { x: { calls: { to: called } } } }'],
  [/calls\.\*/, () => '{ services: { x: { calls: [{ to: called }] } } }'],
  [/calls\.\*\.\*/, () => '{ services: { x: { calls: [[{ to: called }]] } } }'],
  [/health-check/, () => '{ services: { x: { balancer: { health-check: { envoy: {} } } } } }'],
  [/backup/, () => '{ services: { x: { backup: { every: 1d } } }, nodes: { x: { effect: erase } } }'],
  [/cache/, () => '{ services: { x: { cache: { entries: 10 } } } }'],
  [/^services\.\*\.mttr/, () => '{ services: { x: { on: null, availability: 99% } } }'],
  [
    /protocol\.([\w-]+)/,
    ([, name]) => `{ services: { x: { protocol: { ${name}: ${protocolNeeds[name] ?? '{}'} } } } }`,
  ],
  [/replication/, () => '{ services: { x: { standby: {}, replication: { acks: 2 } } } }'],
  [/hand-over/, () => '{ nodes: { x: { warning: { share: 100%, lead: 1m } } } }'],
  [/clients\.think/, () => '{ workload: { x: { arrivals: { clients: { count: 2 } } } } }'],
  [/dead-after/, () => '{ workload: { x: { connections: { count: 2 } } } }'],
  [/classes/, () => '{ workload: { x: { classes: { x: { share: 100% } } } } }'],
]

const RARE = '{ mixture: [{ weight: 99%, law: 2s }, { weight: 1%, law: 7h }] }'

function scenarioWith(key) {
  const settings = SETTINGS.flatMap(([pattern, make]) => (pattern.test(key) ? [parse(make(key.match(pattern)))] : []))
  const file = settings.reduce(merged, parse(BASE))
  return scenarioOf(stringify(withKey(file, key, parse(RARE))))
}

/** The keys that are not counted by their draws, each with what covers it instead. */
const COVERED = [
  [/\.(mtbf|every|stall-every)$/, 'a time between faults: a fault counts as an outage until trials have seen it'],
  [/\.noticed$/, 'no request waits for it; the bound on lost writes has its rare values'],
  [/connections\.lifetime$/, 'no request waits for it; the bounds on connections follow its tail'],
]

describe('every key that takes a distribution', () => {
  const keys = keysOf('law').filter(key => !COVERED.some(([pattern]) => pattern.test(key)))

  it('is found in the description of the language', () => {
    expect(keys).toEqual(expect.arrayContaining(['operations.*.drain-nodes.down', 'services.*.standby.promotion']))
  })

  it.each(keys)('counts by its draws: %s', key => {
    const plan = compile(scenarioWith(key))
    const times = randomTimesOf(plan, [...plan.scenario.services.keys()])
    expect(
      times.some(
        ({ law: distribution }) => quantile(distribution, 0.9999) >= 7 * HOUR && quantile(distribution, 0.5) < HOUR,
      ),
    ).toBe(true)
  })
})

it('every key that takes a share is either no chance, or has a bound', () => {
  const KNOWN = [
    // Each request or message draws it for itself.
    /errors|loss|duplicate|reorder|jitter|hot\.share|reads|calls[.*]*share|depends-on|classes/,
    // A setting, or another way to write a rate.
    /availability|autoscaler|precision|certainty|floor|retry-budget|circuit-breaker|dormancy/,
    // The faults that happen, the losses and the failures without a warning count as outages until trials have seen them.
    /^faults\.\*\.probability|unreadable|warning\.share/,
    // The tests below.
    /\.fails$/,
  ]
  expect(keysOf('share').filter(key => !KNOWN.some(pattern => pattern.test(key)))).toEqual([])
})

it('a constant is no random time', () => {
  const text = 'nodes: { x: { mtbf: 1d, mttr: { constant: 1m }, boot: 1m } }\nservices: { x: { on: x } }'
  expect(randomTimesOf(compile(scenarioOf(text)), [0])).toEqual([])
})

describe('the tail that draws may have missed', () => {
  it('begins at the value that no draw exceeds with the chance 1 − level', () => {
    expect((longestDrawn(uniform(0, 1000), 20, 0.95) / 1000) ** 20).toBeCloseTo(0.05, 9)
  })

  it('adds the mean excess over that value', () => {
    expect(meanExcess(uniform(0, 1000), 900)).toBeCloseTo(5, 9)
    expect(meanExcess(exponential(10), 20)).toBeCloseTo(10 * Math.exp(-2), 9)
    expect(meanExcess(exponential(1e9), 20, 100)).toBeCloseTo(80, 4)
    const short = mixture([
      { weight: 0.01, law: constant(0) },
      { weight: 0.99, law: constant(8) },
    ])
    expect([meanShortfall(short, 20, 0.95), meanShortfall(short, 2000, 0.95)]).toEqual([expect.closeTo(0.08, 9), 0])
  })
})

describe('a target on requests', () => {
  const rare = (usual, long) => `{ mixture: [{ weight: 99.9%, law: ${usual} }, { weight: 0.1%, law: ${long} }] }`
  /** One node serves 20 of the 30 requests a second, and its queue hides a short absence of the other. */
  const pair = (node, more, target = 'request-availability(users) >= 99.9%') => `horizon: 2m
trials: 2
nodes: { web: { count: 2${node} } }
services: { api: { on: web, queue: 1000 } }
workload: { users: { to: api, arrivals: 30/s, service: { constant: 50ms }, timeout: 10s, retries: 2 } }
${more}
expect: ['${target}']`
  const restart = order => `operations: { patch: { at: 10s, service: api, restart: { ${order}, drain: true } } }`
  const kill = length => `faults: { kill: { at: 10s, for: ${length}, stop-process: web-1 } }`
  const long = rare('1s', '100s')
  const targetOf = async text => (await studyOf(text)).expectations[0]

  it.each([
    ['down', wait => pair('', restart(`down: ${wait}`))],
    ['start', wait => pair(`, process: { start: ${wait} }`, restart('down: 0s'))],
  ])('is open for a rare long %s, and met for a short one', async (key, file) => {
    expect(await targetOf(file(long))).toMatchObject({ verdict: 'unknown', why: expect.stringContaining(key) })
    expect((await targetOf(file('1s'))).verdict).toBe('pass')
  })

  // Two draws a trial, each with 0.1% of 99 further seconds, in 120 seconds.
  it('gains the unseen time as its share of the trial', async () => {
    const [doubted, plain] = await Promise.all([long, '1s'].map(wait => targetOf(pair('', restart(`down: ${wait}`)))))
    expect(doubted.observed.high - plain.observed.high).toBeCloseTo((2 * 0.001 * 99) / 120, 9)
  })

  it('takes the same share of the offered requests from the goodput, and adds none', async () => {
    const file = wait => pair('', restart(`down: ${wait}`), 'goodput(users) >= 20')
    const [doubted, plain] = await Promise.all([long, '1s'].map(async wait => (await targetOf(file(wait))).observed))
    expect(plain.low - doubted.low).toBeCloseTo((plain.value * 2 * 0.001 * 99) / 120, 9)
    expect(doubted.high).toBe(plain.high)
  })

  it('gains that of a fault too', async () => {
    const [doubted, plain] = await Promise.all([long, '1s'].map(length => targetOf(pair('', kill(length)))))
    expect(doubted.observed.high - plain.observed.high).toBeGreaterThan((0.001 * 98) / 120)
  })

  // Two draws a trial, each with 1% of 99 further seconds, can fail 1.65% of the requests.
  it.each(['latency(users, p99) <= 9s', 'good-minutes(users, 50%) >= 20%', 'goodput(users) >= 20'])(
    'also widens %s',
    async target => {
      const waits = ['{ mixture: [{ weight: 99%, law: 1s }, { weight: 1%, law: 100s }] }', '1s']
      const found = await Promise.all(waits.map(wait => targetOf(pair('', restart(`down: ${wait}`), target))))
      const [doubted, plain] = found.map(({ observed }) => observed.high - observed.low)
      expect(doubted).toBeGreaterThan(plain)
    },
  )

  it('gains nothing from a light tail that has settled, unless the rest is overloaded', async () => {
    const file = rate =>
      pair('', restart('down: 30s..40s')).replace('30/s', rate).replace('timeout: 10s, retries: 2', 'timeout: 1s')
    const ofThree = rate => file(rate).replace('count: 2', 'count: 3')
    const found = await Promise.all([file('5/s'), file('19/s'), ofThree('19/s'), ofThree('38/s')].map(targetOf))
    expect(found.map(({ observed }) => observed.method.includes('longer waits'))).toEqual([false, true, false, true])
  })

  it.each([
    ['a failover that fails', '', 'standby: { manual: 7h, fails: 1% }'],
    ['a backup that fails', ', effect: erase', 'backup: { every: 1d, restore: 7h, fails: 1% }'],
  ])('counts the chance of %s by its draws', (_, node, service) => {
    const text = `nodes: { x: { count: 2, mtbf: 1d, mttr: { constant: 7h }${node} } }\nservices: { x: { on: x, ${service} } }`
    const [{ law: distribution }] = randomTimesOf(compile(scenarioOf(text)), [0]).filter(
      time => time.law.kind === 'mixture',
    )
    expect(meanExcess(distribution, longestDrawn(distribution, 20, 0.95)) / HOUR).toBeCloseTo(0.07, 2)
  })
})

it.each(['downtime(orders) <= 2h', 'nines(orders) >= 3.7'])('%s gains the unseen time of a restore', async target => {
  const { expectations } = await studyOf(`trials: 20
nodes: { db: {} }
services: { orders: { on: db, backup: { every: 1d, restore: { mixture: [{ weight: 99.8%, law: 1h }, { weight: 0.2%, law: 4001h }] } } } }
faults: { dropped: { at: 1d, for: 1m..2m, erase: db } }
expect: ['${target}']`)
  const { low, high } = expectations[0].observed
  // 0.2% of 4,000 further hours, beside the hour that was seen.
  const hours = target.startsWith('nines') ? 8760 * 10 ** -low : high / HOUR
  expect(hours).toBeGreaterThan(9)
  expect(hours).toBeLessThan(9.5)
})

it('a target on time is open for a rare long restore', async () => {
  const verdictOf = async restore =>
    (
      await studyOf(`trials: 20
nodes: { db: {} }
services: { orders: { on: db, backup: { every: 1d, restore: ${restore} } } }
faults: { dropped: { at: 1d, for: 1m..2m, erase: db } }
expect: [availability(orders) >= 99.98%]`)
    ).verdict
  const rare = '{ mixture: [{ weight: 99.8%, law: 1h }, { weight: 0.2%, law: 100d }] }'
  expect([await verdictOf('1h'), await verdictOf(rare)]).toEqual(['pass', 'unknown'])
})

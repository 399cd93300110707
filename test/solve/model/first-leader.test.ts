// Only some members fail here, so the service never lacks members. Its outages are the failovers alone.
import { expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { HOUR, scenarioWith, solved } from '../../support/first-outage.js'

const STANDBY = 'standby: { promotion: 30s }'
const PLAIN = `db: { on: box, ${STANDBY} }`
const RAFT = 'db: { on: box, protocol: raft }'
const FAILBACK = 'db: { on: box, standby: { promotion: 30s, failback: true } }'

const system = (services, ...faults) => `
horizon: 62d
nodes: { box: { count: 3 } }
services: { ${services} }
faults: { ${faults.map((fault, i) => `f${i}: { ${fault}, for: 30m }`).join(', ')} }`

it.each([
  PLAIN,
  RAFT,
  `store: { on: box, ${STANDBY} }, db: { depends-on: [store] }`,
  `a: { on: box-1 }, b: { on: box-2 }, db: { of: [a, b], ${STANDBY} }`,
])('a scheduled crash of the first leader passes no target on the first outage of %s', services => {
  const text = system(services, 'at: 1d, every: 20d, crash: box-1')
  const targets = ['first-outage(db) >= 30d', 'first-outage(db, 100ms) >= 30d', 'reliability(db, 30d) >= 90%']
  expect(solved(text, ...targets).expectations.map(({ verdict }) => verdict)).not.toContain('pass')
})

it('a scheduled crash of another node leaves the formula exact', () => {
  const services = `db: { on: [box-1, box-2], ${STANDBY} }, other: { on: box-3 }`
  const text = system(services, 'mtbf: 100h, crash: box-1', 'at: 1d, every: 20d, crash: box-3')
  expect(solved(text, 'first-outage(db) >= 1d').expectations[0].low / HOUR).toBeCloseTo(100, 3)
})

it.each([FAILBACK, `a: { on: [box-1, box-2], ${STANDBY} }, b: { on: [box-1, box-3], ${STANDBY} }, db: { of: [a, b] }`])(
  'a leader that is certain to wear out within the period has no reliability: %s',
  services => {
    const text = system(services, 'mtbf: { weibull: { shape: 10, scale: 20d } }, crash: box-1')
    expect(solved(text, 'reliability(db, 30d, 20s) >= 1%').expectations[0].low).toBeLessThan(1e-6)
  },
)

// In the first case every month has a failover of 30 s. In the second, simulations break 13% of the months.
it.each([
  [FAILBACK, 'at: 1d, every: 25d, crash: box-1', '95%'],
  [RAFT, 'mtbf: 10d, crash: [box-1, box-2], hits: 1', '5%'],
])('failovers of %s after %s break months', (services, fault, most) => {
  const text = system(services, fault)
  const { expectations } = solved(text, 'availability(db) >= 99.99999%', `months-broken(db) <= ${most}`)
  expect(expectations[1].verdict).not.toBe('pass')
})

it.each([
  [['partition: [box-1]']],
  [['crash: box-1', 'crash: box-2, probability: 10%', 'crash: box-3, probability: 10%']],
])('a run takes no later leader for the first one if the faults are %j', async effects => {
  const text = system(PLAIN, ...effects.map(effect => `mtbf: 5d, ${effect}`))
  const { expectations } = await runStudy(scenarioWith(text, 'first-outage(db) >= 7d'), { workers: 1, trials: 100 })
  expect(Math.abs(expectations[0].observed.value / (24 * HOUR) - 5)).toBeLessThan(1.5)
})

const CRASHES = 'mtbf: 10d, mttr: { constant: 1m }'
const SLOW = 'standby: { detector: { timeout: 5m }, promotion: 30m }'
const NESTED = `x: { on: a }, y: { on: b }, db: { of: [x, y], ${SLOW} }`

// In each system the first crash of `a` is the first outage, so its mean is 10 days. Later leaders do much better.
it.each([
  [
    'its node boots slowly',
    `nodes: { a: { ${CRASHES}, boot: { constant: 2d } }, b: { ${CRASHES} } }
services: { ${NESTED} }`,
  ],
  [
    'it needs more of its nodes',
    `nodes: { a: { count: 2, mtbf: 20d, mttr: { constant: 1h } }, b: { count: 2, mtbf: 20d, mttr: { constant: 1h } } }
services: { x: { on: a, needs: 2 }, y: { on: b, needs: 1 }, db: { of: [x, y], ${SLOW} } }`,
  ],
  [
    'it shares its node with another leader',
    `nodes: { n: { count: 3, mtbf: 10d, mttr: { constant: 1h } } }
services: { x: { on: [n-1, n-2], ${SLOW} }, y: { on: [n-1, n-3], ${SLOW} }, db: { of: [x, y] } }`,
  ],
])('a run takes no later leader for the first one if %s', async (_, text) => {
  const scenario = scenarioWith(`horizon: 200d\n${text}`, 'first-outage(db, 10m) >= 13d')
  const [{ verdict, observed }] = (await runStudy(scenario, { workers: 1, trials: 150 })).expectations
  expect(verdict).not.toBe('pass')
  expect(Math.abs(observed.value / (24 * HOUR) - 10)).toBeLessThan(2.5)
})

const memory = text => compile(scenarioWith(`horizon: 1y\n${text}`, 'first-outage(db) >= 1d')).firstOutages[0].memory
const pair = (more, services) => `nodes: { a: { ${CRASHES}${more} }, b: { ${CRASHES} } }\nservices: { ${services} }`
const three = services => `nodes: { box: { count: 3, ${CRASHES} } }\nservices: { ${services} }`
const under = protocol => three(`db: { on: box, protocol: { ${protocol} } }`)
const fiveInZones = link => `zones: { a: {}, b: {}, c: {} }
network: { between-zones: { ${link} } }
nodes: { box: { count: 5, spread: zones, ${CRASHES} } }
services: { ${RAFT} }`

it.each([
  fiveInZones('latency: 2ms'),
  pair('', NESTED),
  three(PLAIN),
  three(RAFT),
  three('db: { on: box, protocol: multi-paxos }'),
  under('zab: { weights: { box: 2 } }'),
  under('keepalived: { priority: { box: 150 } }'),
])('equal leaders leave a system without memory: %s', text => expect(memory(text)).toBeNull())

it.each([
  `${pair(', crew: ops', NESTED)}\ncrews: { ops: { count: 1 } }`,
  fiveInZones('latency: 2ms, loss: 20%'),
  fiveInZones('latency: 200ms'),
  under('zab: { weights: { box-1: 2 } }'),
  under('multi-paxos: { quorums: { weights: { box-1: 3 } } }'),
  under('keepalived: { priority: { box-1: 150 }, nopreempt: true }'),
  under('redis-sentinel: { replica-priority: { box-2: 1 } }'),
  under('raft: { prefer: box-1 }'),
  pair(', disk: { sync: 1s }', `db: { on: [a, b], ${STANDBY} }`),
  three(`web: { on: box-1 }, db: { on: box, ${STANDBY}, depends-on: [web] }`),
  three(`cache: { on: box, ${STANDBY} }, db: { on: box, protocol: raft, depends-on: [cache] }`),
])('it matters who leads in %s', text => expect(memory(text)).toMatch(/which member of \w+ leads/))

const twoPairs = (first, second) => `nodes: { n: { count: 4, mtbf: 100d, mttr: { constant: 1h } } }
services: { x: { on: [n-1, n-2], ${SLOW} }, y: { on: [n-3, n-4], ${SLOW} }, db: { of: [x, y] } }
faults: { f: { mtbf: 10d, for: 1h, ${first} }, g: { mtbf: 10d, for: 1h, ${second} } }`

it('partitions tie two leaders, which are cut off together only if they are on the same side', () =>
  expect(memory(twoPairs('partition: [[n-1, n-3]]', 'partition: [[n-2, n-4]]'))).toMatch(/which member of x leads/))

it('a fault that crashes all members ties no leaders', () =>
  expect(memory(twoPairs('crash: n', 'crash: n'))).toBeNull())

it.each([
  [', boot: { constant: 2d }', true],
  ['', false],
])('a run says whether the first leader decides the downtime, with "%s"', async (more, warns) => {
  const scenario = scenarioWith(`horizon: 10d\n${pair(more, NESTED)}`, 'downtime(db) <= 2h')
  const { notes } = await runStudy(scenario, { workers: 1, trials: 100 })
  expect(notes.some(({ code }) => code === 'R532')).toBe(warns)
})

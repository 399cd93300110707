import { describe, expect, it } from 'vitest'
import { compile } from '../../../src/simulate/cluster/index.js'
import { boundUnseenLosses, causes, isRare } from '../../../src/simulate/study/unseen/index.js'
import { scenarioOf } from '../../support/nested.js'
import { runText } from './support/run-text.js'

/** A fault that takes U of the time, and that trials of some minutes do not have. */
const RARE = 'mtbf: 999h, for: { constant: 1h }'
const U = 1e-3

// Brief frequent outages keep the interval of the trials near zero, so that the upper end is the bound.
const BLIP = 'blip: { mtbf: 2s, for: 1us, errors: { service: s, share: 100% } }'

function file(nodes: string, service: string, fault = '', top = 'start: steady') {
  return `${top.includes('horizon') ? '' : 'horizon: 1m'}\nfidelity: full\n${top}
nodes: { db: { ${nodes} } }
services: { s: { on: db, ${service} } }
faults: { ${BLIP}, ${fault && `f: { ${fault} }`} }`
}

/** The upper end is between the figure and `most` times as much. A target is open below it, and passes above it. */
async function expectUpperEnd(text: string, metric: string, figure: number, most = 1.02): Promise<void> {
  const targets = [0.98 * figure, most * figure].map(allowed => `${metric} >= ${(100 * (1 - allowed)).toFixed(9)}%`)
  const { expectations } = await runText(`${text}\nexpect: [${targets}]`, { trialsOnly: true })
  expect(expectations[0].observed!.high).toBeGreaterThan(0.999 * figure)
  expect(expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'pass'])
}

describe('the bound on unseen downtime', () => {
  const raft = (fault: string) =>
    file('count: 3, disk: { sync: 1ms }', 'protocol: { raft: { election-timeout: 1s..2s, heartbeat: 200ms } }', fault)
  const pair = (keys: string) => `standby: { heartbeat: 1s, ${keys} }`
  const synchronous = `${pair('detector: { timeout: 3m }')}, replication: { writes: 100/s, acks: 2, fall-back: 10s }`
  const lossOf = (share: string) => `${RARE}, loss: { between: [db-1, db-2], probability: ${share} }`

  it.each([
    ['a cut that formulas do not know', raft(`${RARE}, one-way: { from: clients, to: db-1 }`), U],
    // It counts once for the elections that it may cause, and once for the commits that it may prevent.
    ['a stalled disk', raft(`${RARE}, disk-stall: db-1`), 2 * U],
    // Four syncs of 210 ms exceed the 800 ms between a heartbeat and the first timeout.
    ['a disk that is too slow for an election', raft(`${RARE}, slow: db-1, factor: 210`), U],
    [
      // A heartbeat or its answer is lost with the chance 0.002. Two in a row are a silence, on each of two links and
      // after each of 3,600 heartbeats. Each costs two promotions of an hour during the fault, and again after it.
      'lost heartbeats',
      file('count: 2', pair('detector: { timeout: 3s }, promotion: 1h'), lossOf('0.1%')),
      0.001999 ** 2 * 2 * 3597 * 4 * U,
    ],
    [
      // Five losses in a row take 6.2 s, which is over half of the fall-back. There are two ways, and 1,000 writes in it.
      'a replica that is late by chance',
      file('count: 2', synchronous, lossOf('15%')),
      2 * 0.15 ** 5 * 1000 * U,
    ],
    [
      // Each of two members copies for an hour in 1,000, and writes need both. The formulas for rare outages have that,
      // and this bound has it again, less the mean of 1 − e^(−t / 1 h) over a trial.
      'members that copy before a trial',
      file('count: 2, mtbf: 1000h, mttr: 1ms', `${pair('resync: 1h')}, replication: { acks: 2 }`),
      2 * U + 2 * U * (1 - 1 / 120),
    ],
    ['a restore', file('mtbf: 10000s, mttr: 1ms, effect: erase', 'backup: { every: 1d, restore: 10s }', '', ''), U],
    [
      // Each of three processes would be down for its start.
      'a process under a supervisor, as an outage',
      file(
        'count: 3, process: { start: 10s }, failures: { bug: { mtbf: 10000s, mttr: 1ms, effect: kill-process } }',
        'needs: any',
        '',
        '',
      ),
      3 * U,
    ],
    [
      'a hung process that the product does not watch, once for all members',
      file('count: 2', 'protocol: keepalived', `${RARE}, hang-process: db-1`),
      U,
    ],
    [
      'faults that may meet, as outages',
      file('count: 2, mtbf: 999h, mttr: 1h, boot: 0s', pair('stale: refuse, promotion: 0s')),
      2 * U,
    ],
    [
      // One of the 1,770 pairs of nodes has the shard, and is down for half of the time.
      'a placement that few trials draw',
      file('count: 60', 'shards: 1, replicas: 2', 'at: 10s, for: 30s, crash: [db-1, db-2]', ''),
      0.5 / 1770,
    ],
  ])('has %s', (_, text, figure) => expectUpperEnd(text, 'availability(s)', figure))

  const causesOf = (fault: string) =>
    causes.outages(compile(scenarioOf(raft(fault))), 0).filter(({ label }) => label === 'f')

  it('has nothing for a disk that is fast enough for an election', () => {
    expect(causesOf(`${RARE}, slow: db-1, factor: 190`)).toEqual([])
  })

  it('has no election after a stall that ends before a timeout', () => {
    const found = causesOf('mtbf: 500s, for: { constant: 700ms }, disk-stall: db-1')
    expect(found.map(({ longest }) => longest)).toEqual([700_000])
  })

  // Waits are rounded up, on a grid and then to levels that differ by a factor of √2.
  it.each([
    // The second of two failures within a delivery waits for half of it: (λ r)² / 2.
    [
      'an empty stock',
      file('mtbf: 100d, mttr: 1ms, spares: { count: 1, restock: { constant: 1d } }', ''),
      0.01 ** 2 / 2,
    ],
    [
      // The crew is away for 1% of the time. A failure then waits for half of a day.
      'a long job of the crew',
      file(
        'mtbf: 100d, mttr: 1ms, crew: c }, other: { mtbf: 99d, mttr: { constant: 1d }, crew: c',
        '',
        '',
        'start: steady\ncrews: { c: {} }',
      ),
      0.01 * (0.5 / 100),
    ],
  ])('has the wait for %s', (_, text, figure) => expectUpperEnd(text, 'availability(s)', figure, 2))

  it('counts ten to twenty faults that could overlap, however many the trials had', () => {
    const text = file(
      'count: 2, mtbf: 999h, mttr: { constant: 1h }',
      pair('stale: refuse'),
      '',
      'horizon: 1000h\nstart: steady',
    )
    const all = causes.outages(compile(scenarioOf(text)), 0).filter(({ exact }) => !exact)
    for (const trials of [20, 1000, 100_000]) {
      const hours = all.reduce((sum, cause) => sum + (isRare(cause, trials) ? cause.share : 0), 0) * trials * 1000
      expect(hours).toBeGreaterThan(9.9)
      expect(hours).toBeLessThan(20.2)
    }
  })

  it('has all of the time for an operation that no trial reaches', async () => {
    const verdictAt = async (time: string) => {
      const top = `operations: { o: { at: ${time}, every: 1m, service: s, transfer: db-2 } }`
      const text = file('count: 3', 'protocol: raft', '', top)
      return (await runText(`${text}\nexpect: [availability(s) >= 50%]`)).verdict
    }
    expect([await verdictAt('1d'), await verdictAt('30s')]).toEqual(['unknown', 'pass'])
  })

  it.each([
    ['0%', 1 / 2],
    ['50%', 3 / 4],
  ])('expects fewer double failures of a standby with a dormancy of %s', (dormancy, fewer) => {
    const [hot, dormant] = ['', `dormancy: ${dormancy}`].map(keys => {
      const plan = compile(scenarioOf(file('count: 2, mtbf: 999h, mttr: 1h', pair(keys), '', 'horizon: 1y')))
      return causes.outages(plan, 0).find(({ label }) => label.startsWith('2 of'))!
    })
    expect(dormant.perTrial / hot.perTrial).toBeCloseTo(fewer, 9)
    expect(dormant.share).toBe(hot.share)
  })
})

it('a service that only depends on others has their bound when no trial had an outage', async () => {
  const text = `horizon: 1d
fidelity: full
nodes: { db: { count: 3, mtbf: 10d, mttr: 1m } }
services: { store: { on: db, needs: any }, shop: { depends-on: store } }`
  const [store, shop] = (await runText(text, { trials: 10 })).services.map(({ unavailability }) => unavailability.high)
  // No outage in ten days allows for three of a minute.
  expect(store / (3 / 14_400)).toBeCloseTo(1, 1)
  expect(shop).toBe(store)
})

describe('the bound on unseen faults of other metrics', () => {
  const planOf = (service: string, fault: string) =>
    compile(scenarioOf(file('count: 2, process: { start: 1s, supervisor: {} }', service, fault)))
  const ofFault = all => all.filter(({ label, cutOff }) => label === 'f' && !cutOff)

  it('has two leaders for one latency after a node returns, and only if it preempts', () => {
    const [preempts, waits] = ['', ', nopreempt: true'].map(keys =>
      ofFault(
        causes.twoLeaders(
          planOf(`protocol: { keepalived: { priority: { db-1: 150 }${keys} } }`, `${RARE}, crash: db-1`),
          0,
        ),
      ),
    )
    expect(preempts[0].longest).toBeLessThan(10_000)
    expect(preempts[0].rate * 1000 * 3600e6).toBeCloseTo(1, 2)
    expect(waits).toEqual([])
  })

  it('has an outage for each run of a crash loop', () => {
    const all = ofFault(causes.outages(planOf('standby: {}', `${RARE}, crash-loop: db-1, after: 1m`), 0))
    expect(Math.max(...all.map(({ events }) => events))).toBe(61)
  })
})

describe('the bound on unseen failures of requests', () => {
  const shop = (nodes: string, fault = '', keys = 'arrivals: 1000/s', top = '') =>
    file(
      nodes,
      'needs: any',
      fault,
      `start: steady\n${top}\nworkload: { u: { to: s, service: 1us, timeout: 10ms, ${keys} } }`,
    ).replace('horizon: 1m', 'horizon: 10s')
  /** The upper end if none of 100,000 requests fails. */
  const NONE_FAILED = -Math.log(0.025) / 1e5
  const BIG = 'mtbf: 99h, for: { constant: 1h }'

  it.each([
    ['a fault of one member, in full', shop('count: 2', `${BIG}, slow: db-1, factor: 2`), 0.01],
    // Three shocks in four strike a node, and one in four both.
    ['each size of a shock', shop('count: 2', `${BIG}, slow: db, factor: 2, hits: 50%`), 0.01 * (3 / 4 + 1 / 4)],
    [
      'failures, and again those without a warning',
      shop('count: 2, mtbf: 99h, mttr: 1h, warning: { share: 50%, lead: 100ms }'),
      2 * 0.01 * 1.5,
    ],
    [
      // It has 0.1% of the time, at ten times the rate.
      'a peak of the load',
      shop('count: 2', '', 'arrivals: { mmpp: [{ rate: 1000/s, for: 999h }, { rate: 10000/s, for: 1h }] }'),
      10 / 1009,
    ],
    [
      'a cut between the zones of clients and servers',
      shop('in: a', `${BIG}, partition: [[a], [b]]`, 'arrivals: 1000/s, in: b', 'zones: { a: {}, b: {} }'),
      0.01,
    ],
    [
      // Trials have each fault a hundred times, and both at once about twice.
      'two common faults at once',
      shop('count: 2, failures: { noisy: { mtbf: 990ms, mttr: { constant: 10ms }, effect: slow, factor: 2 } }'),
      0.01 ** 2 + NONE_FAILED,
    ],
  ])('has %s', (_, text, figure) => expectUpperEnd(text, 'request-availability(u)', figure, 1.05))
})

it('the bound on unseen lost writes has the lag of each failover, and a crash while the other member is behind', () => {
  const text = file(
    'count: 2, mtbf: 999h, mttr: { constant: 1h }',
    'standby: {}, replication: { lag: 1s }',
    '',
    'horizon: 100y',
  )
  const all = boundUnseenLosses(compile(scenarioOf(text)), 0)
  const shareOf = (isOverlap: boolean) =>
    all.reduce((sum, { label, share }) => sum + (label.includes('another') === isOverlap ? share : 0), 0)
  expect(shareOf(false) / (U / 3600)).toBeCloseTo(1, 1)
  // One of two is down, and has been for half an hour, when the other crashes.
  expect(shareOf(true) / (2 * U * U * 0.5)).toBeCloseTo(1, 2)
})

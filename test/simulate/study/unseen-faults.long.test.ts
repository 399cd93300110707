import { describe, expect, it } from 'vitest'
import { messageOf } from '../../../src/base/diagnostics/index.js'
import type { RunResult } from '../../../src/results/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runText as study } from './support/run-text.js'

const said = ({ notes }: RunResult, code: string): string =>
  notes.flatMap(note => (note.code === code ? [note.message] : [])).join('\n')
const verdicts = ({ expectations }: RunResult): string[] => expectations.map(({ verdict }) => verdict)

describe('a rare fault that leaves the service up', () => {
  // 6 hours in 30 days and 6 hours.
  const share = 6 / 726
  const shop = (effect: string, promises: string, more = ''): string => `horizon: 1m
nodes: { web: { count: 2 }, other: {} }
services: { web: { on: web, concurrency: 4 }, other: { on: other } }
workload: { u: { to: web, arrivals: 10/s, service: 50ms, timeout: 1s } }
faults: { f: { mtbf: 30d, for: { exponential: 6h }, ${effect} } }
expect: [${promises}]
${more}`

  it.each([
    ['slow: web, factor: 100', share],
    ['loss: { from: clients, to: web, probability: 20% }', 0.2 * share],
    ['delay: { from: web, to: clients, by: 2s }', share],
    ['one-way: { from: clients, to: web-1 }', share / 2],
    ['partition: [[web-1]]', share / 2],
    ['crash: web-1', share / 2],
    ['pause: web-1', share / 2],
    ['kill-process: web-1', share / 2],
    ['hang-process: web-1', share / 2],
  ])('is in the interval of failed requests: %s', async (effect, truth) => {
    const promises = 'request-availability(u) >= 99.9%, request-availability(u) >= 99%'
    const result = await study(shop(effect, promises, 'start: steady'))
    expect(result.workloads[0].failed).toBe(0)
    expect(result.workloads[0].unavailability.high).toBeGreaterThan(truth)
    expect(verdicts(result)).toEqual(['unknown', 'pass'])
    expect(said(result, 'R413')).toMatch(/because of f \(fewer than 0.01 expected in these trials\); about [\d,]+ more/)
  })

  it.each(['slow: other, factor: 100', 'disk-stall: other', 'partition: [[web-1], [web-2]]'])(
    'changes no verdict that it cannot reach: %s',
    async effect => {
      const result = await study(shop(effect, 'request-availability(u) >= 99.9%, "latency(u, max) <= 500ms"'))
      expect(verdicts(result)).toEqual(['pass', 'pass'])
    },
  )

  it('moves a quantile by its share, and no further than the timeout', async () => {
    const promises = ['p90) <= 500ms', 'p99.5) <= 500ms', 'p99.5) <= 1s', 'max) <= 500ms']
    const result = await study(shop('slow: web, factor: 15', promises.map(end => `"latency(u, ${end}"`).join()))
    expect(verdicts(result)).toEqual(['pass', 'unknown', 'pass', 'unknown'])
  })

  it('may be a peak of the load', async () => {
    const phases = '{ mmpp: [{ rate: 10/s, for: 10d }, { rate: 500/s, for: 10m }] }'
    const text = shop('crash: other', 'request-availability(u) >= 99.5%').replace('10/s', phases)
    expect(said(await study(text), 'R413')).toContain('phase 2 of u')
  })

  it('counts with sampled traffic', async () => {
    const text = shop('slow: web, factor: 100', 'request-availability(u) >= 99.5%', 'start: steady\ntraffic: sampled')
    expect(verdicts(await study(text))).toEqual(['unknown'])
  })

  it('keeps a study with a precision going until it was seen', async () => {
    const text = `horizon: 1d
start: steady
nodes: { web: { mtbf: 1h, mttr: 1m }, n: { count: 2 } }
services: { web: { on: web } }
detectors: { d: { on: n, heartbeat: 1s, timeout: 5s } }
faults: { storm: { mtbf: 15d, for: 1h, loss: { from: n-1, to: n-2, probability: 40% } } }
expect: [availability(web) >= 90%, false-suspicions(d) <= 500]`
    const { trials, verdict } = await study(text, { trials: 1000, precision: 0.3 })
    expect(trials.stopped).toBe('precision')
    expect(verdict).not.toBe('pass')
    expect(trials.done).toBeGreaterThan(20)
  })
})

describe('a rare fault of a protocol', () => {
  const store = (protocol: string, fault: string, promises: string): string => `horizon: 1h
start: steady
nodes: { db: { count: ${protocol.startsWith('standby') ? 2 : 3} } }
services: { db: { on: db, ${protocol} } }
faults:
  restart: { at: [10m, 30m], for: 1m, crash-leader: db }
  f: { mtbf: 100d, for: 1d, meant: true, ${fault} }
expect: [${promises}]`
  const raft = 'protocol: { raft: { election-timeout: 1s..2s, heartbeat: 200ms } }'
  const pair = 'standby: { heartbeat: 1s, detector: { timeout: 3s }, promotion: 1s }'

  it.each([
    ['one-way: { from: clients, to: db-1 }', 'unknown'],
    ['partition: [[db-1], [db-2]]', 'unknown'],
    ['loss: { from: db, to: db, probability: 80% }', 'unknown'],
    ['disk-stall: db', 'unknown'],
    ['loss: { from: db, to: db, probability: 0.01% }', 'pass'],
    ['slow: db, factor: 2', 'pass'],
    ['partition: [[db-1]]', 'pass'],
  ])('bounds availability and the longest outage: %s', async (fault, verdict) => {
    const result = await study(store(raft, fault, 'availability(db) >= 99.7%, longest-outage(db) <= 1m'))
    expect(verdicts(result)).toEqual([verdict, verdict])
  })

  it('keeps targets on the median failover and on the number of outages open, if it can cause many failovers', async () => {
    const promises = '"failover(db, p50) <= 3s", outages(db) <= 25000'
    expect(verdicts(await study(store(raft, 'loss: { from: db, to: db, probability: 80% }', promises)))).toEqual([
      'unknown',
      'unknown',
    ])
    expect(verdicts(await study(store(raft, 'crash: db-1', promises)))).toEqual(['pass', 'pass'])
  })

  it.each([
    [pair, 'partition: [[db-1], [db-2]]', 'unknown'],
    [pair, 'pause: db-1', 'unknown'],
    [pair, 'crash: db-1', 'pass'],
    [raft, 'partition: [[db-1]]', 'pass'],
  ])('leaves two at once open only where they can be: %s, %s', async (protocol, fault, verdict) => {
    expect(verdicts(await study(store(protocol, fault, 'two-at-once(db) <= 0s')))).toEqual([verdict])
  })
})

it('a crash of the primary while its standby copies is a rare outage', async () => {
  const text = `horizon: 1y
start: steady
nodes: { db: { count: 2, mtbf: 100d, mttr: { constant: 1h } } }
services: { db: { on: db, standby: { resync: 1d, stale: refuse } } }
expect: [availability(db) >= 99.9997%]`
  const { services, verdict } = await study(text, { trials: 5 })
  // One crash in a hundred falls into the day of copying after the last one, and then lasts its hour.
  expect(services[0].unavailability.high).toBeGreaterThan(0.01 / 2400)
  expect(verdict).not.toBe('pass')
})

it('a failure while a scheduled fault has taken the spare is a rare outage', async () => {
  const text = `horizon: 10d
start: steady
nodes: { db: { count: 2, mtbf: 10y, mttr: 1d }, dns: { mtbf: 1d, mttr: 1s } }
services: { dns: { on: dns }, db: { on: db, depends-on: dns } }
faults: { move: { at: 1d, for: 5d, crash: db-1 } }
expect: [availability(db) >= 99.99%]`
  const result = await study(text)
  // The other node is down for a day in ten years, in half of the time.
  expect(result.services[1].unavailability.high).toBeGreaterThan(0.5 / 3651)
  expect(said(result, 'R413')).toContain('move with db: crash')
})

it('false suspicions in a rare storm are bounded by its runs of lost heartbeats', async () => {
  const text = `horizon: 1h
start: steady
nodes: { n: { count: 3 } }
detectors: { d: { on: n, heartbeat: 1s, timeout: 3500ms } }
faults: { storm: { mtbf: 10d, for: 1h, loss: { from: n-1, to: [n-2, n-3], probability: 50% } } }
expect: [false-suspicions(d) <= 10000]`
  const result = await study(text)
  // Each of 3,600 heartbeats on two links arrives and is followed by three lost ones with a probability of 1/16.
  const truth = (((2 * 3600) / 16) * 365 * 24) / 241
  expect(result.expectations[0].observed).toMatchObject({ value: 0 })
  expect(result.expectations[0].observed!.high / truth).toBeGreaterThan(1)
  expect(result.expectations[0].observed!.high / truth).toBeLessThan(1.25)
  expect(result.verdict).toBe('unknown')
})

it('nodes that wake from a rare pause suspect each other', async () => {
  const watched = (mtbf: string): string => `horizon: 1d
nodes: { n: { count: 4 } }
detectors: { d: { on: n, heartbeat: 5s, timeout: 15s } }
faults: { migration: { mtbf: ${mtbf}, for: 10m, pause: n } }
expect: [false-suspicions(d) <= 1000]`
  const [often, seldom] = await Promise.all(['4h', '100d'].map(mtbf => study(watched(mtbf), { trials: 3 })))
  expect(often.detectors[0].falseSuspicions % 12).toBe(0)
  expect(often.verdict).toBe('fail')
  expect(seldom.expectations[0].observed!.high).toBeCloseTo((-Math.log(0.05) * 365) / 3 + 12 * 3.65, 0)
})

describe('a fault that the horizon cuts off', () => {
  const patched = (
    horizon: string,
    when: string,
    promises = 'availability(db) >= 99.88%',
  ): string => `horizon: ${horizon}
nodes: { db: {} }
services: { db: { on: db } }
faults: { patching: { ${when}, for: 1h, crash: db } }
expect: [${promises}]`

  it.each([
    ['30d', 'every: 30d'],
    ['30d1m', 'every: 30d'],
    ['45d', 'every: 30d'],
    ['59d', 'every: 30d'],
    ['45d', 'every: { uniform: 29d..31d }'],
    ['10d', 'mtbf: { weibull: { shape: 4, mean: 30d } }'],
    ['20d', 'at: 30d'],
    ['30d1m', 'at: 30d'],
  ])('does not pass what the long run breaks: %s, %s', async (horizon, when) => {
    const promises = 'availability(db) >= 99.88%, availability(db) >= 99.7%'
    const result = await study(patched(horizon, when, promises), { trials: 200 })
    expect(verdicts(result)).toEqual(['unknown', 'pass'])
    expect(result.expectations[0]).toMatchObject({
      why: expect.stringMatching(/^the horizon cuts off patching; write `horizon: /),
      moreTrials: null,
    })
    // An hour in 30 days and an hour.
    expect(result.expectations[0].observed!.high * 721).toBeGreaterThan(0.99)
    expect(said(result, 'R415')).toContain('patching')
  })

  it('is decided by a steady start', async () => {
    const result = await study(`start: steady\n${patched('30d', 'every: 30d')}`, { trials: 200 })
    expect([result.verdict, said(result, 'R415')]).toEqual(['fail', ''])
  })

  it('first strikes after a whole period, and again a period after its end', async () => {
    const { services } = await study(patched('61d', 'every: 30d'), { trials: 1 })
    expect(services[0].outages.worst.map(({ start }) => start / 3.6e9)).toEqual([720, 1441])
  })

  it('counts for every metric of outages', async () => {
    const promises = 'longest-outage(db) <= 30m, outages(db) <= 10, downtime(db) <= 10h, nines(db) >= 3'
    const result = await study(patched('30d', 'every: 30d', promises), { trials: 200 })
    expect(verdicts(result)).toEqual(['unknown', 'unknown', 'unknown', 'unknown'])
  })

  it('is named without an expectation', async () => {
    const result = await study(patched('45d', 'every: 30d', ''))
    expect(said(result, 'R415')).toMatch(
      /^db: the long run may be worse, because trials of 45d .* only 66% of patching/,
    )
  })

  it('strikes two nodes of one period together', async () => {
    const text = `horizon: 30d
nodes: { db: { count: 2 } }
services: { db: { on: db } }
faults: { a: { every: 30d, for: 1h, crash: db-1 }, b: { every: 30d, for: 1h, crash: db-2 } }
expect: [availability(db) >= 99.9%]`
    expect(said(await study(text, { trials: 200 }), 'R415')).toContain('a and b at once')
  })

  it('is a repair that outlasts the trial', async () => {
    const text = 'horizon: 1h\nnodes: { db: { mtbf: 10d, mttr: 1d } }\nservices: { db: { on: db } }\n'
    expect(verdicts(await study(`${text}expect: [availability(db) >= 95%]`, { trials: 3000 }))).toEqual(['unknown'])
  })

  it('is not a part of a mission, which is never repaired', async () => {
    const text = `horizon: 50h
nodes: { pump: { count: 2, mtbf: { weibull: { shape: 2, scale: 100h } }, mttr: { constant: 100y } } }
services: { flow: { on: pump } }
expect: [availability(flow) >= 95%]`
    expect(verdicts(await study(text, { trials: 500 }))).toEqual(['pass'])
  })

  it('does nothing in the long run if it did nothing in the trials', async () => {
    const text = `horizon: 100s
nodes: { web: {} }
services: { web: { on: web, concurrency: 9 } }
workload: { u: { to: web, arrivals: 10/s, service: { constant: 10ms } } }
faults: { backup: { every: 30s, for: 10s, slow: web, factor: 2 } }
expect: [request-availability(u) >= 99.5%, "latency(u, p99) <= 50ms"]`
    expect(verdicts(await study(text, { trials: 3 }))).toEqual(['pass', 'pass'])
  })
})

describe('warnings', () => {
  const repaired = (mttr: string): string => `horizon: 1y
zones: { a: { mtbf: 1y, mttr: 4h } }
nodes: { cache: { in: a, mtbf: 20d, mttr: ${mttr} } }
services: { cache: { on: cache }, shop: { on: cache } }`

  it('of a heavy tail follow the distributions, and name a cause once', async () => {
    for (const seed of ['a', 'b', 'c', 'd', 'e']) {
      expect(said(await study(repaired('5m'), { seed }), 'R401')).toBe('')
      expect(said(await study(repaired('{ lognormal: { median: 5m, p99: 50h } }'), { seed }), 'R401')).toBe(
        'cache, shop: the trials may lack rare long values of the repair time of cache, so the true downtime may be above the estimate',
      )
    }
  })

  it('of a heavy tail end when the run has enough outages for it', async () => {
    const text = repaired('{ mixture: [{ weight: 99%, law: 1h }, { weight: 1%, law: 200h }] }')
    expect((await study(text, { trials: 5 })).notes).toContainEqual(
      expect.objectContaining({ code: 'R401', services: ['cache', 'shop'] }),
    )
    expect(said(await study(text, { trials: 150 }), 'R401')).toBe('')
  })

  it('of few outages spare those that every trial repeats', async () => {
    const text = 'horizon: 1h\nnodes: { db: {} }\nservices: { db: { on: db } }\nfaults: { f: { at: 5m, crash: db, for: '
    expect(said(await study(`${text}1m } }`), 'R403')).toBe('')
    expect(said(await study(`${text}{ exponential: 1m } } }`), 'R403')).toContain('only 10 outages')
  })

  it.each([
    ['mtbf: { weibull: { shape: 2, scale: 100h } }, mttr: { constant: 100y }', []],
    // 200 × (1 − exp(−(50/200)^4)), where the long run has 55.
    ['mtbf: { weibull: { shape: 4, scale: 200h } }, mttr: 1h', ['only `0.78` failures']],
  ])('of few failures count those from the start to the horizon: %s', (pump, expected) => {
    const text = `version: 1\nname: x\nhorizon: 50h\ntrials: 200\nnodes: { pump: { ${pump} } }\nservices: { s: { on: pump } }`
    const found = loadScenario(text, 'x').problems.filter(({ code }) => code === 'S305')
    expect(found.map(problem => messageOf(problem).replace(/ are expected.*/, ''))).toEqual(expected)
  })
})

describe('a rare fault that cuts all members from their clients', () => {
  const upperEnd = async (effect: string): Promise<number> => {
    const { workloads } = await study(`horizon: 10s
start: steady
nodes: { web: { count: 2 } }
services: { web: { on: web } }
workload: { u: { to: web, arrivals: 10/s, service: 5ms, timeout: 1s } }
faults: { f: { mtbf: 30d, for: { exponential: 6h }, ${effect} } }`)
    return workloads[0].unavailability.high
  }

  it.each([
    'one-way: { from: clients, to: web }',
    'one-way: { from: web, to: clients }',
    'loss: { from: clients, to: web, probability: 100% }',
    'loss: { from: web, to: clients, probability: 100% }',
  ])('counts once, as a partition does: %s', async effect => {
    expect(await upperEnd(effect)).toBeCloseTo(await upperEnd('partition: [[web]]'), 12)
  })
})

describe.each([
  ['standby: { heartbeat: 250ms, detector: { timeout: 1s }, promotion: 1h }', 2],
  ['protocol: { redis-sentinel: { down-after: 1s, clients-learn: 1h } }', 3],
])('a rare fault before a long wait of %s', (redundancy, count) => {
  it.each([
    'crash: db-1',
    'pause: db-1',
    'loss: { from: db-1, to: db, probability: 95% }',
    'delay: { from: db-1, to: db, by: 10s }',
  ])('counts with that wait: %s', async effect => {
    const text = `horizon: 1d
nodes: { db: { count: ${count} } }
services: { s: { on: db, ${redundancy} } }
faults: { f: { mtbf: 100d, for: 20s, ${effect} } }
expect: [availability(s) >= 99.97%]`
    const { services, verdict } = await study(text, { trials: 3 })
    // A change of leader costs an hour in a hundred days.
    expect(services[0].outages.count).toBe(0)
    expect(services[0].unavailability.high).toBeGreaterThan(0.99 / 2400)
    // That misses the target, which side runs can show for some of the faults.
    expect(verdict).not.toBe('pass')
  })
})

describe('a rare wait for a crew', () => {
  const upperBound = async (text: string) => {
    const { unavailability } = (await study(`horizon: 1y\nseed: a\n${text}`, { trials: 5 })).services[0]
    expect(unavailability.value).toBeLessThan(0.001)
    return unavailability.high
  }

  it('counts behind the manual failover of another service', async () => {
    const high = await upperBound(`crews: { c: {} }
nodes: { u: { mtbf: 10d, mttr: 1m, crew: c }, big: { count: 2, mtbf: 20y, mttr: 900d } }
services: { s: { on: u }, other: { on: big, standby: { manual: 30d, crew: c } } }`)
    // Once in twenty years, the crew is away for thirty days. The node fails after ten of them.
    expect(high).toBeGreaterThan(20 / (20 * 365))
  })

  it('counts if few responses are very late', async () => {
    const high =
      await upperBound(`crews: { c: { response: { mixture: [{ weight: 99.9%, law: 1m }, { weight: 0.1%, law: 30d }] } } }
nodes: { u: { mtbf: 30d, mttr: 1m, crew: c } }
services: { s: { on: u } }`)
    expect(high).toBeGreaterThan(0.001)
  })
})

// Each node is slow for 5% of the time. Of 8, the trials see three at once some 30 times, and four about twice.
// Of 40, some are slow for most of the time. The trials see seven at once some 20 times, and eight about 6 times.
it.each([
  [4, 8],
  [8, 40],
])('an overlap of %i faults among %i nodes counts as unseen', async (overlap, count) => {
  const result = await study(`horizon: 10m
trials: 10
start: steady
nodes: { web: { count: ${count}, failures: { noisy: { mtbf: 95s, mttr: 5s, effect: slow, factor: 2 } } } }
services: { web: { on: web } }
workload: { u: { to: web, arrivals: 50/s, service: 1ms } }
expect: [request-availability(u) >= 99.99%]`)
  const why = expect.stringContaining(`${overlap} faults at once`)
  expect(result.workloads[0].failed).toBe(0)
  expect(result.expectations[0]).toMatchObject({ verdict: 'unknown', why })
})

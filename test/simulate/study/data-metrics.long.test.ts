import { describe, expect, it } from 'vitest'
import { poissonRateInterval } from '../../../src/base/statistics/index.js'
import { loadScenario, whyFailoversKeepWrites } from '../../../src/scenario/index.js'
import { sumOfAmounts } from '../../../src/simulate/study/estimates/amounts.js'
import { folder } from '../../support/comparing.js'

const RARELY = 'mtbf: 100d, mttr: { constant: 1m }'

const pair = (replication: string, targets: string, { node = RARELY, standby = '', rest = '' } = {}) => `version: 1
name: Pair
horizon: 1y
trials: 12
nodes: { db: { count: 2, ${node} } }
services:
  db: { on: db, standby: { ${standby} }, replication: { ${replication} } }
${rest}
expect: [${targets}]
`

const script = (crash: string, targets: string) =>
  pair('acks: 2, fall-back: 10s, writes: 100/s', targets, {
    node: '',
    standby: 'detector: { timeout: 2m }, promotion: 20s',
    rest: `faults: { link: { at: 1m, for: 90s, one-way: { from: db-1, to: db-2 } }, end: { at: ${crash}, for: 4m, crash: db-1 } }`,
  })
    .replace('1y', '10m')
    .replace('trials: 12', 'trials: 2')

const { nines, json, files } = folder({})
const run = (text: string, options = '') => {
  files['a.yaml'] = text
  return json(`run a.yaml ${options}`)
}
const codesOf = (text: string) =>
  loadScenario(text, 'a.yaml')
    .problems.filter(p => p.severity === 'error')
    .map(p => p.code)

describe('the interval of a sum of losses', () => {
  it("is Garwood's for a few events of equal size", () => {
    const found = sumOfAmounts({ trials: [14, 7], events: [7, 7, 7], next: 7 }, 0.95)
    const { low, high } = poissonRateInterval(3, 1 / 7)
    expect(found.low).toBeCloseTo(low, 9)
    expect(found.high).toBeCloseTo(high, 9)
  })

  it('is the rule of three without an event', () => {
    expect(sumOfAmounts({ trials: [0, 0], events: [], next: 100 }, 0.95).high).toBeCloseTo(299.57, 2)
  })
})

describe('targets on data', () => {
  it('need a service that keeps some, and its rates', () => {
    const reading = { rest: 'workload: { users: { to: db, arrivals: 1/s } }' }
    expect(codesOf(pair('', 'lost-writes(db) <= 0').replace(', replication: {  }', ''))).toEqual(['S165'])
    expect(codesOf(pair('lag: 1s', 'lost-writes(db) <= 5'))).toEqual(['S166'])
    expect(codesOf(pair('lag: 1s', 'stale-reads(users) <= 1%', reading))).toEqual(['S166'])
    expect(codesOf(pair('lag: 1s', 'lost-writes(db) <= 0, "data-loss(db, max) <= 1s"'))).toEqual([])
    expect(codesOf(pair('lag: 1s', 'lost-writes(db) <= 5/y', reading))).toEqual([])
  })

  it('imply the replication of a protocol', () => {
    const textOf = (protocol: string, target: string) =>
      `version: 1\nname: A\nhorizon: 1d\nnodes: { db: { count: 5 } }\nservices: { db: { on: db, protocol: ${protocol} } }\nexpect: [${target}]`
    const acksOf = (protocol: string, target: string) =>
      loadScenario(textOf(protocol, target), 'a.yaml').scenario!.services[0].replication?.acks
    expect(acksOf('raft', 'lost-writes(db) <= 0')).toBe(3)
    expect(acksOf('redis-sentinel', 'lost-writes(db) <= 0')).toBe(1)
    expect(codesOf(textOf('keepalived', 'lost-writes(db) <= 0'))).toEqual(['S165'])
    expect(acksOf('raft', 'availability(db) >= 99%')).toBeUndefined()
  })

  it('suggest their names', async () => {
    files['a.yaml'] = pair('lag: 1s', '"rpo(db, p99) <= 1s"')
    expect((await nines('run a.yaml')).err).toContain('did you mean `data-loss`?')
  })
})

describe('lost writes', () => {
  it('are the rate times the lag for each failover, and stand beside a pass', async () => {
    const { services, verdict } = await run(pair('lag: 2s, writes: 50/s', 'availability(db) >= 99%'))
    const { lostWrites, rpo, worst, causes } = services[0].replication
    expect([verdict, rpo.p50, worst.writes]).toEqual(['pass', 2e6, 100])
    expect(lostWrites.value).toBeCloseTo((100 * rpo.count) / 12, 9)
    expect(causes).toHaveLength(2)
    const { out } = await nines('run a.yaml')
    expect(out).toMatch(/db: loses \d+ writes a year; RPO 2s/)
    expect(out).toContain('PASS  The target is met, but with lost writes')
  })

  it('fail a target of none without a rate of writes', async () => {
    const { verdict, services } = await run(pair('lag: 2s', 'lost-writes(db) <= 0'))
    expect([verdict, services[0].replication.lostWrites]).toEqual(['fail', null])
  })

  it('pass a target of none where the rules exclude them, with the reason', async () => {
    const { expectations } = await run(pair('acks: 2', 'lost-writes(db) <= 0, "data-loss(db, p99) <= 0s"'))
    for (const target of expectations) expect(target).toMatchObject({ verdict: 'pass', why: /2 of 2 members/ })
  })

  it('leave it open where they need two faults that no trial met', async () => {
    const targets = 'lost-writes(db) <= 0, "data-loss(db, max) <= 0s", lost-writes(db) <= 0.01, lost-writes(db) <= 10'
    const { expectations } = await run(pair('acks: 2, fall-back: 1s, writes: 100/s', targets))
    expect(expectations.map(({ observed }) => observed.value)).toEqual([0, 0, 0, 0])
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'unknown', 'unknown', 'pass'])
    expect(expectations[0].why).toContain('db: crash with another fault')
  })

  it.each([
    ['protocol: raft', true],
    ['standby: {}', true],
    ['protocol: redis-sentinel', false],
  ])('with two of three copies are excluded under %s: %s', (host, isExcluded) => {
    const text = pair('acks: 2', '').replace('count: 2', 'count: 3').replace('standby: {  }', host)
    expect(whyFailoversKeepWrites(loadScenario(text, 'a.yaml').scenario!.services[0]) !== null).toBe(isExcluded)
  })

  it('are not excluded where a disk can be erased', async () => {
    const node = 'mtbf: 100d, mttr: 1m, effect: erase'
    expect((await run(pair('acks: 2', 'lost-writes(db) <= 0', { node }))).verdict).toBe('unknown')
  })

  it('of a script are what it shows', async () => {
    const targets = 'lost-writes(db) <= 0, "data-loss(db, p99) <= 5s"'
    const verdicts = async (crash: string) => (await run(script(crash, targets))).expectations.map(e => e.verdict)
    expect(await verdicts('130s')).toEqual(['fail', 'fail'])
    expect(await verdicts('5m')).toEqual(['pass', 'pass'])
  })

  it('pass no target below the mean of a heavy tail that the trials did not reach', async () => {
    // 3.65 failovers a year lose a mean of 100ms × 1.05 / 0.05 each: 767 writes.
    const lag = 'writes: 100/s, lag: { pareto: { minimum: 100ms, shape: 1.05 } }'
    const [{ observed }] = (await run(pair(lag, 'lost-writes(db) <= 600', { standby: 'stale: refuse' }))).expectations
    expect([observed.value < 400, observed.high > 700]).toEqual([true, true])
  })

  it.each([
    ['lag: { exponential: 1s }', 1, ['unknown', 'unknown', 'unknown']],
    ['lag: 0s..2s', 5, ['pass', 'pass', 'unknown']],
    ['lag: 1s', 1, ['pass', 'pass', 'pass']],
  ])('allow for the lags that a script did not draw: %s', async (lag, trials, verdicts) => {
    const targets = '"data-loss(db, p99.9) <= 6s", "data-loss(db, max) <= 2s", lost-writes(db) <= 101'
    const rest = 'faults: { f: { at: 1h, for: 1h, crash: db-1 } }'
    const text = pair(`${lag}, writes: 100/s`, targets, { node: '', rest })
    expect((await run(text, `--trials ${trials}`)).expectations.map(e => e.verdict)).toEqual(verdicts)
  })

  it('stay open where a scripted fault may last until the next', async () => {
    const text = script('130s', 'lost-writes(db) <= 0, "data-loss(db, max) <= 1s"').replace(
      '90s',
      '{ exponential: 10s }',
    )
    expect((await run(text)).expectations.map(e => e.verdict)).toEqual(['unknown', 'unknown'])
  })

  it('are not exact after one trial with a random fall-back', async () => {
    const text = script('130s', 'lost-writes(db) <= 0').replace('fall-back: 10s', 'fall-back: 30s..45s')
    const [{ verdict, observed }] = (await run(text, '--trials 1')).expectations
    expect([verdict, observed.low < observed.high]).toEqual(['fail', true])
  })

  it('name the trials for a quantile that has too few failovers', async () => {
    const { expectations } = await run(pair('lag: { exponential: 1s }', '"data-loss(db, p99) <= 1m"'))
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', why: expect.stringContaining('too few failovers') })
    expect(expectations[0].moreTrials).toBeGreaterThan(0)
  })

  it('have no RPO without a failover', async () => {
    const { expectations } = await run(pair('lag: 1s', '"data-loss(db, p99) <= 5s"', { node: '' }))
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', observed: null, why: 'no trial had a failover' })
  })
})

describe('a year of requests', () => {
  const rest = 'workload: { users: { to: db, arrivals: 200/s, reads: 75% } }'
  const year = pair('lag: 2s, read-from: any', 'lost-writes(db) <= 9000, stale-reads(users) <= 99.9%', { rest })

  it('is left out, and gives what its rates give', async () => {
    const [byItself, asked] = [await run(year), await run(year, '--time-only')]
    expect(byItself.notes.map(({ code }) => code)).toContain('R487')
    expect([byItself.verdict, byItself.services]).toEqual(['pass', asked.services])
    expect(byItself.services[0].replication.worst.writes).toBe(100)
  })

  it('is also left out where short trials add up to millions', async () => {
    const minutes = year.replace(/horizon: .*/, 'horizon: 10m').replace(/trials: .*/, 'trials: 20')
    expect((await run(minutes)).notes.map(({ code }) => code)).toContain('R487')
  })

  it('has its data in the rows of trials', async () => {
    files['a.yaml'] = year
    expect((await nines('run a.yaml --trials 1 --format csv')).out).toContain(
      'latency_p99_s,acknowledged_writes,lost_writes,',
    )
  })
})

describe('a comparison', () => {
  const variants = {
    rest: 'variants: { async: {}, sync: { services.db.replication.acks: 2 } }',
    node: 'mtbf: 60d, mttr: 10m',
  }

  it('calls no variant best without its lost writes', async () => {
    files['a.yaml'] = pair('lag: 2s, writes: 50/s', 'availability(db) >= 99%', variants)
    const { variants: found } = await json('compare a.yaml --trials 12')
    expect(found.map(({ name, data }) => [name, data.rpo.p50, data.guarantee !== undefined])).toEqual([
      ['async', 2e6, false],
      ['sync', 0, true],
    ])
    expect((await nines('compare a.yaml --trials 12')).out).toMatch(/async is best, but loses \d+ writes a year/)
  })

  it('passes no variant for the lags that it did not draw, and one that waits at once', async () => {
    const rest = 'variants: { async: {}, sync: { services.db.replication.acks: 2 } }'
    const lag = 'acks: 1, writes: 100/s, lag: { pareto: { minimum: 100ms, shape: 1.05 } }'
    files['a.yaml'] = pair(lag, 'lost-writes(db) <= 600, "data-loss(db, max) <= 1h"', {
      rest,
      standby: 'stale: refuse',
    })
    const { variants: found } = await json('compare a.yaml --trials 10')
    expect(Object.fromEntries(found.map(one => [one.name, one.targets.map(({ verdict }) => verdict)]))).toEqual({
      async: ['unknown', 'unknown'],
      sync: ['pass', 'pass'],
    })
  })

  it('passes no variant that can lose writes for losing none', async () => {
    const rest = 'variants: { semi: { services.db.replication.fall-back: 1s }, sync: {} }'
    files['a.yaml'] = pair('acks: 2, writes: 50/s', 'lost-writes(db) <= 0', { rest })
    const { variants: found } = await json('compare a.yaml --trials 12')
    expect(Object.fromEntries(found.map(one => [one.name, one.targets[0].verdict]))).toEqual({
      semi: 'unknown',
      sync: 'pass',
    })
  })
})

describe('writes to a majority without a primary', () => {
  const store = (acks: string, horizon: string) => `version: 1
name: Store
horizon: ${horizon}
trials: 2
nodes: { db: { count: 3 } }
services: { db: { on: db, replication: { acks: ${acks}, read-from: all, lag: 50ms } } }
workload: { users: { to: db, arrivals: 20/s, keys: { uniform: 5 } } }
faults: { split: { at: 10s, for: 20s, partition: [[db-1], [db-2, db-3]] } }
expect: ['conflicts(db) <= 0', 'lost-writes(db) <= 0']
`
  const verdicts = async (text: string) => (await run(text)).expectations.map(({ verdict }) => verdict)

  it.each(['1m', '1y'])('never conflict, unlike those to one member, in a trial of %s', async horizon => {
    expect(await verdicts(store('majority', horizon))).toEqual(['pass', 'pass'])
    expect(await verdicts(store('1', horizon))).toEqual(['fail', 'fail'])
  })
})

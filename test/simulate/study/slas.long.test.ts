import { describe, expect, it } from 'vitest'
import type { RunResult } from '../../../src/results/index.js'
import { runResultSchema } from '../../../src/results/json/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { chanceOfBadMinute, chancesOf } from '../../../src/simulate/study/sampled/slas/chances.js'
import { folder } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'
import { runText } from './support/run-text.js'

const load = (text: string) => loadScenario(`version: 1\nname: slas\n${text}`, 'slas.yaml')
const study = (text: string) => runText(text, { trials: undefined })
const values = ({ expectations }: RunResult) => expectations.map(({ observed }) => observed!.value)
const expecting = (...targets: string[]) => `expect:\n${targets.map(target => `  - ${target}\n`).join('')}`

const shop = 'nodes: { web: {} }\nservices: { shop: { on: web } }\n'
const users = (arrivals: string, more = '') => `workload: { users: { to: shop, arrivals: ${arrivals}${more} } }\n`

describe('bad minutes', () => {
  // The outage has 6 s of the third minute, all of the next two, and 30 s of the sixth.
  const outage = `horizon: 10m30s\ntrials: 2\n${shop}faults: { cut: { at: 174s, for: 156s, pause: web } }\n`
  const shares = ['5%', '10%', '11%', '50%', '100%']

  it('of a service are those with at least the share of downtime, among whole minutes', async () => {
    const result = await study(outage + expecting(...shares.map(share => `good-minutes(shop, ${share}) >= 65%`)))
    expect(values(result)).toEqual([0.4, 0.4, 0.3, 0.3, 0.2])
    expect(result.expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'fail', 'pass', 'pass', 'pass'])
    expect(result.services[0].slas!.map(({ stretches }) => stretches)).toEqual([2, 2, 2, 2, 2])
    expect(runResultSchema.parse(JSON.parse(JSON.stringify(result)))).toEqual(result)
  })

  it('count a partial outage by its share', async () => {
    const fault = 'faults: { bug: { at: 1m, for: 150s, errors: { service: shop, share: 10% } } }\n'
    const targets = ['5%', '10%', '11%'].map(share => `good-minutes(shop, ${share}) >= 99%`)
    expect(values(await study(`horizon: 10m\ntrials: 1\n${shop}${fault}${expecting(...targets)}`))).toEqual([
      0.3, 0.2, 0,
    ])
  })

  it('of a workload go by the start of a request, however late it fails', async () => {
    const fault = 'faults: { cut: { at: 2m, for: 3m, crash: web } }\n'
    const text = `horizon: 10m\ntrials: 1\n${shop}${fault}${users('{ regular: 1/s }', ', timeout: 40s')}`
    expect(values(await study(text + expecting('good-minutes(users, 5%) >= 99%')))).toEqual([0.3])
  })

  it('do not include minutes without requests', async () => {
    const fault = 'faults: { cut: { at: 0s, for: 2h, crash: web } }\n'
    const result = await study(
      `horizon: 1h\ntrials: 1\n${shop}${fault}${users('{ regular: 8/h }')}${expecting('good-minutes(users, 5%) >= 99%')}`,
    )
    expect(values(result)).toEqual([result.workloads[0].requests / 60])
    expect(result.workloads[0].requests).toBeLessThan(10)
  })

  it.each(['shop', 'users'])('of %s are undecided while a fault is too rare for the trials', async subject => {
    const rare = 'faults: { flood: { mtbf: 5y, for: 10d, crash: web } }\n'
    const text = `horizon: 1d\ntrials: 10\n${shop}${rare}${users('1/h')}${expecting(`good-minutes(${subject}, 5%) >= 99.9%`)}`
    const { expectations, notes } = await study(text)
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', observed: { value: 0 } })
    expect(notes.map(({ message }) => message).join()).toContain('flood')
  })
})

describe('months of a workload', () => {
  // A request comes every hour. The second month fails 12 of its 720, and the first and third none.
  const year = `horizon: 100d\ntrials: 1\n${shop}faults: { cut: { at: 40d10m, for: 12h, crash: web } }\n${users('{ regular: 1/h }')}`

  it.each([
    ['request-availability(users) >= 99%', 1 / 3],
    ['request-availability(users) >= 98%', 0],
    ['good-minutes(users, 5%) >= 99.98%', 1 / 3],
    ['good-minutes(users, 5%) >= 99.97%', 0],
  ])('are broken by %s', async (target, share) => {
    expect(values(await study(year + expecting('months-broken(users) <= 5%', target)))[0]).toBe(share)
  })

  it('go by requests if those have a target too', async () => {
    const targets = [
      'months-broken(users) <= 5%',
      'request-availability(users) >= 98%',
      'good-minutes(users, 5%) >= 99.98%',
    ]
    const result = await study(year + expecting(...targets))
    expect(values(result)[0]).toBe(0)
    expect(result.workloads[0].slas).toMatchObject([
      { months: { total: 3, broken: 0 }, shareByMonth: [0, 12 / 720, 0] },
      { errorShare: 0.05, months: { total: 3, broken: 1 }, shareByMonth: [0, 12 / 43_200, 0] },
    ])
  })

  it('count as fewer where one outage breaks many in a row', async () => {
    const long = `horizon: 3000d\ntrials: 1\n${shop}faults: { cut: { at: 900d, for: 600d, crash: web } }\n${users('{ regular: 1/d }')}`
    const { expectations } = await study(
      long + expecting('months-broken(users) <= 35%', 'request-availability(users) >= 99%'),
    )
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', observed: { value: 0.2 } })
  })

  it('are not counted unless a target asks for them', async () => {
    expect((await study(year + expecting('request-availability(users) >= 98%'))).workloads[0]).not.toHaveProperty(
      'slas',
    )
  })
})

describe('sampled traffic', () => {
  const sampled = 'traffic: { sampled: { requests: 10000 } }\n'
  const outage = 'faults: { cut: { at: 40d10m30s, for: 5m, crash: db } }\n'
  const targets = expecting(
    'months-broken(users) <= 5%',
    'good-minutes(users, 5%) >= 99.995%',
    'good-minutes(users, 80%) >= 99.995%',
  )

  costly.each(['depends-on', 'calls'])('has the minutes and months of an outage behind %s', async link => {
    const system = `nodes: { web: {}, db: {} }\nservices: { db: { on: db }, shop: { on: web, ${link}: [db] } }\n`
    const result = await study(`horizon: 60d\ntrials: 1\n${sampled}${system}${outage}${users('2/s')}${targets}`)
    expect(values(result)).toEqual([0.5, 6 / 86_400, 4 / 86_400])
  })

  it('takes the chance of a bad minute from the binomial tail', () => {
    // Of 3 requests that each fail with 10%, at least 2 do so with 3 × 0.01 × 0.9 + 0.001.
    expect(chanceOfBadMinute({ mean: 3, isRegular: true }, 0.1, 0.5)).toBeCloseTo(0.028, 12)
    // Any failure is enough, and failures are a Poisson count with the mean 0.3.
    expect(chanceOfBadMinute({ mean: 3, isRegular: false }, 0.1, 1e-6)).toBeCloseTo(1 - Math.exp(-0.3), 12)
    // There is a failure, and no answer.
    expect(chanceOfBadMinute({ mean: 3, isRegular: false }, 0.1, 1)).toBeCloseTo(
      (1 - Math.exp(-0.3)) * Math.exp(-2.7),
      12,
    )
  })

  it('trusts the simulated minutes where they contradict independent failures', () => {
    // Round robin fails exactly every tenth request, so no minute is lucky.
    const even = {
      requests: 60_000,
      failed: 6000,
      share: 0.1,
      variance: 0,
      dof: 31,
      minutes: { all: 1000, bad: [1000] },
    }
    const load = { mean: 60, isRegular: false }
    expect(chanceOfBadMinute(load, 0.1, 0.05)).toBeLessThan(0.96)
    expect(chancesOf(even, load, [0.05], 'value', 0).bad).toEqual([1])
    expect(chancesOf(even, load, [0.05], 'low', 0.95).bad[0]).toBeCloseTo(0.025 ** (1 / 1000), 9)
  })

  it('leaves months open whose share of failures is too near the target for the sample', async () => {
    const failing = shop.replace('on: web', 'on: web, errors: 1%')
    const both = expecting('months-broken(users) <= 50%', 'request-availability(users) >= 98.99%')
    const { expectations } = await study(`horizon: 1y\ntrials: 2\n${sampled}${failing}${users('60/s')}${both}`)
    expect(expectations[0]).toMatchObject({ verdict: 'unknown', moreTrials: null, observed: { low: 0, high: 1 } })
    expect(expectations[0].why).toContain('sample')
  })

  it('refuses the minutes of calls', () => {
    const system = 'nodes: { web: {}, db: {} }\nservices: { db: { on: db }, shop: { on: web, calls: [db] } }\n'
    const { problems } = load(
      `horizon: 1y\n${sampled}${system}${users('1/s')}${expecting('good-minutes(shop/db, 5%) >= 99%')}`,
    )
    expect(problems.map(({ code }) => code)).toContain('S230')
  })
})

describe('the command line', () => {
  const { nines } = folder({
    a: `version: 1\nname: a\nhorizon: 10m\ntrials: 2\n${shop}faults: { cut: { at: 1m, for: 3m, crash: web } }
${users('{ regular: 10/m }')}${expecting('good-minutes(users, 5%) >= 90%')}variants: { slow: {}, quick: { faults.cut.for: 1m } }`,
  })

  it('explains a miss, and has a column for the target', async () => {
    expect((await nines('run a')).out).toContain('3 bad minutes in a trial of 10m; 1 allowed')
    const [header, row] = (await nines('run a --format csv')).out.split('\n')
    expect([header, row]).toEqual([
      expect.stringMatching(/,"good-minutes\(users, 5%\)"$/),
      expect.stringMatching(/,0\.7$/),
    ])
  })

  it('compares by a threshold that the file does not have', async () => {
    const { out } = await nines("compare a --by 'good-minutes(users, 50%)' --trials 2 --format json")
    const estimates = JSON.parse(out).variants.map(({ name, estimate }) => [name, estimate.value])
    expect(Object.fromEntries(estimates)).toMatchObject({ slow: 0.3, quick: 0.1 })
  })
})

describe('a wrong target', () => {
  it.each([
    ['months-broken(users) <= 5%', 'S209'],
    ['years-broken(users) <= 5%', 'S209'],
    ['good-minutes(users) >= 99.9%', 'S266'],
    ['good-minutes(users, 5) >= 99.9%', 'S266'],
    ['good-minutes(users, 0%) >= 99.9%', 'S266'],
    ['good-minutes(users, 101%) >= 99.9%', 'S266'],
    ['good-minutes(users, p99) >= 99.9%', 'S266'],
    ['good-minutes(web, 5%) >= 99.9%', 'S209'],
  ])('%s is %s', (target, code) => {
    const { problems } = load(`horizon: 1y\n${shop}${users('1/h')}${expecting(target)}`)
    expect(problems.filter(({ severity }) => severity === 'error').map(problem => problem.code)).toEqual([code])
  })

  it.each([
    ['30s', ['good-minutes(users, 5%) >= 99%']],
    ['20d', ['good-minutes(users, 5%) >= 99%', 'months-broken(users) <= 5%']],
  ])('for trials of %s stays undecided, with a warning', async (horizon, targets) => {
    const text = `horizon: ${horizon}\ntrials: 1\n${shop}${users('1/h')}${expecting(...targets)}`
    expect(load(text).problems.map(({ code }) => code)).toContain('S318')
    expect((await study(text)).expectations.at(-1)).toMatchObject({ verdict: 'unknown', observed: null })
  })
})

it('sampled requests break the same months as the downtime of failovers by hand does', async () => {
  const text = `horizon: 360d\ntraffic: { sampled: { requests: 20000 } }
nodes: { pg: { count: 2, mtbf: 20d, mttr: 4h } }
services: { db: { on: pg, concurrency: 9, standby: { heartbeat: 10s, detector: { timeout: 35s }, manual: 30m } } }
workload: { users: { to: db, arrivals: 5/s } }
expect: ["request-availability(users) >= 99.95%", "availability(db) >= 99.95%", "months-broken(users) <= 1%", "months-broken(db) <= 1%"]`
  const { expectations } = await runText(text, { trials: 1 })
  const [byRequests, byTime] = expectations.slice(2).map(({ observed }) => observed.value)
  expect(byTime).toBeGreaterThan(0.3)
  // One month of twelve may lie so near the budget that requests and time judge it differently.
  expect(Math.abs(byRequests - byTime)).toBeLessThan(0.1)
})

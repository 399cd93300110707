import { describe, expect, it } from 'vitest'
import { NO_UPPER_BOUND } from '../../../src/results/index.js'
import { observed } from '../../../src/results/report/format/expectation.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { HOUR, pair, simulated } from '../../support/first-outage.js'

const DAY = 24 * HOUR
const site = (faults: string): string => `trials: 3\nservices: { site: {} }\nfaults: { ${faults} }\n`
const fails = (at: string, length: string, share = '100%'): string =>
  `{ at: ${at}, for: { constant: ${length} }, errors: { service: site, share: ${share} } }`

describe('the first outage in a run', () => {
  it('is the start of the first that is long enough, partial ones too', async () => {
    const text = site(`a: ${fails('3d', '1m', '10%')}, b: ${fails('9d', '1h')}`)
    const { expectations } = await simulated(
      text,
      ...['first-outage(site) >= 3d', 'first-outage(site, 1m) >= 4d', 'first-outage(site, 61s) >= 4d'],
      ...['reliability(site, 2d) >= 99%', 'reliability(site, 1w) >= 1%', 'reliability(site, 1w, 1h) >= 99%'],
    )
    expect(expectations.map(one => one.observed!.value)).toEqual([3 * DAY, 3 * DAY, 9 * DAY, 1, 0, 1])
    expect(expectations.map(one => one.verdict)).toEqual(['pass', 'fail', 'pass', 'pass', 'fail', 'pass'])
  })

  it('may be at the very start, and may never come', async () => {
    const [atOnce] = (await simulated(site(`a: ${fails('0s', '1m')}`), 'first-outage(site) >= 1s')).expectations
    expect(atOnce).toMatchObject({ verdict: 'fail', observed: { value: 0 } })
    const text = 'trials: 2\nnodes: { db: {} }\nservices: { db: { on: db } }'
    const [never] = (await simulated(text, 'first-outage(db) >= 1000y')).expectations
    expect([never.verdict, observed(never)]).toEqual(['pass', 'never'])
  })

  it('is not the first election after a warm-up that is too short', async () => {
    const text = `horizon: 1m\nwarmup: 0s\ntrials: 2\nnodes: { db: { count: 3 } }
services: { db: { on: db, protocol: { raft: {} } } }`
    const { expectations, services } = await simulated(text, 'reliability(db, 1m) >= 1%')
    expect(services[0].outages.count).toBe(2)
    expect(expectations[0].observed!.value).toBe(1)
  })

  it('has only a lower bound while parts age and trials see no outage', async () => {
    const text = `trials: 40\n${pair('{ weibull: { shape: 3, scale: 2y } }', '1d')}`
    const { expectations } = await simulated(text, 'first-outage(db) >= 200d', 'first-outage(db) >= 2y')
    expect(expectations[0]).toMatchObject({ verdict: 'pass', observed: { high: NO_UPPER_BOUND } })
    expect(expectations[1]).toMatchObject({ verdict: 'unknown', moreTrials: null })
    expect(expectations[1].why).toMatch(/not exponential; use a longer horizon/)
  })

  it('does not take parts without repair for new', async () => {
    // The truth is 1.5 years. All time divided by all outages is about 12.
    const { expectations } = await simulated(
      `horizon: 30d\ntrials: 200\n${pair('1y', '100000y')}`,
      'first-outage(db) >= 2y',
    )
    expect(expectations[0].verdict).toBe('unknown')
    expect(expectations[0].why).toMatch(/longer horizon/)
  })

  it('needs a new start where parts age', async () => {
    const text = `start: steady\ntrials: 3\n${pair('{ weibull: { shape: 3, scale: 9d } }', '1d')}`
    const [target] = (await simulated(text, 'first-outage(db) >= 1d')).expectations
    expect(target).toMatchObject({ verdict: 'unknown', observed: null })
    expect(target.why).toContain('`start: new`')
  })

  it('bounds the reliability from above if trials are shorter than its period', async () => {
    const text = `horizon: 30d\ntrials: 50\n${pair('100h', '2h')}`
    const { expectations } = await simulated(text, 'reliability(db) >= 99%', 'reliability(db) >= 1%')
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'unknown'])
    expect(observed(expectations[0])).toMatch(/^at most/)
  })

  it('counts periods of a microsecond without a loop over them', async () => {
    const { expectations } = await simulated(`trials: 2\n${pair('100h', '2h')}`, 'reliability(db, 1us) >= 99%')
    expect(expectations[0].verdict).toBe('pass')
  })

  it('changes no event', async () => {
    const text = `trials: 2\n${pair('100h', '2h')}`
    const [plain, asked] = [await simulated(text), await simulated(text, 'first-outage(db) >= 1d')]
    expect(asked.fingerprint).toBe(plain.fingerprint)
  })
})

it.each([
  ['first-outage(db, 5) >= 1y', 'S285'],
  ['reliability(db, 0s) >= 90%', 'S285'],
  ['reliability(db, 1w, p99) >= 90%', 'S285'],
  ['first-outage(db, 1m, 1m) >= 1y', 'S209'],
  ['availability(db, 1m, 1m) >= 99%', 'S209'],
  ['first-outage(db, unplanned) >= 1y', 'S248'],
  ['mttdl(db) >= 1y', 'S208'],
  ['reliability(db, 2y) >= 90%', 'S360'],
])('%s gets %s', (target, code) => {
  const text = `version: 1\nname: a\nhorizon: 1y\n${pair('1y', '2h')}expect: ["${target}"]`
  expect(loadScenario(text, 'a.yaml').problems.map(problem => problem.code)).toEqual([code])
})

it.each([
  ['mttf', 'first-outage'],
  ['MTBF', 'mean-up'],
  ['mttr', 'mean-outage'],
])('suggests for %s the metric %s', (name, meant) => {
  const text = `version: 1\nname: a\nhorizon: 1y\n${pair('1y', '2h')}expect: ["${name}(db) >= 1h"]`
  expect(loadScenario(text, 'a.yaml').problems[0].suggestion?.edits[0].replacement).toBe(meant)
})

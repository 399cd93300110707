import { describe, expect, it } from 'vitest'
import { HOUR, MINUTE, SECOND } from '../../../src/base/units/index.js'
import { INFINITE_LATENCY } from '../../../src/results/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { recordSeries } from '../../../src/simulate/study/trace/record-series.js'
import { costly } from '../../support/costly.js'
import { alert, burning, paged, ratio } from '../../support/pagers.js'
import { tracedWorld } from '../../support/worlds.js'
import { snapshotsHold } from './support/leap-promises.js'

const FINE = 'scrape_interval: 1s, evaluation_interval: 1s, group_wait: 0s, scrape_offset: 0s, evaluation_offset: 0s'
const FIXED = 'scrape_offset: 0s, evaluation_offset: 0s'
const DOWN = alert('up == 0', 'for: 5m', 'Down')

const errors = (share: string, keys: string) => `{ ${keys}, errors: { service: shop, share: ${share} } }`
const waits = (at: string) => `at: ${at}, repair: { detect: pager, repair: 10m }`

/** The seconds at which alerts reach each state. */
function times(scenario) {
  const { world, records } = tracedWorld(scenario)
  world.run()
  const at = state => records.filter(({ fields }) => fields.state === state).map(({ time }) => time / SECOND)
  return { firing: at('firing'), resolved: at('resolved'), page: at('page') }
}

const trialOf = scenario => runTrial(compile(scenario), 'pagers', 1)
const outcomes = ({ detectors }) => detectors[0].paging.incidents.map(({ outcome, time }) => [outcome, time / SECOND])
const run = scenario => runStudy(scenario, { workers: 1, file: 'shop.yaml' })

describe('the alerts of the SRE Workbook, chapter 5', () => {
  const firstOf = (rule: string, share = '100%', lasts = '2h') => {
    const found = times(paged(rule, FINE, `horizon: 2d\nfaults: [${errors(share, `at: 0s, for: ${lasts}`)}]`))
    return [found.firing[0], found.resolved[0]]
  }

  // The Workbook has 0.6s, 2m 10s, 1h, 2m 10s and 52s. The first sample with errors comes a second after their start.
  costly('detect a total outage as soon as it says', () => {
    const rules = [
      alert(`${ratio('10m')} > 0.001`),
      alert(`${ratio('36h')} > 0.001`),
      alert(`${ratio('1m')} > 0.001`, 'for: 1h'),
      alert(`${ratio('1h')} > 36 * 0.001`),
      burning,
    ]
    expect(rules.map(rule => firstOf(rule, '100%', '61m')[0])).toEqual([1, 130, 3601, 130, 52])
  })

  it('reset as late as it says', () => {
    const reset = (rule: string): number => firstOf(rule, '100%', '10m')[1] / 60 - 10
    expect(reset(alert(`${ratio('36h')} > 0.001`)) / 60).toBeCloseTo(36, 0)
    expect(reset(alert(`${ratio('1h')} > 36 * 0.001`))).toBeCloseTo(58, 0)
    expect(reset(burning)).toBeCloseTo(5, 0)
  })

  it('miss what it says', () => {
    expect(firstOf(alert(`${ratio('1h')} > 36 * 0.001`), '3.5%', '30m')[0]).toBeUndefined()
    expect(firstOf(alert(`${ratio('1m')} > 0.001`, 'for: 1h'), '100%', '5m')[0]).toBeUndefined()
  })

  it('fire from 4,080s to 4,620s for 15% of errors from 3,700s to 4,300s', () => {
    const settings = 'scrape_interval: 15s, scrape_offset: 5s, evaluation_offset: 0s'
    const scenario = paged(burning, settings, `horizon: 2h\nfaults: [${errors('15%', 'at: 3700s, for: 600s')}]`)
    expect(times(scenario)).toEqual({ firing: [4080], page: [4110], resolved: [4620] })
    expect(trialOf(scenario).detectors[0].paging.incidents).toMatchObject([
      { time: 410 * SECOND, downtime: 61.5 * SECOND },
    ])
    const { series } = recordSeries(scenario, { trial: 1, from: 0, to: 2 * HOUR })
    const failed = series.find(({ labels }) => labels.code === '500')
    expect([failed.first, failed.values.at(-1) - failed.values[0]]).toEqual([5 * SECOND, 0.15 * 600 * 100])
    const { values } = series.find(({ labels }) => labels.alertstate === 'firing')
    expect([values.indexOf(1), values.indexOf(0)]).toEqual([4080 / 60, 4620 / 60])
  })
})

describe('a repair that waits for a page', () => {
  const fast = alert(`${ratio('5m')} > 0.05`)

  it('goes on with the page, and then waits for its crew', () => {
    const more = `crews: { ops: { response: 3m } }\nfaults: [${errors('100%', `${waits('1h')}, crew: ops`)}]`
    const charges = trialOf(paged(fast, FIXED, more)).services[0].charges
    expect(Object.fromEntries(charges.map(({ phase, downtime }) => [phase, downtime / SECOND]))).toEqual({
      detect: 90,
      crew: 180,
      repair: 600,
    })
  })

  it('goes on at once while an earlier page is open', () => {
    const faults = `faults: [${errors('100%', waits('1h'))}, ${errors('1%', waits('73m'))}]`
    expect(outcomes(trialOf(paged(fast, FIXED, faults)))).toEqual([
      ['paged', 90],
      ['during', 0],
    ])
  })

  it('of a redundant member needs a rule on up, or the page of another fault', () => {
    const member = `{ ${waits('1h')}, crash: web-1 }`
    const downtime = (rules: string, ...faults: string[]) =>
      trialOf(paged(rules, FIXED, `faults: [${faults}]`)).nodes[0].downtime / MINUTE
    expect(downtime(`${fast}, ${DOWN}`, member)).toBe(15.5)
    expect(downtime(fast, member)).toBe(23 * 60)
    expect(downtime(fast, member, errors('100%', 'at: 2h, for: 5m'))).toBe(71.5)
  })

  it('holds all victims of a shock until the same page', () => {
    const trial = trialOf(paged(DOWN, FIXED, `faults: [{ ${waits('1h')}, crash: web, hits: 2 }]`))
    expect(trial.nodes.map(({ downtime }) => downtime / MINUTE)).toEqual([15.5, 15.5])
    expect(outcomes(trial)).toEqual([['paged', 330]])
  })

  it('lasts to the end of the trial if the service counts its own errors, and the report says so', async () => {
    const more = `trials: 20\nfaults: { dark: { ${waits('1h')}, crash: web } }\nexpect: ['detection(pager, p50) <= 1y']`
    const result = await run(paged(fast, 'counters: inside', more))
    expect(result.services[0].downtime).toBe(20 * 23 * HOUR)
    expect(result.expectations[0]).toMatchObject({ verdict: 'fail', observed: { low: INFINITE_LATENCY } })
    expect(result.notes.find(({ code }) => code === 'R480').message).toMatch(/^dark .* end of 20 of 20 trials$/)
    expect((await run(paged(fast, '', more))).verdict).toBe('pass')
  })

  it('leaves a target open if no trial had a rare fault that never pages', async () => {
    const more = `faults: [${errors('1%', 'mtbf: 1000y, repair: { detect: pager, repair: 1m }')}]`
    expect((await run(paged(fast, '', `${more}\nexpect: [availability(shop) >= 99.99%]`))).verdict).toBe('unknown')
  })

  it('continues from a snapshot, also between leaps', () => {
    const scenario = paged(
      `${burning}, ${DOWN}`,
      '',
      `horizon: 6h
nodes: { web: { count: 3, mtbf: 3h, repair: { detect: pager, repair: 10m } } }
services: { shop: { on: web, standby: { heartbeat: 10s, detector: { timeout: 30s } } } }
faults: [${errors('20%', 'mtbf: 2h, repair: { detect: pager, repair: 5m }')}]`,
    )
    expect(snapshotsHold(scenario, 'pagers', 8)).toBeGreaterThan(0)
  })
})

describe('the metrics of a pager', () => {
  const blips = `trials: 20\nfaults: [${errors('100%', 'at: 1h, for: 1h')}, ${errors('100%', 'at: 4h, for: 70s')}]`
  const verdictOf = async (more: string) =>
    (await run(paged(burning, FIXED, `${blips}\nexpect: ['detection(pager, p90) <= 10m']`, more))).verdict

  it('count an outage that ends before its page as never detected, unless it is below min-outage', async () => {
    expect(await verdictOf('')).toBe('fail')
    expect(await verdictOf('min-outage: 2m')).not.toBe('fail')
  })

  it('count a failure that never pages, although the outage that it began is below min-outage', () => {
    const more = `services: { shop: { on: web, standby: { detector: { timeout: 5s } } } }
faults: [{ ${waits('1h')}, crash: web-1 }]`
    const found = outcomes(trialOf(paged(burning, FIXED, more, 'min-outage: 1m')))
    expect(found.map(([outcome]) => outcome)).toEqual(['brief', 'never'])
  })

  it('count a page that comes after its outage as in vain', async () => {
    const [{ falseSuspicions, undetected, paging }] = (await run(paged(burning, FIXED, blips))).detectors
    expect([falseSuspicions, undetected]).toEqual([20, 20])
    expect(paging.rules).toMatchObject([{ pages: 40, inVain: 20, paged: 20, meanDelay: 90 * SECOND }])
  })

  it('do not pass for an outage that had no time to page', async () => {
    const late = `trials: 20\nfaults: [${errors('100%', 'at: [1h, 1439m], for: 1h')}]`
    const result = await run(paged(burning, FIXED, `${late}\nexpect: ['detection(pager, max) <= 10m']`))
    expect([result.verdict, result.detectors[0].paging.causes[0].open]).toEqual(['unknown', 20])
  })
})

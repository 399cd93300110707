import { describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE } from '../../../src/base/units/index.js'
import { renderResults } from '../../../src/index.js'
import { compile, runTrial } from '../../../src/simulate/cluster/index.js'
import { traceOutage } from '../../../src/simulate/study/index.js'
import { hoursDoubt } from '../../../src/simulate/study/verdicts/hours-doubt.js'
import { solveScenario } from '../../../src/solve/result/index.js'
import { scenarioOf } from '../../support/durability.js'
import { codesOf, studyOf } from '../../support/studies.js'

const HOURS = 'hours: Mon-Fri 07:00-19:00'

const lab = (
  faults,
  { horizon = '4w', trials = 2, target = 'availability(lab) >= 99.5%', node = '', more = '' } = {},
) => `
horizon: ${horizon}
trials: ${trials}
nodes: { app: { ${node} } }
services:
  lab: { on: app, ${HOURS} }
  reports: { depends-on: lab }
faults: { ${faults} }
expect: ["${target}"]
${more}`

const weekly = (at, length) => `window: { at: ${at}, every: 1w, for: ${length}, crash: app }`
const solved = text => solveScenario(scenarioOf(text), { file: 'x', cutSets: null, reproduce: '', searches: false })

describe('the ledger of a service with hours', () => {
  it.each([
    ['Sun 02:00', '30m', 0, 0],
    ['Fri 18:45', '30m', 4, 15],
    ['Mon 06:00', '2h', 4, 60],
    ['Tue 18:00', '14h', 4, 120],
  ])('counts a window at %s for %s as %i outages of %i minutes', (at, length, outages, minutes) => {
    const [own, dependent] = runTrial(compile(scenarioOf(lab(weekly(at, length)))), '0', 1).services
    expect(own).toMatchObject({ measured: 240 * HOUR, outages, downtime: outages * minutes * MINUTE })
    expect(own).toMatchObject({
      censored: 0,
      downAtStart: false,
      allHours: { downtime: dependent.downtime, outages: 4 },
    })
  })

  it('gives the budget, the months and the year of those hours, and real times', async () => {
    const text = lab(weekly('Wed 12:00', '30m'), { horizon: '52w', target: 'downtime(lab) <= 27h' })
    const result = await studyOf(text.replace('"]', '", "availability(lab) >= 99.5%"]'))
    const [{ budget, months, outages }] = result.services
    expect(result.expectations[0].observed.value / HOUR).toBeCloseTo(365 / 14, 6)
    expect(budget.allowed / HOUR).toBeCloseTo((0.005 * 60 * 30) / 7, 6)
    expect(months).toMatchObject({ total: 24, broken: 24 })
    expect(outages.longest.start).toBe(2 * DAY + 12 * HOUR)
    expect(traceOutage(scenarioOf(text), { trial: 1, outage: 2, service: 'lab', file: 'x' }).start).toBe(
      9 * DAY + 12 * HOUR,
    )
    for (const format of ['text', 'markdown', 'junit'])
      expect(renderResults(result, format)).toMatch(/lab counts only Mon-Fri 07\\?:00-19/)
  })

  it('changes no figure of requests, and says so', async () => {
    const text = lab('lost: { at: 1h, for: 10m, crash: app }', {
      ...{ horizon: '8h', trials: 1, target: 'request-availability(users) >= 99%' },
      more: 'workload: { users: { to: lab, arrivals: { poisson: 1/m } } }',
    })
    const [byDay, always] = [await studyOf(text), await studyOf(text.replace(HOURS, ''))]
    expect(byDay.workloads).toEqual(always.workloads)
    expect(byDay.notes.map(({ code }) => code)).toContain('R534')
  })
})

describe('a service with hours gets no PASS', () => {
  const mistake = 'mistake: { mtbf: 20y, hours: Mon-Fri 09:00-15:00, for: { constant: 4h }, crash: app }'
  const often = 'often: { mtbf: 1d, for: { constant: 1s }, crash: app }'

  it.each([
    // 4 h in 20 years are 2.3e-5 of all time, and 6.4e-5 of the hours.
    ['from a rare fault by day', `${mistake}, ${often}`, '52w', 'availability(lab) >= 99.995%'],
    // Trials have it on a Saturday and a Sunday, and the long run has 20 minutes a month within the hours.
    [
      'from a period that leaves the weekend',
      'patch: { at: 132h, every: 29d, for: 30m, crash: app }',
      '58d',
      'downtime(lab) <= 1h',
    ],
    ['from its outages', 'patch: { at: 132h, every: 29d, for: 30m, crash: app }', '58d', 'longest-outage(lab) <= 1m'],
    // The Wednesday is one of seven working days in a trial, and one of five in the long run: 8.3e-3.
    ['from a horizon with too many working days', weekly('Wed 12:00', '30m'), '9d', 'availability(lab) >= 99.2%'],
    // One patch in e^6 = 403 overruns, for an hour on average: 4.1e-5 of the hours, beside 1.2e-5.
    [
      'from a patch that seldom overruns',
      `${weekly('Tue 01:00', '{ exponential: 1h }')}, ${often}`,
      '52w',
      'availability(lab) >= 99.997%',
    ],
  ])('%s', async (_, faults, horizon, target) => {
    expect((await studyOf(lab(faults, { horizon, target }))).verdict).toBe('unknown')
  })

  it('but passes where a patch stays in the night', async () => {
    const result = await studyOf(
      lab(`${weekly('Sun 02:00', '2h')}, ${often}`, {
        horizon: '52w',
        trials: 10,
        target: 'availability(lab) >= 99.9%',
      }),
    )
    expect(result.verdict).toBe('pass')
  })
})

describe('formulas for a service with hours', () => {
  const node = 'mtbf: 10d, mttr: 1h'

  it('give the share of all time while nothing keeps to the calendar, and no number of outages', () => {
    const [{ observed }] = solved(lab('', { node, target: 'downtime(lab) <= 20h' })).expectations
    expect(observed / HOUR).toBeCloseTo((8760 * 60) / 168 / 241, 6)
    expect(solved(lab('', { node, target: 'outages(lab) <= 20' })).expectations[0].verdict).toBe('not-solved')
  })

  it.each([
    ['a window', lab(weekly('Sun 02:00', '1h'), { node })],
    ['a period', lab('patch: { every: 167h, for: 1h, crash: app }', { node })],
    ['a crew', lab('', { node: `${node}, crew: it`, more: `crews: { it: { ${HOURS} } }` })],
  ])('decline %s', (_, text) => {
    expect(() => solved(text)).toThrow('lab counts only its hours')
  })
})

describe('a file', () => {
  const node = 'mtbf: 10d, mttr: 1h'

  it.each(['first-outage(lab) >= 1d', 'reliability(lab, 1d) >= 50%', 'good-minutes(lab, 5%) >= 99%'])(
    'may not ask %s of a service with hours',
    target => {
      expect(codesOf(lab('', { node, target }))).toEqual(['S209'])
    },
  )

  it('is told that hours belong to the service, and that a trial needs some', () => {
    expect(codesOf(lab('', { node, target: 'availability(lab) >= 99% during Mon-Fri 07:00-19:00' }))).toEqual(['S286'])
    expect(codesOf(lab('', { node, horizon: '6h' }))).toEqual(['S286'])
  })
})

it.each([
  ['small', 'large'],
  ['large', 'small'],
])('of the causes %s and %s, the one that a trial misjudges more is named', (...names) => {
  // A trial of one week has both within the hours. In the long run they come every second week.
  const timings = { small: 'at: Mon 10:00, for: 10m', large: 'at: Tue 10:00, for: 2h' }
  const faults = names.map(name => `${name}: { ${timings[name]}, every: 2w, crash: app }`).join(', ')
  const plan = compile(scenarioOf(lab(faults, { horizon: '1w' })))
  const study = { plan, trials: [runTrial(plan, '0', 1)] }
  expect(hoursDoubt(study, plan.scenario.expectations[0], { low: 0.03, high: 0.04 }).why).toMatch(/^large /)
})

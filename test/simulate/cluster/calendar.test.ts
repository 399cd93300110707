import { describe, expect, it } from 'vitest'
import { DAY, HOUR, MINUTE } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { runStudy } from '../../../src/simulate/study/index.js'
import { loaded } from '../../support/partial-outages.js'
import { trialsOf } from '../../support/trials.js'

const pair = 'horizon: 7d\nnodes: { n: { count: 2 } }\nservices: { s: { on: n, needs: 1 } }\n'
const serviceOf = (text: string) => trialsOf(loaded(pair + text).scenario, 1)[0].services[0]
const startsOf = (text: string) => serviceOf(text).records.map(({ start }) => start / HOUR)
const fault = (keys: string) => `faults: { f: { ${keys}, crash: n } }`
const restart = (keys: string, down = '1m') =>
  `operations: { o: { ${keys}, service: s, restart: { at-once: 2, down: ${down} } } }`
const codesOf = (text: string) =>
  loadScenario(`version: 1\nname: x\n${pair}${text}`, 'x.yaml').problems.map(({ code }) => code)

describe('times', () => {
  it.each([
    ['at: 2h, every: 2d, for: 1h', [2, 50, 98, 146]],
    ['at: [2h, 14h, 26h], every: 1d, hours: Tue, for: 1h', [26, 38]],
    ['at: 1h, every: 4h, hours: Mon 09:00-17:00, for: 1h', [9, 13]],
    ['every: 3h, hours: Mon-Tue 09:00-17:00, for: 2h', [9, 14, 33, 38]],
  ])('of a fault with %s', (keys, starts) => expect(startsOf(fault(keys))).toEqual(starts))

  it('count from the start date', () => {
    const thursday = 'calendar: gregorian\nstart-date: 2026-01-01\n'
    expect(startsOf(thursday + fault('at: 0s, every: 1d, hours: Sat, for: 1h'))).toEqual([48])
  })

  it('of an operation count from start to start, and are as many as in the long run', () => {
    expect(startsOf(restart('every: 1d')).map(Math.floor)).toEqual([0, 24, 48, 72, 96, 120, 144])
    expect(startsOf(restart('every: 3d')).map(Math.floor)).toEqual([72, 144])
    expect(startsOf(restart('every: 5h, hours: Wed 09:00-17:00')).map(Math.floor)).toEqual([57, 62])
  })

  it('of a restart that is due during the last one follow it', () => {
    expect(startsOf(restart('at: 0s, every: 1d', '2d, pause: 1h')).map(Math.floor)).toEqual([0, 49, 98, 147])
  })
})

it.each([
  [fault('at: 2h, hours: 09:00-17:00, for: 1m'), 'S244'],
  [fault('at: 2h, every: 7d, hours: Tue, for: 1m'), 'S244'],
  [fault('at: 2h, every: 1d, for: 1d'), 'S245'],
  [fault('mtbf: 1h, hours: Mon 09:00-10:00, for: 2h'), 'S245'],
  [fault('at: 0s, every: 1us, for: 0s'), 'S246'],
  [fault('at: 0s, every: 1d, for: 1m, hours: Sat,Sun'), 'S101'],
  [restart('every: 1us'), 'S246'],
  [restart('every: 1d..2d'), 'S247'],
  [fault('at: 8d, every: 1d, for: 1m'), 'S307'],
  [restart('every: 1h', '2h'), 'S340'],
  [fault('at: 1h, every: 5d, for: 1m'), 'S341'],
  ['expect: ["availability(n-1, unplanned) >= 99%"]', 'S248'],
  ['expect: ["availability(s, unplanned) >= 99%"]', 'S342'],
])('reports %s', (text, code) => expect(codesOf(text)).toEqual([code]))

describe('maintenance', () => {
  const minutesOf = (faults: string) => {
    const { downtime, unplanned } = serviceOf(`faults: [${faults}]`)
    return [downtime, unplanned!.downtime, unplanned!.excluded!.downtime].map(time => time / MINUTE)
  }
  const window = (on: string) => `{ at: 1h, for: 60m, ${on}, planned: true }`

  it('is only what planned causes alone would take down', () => {
    expect(minutesOf(`${window('crash: n-1')}, { at: 90m, for: 60m, crash: n-2 }`)).toEqual([30, 30, 0])
    expect(minutesOf(`${window('crash: n')}, { at: 90m, for: 60m, crash: n }`)).toEqual([90, 30, 60])
  })

  it('counts by its share', () => {
    const half = window('errors: { service: s, share: 50% }')
    expect(minutesOf(`${half}, { at: 1h, for: 60m, errors: { service: s, share: 20% } }`)).toEqual([36, 6, 30])
    expect(minutesOf(`${half}, { at: 1h, for: 20m, crash: n }`)).toEqual([40, 10, 30])
  })

  it('does not divide an outage that lasts through it', () => {
    const { unplanned } = serviceOf(`faults: [${window('crash: n')}, { at: 30m, for: 3h, pause: n }]`)
    expect(unplanned).toMatchObject({ outages: 1, downtime: 2 * HOUR })
  })

  const targetsOf = async (text: string) =>
    (await runStudy(loaded(pair + text).scenario, { workers: 1, trials: 2, file: 'x.yaml' })).expectations

  it('leaves the period of an availability, and not the year of a downtime', async () => {
    const [availability, downtime] = await targetsOf(
      'faults: [{ at: 0s, for: 1d, crash: n, planned: true }, { at: 2d, for: 1d, crash: n }]\n' +
        'expect: ["availability(s, unplanned) >= 80%", "downtime(s, unplanned) <= 53d"]',
    )
    expect(availability).toMatchObject({ verdict: 'pass', unplanned: true })
    expect(availability.observed!.value).toBeCloseTo(1 / 6, 12)
    expect(downtime.observed!.value / DAY).toBeCloseTo(365 / 7, 9)
  })

  it('leaves exactly nothing where all else is planned', async () => {
    const [target] = await targetsOf(
      `${restart('every: 1d, planned: true', '1m..5m')}\nexpect: ["downtime(s, unplanned) <= 0s"]`,
    )
    expect(target.verdict).toBe('pass')
  })

  it('gives no pass that the occurrences beyond the horizon would break', async () => {
    // One in the trial is 52 hours a year, and the long run has 73.
    const [target] = await targetsOf(`${fault('at: 4d, every: 5d, for: 1h')}\nexpect: ["downtime(s) <= 60h"]`)
    expect(target.verdict).toBe('fail')
    expect(target.formula / 3600e6).toBeCloseTo(73, 6)
  })
})

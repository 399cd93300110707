import { describe, expect, it } from 'vitest'
import { renderSolved } from '../../../src/app/library/index.js'
import { HOUR } from '../../../src/base/units/index.js'
import { loadScenario } from '../../../src/scenario/index.js'
import { risk, solved } from '../../support/partial-outages.js'

const site = 'services: { site: {} }\nfaults:'
/** Active a tenth of the time. */
const often = 'mtbf: 9h, for: 1h'

describe('formulas for partial outages', () => {
  // The sheet counts days from start to start, and `mtbf` from the end of an incident.
  it.each([
    [30, 120, '20%', 120, 91.3],
    [1440, 30, '2%', 90, 119.3],
    [5, 120, '50%', 180, 126.8],
  ])('give a row of the risk sheet: %i + %i minutes, %s, every %i days', (detect, repair, share, days, minutes) => {
    const when = `mtbf: ${days * 1440 - detect - repair}m, repair: { detect: ${detect}m, repair: ${repair}m }`
    const [{ total }] = solved(site + risk('a', when, 'site', share)).services
    expect(total * 365.25 * 1440).toBeCloseTo(minutes, 1)
  })

  it('count overlaps once, and outages by the clock', () => {
    const [service] = solved(site + risk('a', often, 'site', '20%') + risk('b', often, 'site', '50%')).services
    expect(service.total).toBeCloseTo(1 - 0.98 * 0.95, 12)
    expect(service.outages!.meanUp / HOUR).toBeCloseTo(4.5, 9)
    expect(service.outages!.meanOutage / HOUR).toBeCloseTo(0.19 / 0.18, 9)
    expect(service.causes!.map(({ share }) => share * service.total)).toEqual([
      expect.closeTo(0.0495, 9),
      expect.closeTo(0.0195, 9),
    ])
    expect(service.cutSets!.sets.map(({ events }) => events)).toEqual([['b'], ['a']])
  })

  it('follow dependencies and members', () => {
    const { services } = solved(`services:
  east: {}
  west: {}
  any: { of: [east, west] }
  all: { of: [east, west], needs: all, depends-on: east }
  page: { depends-on: { east: hard, all: soft } }
faults:${risk('a', often, 'east', '20%')}${risk('b', often, 'west', '100%')}`)
    expect(services[2].total).toBeCloseTo(0.9 * 0.01 + 0.1 * 0.02, 12)
    expect(services[3].total).toBeCloseTo(1 - 0.98 * 0.9, 12)
    expect(services[4].degraded).toBeCloseTo(0.98 * 0.1, 12)
  })

  // By hand, outages take 0.09 + 0.01 of the time. An hour has 0.09 that begin by `a`, 0.009 by the repair of `b` during
  // `a`, 0.009 by `b` and 0.01 by `c`: 1,034 a year, of 51m, after 7.6h. Formulas give 946 a year, of 61m, after 8.25h.
  it('bound the outages of a service whose member has a partial outage while it is down', () => {
    const { expectations } = solved(`services: { east: {}, west: {}, any: { of: [east, west], stateful: false } }
expect: [outages(any) <= 1000, mean-up(any) >= 8h, mean-outage(any) >= 55m, outages(any) <= 2000]
faults:${risk('a', often, 'east', '20%')}${risk('b', often, 'east', '100%')}${risk('c', often, 'west', '100%')}`)
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'unknown', 'unknown', 'pass'])
  })

  it('leave the verdict open for a fault at a given time', () => {
    const text = `expect: [availability(site) >= 99.9%]\n${site}${risk('a', 'at: 1h, for: 30d', 'site', '20%')}`
    expect(solved(text).verdict).toBe('unknown')
  })

  const row = risk('leak', 'mtbf: 30d, repair: { detect: 4h, repair: 1h }', 'site', '20%')
  const table = `expect: [availability(site) >= 99.9%]\n${site}${row}${risk('blip', 'mtbf: 1y, for: 10m', 'site', '100%')}`

  it('advise to detect it sooner, but not to limit what is no release', () => {
    const { steps, alternatives } = solved(table).services[0].advice!
    const edits = [...steps, ...alternatives].filter(({ meets }) => meets).flatMap(one => one.edits!)
    expect(edits).toContainEqual({ path: ['faults', 'leak', 'repair', 'detect'], value: '5m' })
    expect(edits.filter(({ path }) => path.includes('share'))).toEqual([])
  })

  it('rank the risks, and mark those over a quarter of the budget', () => {
    const text = renderSolved(solved(table), 'text')
    expect(text).toMatch(
      /leak \(20% errors in site\) +725\.0 +138% +too big\n +blip \(100% errors in site\) +10\.0 +2%\n/,
    )
  })
})

describe('bad input', () => {
  const fault = (body: string) => `services: { site: {} }\nfaults: { a: { mtbf: 9d, ${body} } }`
  const errors = (share: string) => fault(`for: 1h, errors: { service: site, share: ${share} }`)
  it.each([
    [errors('120%'), 'S106'],
    [errors('20'), 'S105'],
    [errors('1'), 'S107'],
    [fault('for: 1h, errors: { service: sight, share: 5% }'), 'S201'],
    [fault('for: 1h, repair: { detect: 1m }, errors: { service: site, share: 5% }'), 'S110'],
    [errors('5%').replace('{}', '{ needs: 2 }'), 'S236'],
    [errors('5%').replace('{}', '{ protocol: raft }'), 'S236'],
    [`${errors('5%')}\noperations: [{ at: 1h, service: site, restart: {} }]`, 'S236'],
    ['nodes: { web: {} }\nservices: { site: {} }', 'S237'],
    [`${errors('5%')}\nworkload: { users: { to: site, arrivals: 1/s } }\nexpect: [imbalance(site) <= 2]`, 'S209'],
    [
      `nodes: { n: {} }\n${errors('5%').replace('{}', '{}, web: { on: n, calls: [{ to: site, each: true }] }')}`,
      'S224',
    ],
    ['services: { site: { on: web } }', 'S102'],
  ])('%s gives %s', (text, code) => {
    const { problems } = loadScenario(`version: 1\nname: x\nhorizon: 1y\n${text}`, 'x.yaml')
    expect(problems.map(problem => problem.code)).toEqual([code])
  })
})

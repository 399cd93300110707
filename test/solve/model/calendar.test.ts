import { expect, it } from 'vitest'
import { solved } from '../../support/partial-outages.js'

/** Two nodes, each paused by one fault. */
function pairOf(needs: number, first: string, second: string) {
  const faults = `faults: { a: { ${first}, pause: n-1 }, b: { ${second}, pause: n-2 } }`
  return solved(`nodes: { n: { count: 2 } }\nservices: { s: { on: n, needs: ${needs} } }\n${faults}`).services[0]
}

const daily = (at: string, length: string) => `at: ${at}, every: 1d, for: ${length}`

it.each([
  // needs, the two windows, hours down a day, outages a day
  [1, daily('2h', '2h'), daily('3h', '2h'), 1, 1],
  [2, daily('2h', '2h'), daily('3h', '2h'), 3, 1],
  [1, daily('2h', '2h'), daily('2h', '2h'), 2, 1],
  [2, daily('2h', '4h'), daily('3h', '1h'), 4, 1],
  [1, daily('2h', '1h'), daily('3h', '1h'), 0, 0],
  [2, daily('2h', '1h'), daily('3h', '1h'), 2, 1],
  [1, daily('23h', '2h'), 'at: 0s, every: 7d, for: 3h', 1 / 7, 1 / 7],
  [1, daily('9h', '1h'), 'every: 4h, hours: Mon-Fri 09:00-17:00, for: 30m', 2.5 / 7, 5 / 7],
])('overlaps windows as the calendar does: %i of %s and %s', (needs, first, second, hours, outages) => {
  const service = pairOf(needs, first, second)
  expect(service.leftOut).toEqual([])
  expect(service.total * 24).toBeCloseTo(hours, 9)
  expect((service.outages?.perYear ?? 0) / 365).toBeCloseTo(outages, 9)
})

it('overlaps windows of random lengths', () => {
  // The shorter of two exponential times has half their mean.
  const window = daily('2h', '{ exponential: 1h }')
  expect(pairOf(1, window, window).total * 24).toBeCloseTo(0.5, 2)
})

it('overlaps a rare window with a frequent one', () => {
  const { total, leftOut } = pairOf(1, 'at: 0s, every: 1h, for: { exponential: 6m }', 'at: 0s, every: 1000d, for: 30m')
  expect(leftOut).toEqual([])
  expect(total * 1000 * 1440).toBeCloseTo(6 * (1 - Math.exp(-5)), 2)
})

it('multiplies a window with an independent failure', () => {
  expect(pairOf(1, daily('2h', '1h'), 'mtbf: 99h, for: 1h').total).toBeCloseTo(1 / 24 / 100, 12)
})

it('lets faults in the same hours meet more often than by chance, and those in other hours never', () => {
  const within = (hours: string) => `mtbf: 9999m, for: 1m, hours: ${hours}`
  const office = within('Mon-Fri 09:00-17:00')
  expect(pairOf(1, office, office).total / 1e-8).toBeCloseTo(168 / 40, 1)
  expect(pairOf(1, office, within('Sun')).total).toBe(0)
})

it('removes maintenance from the downtime and from the period', () => {
  const { total, unplanned } = pairOf(2, `${daily('2h', '6h')}, planned: true`, 'mtbf: 99h, for: 1h')
  expect(total).toBeCloseTo(1 - 0.75 * 0.99, 12)
  expect(unplanned!.total).toBeCloseTo(0.01, 12)
  expect(unplanned!.causes!.find(({ ids }) => ids[0] === 'b')!.share).toBeGreaterThan(0.8)
})

it('has no formula for the broken months without maintenance', () => {
  const { expectations } = solved(`nodes: { n: { mtbf: 60d, mttr: 30m } }
services: { s: { on: n } }
faults: { f: { mtbf: 30d, for: 1h, crash: n, planned: true } }
expect: ["availability(s, unplanned) >= 99.9%", "months-broken(s, unplanned) <= 30%"]`)
  expect(expectations.map(({ verdict }) => verdict)).toEqual(['pass', 'not-solved'])
})

it('names a fault whose waits leave its rate uncertain', () => {
  const { leftOut } = pairOf(2, 'every: 1h..9h, hours: Mon-Fri, for: 1m', 'mtbf: 99h, for: 1h')
  expect(leftOut).toEqual(['a: it strikes on schedule'])
})

it('gives the importance of a window as the downtime without it', () => {
  const { families } = pairOf(2, daily('2h', '2h'), daily('3h', '3h'))
  // Of four hours down, the first is due to a alone, and the last two to b.
  expect(families.map(({ fussellVesely }) => fussellVesely)).toEqual([
    expect.closeTo(2 / 4, 9),
    expect.closeTo(1 / 4, 9),
  ])
})

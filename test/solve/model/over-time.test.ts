import { describe, expect, it } from 'vitest'
import { renderSolveText } from '../../../src/results/report/solve/report.js'
import { distributedDatabase, HOUR, pair, solved, standbyPair } from '../../support/first-outage.js'

const only = (text: string, target: string) => solved(text, target).expectations[0]

describe('the first outage by formulas', () => {
  it('of a pair is (3λ + μ) / 2λ², also at twelve nines', () => {
    expect(only(pair('100h', '2h'), 'first-outage(db) >= 1d').observed! / HOUR).toBeCloseTo(2650, 8)
    const { observed, low, high } = only(pair('1000000h', '1h'), 'first-outage(db) >= 1000y')
    expect(observed! / HOUR / (5e11 + 1.5e6)).toBeCloseTo(1, 12)
    expect(low).toBe(high)
  })

  it.each([
    ['0%', 5200],
    ['50%', 3500],
    ['100%', 2650],
  ])('of a standby pair with one crew and a dormancy of %s is that of the textbook', (dormancy, hours) => {
    const [all, long] = solved(
      standbyPair(dormancy),
      'first-outage(db) >= 1d',
      'first-outage(db, 1s) >= 1d',
    ).expectations
    expect(all.observed! / HOUR).toBeCloseTo(100, 4)
    expect(all.withoutFailovers!.value / HOUR).toBeCloseTo(hours, 6)
    // An outage is shorter than a second with a chance of 1 in 7,200.
    expect(long.observed! / HOUR / hours).toBeCloseTo(1, 3)
    expect(long.high! / long.low!).toBeLessThan(1.001)
  })

  it('has bounds for constant repairs, and they hold', () => {
    const truth = (100 + 50 / -Math.expm1(-0.02)) * HOUR
    const { low, high } = only(pair('100h', '{ constant: 2h }'), 'first-outage(db) >= 1d')
    expect(low).toBeLessThan(truth)
    expect(high).toBeGreaterThan(truth)
    expect(high! / low!).toBeLessThan(1.06)
  })

  it('of groups in series is the integral of the product of their reliabilities', () => {
    // Without repair, two pairs last for ∫ (2e^−t − e^−2t)² dt = 11/12 of a life.
    const text = `nodes: { a: &n { count: 2, mtbf: 1200h, mttr: 1000000000y }, b: *n }
services: { a: { on: a, needs: 1, depends-on: [b] }, b: { on: b, needs: 1 } }`
    expect(only(text, 'first-outage(a) >= 1d').observed! / HOUR).toBeCloseTo(1100, 3)
  })

  it('without repair is the structure function of any distribution', () => {
    expect(only(distributedDatabase('1000000y'), 'reliability(all, 5w) >= 40%').observed).toBeCloseTo(0.4020176, 6)
    const worn = pair('{ weibull: { shape: 2, scale: 1000h } }', '1000000y')
    const [reliability, mean] = solved(worn, 'reliability(db, 1000h) >= 60%', 'first-outage(db) >= 1200h').expectations
    expect(reliability.observed).toBeCloseTo(1 - Math.expm1(-1) ** 2, 6)
    expect(mean.observed! / HOUR).toBeCloseTo(500 * Math.sqrt(Math.PI) * (2 - Math.SQRT1_2), 2)
    expect([reliability.verdict, mean.verdict]).toEqual(['pass', 'fail'])
  })

  it('is no failure that a spare makes good at once', () => {
    // With one spare, a second failure must come before the delivery: (2λ + μ) / λ².
    const text = `nodes: { db: { mtbf: 100h, mttr: 0s, spares: { count: 1, restock: { exponential: 10h } } } }
services: { db: { on: db } }`
    expect(only(text, 'first-outage(db) >= 1d').observed! / HOUR).toBeCloseTo(1200, 6)
  })

  it('counts only the outages that are long enough', () => {
    const one = 'nodes: { db: { mtbf: 100h, mttr: 1h } }\nservices: { db: { on: db } }'
    // A cycle takes 101 h, one in e² has a long outage, and that outage takes 3 h.
    const truth = (101 * Math.exp(2) - 3) * HOUR
    const { low, high } = only(one, 'first-outage(db, 2h) >= 1d')
    expect(low).toBeLessThanOrEqual(truth)
    expect(high).toBeGreaterThanOrEqual(truth)
    expect(high! / low!).toBeLessThan(1.2)
  })

  it('is the first failover, and the report has the time without those', () => {
    const text =
      'nodes: { db: { count: 2, mtbf: 100h, mttr: 2h } }\nservices: { db: { on: db, standby: { promotion: 0s } } }'
    const result = solved(text, 'first-outage(db) >= 1d', 'first-outage(db, 10s) >= 100d')
    const [all, long] = result.expectations
    expect(all.observed! / HOUR).toBeCloseTo(100, 4)
    expect(all.withoutFailovers!.value / HOUR).toBeCloseTo(2650, 6)
    expect(long.verdict).toBe('pass')
    expect(renderSolveText(result)).toContain('not counting failovers: 110d 10h')
  })

  it('does not take a repair without a mean for none', () => {
    const heavy = pair('100h', '{ pareto: { minimum: 1h, shape: 0.9 } }')
    expect(only(heavy, 'first-outage(db) <= 200h').verdict).toBe('not-solved')
  })

  it('decides nothing that depends on faults at given times', () => {
    const text = `${pair('100h', '2h')}faults: { oops: { at: 1h, crash: db, for: 1m } }`
    const { expectations } = solved(text, 'first-outage(db) >= 1d', 'first-outage(db) >= 1y')
    expect(expectations.map(({ verdict }) => verdict)).toEqual(['unknown', 'fail'])
  })
})

describe('broken months by formulas', () => {
  const web = (mttr: string): string =>
    `nodes: { web: { mtbf: 30d, mttr: ${mttr} } }\nservices: { shop: { on: web } }\n`
  const months = (text: string, availability = '99.9%') =>
    solved(text, `availability(shop) >= ${availability}`, 'months-broken(shop) <= 30%').expectations[1]

  it('are those of Takács', () => {
    const { observed, low, high, verdict } = months(web('30m'))
    expect(observed).toBeCloseTo(0.262, 3)
    expect(high! - low!).toBeLessThan(0.001)
    expect(verdict).toBe('pass')
  })

  it.each([
    ['plain', '', [30]],
    ['gregorian', 'start-date: 2023-01-01\n', [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31]],
  ])('follow the %s calendar', (calendar, date, days) => {
    // February allows 40 minutes, so one outage breaks it. Other months need two.
    const each = days.map(
      length => 1 - Math.exp((-0.999 * length) / 30) * (length === 28 ? 1 : 1 + (0.999 * length) / 30),
    )
    const truth = each.reduce((a, b) => a + b) / each.length
    const { low, high } = months(`calendar: ${calendar}\n${date}${web('{ constant: 42m }')}`)
    expect(low).toBeLessThanOrEqual(truth + 1e-12)
    expect(high).toBeGreaterThanOrEqual(truth)
    expect(high! - low!).toBeLessThan(0.001)
  })

  it('count a partial outage by its share, and any outage against 100%', () => {
    const text = `services: { shop: {} }
faults: { bad: { mtbf: 300d, for: { constant: 5h }, errors: { service: shop, share: 10% } } }`
    expect(months(text).observed).toBeCloseTo(1 - 1.1 * Math.exp(-0.1), 3)
    expect(months(web('30m'), '100%').observed).toBeCloseTo(1 - Math.exp(-1), 3)
  })

  it('are inconclusive where their bounds contain the threshold', () => {
    const result = solved(web('30m'), 'availability(shop) >= 99.9%', 'months-broken(shop) <= 26.2%')
    expect([result.verdict, result.expectations[1].verdict]).toEqual(['unknown', 'unknown'])
    expect(renderSolveText(result)).toMatch(/\? months-broken.*26\.2%/)
  })

  it('are in the answer beside any availability target', () => {
    expect(renderSolveText(solved(web('30m'), 'availability(shop) >= 99.9%'))).toContain('about 26.2% of months')
  })
})

it('gives no pass if a target has no formula', () => {
  const result = solved(pair('1y', '2h'), 'availability(db) >= 99%', 'outage-length(db, p99) <= 1s')
  const lines = renderSolveText(result).trimEnd().split('\n')
  expect(result.verdict).toBe('unknown')
  expect([lines[0], lines.at(-1)].map(line => line!.slice(0, 7))).toEqual(['UNKNOWN', 'UNKNOWN'])
  expect(lines[1]).toContain('1 of 2 targets is not checked')
})

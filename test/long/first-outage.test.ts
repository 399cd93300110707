import { describe, expect, it } from 'vitest'
import { firstOutageLines } from '../../src/results/report/format/first-outage.js'
import { costly, everyNth } from '../support/costly.js'
import { sized } from '../support/effort.js'
import { distributedDatabase, HOUR, pair, simulated, solved, standbyPair } from '../support/first-outage.js'
import { generatedSystem } from '../support/generated-systems.js'

const WEIBULL =
  'nodes: { db: { mtbf: { weibull: { shape: 2, scale: 1000h } }, mttr: 2h } }\nservices: { db: { on: db } }\n'

describe('the interval of the first outage covers the truth', () => {
  const SEEDS = 40
  costly.each([
    ['far below the horizon', pair('100h', '2h'), '3y', 2, 2650],
    ['near the horizon', pair('100h', '2h'), '100d', 20, 2650],
    ['far above the horizon', pair('100h', '2h'), '10d', 60, 2650],
    ['with repairs as long as a trial', pair('100h', '50h'), '50h', 40, 250],
    ['from a steady start', `start: steady\n${pair('100h', '20h')}`, '30d', 10, 400],
    ['without repair', pair('100h', '100000y'), '150h', 30, 150],
    ['with wear, below the horizon', WEIBULL, '1y', 20, 500 * Math.sqrt(Math.PI)],
    ['with wear, near the horizon', WEIBULL, '1000h', 20, 500 * Math.sqrt(Math.PI)],
  ])('%s', async (_, system, horizon, trials, hours) => {
    let covered = 0
    for (let seed = 0; seed < SEEDS; seed++) {
      const text = `seed: s${seed}\nhorizon: ${horizon}\ntrials: ${trials}\n${system}`
      const { low, high } = (await simulated(text, 'first-outage(db) >= 1h')).expectations[0].observed!
      if (low <= hours * HOUR && hours * HOUR <= high) covered++
    }
    // At a true 95%, fewer than 34 of 40 have a chance of 0.3%.
    expect(covered).toBeGreaterThanOrEqual(34)
  })
})

describe('a run agrees with the textbook', () => {
  async function expectWithin(text: string, target: string, truth: number, width: number): Promise<void> {
    const { low, high } = (await simulated(text, `${target} at 99.9%`)).expectations[0].observed!
    expect(low).toBeLessThan(truth)
    expect(high).toBeGreaterThan(truth)
    expect(high / low).toBeLessThan(width)
  }

  costly('on a cold standby pair', () =>
    expectWithin(`horizon: 5y\ntrials: 12\n${standbyPair('0%')}`, 'first-outage(db, 1s) >= 1d', 5200 * HOUR, 2.1),
  )

  costly('on warm standby with wear', () => {
    const text = `horizon: 1000h\ntrials: 800
nodes: { db: { count: 2, mtbf: { weibull: { shape: 1.5, scale: 1000h } }, mttr: 1000000y } }
services: { db: { on: db, standby: { dormancy: 50% } } }`
    return expectWithin(text, 'reliability(db, 1000h, 1m) >= 1%', 0.7057, 1.2)
  })

  costly('on the database of Sanders and Malhis without repair', () => {
    const text = `horizon: 5w\ntrials: 1000\n${distributedDatabase('1000000y')}`
    return expectWithin(text, 'reliability(all, 5w) >= 1%', 0.4020176, 1.35)
  })
})

it('the first outage comes with the chance of a year, and with the time to an outage other than a failover', async () => {
  const text = `trials: 1\n${standbyPair('100%')}`
  const { expectations } = await simulated(text, 'first-outage(db) >= 1d', 'first-outage(db, 1s) >= 1d')
  const [all, long] = expectations
  expect(all.withoutFailovers!.value / long.observed!.value).toBeCloseTo(1, 2)
  expect(firstOutageLines(all).map(line => line.split(':')[0])).toEqual([
    'chance of a year without one',
    'not counting failovers',
  ])
  expect(firstOutageLines(long)).toHaveLength(1)
})

costly('the formula for nine groups with crews is that of their joint chain', () => {
  const { observed, low, high } = solved(distributedDatabase('1h', true), 'first-outage(all) >= 1y').expectations[0]
  // Each group fails at the inverse of ((2n − 1)λ + μ) / (n (n − 1) λ²), nearly as a Poisson process.
  const rateOf = (n: number, life: number): number => (n * (n - 1)) / life / life / ((2 * n - 1) / life + 1)
  expect((observed! / HOUR) * (3 * rateOf(2, 2000) + 6 * rateOf(4, 6000))).toBeCloseTo(1, 4)
  expect(low).toBe(high)
})

it.each(everyNth(8, sized([0, 7, 33], [0, 4, 7, 10, 21, 33])))(
  'the bounds of solve meet the intervals of run in system %i',
  async seed => {
    const text = `${generatedSystem(seed, { ages: seed >= 30 })}horizon: ${seed >= 30 ? '2y' : '10y'}\ntrials: ${seed >= 30 ? 40 : 10}\n`
    const { total } = solved(text).services[0]
    const targets = [
      `availability(shop) >= ${(100 - 130 * total).toFixed(4)}%`,
      ...['months-broken(shop) <= 9%', 'years-broken(shop) <= 9%'],
      ...['first-outage(shop) >= 1d', 'first-outage(shop, 20m) >= 1d'],
      ...['reliability(shop, 10d) >= 9%', 'reliability(shop, 5w, 2h) >= 9%'],
    ].map(target => `${target} at 99.9%`)
    const [formulas, { expectations }] = [solved(text, ...targets).expectations, await simulated(text, ...targets)]
    for (const [i, { low, high, text: target }] of formulas.entries()) {
      if (seed < 30) expect(high, target).not.toBeNull()
      expect(low ?? 0, target).toBeLessThanOrEqual(expectations[i].observed!.high)
      expect(high ?? Infinity, target).toBeGreaterThanOrEqual(expectations[i].observed!.low)
    }
  },
)

import { describe, expect, it } from 'vitest'
import {
  kimNelsonMargin,
  nextLook,
  pooledQuantile,
  pooledRatio,
  shareOfError,
  sobolIndices,
  zoneFreeMargin,
} from '../../../src/base/statistics/decisions/index.js'
import { ishigami, selectAmong } from '../../support/comparing.js'
import { costly } from '../../support/costly.js'

describe('rules of selection', () => {
  const race = { variants: 5, error: 0.05, trials: 30, variance: 2 }

  it('have the boundary of Kim and Nelson', () => {
    const eta = (((2 * 0.05) / 4) ** (-2 / 19) - 1) / 2
    const hSquared = 2 * eta * 19
    expect(kimNelsonMargin(race, 0.3, 19)).toBeCloseTo((0.3 / 60) * ((hSquared * 2) / 0.09 - 30), 12)
    expect(kimNelsonMargin({ ...race, trials: 201 }, 0.3, 19)).toBe(0)
  })

  it('have the zone-free boundary, in any unit', () => {
    const margin = zoneFreeMargin({ ...race, variance: 1 })
    expect(30 * margin).toBeCloseTo(Math.sqrt((-2 * Math.log(0.025) + Math.log(31)) * 31), 12)
    expect(zoneFreeMargin({ ...race, variance: 1e12 }) / margin).toBeCloseTo(1e6, 6)
  })

  it('spend no more than the whole error over all looks', () => {
    let spent = 0
    for (let trials = nextLook(0); trials < 1e15; trials = nextLook(trials)) spent += shareOfError(trials)
    expect(spent).toBeLessThan(1)
    expect(spent).toBeGreaterThan(0.9)
  })

  costly.each([0.3, null])('select the best, with fewer trials when variants are correlated (matters: %s)', matters => {
    const [apart, paired] = [0, 0.9].map(correlation =>
      Array.from({ length: 20 }, (_, i) => selectAmong([0.3, 0, 0.3], correlation, matters, `${i}`)),
    )
    const trials = (all: typeof apart) => all.reduce((sum, one) => sum + one.trials, 0)
    expect([...apart, ...paired].filter(({ leader }) => leader !== 1).length).toBeLessThanOrEqual(2)
    expect(trials(apart)).toBeGreaterThan(2 * trials(paired))
  })
})

describe('pooled estimates', () => {
  it('divide sums, and know the size of one event', () => {
    expect(
      pooledRatio([
        [6, 1, 3],
        [2, 3, 1],
      ]),
    ).toEqual({ value: 2, influences: [1, -1], grain: 0.5, resolution: 0 })
    expect(pooledRatio([[0, 8]])?.grain).toBe(1 / 8)
    expect(pooledRatio([[0, 0]])).toBeNull()
  })

  it('take a quantile of all values, if ten lie beyond it', () => {
    const trials = [0, 1].map(odd => Array.from({ length: 500 }, (_, i) => [2 * i + 1 + odd, 1]).flat())
    expect(pooledQuantile(trials, 0.9)?.value).toBe(900)
    expect(pooledQuantile(trials, 0.9)?.grain).toBeCloseTo(1, 1)
    expect(pooledQuantile(trials, 0.995)).toBeNull()
  })
})

it.each([0, 2])('Sobol indices are those of the Ishigami function, with noise %s', noise => {
  const found = sobolIndices(ishigami.rows(5000, noise, 'ishigami'), 0.999)
  for (const [i, input] of found.inputs.entries()) {
    for (const kind of ['first', 'total'] as const) {
      expect(input[kind].low).toBeLessThanOrEqual(ishigami[kind][i])
      expect(input[kind].high).toBeGreaterThanOrEqual(ishigami[kind][i])
      expect(input[kind].high - input[kind].low).toBeLessThan(0.15)
    }
  }
  expect(found.variance / ishigami.variance).toBeCloseTo(1, 1)
  expect(Math.sqrt(found.noise)).toBeCloseTo(noise, 1)
})

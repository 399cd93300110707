import { expect, it } from 'vitest'
import { SeedTree } from '../../../src/base/random/index.js'
import { clopperPearson, clusteredProportion } from '../../../src/base/statistics/index.js'

const trials = (...hits: number[]) => hits.map(numerator => ({ numerator, denominator: 12 }))

it('is the exact interval with one draw in a trial', () => {
  const single = [1, 0, 0, 1, 0].map(numerator => ({ numerator, denominator: 1 }))
  expect(clusteredProportion(single)).toEqual(clopperPearson(2, 5))
})

it('widens where the draws of a trial are alike, by the formula of svyciprop', () => {
  const { value, low, high } = clusteredProportion(trials(0, 0, 0, 0, 0, 0, 12, 12, 3, 3, 3, 3))
  // By scipy 1.17: beta quantiles of the effective sample size.
  expect(value).toBe(0.25)
  expect(low).toBeCloseTo(0.06119849578375, 12)
  expect(high).toBeCloseTo(0.553780254467035, 12)
})

it('has a width when all trials have equally many hits', () => {
  const equal = clusteredProportion(trials(...Array.from({ length: 20 }, () => 1)))
  const exact = clopperPearson(20, 240)
  expect([equal.low, equal.high]).toEqual([exact.low, exact.high])
})

it('holds the truth as often as it says when trials differ', () => {
  const stream = new SeedTree('proportion').stream('clusters')
  let covered = 0
  const studies = 400
  for (let study = 0; study < studies; study++) {
    // A trial has good months or bad ones: 10 % or 50 % of them broken.
    const found = Array.from({ length: 30 }, () => {
      const share = stream.unit() < 0.25 ? 0.5 : 0.1
      return {
        numerator: Array.from({ length: 12 }, () => stream.unit()).filter(u => u < share).length,
        denominator: 12,
      }
    })
    const { low, high } = clusteredProportion(found)
    if (low <= 0.2 && 0.2 <= high) covered++
  }
  // Of 95 %, chance gives fewer than 91 % once in 3,000. Months taken for independent hold it in 76 %.
  expect(covered / studies).toBeGreaterThanOrEqual(0.91)
})

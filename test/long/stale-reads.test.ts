import { describe, expect, it } from 'vitest'
import { raceOf } from '../../src/algorithms/quorum/staleness/index.js'
import {
  certainly,
  chanceAbove,
  type Discrete,
  discreteOf,
  discreteSum,
} from '../../src/base/distributions/discrete/index.js'
import { type Distribution, empirical, exponential, mixture, pareto } from '../../src/base/distributions/index.js'
import { SeedTree, sample } from '../../src/base/random/index.js'

/** Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012: three replicas, with one for a write and a read. */
describe('the race between a write and a read', () => {
  const fitted = (share: number, minimum: number, shape: number, rate: number): Distribution =>
    mixture([
      { weight: share, law: pareto({ minimum, shape }) },
      { weight: 1 - share, law: exponential(1 / rate) },
    ])
  const ssd = fitted(0.9122, 0.235, 10, 1.66)
  const quantileOf = (of: Discrete, tail: number) => of.values.find(x => chanceAbove(of, x) <= tail)!

  /** Their read goes to all three replicas. This is the way to the one that answers first. */
  function fastestRead(distribution: Distribution): Distribution {
    const stream = new SeedTree('bailis').stream('reads')
    const draws = Array.from({ length: 4000 }, () => {
      const trips = [0, 1, 2].map(() => [sample(distribution, stream), sample(distribution, stream)])
      return trips.reduce((best, one) => (one[0] + one[1] < best[0] + best[1] ? one : best))[0]
    })
    return empirical(draws)
  }

  // In milliseconds: fresh at once, the time until 99.9% are fresh, and p99.9 of a write. The paper's figures rest on
  // 50,000 samples, and the second ones on a million.
  it.each([
    ['SSD', ssd, ssd, [0.974, 1.85, 0.66], [0.974, 2.0, 0.66]],
    ['disk', fitted(0.38, 1.05, 1.51, 0.183), ssd, [0.439, 45.5, 10.99], [0.437, 52.7, 10.89]],
    [
      'Yammer',
      fitted(0.939, 3, 3.35, 0.0028),
      fitted(0.982, 1.5, 3.8, 0.0217),
      [0.893, 1364, 10.83],
      [0.887, 1471, 11.39],
    ],
  ])('gives the table of Bailis et al. for %s', (_, w, others, published, recomputed) => {
    const write = discreteOf(w)
    const confirmed = discreteSum(write, discreteOf(others))
    const replicas = [discreteOf(fastestRead(others)), null, null].map(one => ({ write, confirmed, read: one }))
    const { seen, missed, acknowledged } = raceOf(replicas, 1, certainly(0))
    const window = discreteSum(seen, missed, -1)
    const [fresh, until, latency] = [
      1 - chanceAbove(window, 0),
      quantileOf(window, 0.001),
      quantileOf(acknowledged, 0.001),
    ]
    expect(Math.abs(fresh - recomputed[0])).toBeLessThan(0.004)
    expect(Math.abs(until / recomputed[1] - 1)).toBeLessThan(0.05)
    expect(Math.abs(latency / recomputed[2] - 1)).toBeLessThan(0.05)
    expect(Math.abs(fresh - published[0])).toBeLessThan(0.01)
    expect(Math.abs(published[1] / until - 1)).toBeLessThan(0.16)
    expect(Math.abs(published[2] / latency - 1)).toBeLessThan(0.07)
  })
})

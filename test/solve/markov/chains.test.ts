import { describe, expect, it } from 'vitest'
import { stationaryDistribution } from '../../../src/base/numerics/index.js'
import {
  absorptionOverTime,
  chainFrom,
  longRunShares,
  type Move,
  meanTimeToAbsorption,
} from '../../../src/solve/markov/index.js'

const expectClose = (found: number, truth: number, within = 1e-13) =>
  expect(Math.abs(found / truth - 1)).toBeLessThan(within)

/** The state is the number of parts that are down. */
const repairShop = (parts: number, crews: number, fails: number, repairs: number) =>
  chainFrom(0, (down): Move<number>[] => [
    [down + 1, (parts - down) * fails],
    [down - 1, Math.min(down, crews) * repairs],
  ]).chain

/** Independent parts, each with a bit of the state. */
const independent = (fails: number[], repairs: number[]) =>
  chainFrom(0, bits => fails.map((rate, i): Move<number> => [bits ^ (1 << i), (bits >> i) & 1 ? repairs[i] : rate]))

describe('the long-run shares of a chain', () => {
  it.each([
    [3, 1, 20_000n],
    [5, 2, 20_000n],
    [40, 3, 100n],
  ])('of %i parts and %i crews are those of exact fractions', (parts, crews, ratio) => {
    const weights = Array.from({ length: parts + 1 }, (_, down) => {
      let weight = 1n
      for (let k = 0; k < parts; k++) weight *= k < down ? BigInt(parts - k) : ratio * BigInt(Math.min(k + 1, crews))
      return weight
    })
    const all = weights.reduce((sum, weight) => sum + weight)
    const shares = longRunShares(repairShop(parts, crews, 1, Number(ratio)))
    for (const [down, weight] of weights.entries())
      expectClose(shares[down], Number((weight * 10n ** 100n) / all) / 1e100)
  })

  it('are those of the dense elimination', () => {
    const rateOf = (i: number, j: number) => (j === (i + 1) % 30 || (i * 7 + j * j) % 11 === 0 ? 1 + ((i * j) % 5) : 0)
    const all = [...Array(30).keys()]
    const { chain, states } = chainFrom(0, i => all.map((j): Move<number> => [j, rateOf(i, j)]))
    const dense = stationaryDistribution(all.map(i => all.map(j => rateOf(i, j))))
    for (const [i, share] of longRunShares(chain).entries()) expectClose(share, dense[states[i]])
  })

  it('do not overflow where the start is improbable', () => {
    // The crew is never idle, so the parts that are up are Poisson with mean 2.
    expectClose(longRunShares(repairShop(2000, 1, 1, 2))[2000], Math.exp(-2))
  })

  it('are 0 for states that are left for good', () => {
    expect([...longRunShares(repairShop(2, 0, 1, 1))]).toEqual([0, 0, 1])
  })

  it('are refused beyond the limits', () => {
    expect(() => chainFrom(0, (k): Move<number>[] => [[k + 1, 1]], { most: 50 })).toThrow(/more than the 50 states/)
    expect(() => longRunShares(repairShop(100, 1, 1, 1), 20)).toThrow(/more than the 20 steps/)
  })
})

describe('absorption', () => {
  it.each([50, 1e9])('of a pair takes (3λ + μ) / 2λ² on average, with μ = %d λ', repairs => {
    expectClose(
      meanTimeToAbsorption(repairShop(2, 1, 1, repairs), down => down === 2),
      (3 + repairs) / 2,
    )
  })

  it('takes forever if the chain can avoid it, and no time if it starts there', () => {
    const { chain } = chainFrom(0, (k): Move<number>[] => (k === 0 ? [1, 2].map(to => [to, 1]) : []))
    expect(meanTimeToAbsorption(chain, k => k === 1)).toBe(Infinity)
    expectClose(absorptionOverTime(chain, k => k === 1)(1e6).absorbed, 0.5, 1e-10)
    expect(meanTimeToAbsorption(chain, k => k === 0)).toBe(0)
  })

  it.each([
    [50, 0.1],
    [50, 30],
    [50, 2000],
    [1e9, 1e-3],
    [1e9, 1e9],
  ])('of a pair with μ = %d λ by the time %d has the chance of its two exponentials', (repairs, time) => {
    const fast = (3 + repairs + Math.sqrt((3 + repairs) ** 2 - 8)) / 2
    const slow = 2 / fast
    const found = absorptionOverTime(repairShop(2, 1, 1, repairs), down => down === 2)(time)
    expectClose(
      found.absorbed,
      (slow * Math.expm1(-fast * time) - fast * Math.expm1(-slow * time)) / (fast - slow),
      1e-10,
    )
    expectClose(found.survived, (fast * Math.exp(-slow * time) - slow * Math.exp(-fast * time)) / (fast - slow), 1e-10)
  })

  it('keeps its digits in a large chain with a long time', () => {
    const { chain, states } = independent(Array(8).fill(1e-3), Array(8).fill(1))
    const lumped = absorptionOverTime(repairShop(8, 8, 1e-3, 1), down => down === 8)(1e7)
    expectClose(absorptionOverTime(chain, i => states[i] === 255)(1e7).absorbed, lumped.absorbed, 1e-9)
    expectClose(lumped.absorbed, 1e7 / meanTimeToAbsorption(chain, i => states[i] === 255), 1e-6)
  })

  it('gives the same chances in any order of the times', () => {
    const anew = () => absorptionOverTime(repairShop(4, 1, 1e-2, 1), down => down === 4)
    const times = [1e9, 3, 1e4, 0.01, 700]
    expect(times.map(anew())).toEqual(times.map(time => anew()(time)))
  })

  it('without repairs is that of independent lives', () => {
    const { chain, states } = independent([1, 2, 3], [0, 0, 0])
    const truth = [1, 2, 3].reduce((all, rate) => all * -Math.expm1(-rate * 1e-6), 1)
    expectClose(absorptionOverTime(chain, i => states[i] === 7)(1e-6).absorbed, truth, 1e-12)
  })
})

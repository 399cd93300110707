import { describe, expect, it } from 'vitest'
import { type Amounts, exchangeableGroups } from '../../../src/base/statistics/index.js'
import { Draw } from '../../solve/advice/random-designs.js'

const exponential = (u: number): number => -Math.log(u)
const pareto = (u: number): number => u ** (-1 / 1.2)

/** The groups of each seed, where a part has outages at its rate a sample. */
function divided(
  rates: readonly number[],
  samples: number,
  length: (u: number) => number,
  seeds: number,
): number[][][] {
  const parts = [...rates.keys()]
  return Array.from({ length: seeds }, (_, seed) => {
    const draw = new Draw(seed + 1)
    const uniform = (): number => (draw.below(1e9) + 0.5) / 1e9
    const amountOf = (rate: number): number => {
      let amount = 0
      for (let time = exponential(uniform()); time < rate; time += exponential(uniform())) amount += length(uniform())
      return amount
    }
    const sample = (): Amounts => parts.map(part => [part, amountOf(rates[part])] as const).filter(([, x]) => x > 0)
    return exchangeableGroups(parts, Array.from({ length: samples }, sample))
  })
}

describe('exchangeable parts', () => {
  it.each([
    [2, 1, 60, exponential],
    [3, 0.03, 60, exponential],
    [3, 1, 60, pareto],
    [12, 0.2, 30, exponential],
    [100, 0.05, 10, pareto],
  ])('are almost never divided: %i at a rate of %f in %i samples', (parts, rate, samples, length) => {
    const split = divided(new Array(parts).fill(rate), samples, length, 300).filter(groups => groups.length > 1)
    expect(split.length).toBeLessThanOrEqual(3)
  })

  it.each([
    ['one larger', [3, 1, 1], [[0], [1, 2]]],
    ['one smaller', [2, 0.3, 2], [[0, 2], [1]]],
    [
      'two halves',
      [0.5, 2, 0.5, 2, 0.5, 2],
      [
        [1, 3, 5],
        [0, 2, 4],
      ],
    ],
  ])('are told from others: %s', (_, rates, expected) => {
    const right = divided(rates, 60, exponential, 50).filter(groups => `${groups.join('|')}` === expected.join('|'))
    expect(right.length).toBeGreaterThanOrEqual(47)
  })

  it.each([
    [1.1, 1],
    [1.3, 2],
  ])('with amounts of 1 and %f in every sample are %i groups', (other, groups) => {
    const sample: Amounts = [
      [0, 1],
      [1, other],
    ]
    expect(exchangeableGroups([0, 1], new Array(100).fill(sample))).toHaveLength(groups)
  })

  it('stay together with equal amounts, and with none', () => {
    const same: Amounts = [0, 1, 2].map(part => [part, 0.3])
    expect(exchangeableGroups([0, 1, 2], new Array(5000).fill(same))).toEqual([[0, 1, 2]])
    expect(exchangeableGroups([0, 1], [])).toEqual([[0, 1]])
  })
})

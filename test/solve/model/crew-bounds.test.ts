import { describe, expect, it } from 'vitest'
import { boundsOf, expectEnds, expectTruth, listOf, range, sumOf } from './bounded.js'

const CREW = 'crews: { c: { count: 1 } }'
const pair = (life, repair) =>
  boundsOf(`${CREW}\nnodes: { n: { count: 2, mtbf: ${life}h, repair: { repair: ${repair} }, crew: c } }
services: { s: { on: n } }`)

/**
 * A repair of 1 h on average passes without a failure of the other node with the chance g = E[e^(−λR)]. From the start
 * of one repair to the next there are 1 + g / 2λ hours, of which both nodes are down for 1 − (1 − g) / λ.
 */
const truthOf = (life, g) => (1 - (1 - g) * life) / (1 + (g * life) / 2)

describe('a pair with one crew', () => {
  it('is between independent nodes and λ² E[R²]', () => {
    // Repairs of up to 2 h have E[R²] = 4/3. The grid of times has steps of 19%, and rounds up by less than one.
    const { low, high } = pair(100_000, '0s..2h')
    expect(low * 100_001 ** 2).toBeCloseTo(1, 9)
    expect(high * 1e10).toBeGreaterThan(4 / 3)
    expect(high * 1e10).toBeLessThan((4 / 3) * 1.02)
  })

  it.each([
    ['16 stages', 16, true],
    ['17 stages', 17, false],
    ['a variance of 49', 1 / 49, false],
    ['a variance of 51', 1 / 51, false],
  ])('holds the textbook figure for repairs with %s', (_, shape, isExact) => {
    const found = pair(100, `{ gamma: { shape: ${shape}, mean: 1h } }`)
    expectTruth(found, truthOf(100, (1 + 0.01 / shape) ** -shape), isExact)
    if (!isExact) expect(found.low * 101 ** 2).toBeCloseTo(1, 9)
  })

  it.each([
    [2.06, 1],
    [2.02, null],
  ])('with lives of %d repairs has the upper bound %s, because a load of 0.98 is the last with one', (life, high) => {
    const found = pair(life, '{ constant: 1h }')
    expectTruth(found, truthOf(life, Math.exp(-1 / life)), false)
    expect(found.high).toBe(high)
  })
})

it.each([
  [7, true],
  [13, false],
])('%d unequal nodes with one crew are down as the product form says', (count, isWhole) => {
  // With equal repairs, a set of k nodes is down with the weight k! Π ρᵢ. `sums[k]` adds the products of all such sets.
  const loads = range(count).map(i => 1 / (1000 + 100 * i))
  const none = range(count + 1).map(k => Number(k === 0))
  const sums = loads.reduce((all, load) => all.map((sum, k) => sum + load * (all[k - 1] ?? 0)), none)
  const factorial = k => (k === 0 ? 1 : k * factorial(k - 1))
  const nodes = listOf(count, i => `n${i}: { mtbf: ${1000 + 100 * i}h, mttr: 1h, crew: c }`)
  const found = boundsOf(`${CREW}\nnodes: { ${nodes} }
services: { s: { on: [${listOf(count, i => `n${i}`)}], needs: all } }`)
  const truth = 1 - 1 / sumOf(sums.map((sum, k) => factorial(k) * sum))
  expectTruth(found, truth, isWhole)
  expectEnds(found, [truth, truth], 4)
})

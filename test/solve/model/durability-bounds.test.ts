import { describe, expect, it } from 'vitest'
import { uniform } from '../../../src/base/distributions/index.js'
import { DAY, YEAR } from '../../../src/base/units/index.js'
import { renewalsOf } from '../../../src/solve/model/durability/times.js'
import { lossOf } from '../../../src/solve/model/index.js'
import { disks, solvedLoss } from '../../support/durability.js'
import { expectEnds, expectTruth, listOf, modelOf, range, sumOf } from './bounded.js'

/** One shard on nodes with these lives, which is lost with any two of them. */
const unequal = (lives, rebuild) =>
  `nodes: { ${lives.map((life, i) => `n${i}: { mtbf: ${life}, repair: { repair: ${rebuild} }, effect: erase }`)} }
services: { db: { on: [${listOf(lives.length, i => `n${i}`)}], shards: 1, replicas: ${lives.length}, needs: ${lives.length - 1} } }`

it.each([[[100, 300]], [[100, 200, 400]]])('nodes with lives of %j days lose a shard with the second erasure', days => {
  // Node i is erased first with λᵢ / Λ. That state lasts sᵢ = 1 / (μ + Λ − λᵢ), and ends well with μ sᵢ.
  // So the mean time is T = (1 + Σ λᵢ sᵢ) / (Λ − μ Σ λᵢ sᵢ).
  const [all, mu] = [sumOf(days.map(life => 1 / life)), 1 / 5]
  const erased = sumOf(days.map(life => 1 / life / (mu + all - 1 / life)))
  const lives = days.map(life => `${life}d`)
  const { rate, low, high } = solvedLoss(unequal(lives, '{ exponential: 5d }'))
  expect(1 / rate / DAY).toBeCloseTo((1 + erased) / (all - mu * erased), 6)
  expect(low).toBe(high)
})

describe('a life that is uniform up to two years', () => {
  // Its renewal function is e^(t / 2y) − 1.
  it.each([0.3, 0.99, 1])('has its renewals after %d of a year', part =>
    expect(renewalsOf(uniform(0, 2 * YEAR), YEAR)(part * YEAR)).toBeCloseTo(Math.expm1(part / 2), 4),
  )

  it('bounds the loss of a single copy by its renewals, which are no Poisson process', () => {
    // The truth is 1/2, which is above 1 − e^(−m). The mean number m of losses is known to 2%.
    const [least, most] = [0.98, 1.02].map(factor => factor * Math.expm1(0.5))
    const found = solvedLoss(disks(1, 'mtbf: 0s..2y, mttr: 1s, effect: erase', 'shards: 1, replicas: 1'))
    expectEnds(found, [(least * -Math.expm1(-least - most)) / (least + most), most], 3)
  })
})

describe('the chance of a loss', () => {
  it('is within 0.05% of the exponent of a Poisson process', () => {
    const text = disks(3, '', 'shards: 1, replicas: 3', 'faults: [{ mtbf: 1000000y, for: 1s, erase: disk }]')
    expectEnds(solvedLoss(text), [0.9995e-6, 1.0005e-6], 5)
  })

  it('has a lower end without the time in which nodes are down for other reasons', () => {
    // Two copies with rebuilds of an hour are lost 2 λ² × 1 h times a year. Each ages for at least 0.99 of the time.
    const node = 'mtbf: 1000y, mttr: { constant: 1h }, effect: erase, failures: { reboot: { mtbf: 99h, mttr: 1h } }'
    const usual = 2e-6 / 8760
    expectEnds(solvedLoss(disks(2, node, 'shards: 1, replicas: 2')), [0.9995 * usual * 0.99 ** 2, 1.0005 * usual], 3)
  })

  it.each([
    [22, 399, true],
    [21, 418, false],
  ])('follows a fault every %d hours through its %d times only up to 400', (hours, times, isFollowed) => {
    const fault = `faults: [{ at: 1h, every: ${hours}h, for: 1m, erase: disk, probability: 0.1% }]`
    const found = solvedLoss(disks(3, '', 'shards: 1, replicas: 3', fault))
    expectTruth(found, 1 - 0.999 ** times, false)
    expect(found.high).toBeCloseTo(isFollowed ? 1 - 0.999 ** times : 1, 9)
  })

  it.each([6, 7])('has close bounds with %d kinds of nodes', count => {
    // Any ordered pair loses the shard at the rate λᵢ λⱼ × 1 h. Further terms are below 0.01%.
    const rates = range(count).map(i => 1 / (50 + i))
    const truth = (sumOf(rates) ** 2 - sumOf(rates.map(rate => rate ** 2))) / 8760
    const lives = range(count).map(i => `${50 + i}y`)
    expectEnds(solvedLoss(unequal(lives, '1h')), [0.9995 * truth, 1.0005 * truth], 3)
  })

  it('is refused beyond the allowance of work', () =>
    expect(lossOf(modelOf(unequal(['1y', '2y'], '1h')), 0, 100)).toContain('too large'))
})

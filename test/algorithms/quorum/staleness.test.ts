import { describe, expect, it } from 'vitest'
import { raceOf, raceTableOf, staleShareOf } from '../../../src/algorithms/quorum/staleness/index.js'
import { certainly, type Discrete, discreteOf } from '../../../src/base/distributions/discrete/index.js'
import { exponential } from '../../../src/base/distributions/index.js'

const [AT_ONCE, NEVER] = [certainly(0), certainly(Infinity)]

/** Bailis et al., "Probabilistically Bounded Staleness", VLDB 2012. */
describe('the figures of Bailis et al.', () => {
  it('has their closed form for quorums that never grow', () => {
    const races = [0, 1, 2].map(written => {
      const replicas = [0, 1, 2].map(m => {
        const write = m === written ? AT_ONCE : NEVER
        return { write, confirmed: write, read: m === 0 ? AT_ONCE : null }
      })
      return [raceOf(replicas, 1, AT_ONCE), 1 / 3] as const
    })
    const missesOne = staleShareOf(raceTableOf(races, null, false), 1)
    expect(1 - missesOne ** 2).toBeCloseTo(5 / 9, 12)
    expect(1 - missesOne ** 3).toBeCloseTo(19 / 27, 12)
  })
})

describe('the share of stale reads', () => {
  const lagging = (write: Discrete) =>
    raceOf(
      [
        { write: AT_ONCE, confirmed: AT_ONCE, read: null },
        { write, confirmed: write, read: AT_ONCE },
      ],
      1,
      AT_ONCE,
    )

  it.each([1e-6, 0.1, 1, 10])('follows from an exponential lag, at %s writes in its mean', writes => {
    const table = raceTableOf([[lagging(discreteOf(exponential(1))), 1]], null, true)
    expect(Math.abs((staleShareOf(table, writes) * (1 + writes)) / writes - 1)).toBeLessThan(0.003)
  })

  it.each([0.01, 1, 30])('follows round robin between two members, at %s other requests in the lag', rate => {
    const [own, other] = [lagging(AT_ONCE), lagging(certainly(1))]
    const table = raceTableOf(
      [
        [own, 0.5],
        [other, 0.5],
      ],
      own,
      true,
    )
    // The other member took the write if the number of requests between is even.
    const truth = 0.5 + (1 - Math.exp(-2 * rate)) / (4 * rate)
    expect(Math.abs(staleShareOf(table, 1e-9, 0, { members: 2, rate }) / 1e-9 / truth - 1)).toBeLessThan(0.003)
  })
})

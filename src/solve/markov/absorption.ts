/** The time until a chain first enters one of some states. */
import { sum } from '../../base/numerics/index.js'
import { type Chain, chainFrom, type Move } from './chain.js'
import { longRunShares, MOST_WORK } from './elimination.js'
import { type Absorption, absorptionOf } from './transient.js'

/** The other states that the start leads to, and then one state for all absorbing ones. */
function merged(chain: Chain, isAbsorbing: (state: number) => boolean): Chain {
  const { chain: passing, states } = chainFrom(
    0,
    state => chain[state].to.map((to, m): Move<number> => [to, isAbsorbing(to) ? 0 : chain[state].rates[m]]),
    { keyOf: state => state, most: chain.length },
  )
  const withExit = passing.map(({ to, rates }, i) => {
    const all = chain[states[i]]
    const exit = sum(all.rates.filter((_, m) => isAbsorbing(all.to[m])))
    return { to: [...to, passing.length], rates: [...rates, exit] }
  })
  return [...withExit, { to: [], rates: [] }]
}

/**
 * The mean time from state 0 until absorption; infinite if the chain may never be absorbed. A chain that restarts
 * at each absorption is absorbed once in that time, so no linear system with differences is needed.
 *
 * @throws {AnalysisLimitError} if it takes more than `mostWork` multiplications
 */
export function meanTimeToAbsorption(
  chain: Chain,
  isAbsorbing: (state: number) => boolean,
  mostWork = MOST_WORK,
): number {
  if (isAbsorbing(0)) return 0
  const passing = merged(chain, isAbsorbing).slice(0, -1)
  const restarting = passing.map(({ to, rates }) => ({ to: to.with(-1, 0), rates }))
  return 1 / sum(longRunShares(restarting, mostWork).map((share, i) => share * passing[i].rates.at(-1)!))
}

/**
 * Returns the chances that the chain has been absorbed by a time, from state 0, and that it has not. That function
 * throws an `AnalysisLimitError` if it takes more than `mostWork` multiplications.
 */
export function absorptionOverTime(
  chain: Chain,
  isAbsorbing: (state: number) => boolean,
  mostWork = MOST_WORK,
): (time: number) => Absorption {
  return isAbsorbing(0) ? () => ({ absorbed: 1, survived: 0 }) : absorptionOf(merged(chain, isAbsorbing), mostWork)
}

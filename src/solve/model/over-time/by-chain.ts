/** The first outage of a block, by its Markov chain. */

import { assertThat, exp, log, log1p, sum } from '../../../base/numerics/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import { absorptionOverTime, type Chain, meanTimeToAbsorption } from '../../markov/index.js'
import { chainOfComponents } from '../dependent/component-chain.js'
import type { CompiledTopEvent } from '../structure/top-event.js'
import type { Parts } from './outage-lengths.js'

export interface ChainAnswer {
  /** The logarithm of the reliability. */
  logAt(time: number): number
  readonly mean: number
  /** The times that the chain only approximates, in words. */
  readonly approximated: readonly string[]
  /** The largest chance that an outage is too short to count. */
  readonly tooShort: number
}

/** Null if the chain has more than `most` states, or if chance decides whether a state is down. */
export function byChain(
  model: Parts,
  topEvent: CompiledTopEvent,
  own: readonly number[],
  minLength: number,
  most: number,
): ChainAnswer | null {
  const known = new Map<string, number>()
  const chanceOf = (down: readonly number[]): number => {
    const key = down.join()
    if (!known.has(key)) {
      const probabilities = new Float64Array(model.components.length)
      for (const c of down) probabilities[c] = 1
      known.set(key, topEvent.probability(probabilities))
    }
    return known.get(key)!
  }
  const work = WORK_OF_STATE * most
  try {
    // Where every outage counts, the chain may end at the first state that is down.
    const isFinal = minLength === 0 ? (down: readonly number[]) => chanceOf(down) > 0 : undefined
    const found = chainOfComponents(model, own, { isFinal, most })
    const chances = found.down.map(chanceOf)
    if (chances.some(chance => chance > 0 && chance < 1)) return null

    // An outage that lasts long enough leads to one absorbing state. The reliability is the chance not to have reached it.
    const isDown = chances.map(chance => chance === 1)
    const lasting = chancesToLast(found.chain, isDown, minLength, work)
    if (lasting === null) return null
    const chain = withLongOutages(found.chain, isDown, lasting)
    const isOver = (state: number): boolean => state === isDown.length
    const entries = found.chain.flatMap(({ to }, i) => (isDown[i] ? [] : to.filter(next => isDown[next])))
    return {
      logAt: logarithmOf(chain, isOver, work),
      mean: meanTimeToAbsorption(chain, isOver, work),
      approximated: found.approximated,
      tooShort: entries.reduce((largest, state) => Math.max(largest, 1 - lasting[state]), 0),
    }
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/** The multiplications that each allowed state may cost. */
const WORK_OF_STATE = 50_000

/** By Bernstein's inequality, a Poisson number exceeds its mean m by x with a chance below exp(−x² / (2 m + 2 x / 3)). Here that is below e⁻³⁰. */
const poissonCutoff = (mean: number): number => Math.ceil(mean + 12 * Math.sqrt(mean)) + 20

/** The work for a state in one step of the uniformization, beside that for its transitions. */
const WORK_OF_ROW = 10

/**
 * For each state, the chance that the service stays down for t = `length`; null for too much work. By uniformization with the
 * pace q it is Σ e^(−q t) (q t)ᵏ / k! × Pᵏ 1, where P = I + Q / q holds the moves among the states that are down.
 */
function chancesToLast(chain: Chain, isDown: readonly boolean[], length: number, work: number): Float64Array | null {
  let chances = Float64Array.from(isDown, Number)
  const pace = chain.reduce((most, { rates }, i) => Math.max(most, isDown[i] ? sum(rates) : 0), 0)
  const mean = pace * length
  assertThat(mean >= 0, 'a mean number of steps')
  if (mean === 0) return chances
  const last = poissonCutoff(mean)
  if (last * sum(chain.map(({ to }) => to.length + WORK_OF_ROW)) > work) return null
  const total = new Float64Array(chain.length)
  for (let step = 0, logWeight = -mean; step <= last; logWeight += log(mean / ++step)) {
    const before = chances
    const weight = exp(logWeight)
    for (let i = 0; i < total.length; i++) total[i] += weight * before[i]
    chances = before.map((own, i) =>
      isDown[i]
        ? chain[i].to.reduce((all, next, m) => all + ((before[next] - own) * chain[i].rates[m]) / pace, own)
        : 0,
    )
  }
  return total.map(chance => Math.min(1, Math.max(0, chance)))
}

/** The start of a long outage leads to a further, last state. After that of a short one the chain goes on. */
function withLongOutages(chain: Chain, isDown: readonly boolean[], lasting: Float64Array): Chain {
  const moves = chain.map(({ to, rates }, i) => {
    if (isDown[i]) return { to, rates }
    const long = rates.map((rate, m) => rate * lasting[to[m]])
    return { to: [...to, chain.length], rates: [...rates.map((rate, m) => rate - long[m]), sum(long)] }
  })
  return [...moves, { to: [], rates: [] }]
}

/** So many of its longest stays let a chain forget its start, if its repairs are short. */
const STAYS = 60
const STRAIGHT = 1e-10

/** Once a chain has forgotten its start, the logarithm is a straight line, and costs nothing. */
function logarithmOf(chain: Chain, isOver: (state: number) => boolean, work: number): (time: number) => number {
  const absorptionBy = absorptionOverTime(chain, isOver, work)
  const at = (time: number): number => {
    const { absorbed, survived } = absorptionBy(time)
    return absorbed < 0.5 ? log1p(-absorbed) : log(survived)
  }
  const rates = chain.slice(1).map(moves => sum(moves.rates))
  const start =
    STAYS /
    rates.reduce(
      (least, rate) => (rate > 0 ? Math.min(least, rate) : least),
      sum(chain[0].rates) + Math.max(0, ...rates),
    )
  if (start === Infinity) return () => 0
  const [first, second, third] = [1, 2, 3].map(times => at(times * start))
  if (third === -Infinity) return time => (time >= 3 * start ? third : at(time))
  if (Math.abs(third - second - (second - first)) > STRAIGHT * (second - third)) return at
  return time => (time < start ? at(time) : first + ((third - first) * (time - start)) / (2 * start))
}

/** Equal nodes whose rebuilds wait for a crew, and the Markov chain of their number. */
import { type Distribution, mean } from '../../../base/distributions/index.js'
import { expm1, pow, sum, tailsOf } from '../../../base/numerics/index.js'
import type { Move } from '../../markov/index.js'
import { addTo, amongRest, binomialCounts, type Counts, NEGLIGIBLE, poisson, trimmed } from '../shocks/counts.js'
import type { Layer, Spend, Trigger } from './layers.js'
import { longestOf, valuesOf } from './times.js'

/** Returns the transitions from each number of erased units; null unless that number is a Markov chain. */
export function movesOf(triggers: readonly Trigger[], units: number): ((erased: number) => Move<number>[]) | null {
  const [{ rebuild, erasure: first }] = triggers
  const isMarkov = triggers.every(({ erasure: { onset, steps, crew, atWorst, shock, agesAlways } }) => {
    const isPoisson = 'life' in onset && onset.life.kind === 'exponential'
    const isAlike =
      atWorst === undefined && steps.length === 1 && steps[0].kind === 'exponential' && steps[0].mean === mean(rebuild)
    // A node with two erasures needs two rebuilds.
    return isPoisson && isAlike && crew === first.crew && (shock !== undefined || !agesAlways || triggers.length === 1)
  })
  if (!isMarkov) return null
  const kernels = triggers.map(({ struck }) => amongRest(struck, units))
  return erased => [
    ...triggers.flatMap(({ peak }, t) =>
      kernels[t](erased).map((p, more): Move<number> => [erased + more, more && peak * p]),
    ),
    [erased - 1, Math.min(erased, first.crew?.count ?? Infinity) / mean(rebuild)],
  ]
}

/** Beyond this share of its time, the queue of a crew is taken never to empty. */
const BUSY = 0.999

/** The erasures of one crew as one layer; null without a formula. */
export function queueOf(triggers: readonly Trigger[], units: number, fatal: number, spend: Spend): Layer | null {
  const [{ rebuild, erasure, peak }] = triggers
  const people = erasure.crew!.count
  const jobs = sum(triggers.map(one => one.peak * sum(one.struck.map((p, k) => p * k))))
  const idle = 1 - Math.min(BUSY, (jobs * mean(rebuild)) / people)
  const lasting = (count: number): number => longestOf(rebuild, count) + (count * mean(rebuild)) / people / idle
  const moves = movesOf(triggers, units)
  if (moves !== null)
    return { triggers, lasting, countsAt: fromEmpty(moves, 1.125 * (jobs + people / mean(rebuild)), spend) }
  const isPoisson = 'life' in erasure.onset && erasure.onset.life.kind === 'exponential'
  if (triggers.length > 1 || erasure.shock !== undefined || !isPoisson || mean(rebuild) === Infinity) return null
  const counts = oneAtATime(erasure.atWorst ?? erasure.steps, peak / units, units, spend)
  // One person with the longest work gives only an upper bound.
  if (people > 1 || erasure.atWorst !== undefined)
    return { triggers, lasting, settling: Infinity, countsAt: () => counts }
  // Losses come during long rebuilds.
  const moment = (order: number): number =>
    sum(valuesOf(rebuild).map(({ at, weight }) => weight * pow(at / mean(rebuild), order)))
  const settling = (fatal * mean(rebuild) * moment(fatal)) / moment(fatal - 1) / idle
  return { triggers, lasting, settling, countsAt: () => counts }
}

const SETTLED = 1e-9

/** Uniformization from no erased unit, at `pace` steps a microsecond. */
function fromEmpty(moves: (erased: number) => Move<number>[], pace: number, spend: Spend): Layer['countsAt'] {
  const rows: Move<number>[][] = []
  const history: Counts[] = [[1]]
  let isSettled = false
  const takeStep = (): void => {
    const before = history[history.length - 1]
    const next = [...before]
    for (const [k, chance] of before.entries()) {
      rows[k] ??= moves(k).filter(([, rate]) => rate > 0)
      spend(10 * rows[k].length)
      for (const [to, rate] of rows[k]) {
        while (next.length <= to) next.push(0)
        next[to] += (chance * rate) / pace
        next[k] -= (chance * rate) / pace
      }
    }
    const after = trimmed(next)
    isSettled = after.every((p, k) => Math.abs(p - (before[k] ?? 0)) <= SETTLED * p + NEGLIGIBLE)
    history.push(after)
  }
  return time => {
    const steps = pace * time
    while (!isSettled && history.length < steps + 15 * Math.sqrt(steps) + 100) takeStep()
    if (isSettled && steps > 2 * history.length + 200) return history[history.length - 1]
    spend((steps + 100) * history[history.length - 1].length)
    const at = (step: number): Counts => history[Math.min(step, history.length - 1)]
    return trimmed(poisson(steps).reduce<number[]>((all, weight, step) => addTo(all, at(step), weight), []))
  }
}

/**
 * The long run of one person with any distribution of work. The numbers that rebuilds leave behind are a Markov chain,
 * and each number is left upwards as often as it is reached from above.
 */
function oneAtATime(steps: readonly Distribution[], rate: number, units: number, spend: Spend): Counts {
  const lengths = steps.map(valuesOf)
  const during = (before: Counts, values: (typeof lengths)[number]): Counts => {
    const after: number[] = []
    for (const [k, chance] of before.entries()) {
      for (const { at, weight } of chance > NEGLIGIBLE ? values : []) {
        addTo(after, binomialCounts(units - k, -expm1(-rate * at)), chance * weight, k)
        spend(10 * after.length)
      }
    }
    return after
  }
  const left = [1]
  const passing: number[] = []
  const afterWork = (erased: number): Counts => lengths.reduce(during, addTo([], [1], 1, erased))
  for (let k = 1, reached = afterWork(1); k < units && left[k - 1] > NEGLIGIBLE * left[0]; k++) {
    addTo(passing, tailsOf(reached), left[k - 1])
    reached = afterWork(k)
    left.push(Math.min(1e250, (passing[k + 1] ?? 0) / Math.max(1e-250, reached[k] ?? 0)))
  }
  const cycle = sum(steps.map(mean)) * sum(left) + left[0] / (units * rate)
  const shares = left.map((weight, k) => weight / (cycle * (units - k) * rate))
  return left.length < units ? shares : [...shares, Math.max(0, 1 - sum(shares))]
}

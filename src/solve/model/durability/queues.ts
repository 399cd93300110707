/** Equal nodes whose rebuilds wait for a crew, and the Markov chain of their number. */

import { type Distribution, mean } from '../../../base/distributions/index.js'
import { assertThat, expm1, pow, sum, tailsOf } from '../../../base/numerics/index.js'
import type { Move } from '../../markov/index.js'
import { addTo, amongRest, binomialCounts, type Counts, NEGLIGIBLE, poisson, trimmed } from '../shocks/counts.js'
import type { Layer, Spend, Trigger } from './layers.js'
import { longestOf, valuesOf } from './times.js'
import { WORK } from './work.js'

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

/** Uniformization needs a pace above every rate out of a state. The margin gives each state a step to itself, so the chain settles and does not oscillate. */
const PACE_MARGIN = 1.125

/** The erasures of one crew as one layer; null without a formula. */
export function queueOf(triggers: readonly Trigger[], units: number, fatal: number, spend: Spend): Layer | null {
  const [{ rebuild, erasure, peak }] = triggers
  const people = erasure.crew!.count
  const jobs = sum(triggers.map(one => one.peak * sum(one.struck.map((p, k) => p * k))))
  const idle = 1 - Math.min(BUSY, (jobs * mean(rebuild)) / people)
  const lasting = (count: number): number => longestOf(rebuild, count) + (count * mean(rebuild)) / people / idle

  // With exponential times the number of erased units is a Markov chain, which gives its course in time.
  const moves = movesOf(triggers, units)
  if (moves !== null)
    return { triggers, lasting, countsAt: fromEmpty(moves, PACE_MARGIN * (jobs + people / mean(rebuild)), spend) }

  // With any other work, only the long run is known.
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

/** The chain counts as stationary once no chance changes by more than this share in a step. */
const SETTLED = 1e-9

/** By Bernstein's inequality, a Poisson number exceeds its mean m by x with a chance below exp(−x² / (2 m + 2 x / 3)). Here that is below e⁻¹¹². */
const poissonCutoff = (mean: number): number => mean + 15 * Math.sqrt(mean) + 100

/** A Poisson number with the mean m is at most n with a chance below exp(−(m − n)² / 2 m). Here that is below e⁻¹⁰⁰. */
const isSurelyAbove = (mean: number, count: number): boolean => mean > 2 * count + 200

/** The weights that `poisson` lists beyond the mean, roughly. */
const TAIL_OF_POISSON = 100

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
      spend(WORK.step * rows[k].length)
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

  // The number of steps until a time is a Poisson number, so the counts are the mixture of the history by its weights.
  return time => {
    assertThat(time >= 0, 'a time that is not before the start')
    const steps = pace * time
    while (!isSettled && history.length < poissonCutoff(steps)) takeStep()
    if (isSettled && isSurelyAbove(steps, history.length)) return history[history.length - 1]
    spend((steps + TAIL_OF_POISSON) * history[history.length - 1].length)
    const at = (step: number): Counts => history[Math.min(step, history.length - 1)]
    return trimmed(poisson(steps).reduce<number[]>((all, weight, step) => addTo(all, at(step), weight), []))
  }
}

/** The weights of the counts are not normalised. These limits keep them, and their sum, finite. */
const LEAST_DIVISOR = 1e-250
const MOST_WEIGHT = 1e250

/**
 * The long run of one person with any distribution of work: the machine repair problem, or M/G/1 queue with a finite source. The
 * numbers of erased units that rebuilds leave behind are its embedded Markov chain, with the weights π. That chain moves down by
 * at most one. So it crosses from k to k − 1 as often as it crosses upwards from below k:
 *
 *     π(k) P(no erasure during a rebuild from k) = Σ π(j) P(the rebuild from j ends with more than k), over j < k
 *
 * A rebuild from 0 begins with one erased unit, as that from 1 does.
 *
 * @param rate of the erasures of one unit
 */
function oneAtATime(steps: readonly Distribution[], rate: number, units: number, spend: Spend): Counts {
  assertThat(units >= 1 && rate >= 0, 'a queue of at least one unit, whose erasures have a rate')
  const lengths = steps.map(valuesOf)
  // During a time t, each intact unit is erased with the chance 1 − e^(−rate t).
  const afterStep = (before: Counts, values: (typeof lengths)[number]): Counts => {
    const after: number[] = []
    for (const [k, chance] of before.entries()) {
      for (const { at, weight } of chance > NEGLIGIBLE ? values : []) {
        addTo(after, binomialCounts(units - k, -expm1(-rate * at)), chance * weight, k)
        spend(WORK.step * after.length)
      }
    }
    return after
  }
  const afterRebuild = (erased: number): Counts => lengths.reduce(afterStep, addTo([], [1], 1, erased))

  // The balance equation gives each weight from those below it.
  const weights = [1]
  const upwardFlow: number[] = []
  let endCounts = afterRebuild(1)
  for (let k = 1; k < units && weights[k - 1] > NEGLIGIBLE * weights[0]; k++) {
    addTo(upwardFlow, tailsOf(endCounts), weights[k - 1])
    endCounts = afterRebuild(k)
    weights.push(Math.min(MOST_WEIGHT, (upwardFlow[k + 1] ?? 0) / Math.max(LEAST_DIVISOR, endCounts[k] ?? 0)))
  }

  // Rebuilds leave k behind as often as erasures meet k, which they do at the rate (units − k) × rate for its share of the time.
  const totalTime = sum(steps.map(mean)) * sum(weights) + weights[0] / (units * rate)
  const shares = weights.map((weight, k) => weight / (totalTime * (units - k) * rate))
  return weights.length < units ? shares : [...shares, Math.max(0, 1 - sum(shares))]
}

import { exp, gammaQ, log, logGamma, sum } from '../numerics/index.js'
import { firstRank, quantileRanks } from './clusters.js'
import { type Interval, requireLevel } from './interval.js'
import { type QuantileTable, rankOf } from './quantile.js'
import { logInterval, spreadOf } from './ratio.js'

/** Equal lengths in a trial, of outages or of times up. */
export interface Lengths {
  readonly length: number
  readonly count: number
  /** False if the end of the trial cut them off, so that the true lengths are longer. */
  readonly ended: boolean
}

/** The distribution of lengths of which some are censored, estimated after Kaplan & Meier (1958). */
export interface Survival {
  /** Number of all lengths, with the censored ones. */
  readonly count: number
  /** Lengths at which some ended, ascending; and the share of all lengths that ended by then. */
  readonly times: readonly number[]
  readonly over: readonly number[]
  /** For each of `times`, the number of lengths that reached it, and the number that ended there. */
  readonly atRisk: readonly number[]
  readonly ended: readonly number[]
}

/** Lengths of independent parts that would take too much memory at once. */
interface PooledLengths {
  /** Those of all parts, with equal ones together. */
  readonly all: readonly Lengths[]
  readonly parts: readonly (() => readonly Lengths[])[]
}

type Sample = readonly (readonly Lengths[])[] | PooledLengths

const allOf = (sample: Sample): readonly (readonly Lengths[])[] => ('all' in sample ? [sample.all] : sample)
const partsOf = (sample: Sample): readonly (readonly Lengths[] | (() => readonly Lengths[]))[] =>
  'all' in sample ? sample.parts : sample

/** Null if no length ended. */
export function survivalOf(trials: readonly (readonly Lengths[])[]): Survival | null {
  const { single, others } = inOrder(trials)
  const count = single.length + sum(others.map(one => one.count))
  const times: number[] = []
  const over: number[] = []
  const atRisk: number[] = []
  const ended: number[] = []
  let left = count
  let alive = 1
  for (let s = 0, o = 0; s < single.length || o < others.length;) {
    const length = Math.min(s < single.length ? single[s] : Infinity, o < others.length ? others[o].length : Infinity)
    let here = 0
    for (; s < single.length && single[s] === length; s++) here++
    let gone = here
    for (; o < others.length && others[o].length === length; o++) {
      gone += others[o].count
      if (others[o].ended) here += others[o].count
    }
    if (here > 0) {
      // Exactly 0 if none is left, because a product would leave a rounding error.
      alive = here === left ? 0 : alive * (1 - here / left)
      times.push(length)
      over.push(1 - alive)
      atRisk.push(left)
      ended.push(here)
    }
    left -= gone
  }
  return times.length === 0 ? null : { count, times, over, atRisk, ended }
}

/** Nearly all lengths are single ones that ended. A typed array sorts them without a call for each comparison. */
function inOrder(trials: readonly (readonly Lengths[])[]): { single: Float64Array; others: Lengths[] } {
  const single: number[] = []
  const others: Lengths[] = []
  for (const lengths of trials) {
    for (const one of lengths) {
      if (one.ended && one.count === 1) single.push(one.length)
      else others.push(one)
    }
  }
  return { single: new Float64Array(single).sort(), others: others.sort((a, b) => a.length - b.length) }
}

/**
 * The contribution of each trial to the error of an estimate. The effect of an end at each of `times` on the estimate
 * is known. A length counts with the effect of its own end, minus the effects expected until then (the sum of
 * Greenwood's formula, length by length).
 *
 * @param effects the effect of all lengths ending at each of `times`, in the order of these
 */
function influencesOf(trials: Sample, { times, atRisk, ended }: Survival, effects: readonly number[]): number[] {
  const expected: number[] = []
  let all = 0
  for (const [i, effect] of effects.entries()) {
    all += (effect * ended[i]) / atRisk[i] / atRisk[i]
    expected.push(all)
  }
  const influence = ({ length, ended: over }: Lengths): number => {
    const last = lastUpTo(times, length)
    if (last < 0) return 0
    return (over ? effects[last] / atRisk[last] : 0) - expected[last]
  }
  return partsOf(trials).map(part =>
    sum((typeof part === 'function' ? part() : part).map(one => one.count * influence(one))),
  )
}

/** The p-quantile of lengths, with its interval; null if too few ended for an upper bound. */
export function lengthQuantile(trials: Sample, p: number, level = 0.95): Interval | null {
  requireLevel(level)
  const survival = survivalOf(allOf(trials))
  const value = survival === null ? null : timeOfRank(survival, rankOf(p, survival.count))
  if (survival === null || value === null) return null
  const { times, over } = survival
  // An end up to `value` raises the share that ended by then, in proportion to the lengths that survive it.
  const effects = times.map(time => (time <= value ? 1 - over[lastUpTo(times, value)] : 0))
  const { low, high } = quantileRanks(p, survival.count, influencesOf(trials, survival, effects), level)
  const end = timeOfRank(survival, high)
  if (end === null) return null
  const start = low < 1 ? 0 : (timeOfRank(survival, low) ?? 0)
  const method = `ranks ${low} and ${high} of ${survival.count} in ${partsOf(trials).length} independent parts`
  return { value, low: start, high: end, level, method }
}

/**
 * The summary of lengths of which some are censored. A quantile that cannot be estimated is the longest observed
 * length. Null if no length ended.
 *
 * @param mean computed separately, because the full length of the longest is unknown
 */
export function lengthTable(trials: readonly (readonly Lengths[])[], mean: number): QuantileTable | null {
  const survival = survivalOf(trials)
  if (survival === null) return null
  const { count, times } = survival
  const max = trials.reduce((most, all) => all.reduce((longest, one) => Math.max(longest, one.length), most), 0)
  const at = (p: number): number => timeOfRank(survival, rankOf(p, count)) ?? max
  return { count, mean, min: times[0], p50: at(0.5), p90: at(0.9), p99: at(0.99), max }
}

/** The length that `rank` of all lengths do not exceed; null if too many were censored before it. */
function timeOfRank({ count, times, over }: Survival, rank: number): number | null {
  const place = firstRank(times.length, i => over[i - 1] * count >= rank - DUST) - 1
  return place < times.length ? times[place] : null
}

/** Shares are products. Their rounding errors must not change a rank. */
const DUST = 1e-6

/** The last index with a time up to this one, or -1. */
function lastUpTo(times: readonly number[], time: number): number {
  return firstRank(times.length, i => times[i - 1] > time) - 2
}

/**
 * The mean length, with an interval that takes censored lengths into account. The distribution beyond the longest
 * observed length is extrapolated by a Weibull distribution through the estimate there and at its middle. The interval allows
 * for half and for twice that part. Null if more than a quarter of the lengths exceed all observed ends.
 */
export function lengthMean(trials: Sample, level = 0.95): Interval | null {
  requireLevel(level)
  const survival = survivalOf(allOf(trials))
  if (survival === null || partsOf(trials).length < 2) return null
  const end = allOf(trials).reduce((most, all) => all.reduce((longest, one) => Math.max(longest, one.length), most), 0)
  // If all lengths are zero, an interval on the logarithm is not possible.
  if (end === 0) return null
  const left = 1 - survival.over[survival.over.length - 1]
  if (left > MOST_LEFT) return null
  const method = `survival of ${survival.count} lengths in ${partsOf(trials).length} independent parts`
  const tail = left === 0 ? 0 : tailOf(survival, end, left)
  const [low, likely, high] = [tail / 2, tail, tail * 2].map(beyond => {
    const rest = areas(survival, end, beyond)
    // An end at a time removes the part of the area that was expected after it.
    const effects = rest.slice(1).map(area => -area / rest[0])
    return logInterval(rest[0], spreadOf(influencesOf(trials, survival, effects)), level, method)
  })
  return { ...likely, low: low.low, high: high.high }
}

const MOST_LEFT = 0.25

/** Mean time beyond `end`, over all lengths. */
function tailOf({ times, over }: Survival, end: number, left: number): number {
  const hazard = -log(left)
  const middle = Math.floor((times.length - 1) / 2)
  const slope = log(hazard / -log(1 - over[middle])) / log(end / times[middle])
  // With few lengths the two points may be the same.
  const shape = slope > 0 && slope < 1e9 ? Math.min(Math.max(slope, 0.3), 20) : 1
  const scale = end * exp(logGamma(1 / shape) - log(hazard) / shape)
  return (scale / shape) * gammaQ(1 / shape, hazard)
}

/** The area below the share that has not ended, from 0 and from each of `times`. The first area is the mean. */
function areas({ times, over }: Survival, end: number, tail: number): number[] {
  const beyond = new Array<number>(times.length + 1)
  beyond[times.length] = tail + (1 - over[times.length - 1]) * (end - times[times.length - 1])
  for (let i = times.length - 1; i >= 0; i--) {
    const from = i === 0 ? 0 : times[i - 1]
    beyond[i] = beyond[i + 1] + (i === 0 ? 1 : 1 - over[i - 1]) * (times[i] - from)
  }
  return beyond
}

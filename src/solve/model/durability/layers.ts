/**
 * How many of some equal units an erasure keeps erased, over time. A unit counts as erased while any erasure that
 * struck it lasts, so the figures are at least the true ones: a part that is down does not fail again.
 */

import { type Distribution, equilibriumCdf, mean, survival } from '../../../base/distributions/index.js'
import { expm1, sum } from '../../../base/numerics/index.js'
import { addTo, amongRest, binomialCounts, type Counts, NEGLIGIBLE, trimmed, victimsLeft } from '../shocks/counts.js'
import { countShocksToAdd, unionOf } from '../shocks/victims-down.js'
import type { Erasure } from './erasures.js'
import { lengthsOf, longestOf, pointsUntil, renewalsOf, totalOfSteps, valuesOf } from './times.js'
import { WORK } from './work.js'

/** The events of an erasure. */
export interface Trigger {
  readonly erasure: Erasure
  readonly rebuild: Distribution
  /** The number of units that one event strikes, at random. */
  readonly struck: Counts
  /** Events per microsecond; 0 for those at given times. */
  rateAt(time: number): number
  /** The highest mean of that over a rebuild. */
  readonly peak: number
}

export interface Layer {
  readonly triggers: readonly Trigger[]
  /** @param isAfter whether events that are due at this very time have happened */
  countsAt(time: number, isAfter: boolean): Counts
  /** At least the mean time until so many erased units are all rebuilt. */
  lasting(count: number): number
  /** Present if the counts are those of the long run, which a new system reaches after this time, if ever. */
  readonly settling?: number
}

/** Takes an amount of work, in multiplications. @throws {AnalysisLimitError} if there is too much */
export type Spend = (work: number) => void

/** The number of units in either of two independent random sets. */
export function eitherOf(a: Counts, b: Counts, units: number, spend: Spend): Counts {
  if (a.length === 1 || b.length === 1) return a.length === 1 ? b : a
  spend(WORK.pair * a.length * b.length)
  const fresh = amongRest(b, units)
  return trimmed(a.reduce<number[]>((all, p, k) => (p > NEGLIGIBLE ? addTo(all, fresh(k), p, k) : all), []))
}

/** The highest rate of erasures is looked for at these times. */
const PARTS_OF_YEAR = [0, 0.25, 0.5, 0.75, 1]
/** The rate is the derivative of the renewal function, by a central difference with this step. */
const RELATIVE_STEP = 1e-4

/** Without `hits` each unit has its own erasure. A shock chooses among all. */
export function layerOf(erasure: Erasure, units: number, year: number, spend: Spend): Layer {
  const { onset, shock, steps } = erasure
  const rebuild = totalOfSteps(steps)
  const struck = shock === undefined ? [0, 1] : amongUnits(erasure, units, 1)
  const lasting = (count: number): number => longestOf(rebuild, count)
  const layer = (rateAt: Trigger['rateAt'], peak: number, countsAt: Layer['countsAt']): Layer => ({
    triggers: [{ erasure, rebuild, struck, rateAt, peak }],
    countsAt,
    lasting,
  })
  if ('times' in onset) {
    const ofOne = (age: number): Counts => {
      const left = age === 0 ? 1 : survival(rebuild, age)
      if (left < NEGLIGIBLE) return [1]
      const down = shock === undefined ? [1 - left, left] : amongUnits(erasure, units, left)
      return addTo([1 - onset.probability], down, onset.probability)
    }
    const countsAt = (time: number, isAfter: boolean): Counts =>
      onset.times
        .filter(at => at < time || (isAfter && at === time))
        .reduce<Counts>((all, at) => eitherOf(all, ofOne(time - at), units, spend), [1])
    return layer(() => 0, 0, countsAt)
  }
  const { life } = onset
  if (shock !== undefined) {
    const rate = 1 / mean(life)
    return layer(() => rate, rate, ofShocks(erasure, rebuild, units, spend))
  }
  const renewals = renewalsOf(life, year)
  const isPlain = life.kind === 'exponential' && mean(rebuild) < Infinity
  const lengths = isPlain ? [] : valuesOf(rebuild)
  const openAt = (time: number): number =>
    isPlain
      ? (mean(rebuild) * equilibriumCdf(rebuild, time)) / life.mean
      : sum(lengths.map(({ at, weight }) => weight * (renewals(time) - renewals(time - at))))
  const over = (from: number, to: number): number => (units * (renewals(to) - renewals(from))) / (to - from)
  const span = Math.min(year, Math.max(1, mean(rebuild)))
  const peak = Math.max(...PARTS_OF_YEAR.map(at => over(at * (year - span), at * (year - span) + span)))
  return layer(
    time =>
      life.kind === 'exponential' ? units / life.mean : over(time * (1 - RELATIVE_STEP), time * (1 + RELATIVE_STEP)),
    peak,
    time => {
      spend(WORK.renewal * lengths.length)
      // An up time that is not exponential gives no Poisson process, whose points may coincide.
      return binomialCounts(units, life.kind === 'exponential' ? -expm1(-openAt(time)) : Math.min(1, openAt(time)))
    },
  )
}

/** The victims of one shock among the units that are still erased, if each is with probability `left`. */
function amongUnits({ shock }: Erasure, units: number, left: number): Counts {
  const { hits, named } = shock!
  if (hits.kind === 'each' || named === units) return victimsLeft(hits, units, left)
  const all = victimsLeft(hits, named, left)
  // Hypergeometric: the victims are placed one by one.
  let found: number[] = []
  let ofCount: number[] = [1]
  for (const [count, p] of all.entries()) {
    found = addTo(found, ofCount, p)
    const inside = ofCount.map((chance, k) => (chance * (units - k)) / (named - count))
    const outside = ofCount.map((chance, k) => (chance * Math.max(0, named - units - count + k)) / (named - count))
    if (count < named) ofCount = trimmed(addTo(outside, inside, 1, 1))
  }
  return trimmed(found)
}

/** The shocks of a Poisson process that have victims left are a Poisson number. Their mean grows with the time. */
function ofShocks(erasure: Erasure, rebuild: Distribution, units: number, spend: Spend): Layer['countsAt'] {
  const rate = 'life' in erasure.onset ? 1 / mean(erasure.onset.life) : 0
  const edges = lengthsOf(rebuild)
  const last = Math.max(...edges)
  let known = { age: 0, alone: [0], counts: [1] as Counts }
  return time => {
    const age = Math.min(time, last)
    if (age === known.age) return known.counts

    // The mean numbers of shocks with each count of victims left. They are integrated on from the last age that was asked.
    const from = age > known.age ? known : { age: 0, alone: [0] }
    const alone = [...from.alone]
    const later = edges.map(edge => edge - from.age)
    for (const { at, weight } of pointsUntil(age - from.age, later)) {
      addTo(alone, amongUnits(erasure, units, survival(rebuild, from.age + at)), rate * weight)
      spend(WORK.step * alone.length)
    }

    // Their union costs about one convolution for each shock.
    const shocks = countShocksToAdd(sum(alone.slice(1)))
    spend(shocks * Math.min(units, (shocks * alone.length) / 3) * alone.length)
    known = { age, alone, counts: unionOf(alone, units) }
    return known.counts
  }
}

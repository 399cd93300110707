/**
 * Decides how often to simulate each stratum. Work is counted in events, so that every machine decides alike. A round
 * takes the first of these stages that still asks for draws.
 *
 * 1. The necessary draws, whatever they cost. After them, the strata without a draw are negligible, each large error rests on
 *    three draws where those are affordable, and months have their share of each change.
 * 2. The usual budget. After it, each workload has the tolerance of its goal, or the budget is spent.
 * 3. Further draws. After them, no target is open because of the sample, or the sample has `precision`, or its limit is reached.
 */
import { sum } from '../../../base/numerics/index.js'
import { halfWidth } from '../../../base/statistics/index.js'
import { hasRandomFaults } from '../estimates/random-faults.js'
import { type AnyStratum, boundUnseen, simulatedStrata } from './errors.js'
import { firstToSimulate, leastDraws } from './first-draws.js'
import { findGoals, findLatencyGoals, type Goal, LEVEL } from './goals.js'
import { countedWorkloads } from './slas/sampled-counts.js'
import type { Strata } from './strata.js'
import { StateStratum } from './stratum.js'

/** The events of a sample, as multiples of `requests`. By default they take about a second, and about ten while a target is open. */
const BUDGET = { usual: 1.5, most: 12 }
/** The share of the usual budget that repeats changes whatever they have shown. Some harm only now and then. */
const SHARE_OF_PILOTS = 1 / 4
/** Eight draws meet what a third of the occurrences do with a chance of 96%. */
const MOST_PILOTS = 8
/**
 * Student's t is 12.7 with two draws and 4.3 with three. So a stratum whose error is this share of the failures gets
 * three, if they fit into the usual budget.
 */
const LARGE = { share: 0.1, draws: 3 }
/**
 * Costly draws may use up the usual budget. This share of it is then still there for cheap strata, which are those that can
 * have so many draws within it.
 */
const RESERVE = { share: 1 / 3, draws: 8 }
/** A mean needs few draws of a change, but months and minutes depend on how single changes differ. They get at least these events. */
const FOR_MONTHS = { draws: 512, events: 1_000_000 }
/** Each draw keeps its histograms, so this limits the memory of a stratum. */
const MOST_DRAWS = 1024

/** Strata, each with the number of draws that it should have. */
type Wishes = readonly (readonly [AnyStratum, number])[]

/** The new number of draws for each stratum that needs more, after `spent` events. Empty when the sample is complete. */
export function allocate(strata: Strata, spent: number): Map<AnyStratum, number> {
  const usual = Math.max(BUDGET.usual * strata.size, countedWorkloads(strata.plan).length > 0 ? FOR_MONTHS.events : 0)
  const ofFailures = findGoals(strata, spent < usual)
  const goals = [...ofFailures, ...findLatencyGoals(strata)]
  const necessary = additions(strata, [
    ...firstToSimulate(strata, ofFailures, spent / usual).map(one => [one, leastDraws(strata, one)] as const),
    ...goals.flatMap(goal => drawsForLargeErrors(goal, usual)),
    ...drawsForMonths(strata, usual),
  ])
  if (necessary.size > 0) return necessary
  if (spent >= usual) return furtherDraws(strata, goals, usual)
  return withinBudget(additions(strata, [...pilots(strata, usual), ...goals.flatMap(drawsFor)]), usual - spent)
}

/** For a rough sample: only the first draws of the strata that may matter. */
export function allocateFirst(strata: Strata, spent: number): Map<AnyStratum, number> {
  const first = firstToSimulate(strata, findGoals(strata, false), spent / (BUDGET.usual * strata.size))
  return additions(
    strata,
    first.map(one => [one, leastDraws(strata, one)]),
  )
}

/** Only repetitions count against the limit. At a high rate, the first draws alone may exceed it. */
function furtherDraws(strata: Strata, goals: readonly Goal[], usual: number): Map<AnyStratum, number> {
  const repetitions = (some: readonly AnyStratum[]): number =>
    sum(some.map(one => one.cost * (one.draws.length - leastDraws(strata, one))))
  const left = BUDGET.most * strata.size - repetitions(simulatedStrata(strata))
  const open = goals.filter(({ isOpen }) => isOpen)
  if (left > 0 && open.length > 0) return withinBudget(additions(strata, open.flatMap(drawsFor)), left)
  const isCheap = ({ cost }: AnyStratum): boolean => cost * RESERVE.draws <= RESERVE.share * usual
  const wishes = goals.flatMap(drawsFor).filter(([one]) => isCheap(one))
  return withinBudget(
    additions(strata, wishes),
    RESERVE.share * usual - repetitions(simulatedStrata(strata).filter(isCheap)),
  )
}

/** The highest wish for each stratum, where that is more than it has. */
export function additions(strata: Strata, wishes: Wishes): Map<AnyStratum, number> {
  const counts = new Map<AnyStratum, number>()
  for (const [stratum, wish] of wishes) {
    const n = Math.min(Math.ceil(wish), mostDraws(strata, stratum))
    if (n > (counts.get(stratum) ?? stratum.draws.length)) counts.set(stratum, n)
  }
  return counts
}

/** More draws than occurrences tell nothing new about random faults. */
const mostDraws = ({ plan }: Strata, stratum: AnyStratum): number =>
  stratum instanceof StateStratum || !hasRandomFaults(plan)
    ? MOST_DRAWS
    : Math.min(MOST_DRAWS, Math.max(MOST_PILOTS, stratum.places.length))

const drawsForLargeErrors = ({ error: { parts, failed } }: Goal, usual: number): Wishes =>
  parts
    .filter(
      ({ stratum, variance }) => Math.sqrt(variance) > LARGE.share * failed && LARGE.draws * stratum.cost <= usual,
    )
    .map(({ stratum }) => [stratum, LARGE.draws])

const drawnChanges = ({ changes }: Strata): AnyStratum[] => [...changes.values()].filter(one => one.draws.length > 0)

/** The same share of each kind of change, as far as half of the usual budget reaches. */
function drawsForMonths(strata: Strata, usual: number): Wishes {
  if (countedWorkloads(strata.plan).length === 0) return []
  const changes = drawnChanges(strata)
  const affordable = usual / 2 / sum(changes.map(one => one.count * one.cost))
  const share = Math.min(1, affordable, FOR_MONTHS.draws / sum(changes.map(one => one.count)))
  return changes.map(one => [one, Math.floor(share * one.count)])
}

/** Repetitions that do not depend on the failures so far. Those that do would keep results that are low by chance. */
function pilots(strata: Strata, usual: number): Wishes {
  const changes = drawnChanges(strata)
  const requests = sum(changes.map(one => one.requests))
  return changes.map(one => {
    const affordable = Math.floor(((one.requests / requests) * SHARE_OF_PILOTS * usual) / one.cost)
    const isNegligible = one.requests < requests / 100
    return [one, Math.min(MOST_PILOTS, (isNegligible ? 1 : 2) + affordable)]
  })
}

/**
 * A stratum whose draws cost c events and have the standard deviation σ adds σ² / n to the variance with n of them. The
 * cheapest way to bring the sum down to V is n = (σ / √c) Σ (σ √c) / V (Neyman allocation with unequal costs; Cochran,
 * Sampling Techniques, 1977, section 5.5). The bounds of what was missed fall as 1 / n.
 */
export function drawsFor({ error, tolerance, ofUnseen }: Pick<Goal, 'error' | 'tolerance' | 'ofUnseen'>): Wishes {
  const { parts } = error
  const deviations = parts.map(({ stratum, variance }) => Math.sqrt(variance * stratum.draws.length))
  const factor = error.variance > 0 ? halfWidth(error, LEVEL) / Math.sqrt(error.variance) : 1
  const target = (tolerance / factor) * (tolerance / factor)
  const scale =
    error.variance > target ? sum(parts.map((one, i) => deviations[i] * Math.sqrt(one.stratum.cost))) / target : 0
  return parts.map((one, i) => {
    const { draws, cost } = one.stratum
    const forUnseen = (draws.length * boundUnseen([{ ...one, bounded: 0 }], LEVEL)) / ofUnseen || 0
    // A few draws say little about σ, so a number at most doubles.
    return [one.stratum, Math.min(2 * draws.length, Math.max((deviations[i] / Math.sqrt(cost)) * scale, forUnseen))]
  })
}

/** Shortens all additions by one factor, so that they take about the events that are left. */
export function withinBudget(wanted: ReadonlyMap<AnyStratum, number>, left: number): Map<AnyStratum, number> {
  if (left <= 0) return new Map()
  const factor = Math.min(1, left / sum([...wanted].map(([one, n]) => (n - one.draws.length) * one.cost)))
  return new Map([...wanted].map(([one, n]) => [one, one.draws.length + Math.ceil(factor * (n - one.draws.length))]))
}

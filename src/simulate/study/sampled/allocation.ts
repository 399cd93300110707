/**
 * Decides how often to simulate each stratum. Work is counted in events, so that every machine decides alike.
 *
 * A stratum whose draws cost c events and have the standard deviation σ adds σ² / n to the variance with n of them. The
 * cheapest way to bring the sum down to V is n = (σ / √c) Σ (σ √c) / V (Neyman allocation with unequal costs; Cochran,
 * Sampling Techniques, 1977, section 5.5).
 */
import { sum } from '../../../base/numerics/index.js'
import { halfWidth } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { withMetric } from '../../../results/index.js'
import { hasRandomFaults } from '../estimates/random-faults.js'
import { COMMON, lengthOfWindows, shareOfRequests } from './draws.js'
import { type AnyStratum, addUpErrors, boundUnseen, type SampleError, simulatedStrata } from './errors.js'
import { spreadBetweenTrials } from './estimate.js'
import { countedWorkloads } from './slas/sampled-counts.js'
import type { Strata } from './strata.js'
import { StateStratum } from './stratum.js'
import { SECTIONS } from './weigh.js'

const LEVEL = 0.95
/** The events of a sample, as multiples of `requests`: in any case, and for further draws while a target is open. */
const BUDGET = { usual: 1.5, most: 12 }
/** The share of the usual budget that repeats changes whatever they have shown. Some harm only now and then. */
const SHARE_OF_PILOTS = 1 / 4
const MOST_PILOTS = 8
/**
 * Strata without a simulation may have this share of the failed requests, or of `floor` if that is less. Beyond the usual
 * budget that grows with the square of the work, up to `floor`. An outage surely fails requests, so it counts more.
 */
const UNKNOWN = { share: 1 / 4, overBudget: 4, weightOfOutage: 4 }
/**
 * Student's t is 12.7 with two draws and 4.3 with three. So a stratum whose error is this share of the failures gets
 * three, if one costs at most this share of the usual budget.
 */
const LARGE = { share: 0.1, draws: 3, cost: 1 / 3 }
/** First draws may use up the usual budget. This share of it is then still there for further draws that are cheap. */
const RESERVE = 1 / 4
/** The requests in windows that give quantiles of the latency, and the least number of them above a target's quantile. */
const FOR_LATENCY = { usual: 20_000, withTarget: 100_000, above: 400 }
/** A mean needs few draws of a change, but months and minutes depend on how single changes differ. They get at least these events. */
const FOR_MONTHS = { draws: 512, events: 1_000_000 }
const MOST_DRAWS = 1024

const usualBudget = ({ plan, size }: Strata): number =>
  Math.max(BUDGET.usual * size, countedWorkloads(plan).length > 0 ? FOR_MONTHS.events : 0)

/** The errors that the sample may add to the failures of one workload, in requests. */
interface Goal {
  readonly error: SampleError
  readonly tolerance: number
  /** The same for the failures that it may have missed. */
  readonly ofUnseen: number
  readonly isPrecise: boolean
  readonly isOpen: boolean
}

/** Within its usual budget a sample aims at half of a small estimate too, so that the figure says something. */
function findGoal(strata: Strata, w: number, spent: number): Goal {
  const { precision, floor } = strata.plan.scenario.traffic!
  const error = addUpErrors(strata, { workload: w })
  const { failed, requests, unknown } = error
  const ofTrials = failed * halfWidth(spreadBetweenTrials(strata, error), LEVEL)
  const ofSample = halfWidth(error, LEVEL)
  const beyond = boundUnseen(error.parts, LEVEL) + unknown * requests
  const needed = Math.max(precision * failed, Math.min(ofTrials, failed) / 2)
  const asked = Math.max(needed, floor * requests)
  const distances = thresholdsFor(strata, w).map(share => Math.abs(share * requests - failed))
  const distance = Math.min(...distances)
  const isOpen = distance < ofTrials + 2 * ofSample + beyond
  const tight = failed > 0 ? Math.max(needed, Math.min(floor * requests, failed / 2)) : asked
  const tolerance = spent < usualBudget(strata) ? tight : Math.max(asked, distance / 4)
  // Failures that are missed count against the budget of every month.
  const isCounted = countedWorkloads(strata.plan).includes(w) && spent < usualBudget(strata)
  const ofUnseen = Math.min(2 * tolerance, isCounted ? (floor * requests) / 4 : Infinity)
  return { error, tolerance, ofUnseen, isPrecise: Math.max(ofSample, beyond / 2) <= asked, isOpen }
}

/** The failed shares at which the verdicts on a workload turn. */
function thresholdsFor({ plan }: Strata, w: number): number[] {
  const { expectations, workloads, traffic } = plan.scenario
  const stated = withMetric(expectations, 'request-availability', workloads[w].id).map(({ threshold }) => threshold)
  return countedWorkloads(plan).includes(w) ? [...stated, traffic!.floor / traffic!.precision] : stated
}

function findGoals(strata: Strata, spent: number): Goal[] {
  const { workloads, expectations } = strata.plan.scenario
  return workloads.flatMap(({ id, caller }, w) =>
    caller === undefined || expectations.some(({ subject }) => subject === id) ? [findGoal(strata, w, spent)] : [],
  )
}

/** Whether the sample has the precision that the file asks for, and whether a lack of it may leave a target open. */
export function judgePrecision(strata: Strata): { readonly fine: boolean; readonly isTooSmall: boolean } {
  const coarse = findGoals(strata, 0).filter(({ isPrecise }) => !isPrecise)
  return { fine: coarse.length === 0, isTooSmall: coarse.some(({ isOpen }) => isOpen) }
}

/** The new number of draws for each stratum that needs more, after `spent` events. Empty when the sample is complete. */
export function allocate(strata: Strata, spent: number): Map<AnyStratum, number> {
  const usual = usualBudget(strata)
  const goals = findGoals(strata, spent)
  const needed = new Map<AnyStratum, number>()
  const wanted = new Map<AnyStratum, number>()
  const raise = (counts: Map<AnyStratum, number>, stratum: AnyStratum, n: number): void => {
    const capped = Math.min(Math.ceil(n), mostDraws(strata, stratum))
    if (capped > Math.max(stratum.draws.length, counts.get(stratum) ?? 0)) counts.set(stratum, capped)
  }
  for (const stratum of firstToSimulate(strata, goals, spent / usual))
    raise(needed, stratum, leastDraws(strata, stratum))
  for (const { error } of goals) {
    for (const { stratum, variance } of error.parts) {
      if (Math.sqrt(variance) > LARGE.share * error.failed && stratum.cost <= LARGE.cost * usual)
        raise(needed, stratum, LARGE.draws)
    }
  }
  for (const [stratum, n] of drawsForMonths(strata)) raise(needed, stratum, n)
  if (needed.size > 0) return needed

  const isUsual = spent < usual
  const repeated = sum(simulatedStrata(strata).map(one => one.cost * (one.draws.length - leastDraws(strata, one))))
  const mayGoOn = repeated < BUDGET.most * strata.size && goals.some(({ isOpen }) => isOpen)
  const reserve = RESERVE * usual - repeated
  if (isUsual) for (const [stratum, n] of pilots(strata)) raise(wanted, stratum, n)
  for (const goal of goals) {
    for (const [stratum, n] of drawsFor(goal)) {
      const isAllowed = isUsual || (mayGoOn ? goal.isOpen : stratum.cost < reserve / 2)
      // A few draws say little about σ, so a number at most doubles.
      if (isAllowed) raise(wanted, stratum, Math.min(n, 2 * stratum.draws.length))
    }
  }
  if (isUsual) return withinBudget(wanted, usual - spent)
  return withinBudget(wanted, mayGoOn ? BUDGET.most * strata.size - repeated : reserve)
}

const leastDraws = (strata: Strata, stratum: AnyStratum): number =>
  stratum instanceof StateStratum ? Math.ceil(leastWindows(strata, stratum)) : 1

/** More draws than occurrences tell nothing new about random faults. */
const mostDraws = ({ plan }: Strata, stratum: AnyStratum): number =>
  stratum instanceof StateStratum || !hasRandomFaults(plan)
    ? MOST_DRAWS
    : Math.min(MOST_DRAWS, Math.max(MOST_PILOTS, stratum.places.length))

/** So many strata get their first draw at a time, because what they show changes the tolerance. */
const FIRST_BATCH = 12

/**
 * The strata without a draw that could matter if all their requests failed, the largest first.
 *
 * @param budgets the work so far, as a multiple of the usual budget
 */
function firstToSimulate(strata: Strata, goals: readonly Goal[], budgets: number): AnyStratum[] {
  const { floor, precision } = strata.plan.scenario.traffic!
  const all = [...strata.states.filter(({ settling }) => settling !== null), ...strata.changes.values()]
  const harm = (one: AnyStratum): number => shareOfRequests(strata, one) * (one.hasOutage ? UNKNOWN.weightOfOutage : 1)
  const left = all.filter(one => one.draws.length === 0 && one.requests > 0).sort((a, b) => harm(a) - harm(b))
  const drawnChanges = [...strata.changes.values()].filter(({ draws }) => draws.length > 0).length
  const tolerances = goals.map(({ error: { failed, requests, parts } }) => {
    const share = failed / (requests || 1)
    const ofBudget = budgets >= 1 ? UNKNOWN.overBudget * budgets * budgets * share || floor : share
    // While the simulated strata may hide far more, further draws of those come first. But the estimate needs the largest changes.
    const unseen = budgets >= 1 && drawnChanges >= FIRST_BATCH ? boundUnseen(parts, LEVEL) / (requests || 1) : 0
    return Math.max(precision * share, Math.min(floor, ofBudget), unseen)
  })
  let room = UNKNOWN.share * Math.min(...tolerances)
  // One change is always simulated, so that the report can show what it does.
  const shown = drawnChanges === 0 ? left.findLast(one => !(one instanceof StateStratum)) : undefined
  const large = left.filter(one => (room -= harm(one)) < 0 || one === shown).reverse()
  // States are cheap, and their failures may make most changes negligible.
  const states = large.filter(one => one instanceof StateStratum)
  return (left.length === all.length && states.length > 0 ? states : large).slice(
    0,
    Math.max(FIRST_BATCH, all.length - left.length),
  )
}

function leastWindows(strata: Strata, state: StateStratum): number {
  const { expectations } = strata.plan.scenario
  const forTargets = withMetric(expectations, 'latency').map(({ quantile }) =>
    Math.max(FOR_LATENCY.withTarget, quantile < 1 ? FOR_LATENCY.above / (1 - quantile) : 0),
  )
  const share = shareOfRequests(strata, state)
  const requests = share * Math.min(strata.size, Math.max(FOR_LATENCY.usual, ...forTargets))
  const inWindow = (sum(state.rates) * lengthOfWindows(strata, state)) / SECOND
  return Math.max(share >= COMMON ? SECTIONS : 1, Math.min(SECTIONS * SECTIONS, requests / inWindow))
}

/** Repetitions that do not depend on the failures so far. Those that do would keep results that are low by chance. */
function pilots(strata: Strata): (readonly [AnyStratum, number])[] {
  const changes = [...strata.changes.values()].filter(({ draws }) => draws.length > 0)
  const requests = sum(changes.map(one => one.requests))
  const events = SHARE_OF_PILOTS * usualBudget(strata)
  return changes.map(one => {
    const affordable = Math.floor(((one.requests / requests) * events) / one.cost)
    const isNegligible = one.requests < requests / 100
    return [one, Math.min(MOST_PILOTS, (isNegligible ? 1 : 2) + affordable)]
  })
}

/** The same share of each kind of change, as far as half of the usual budget reaches. */
function drawsForMonths(strata: Strata): (readonly [AnyStratum, number])[] {
  if (countedWorkloads(strata.plan).length === 0) return []
  const changes = [...strata.changes.values()].filter(({ draws }) => draws.length > 0)
  const affordable = usualBudget(strata) / 2 / sum(changes.map(one => one.count * one.cost))
  const share = Math.min(1, affordable, FOR_MONTHS.draws / sum(changes.map(one => one.count)))
  return changes.map(one => [one, Math.floor(share * one.count)])
}

function drawsFor({ error, tolerance, ofUnseen }: Goal): (readonly [AnyStratum, number])[] {
  const { parts } = error
  const deviations = parts.map(({ stratum, variance }) => Math.sqrt(variance * stratum.draws.length))
  const factor = error.variance > 0 ? halfWidth(error, LEVEL) / Math.sqrt(error.variance) : 1
  const target = (tolerance / factor) * (tolerance / factor)
  const scale =
    error.variance > target ? sum(parts.map((one, i) => deviations[i] * Math.sqrt(one.stratum.cost))) / target : 0
  return parts.map((one, i) => {
    const forUnseen = (one.stratum.draws.length * boundUnseen([{ ...one, bounded: 0 }], LEVEL)) / ofUnseen
    return [one.stratum, Math.max((deviations[i] / Math.sqrt(one.stratum.cost)) * scale, forUnseen)]
  })
}

/** Shortens all additions by one factor, so that they take about the events that are left. */
function withinBudget(wanted: ReadonlyMap<AnyStratum, number>, left: number): Map<AnyStratum, number> {
  if (left <= 0) return new Map()
  const factor = Math.min(1, left / sum([...wanted].map(([one, n]) => (n - one.draws.length) * one.cost)))
  return new Map([...wanted].map(([one, n]) => [one, one.draws.length + Math.ceil(factor * (n - one.draws.length))]))
}

/** What the draws of a stratum say about the failed requests in all its time, and how far that can be trusted. */
import { coefficientOfVariation } from '../../../base/distributions/index.js'
import { groupBy, log, sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { arrivalCycle, LONGEST_CYCLE } from '../../../scenario/index.js'
import type { ClassTally, WorkloadSummary } from '../../tallies/index.js'
import { hasRandomFaults } from '../estimates/random-faults.js'
import { boundCalmShare } from '../unseen/index.js'
import { requestsOfClients } from './counting.js'
import { lengthOfWindows } from './draws.js'
import type { Strata } from './strata.js'
import { type ChangeStratum, StateStratum } from './stratum.js'

export type AnyStratum = StateStratum | ChangeStratum

export const simulatedStrata = ({ states, changes }: Strata): AnyStratum[] =>
  [...states, ...changes.values()].filter(({ draws }) => draws.length > 0)

/** The requests of one workload, or of one of its classes. */
export interface RequestGroup {
  readonly workload: number
  readonly class?: number
}

/** With fewer requests, dividing by their random number would bias a weight. */
const ENOUGH_TO_SCALE = 100

/** The requests of clients that each window of a state had for each expected one; null where that is not to be used. */
function arrivalRatios({ plan }: Strata, stratum: AnyStratum): number[] | null {
  // Bursts raise both the requests and the share that fails, so their number does not measure the time.
  if (!(stratum instanceof StateStratum) || arrivalCycle(plan.scenario) > 0) return null
  const counts = stratum.draws.map(({ counted }) => requestsOfClients(plan, counted.parts))
  return sum(counts) < ENOUGH_TO_SCALE ? null : counts.map((count, i) => count / stratum.draws[i].size)
}

/** For each draw, the requests in all trials that one of its requests stands for. */
export function weighDraws(strata: Strata, stratum: AnyStratum): number[] {
  const size = stratum instanceof StateStratum ? Math.max(0, stratum.size - stratum.taken) : stratum.size
  const ratios = arrivalRatios(strata, stratum)
  const draws = ratios === null ? stratum.draws.length : sum(ratios)
  return stratum.draws.map(draw => size / (draws * draw.size))
}

export interface StratumError {
  readonly stratum: AnyStratum
  /** The estimates for all trials, and the variance of the failures. */
  readonly requests: number
  readonly failed: number
  readonly variance: number
  readonly dof: number
  /** Those of the failures that are only assumed. */
  readonly assumed: number
  /** The failures that one unseen burst of them would stand for; 0 once enough were seen. */
  readonly unseen: number
  /** The further failures that a formula allows, where that says more. */
  readonly bounded: number
}

/**
 * A variance can be trusted after so many single failures, after so many bursts, whose sizes differ widely, or if most of
 * so many draws have failures.
 */
const ENOUGH = { failures: 10, bursts: 100, draws: 8, shareOfDraws: 0.8 }

function countsIn(
  parts: readonly WorkloadSummary[],
  group: RequestGroup,
): Pick<WorkloadSummary, 'requests' | 'failed'> {
  if (group.class === undefined) return parts[group.workload]
  const { answered, failed }: ClassTally = parts[group.workload].classes![group.class]
  return { requests: answered + failed, failed }
}

/**
 * The n draws give n estimates y of the failures, whose mean has the variance s² / n. A few draws can agree by chance, so
 * s² has a further term (ȳ / n)². For a single draw that is ȳ², which errs upwards: E y² = Var y + (E y)². In a state where
 * most requests fail, the answered ones take the place of ȳ. The variance is also at least that of independent
 * failures. Several draws of one random occurrence count as one.
 */
export function findError(strata: Strata, stratum: AnyStratum, group: RequestGroup): StratumError {
  const weights = weighDraws(strata, stratum)
  const counts = stratum.draws.map(({ counted }) => countsIn(counted.parts, group))
  const n = counts.length
  const requests = sum(counts.map((one, i) => weights[i] * one.requests))
  const failed = sum(counts.map((one, i) => weights[i] * one.failed))
  const ratios = arrivalRatios(strata, stratum)
  const shareOfDraw = (i: number): number => (ratios === null ? 1 : (n * ratios[i]) / sum(ratios))
  const deviations = counts.map((one, i) => n * weights[i] * one.failed - failed * shareOfDraw(i))
  const isState = stratum instanceof StateStratum
  const rarer = (isState ? Math.min(failed, requests - failed) : failed) / n
  const spread = (sum(deviations.map(x => x * x)) + rarer * rarer) / Math.max(1, n - 1)
  const isScripted = !isState && !hasRandomFaults(strata.plan)
  const independent = isState || isScripted ? n : Math.min(n, stratum.places.length)
  const answeredShare = ratios === null ? 1 : 1 - failed / (requests || 1)
  const ofSingles = answeredShare * sum(counts.map((one, i) => weights[i] * weights[i] * one.failed))
  const ofDraws = {
    variance: Math.max(spread / independent, Math.min(ofSingles, failed * failed)),
    dof: Math.max(1, n - 1),
  }
  const ofTrials = isScripted ? findVarianceBetweenTrials(stratum, deviations) : null
  const { variance, dof } = ofTrials !== null && ofTrials.variance > ofDraws.variance ? ofTrials : ofDraws

  const burst = isState ? sizeOfBursts(strata, stratum) : 1
  const seen = sum(counts.map(one => one.failed))
  const failingDraws = counts.filter(one => one.failed > 0).length
  const isSeen =
    seen >= ENOUGH.failures + ENOUGH.bursts * (burst - 1) ||
    failingDraws >= Math.max(ENOUGH.draws, ENOUGH.shareOfDraws * n)
  // The weight of a draw that is the n-th part of the sample. A short window alone has a larger one, and is seldom drawn.
  const unseen = isSeen ? 0 : burst / (sum(weights.map(weight => 1 / weight)) / n)
  const calm = isState && seen === 0 ? boundByFormula(strata, stratum, group) : 1
  // No more requests can fail than were answered.
  const bounded = isState && requests > 0 ? calm * Math.max(0, requests - failed) : Infinity
  const byFormula = bounded < unseen
  const assumed = sum(
    stratum.draws.map(({ counted }, i) => (counted.assumed ? weights[i] * countsIn(counted.assumed, group).failed : 0)),
  )
  const bounds = byFormula ? { unseen: 0, bounded } : { unseen, bounded: 0 }
  return { stratum, requests, failed, variance, dof, assumed, ...bounds }
}

/**
 * A scripted change differs between trials too, by their heartbeats and elections, and all its draws in one trial share those.
 * So the g trials are clusters, whose sums D of the deviations give the variance g / (g − 1) · Σ D² / n².
 */
function findVarianceBetweenTrials(
  { draws }: AnyStratum,
  deviations: readonly number[],
): Pick<StratumError, 'variance' | 'dof'> | null {
  const byTrial = [...groupBy([...deviations.keys()], i => draws[i].replay.trial).values()]
  const dof = byTrial.length - 1
  if (dof === 0) return null
  const means = byTrial.map(own => sum(own.map(i => deviations[i])) / draws.length)
  return { variance: (byTrial.length / dof) * sum(means.map(x => x * x)), dof }
}

function boundByFormula({ plan }: Strata, { settling, condition }: StateStratum, { workload }: RequestGroup): number {
  if (!settling!.isCalm || condition.isMixed) return 1
  return boundCalmShare(plan, plan.scenario.workloads[workload].service, (s, m) => settling!.busy[s][m])
}

/** A tail so heavy that it has no variance counts as this squared coefficient of variation. */
const MOST_VARIATION = 100

/**
 * The number of requests that fail together. At the utilization ρ a queue forgets its length after about
 * (1 + c²) ρ² / (1 − ρ)² arrivals, where c² is the squared coefficient of variation of the work: that is the relaxation
 * time of its Brownian approximation. A lead-in has outlasted it. Where windows differ in more than chance, one may fail as a whole.
 */
function sizeOfBursts(strata: Strata, state: StateStratum): number {
  const { scenario } = strata.plan
  const { utilization, longestBacklog, leadIn } = state.settling!
  const rate = sum(state.rates) / SECOND
  const cycle = arrivalCycle(scenario)
  if (state.condition.isMixed || cycle > LONGEST_CYCLE) return Math.max(1, rate * lengthOfWindows(strata, state))
  if (longestBacklog === null) return 1
  const variation = Math.max(
    1,
    ...scenario.workloads.map(({ serviceTime }) => coefficientOfVariation(serviceTime) || 0),
  )
  const odds = utilization / Math.max(1e-6, 1 - utilization)
  const ofQueue = (1 + Math.min(MOST_VARIATION, variation * variation)) * odds * odds
  return 1 + Math.min(rate * leadIn, Math.max(ofQueue, cycle > 0 ? rate * longestBacklog : 0))
}

/** The sums over all simulated strata. */
export interface SampleError {
  readonly parts: readonly StratumError[]
  readonly requests: number
  readonly failed: number
  /** The variances add up, because draws have independent requests. */
  readonly variance: number
  readonly dof: number
  /** The share of the requests that no simulation stands for. All of them may fail. */
  readonly unknown: number
}

export function addUpErrors(strata: Strata, group: RequestGroup): SampleError {
  const all = [...strata.states, ...strata.changes.values()]
  const parts = simulatedStrata(strata).map(stratum => findError(strata, stratum, group))
  const total = (pick: (one: StratumError) => number): number => sum(parts.map(pick))
  const variance = total(one => one.variance)
  // Welch–Satterthwaite: a sum of variances v with ν degrees of freedom each has (Σ v)² / Σ (v² / ν) of them.
  const denominator = total(one => (one.variance * one.variance) / one.dof)
  const unknown = sum(all.map(stratum => unknownRequests(strata, stratum)))
  return {
    parts,
    requests: total(one => one.requests),
    failed: total(one => one.failed),
    variance,
    dof: denominator > 0 ? (variance * variance) / denominator : 1,
    unknown: Math.min(1, unknown / (strata.courses.length * sum(strata.levels.ofWorkloads) || 1)),
  }
}

/** The requests of a stratum without a simulation, and those after the end of a simulation that was cut short. */
function unknownRequests(strata: Strata, stratum: AnyStratum): number {
  if (stratum.draws.length === 0) return stratum.requests
  if (stratum instanceof StateStratum) return 0
  const weights = weighDraws(strata, stratum)
  return sum(
    stratum.draws.map(({ replay, counted: { unrecovered } }, i) =>
      unrecovered?.isCut && replay.aim === 'change'
        ? weights[i] * strata.levels.requestsBetween(unrecovered.at, replay.until)
        : 0,
    ),
  )
}

/**
 * The failures that the sample may have missed. Poisson counts whose means add up to m are all zero with the chance
 * exp(−m). So with α = (1 − level) / 2, all strata together hide at most −ln α bursts, which is 3.7 at 95%.
 */
export const boundUnseen = (parts: readonly StratumError[], level: number): number =>
  -log((1 - level) / 2) * parts.reduce((most, { unseen }) => Math.max(most, unseen), 0) +
  sum(parts.map(({ bounded }) => bounded))

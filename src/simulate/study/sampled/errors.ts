import { log, sum } from '../../../base/numerics/index.js'
import { arrivalCycle, hasRandomPlacement } from '../../../scenario/index.js'
import { hasRandomFaults } from '../estimates/random-faults.js'
import { countsIn, type RequestGroup, requestsOfClients } from './counting.js'
import { shareOfRequests } from './draws.js'
import type { Strata } from './strata.js'
import { type ChangeStratum, StateStratum } from './stratum.js'
import { boundByFormula, failuresOfLonger, shareInUnseenStalls, sizeOfBursts } from './unseen-failures.js'

export type AnyStratum = StateStratum | ChangeStratum

export const simulatedStrata = ({ states, changes }: Strata): AnyStratum[] =>
  [...states, ...changes.values()].filter(({ draws }) => draws.length > 0)

/** With fewer requests, dividing by their random number would bias a weight. */
const ENOUGH_TO_SCALE = 100

/** The requests of clients that each window of a state had for each expected one; null where that is not to be used. */
function arrivalRatios({ plan }: Strata, stratum: AnyStratum): number[] | null {
  // Bursts raise both the requests and the share that fails, so their number does not measure the time.
  if (!(stratum instanceof StateStratum) || arrivalCycle(plan.scenario) > 0) return null
  const counts = stratum.draws.map(({ counted }) => requestsOfClients(plan, counted.parts))
  return sum(counts) < ENOUGH_TO_SCALE ? null : counts.map((count, i) => count / stratum.draws[i].size)
}

/** The size of a stratum, without what changes have taken from it. */
export const ownSize = (stratum: AnyStratum): number =>
  stratum instanceof StateStratum ? Math.max(0, stratum.size - stratum.taken) : stratum.size

/** For each draw, the requests in all trials that one of its requests stands for. */
export function weighDraws(strata: Strata, stratum: AnyStratum): number[] {
  const size = ownSize(stratum)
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
  /** The further failures that a formula allows, where that says more, and those of refills that no draw has finished. */
  readonly bounded: number
  /** Those of what lasts longer than anything in the draws: stalls in a state, and occurrences of a change. */
  readonly ofLonger: number
}

/**
 * A variance can be trusted after so many single failures, after so many bursts, whose sizes differ widely, or if most of
 * so many draws have failures.
 */
const ENOUGH = { failures: 10, bursts: 100, draws: 8, shareOfDraws: 0.8 }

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
  const isClustered = isScripted || strata.plan.scenario.services.some(hasRandomPlacement)
  const ofTrials = isClustered ? findVarianceBetweenTrials(stratum, deviations) : null
  const { variance, dof } = ofTrials !== null && ofTrials.variance > ofDraws.variance ? ofTrials : ofDraws

  const assumed = sum(
    stratum.draws.map(({ counted }, i) => (counted.assumed ? weights[i] * countsIn(counted.assumed, group).failed : 0)),
  )
  const bounds = boundMissed(strata, stratum, group, weights, Math.max(0, requests - failed))
  return { stratum, requests, failed, variance, dof, assumed, ...bounds }
}

/** @param answered the estimate for all trials. No more requests can fail than that. */
function boundMissed(
  strata: Strata,
  stratum: AnyStratum,
  group: RequestGroup,
  weights: readonly number[],
  answered: number,
): Pick<StratumError, 'unseen' | 'bounded' | 'ofLonger'> {
  const isState = stratum instanceof StateStratum
  const counts = stratum.draws.map(({ counted }) => countsIn(counted.parts, group))
  const n = counts.length
  const burst = isState ? sizeOfBursts(strata, stratum) : 1
  const seen = sum(counts.map(one => one.failed))
  const failingDraws = counts.filter(one => one.failed > 0).length
  const isSeen =
    seen >= ENOUGH.failures + ENOUGH.bursts * (burst - 1) ||
    failingDraws >= Math.max(ENOUGH.draws, ENOUGH.shareOfDraws * n)
  // The weight of a draw that is the n-th part of the sample. A short window alone has a larger one, and is seldom drawn.
  const unseen = isSeen ? 0 : burst / (sum(weights.map(weight => 1 / weight)) / n)
  const isOfLatency = group.slowerThan !== undefined
  if (!isState) {
    const ofRefills = stratum.draws.map(({ counted: { unfetched } }, i) =>
      unfetched === undefined ? 0 : weights[i] * (isOfLatency ? unfetched.keys : unfetched.failed[group.workload]),
    )
    return { unseen, bounded: sum(ofRefills), ofLonger: failuresOfLonger(stratum, group) }
  }
  const calm = seen === 0 && !isOfLatency ? boundByFormula(strata, stratum, group) : 1
  const bounded = counts.some(one => one.requests > 0) ? calm * answered : Infinity
  const ofLonger = shareInUnseenStalls(strata, stratum, isOfLatency ? 'delay' : 'failure') * answered
  return bounded < unseen ? { unseen: 0, bounded, ofLonger } : { unseen, bounded: 0, ofLonger }
}

/**
 * A scripted change differs between trials too, by their heartbeats and elections, and all its draws in one trial share those.
 * They share the placement of shards too. So the g trials are clusters, whose sums D of the deviations give the variance g / (g − 1) · Σ D² / n².
 */
function findVarianceBetweenTrials(
  { draws }: AnyStratum,
  deviations: readonly number[],
): Pick<StratumError, 'variance' | 'dof'> | null {
  const byTrial = [...Map.groupBy([...deviations.keys()], i => draws[i].task.trial).values()]
  const dof = byTrial.length - 1
  if (dof === 0) return null
  const means = byTrial.map(own => sum(own.map(i => deviations[i])) / draws.length)
  return { variance: (byTrial.length / dof) * sum(means.map(x => x * x)), dof }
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

/** @param scales the strata that count only in part, by their keys */
export function addUpErrors(strata: Strata, group: RequestGroup, scales?: ReadonlyMap<string, number>): SampleError {
  const scaleOf = ({ key }: AnyStratum): number => scales?.get(key) ?? 1
  const all = [...strata.states, ...strata.changes.values()]
  const unknown = sum(all.map(stratum => scaleOf(stratum) * unknownRequests(strata, stratum)))
  const parts = simulatedStrata(strata).map(stratum => scaled(findError(strata, stratum, group), scaleOf(stratum)))
  return sumOf(parts, Math.min(1, unknown / (sum(strata.sent) || 1)))
}

const scaled = (part: StratumError, scale: number): StratumError => ({
  ...part,
  failed: scale * part.failed,
  variance: scale * scale * part.variance,
  assumed: scale * part.assumed,
  unseen: scale * part.unseen,
  bounded: scale * part.bounded,
  ofLonger: scale * part.ofLonger,
})

function sumOf(parts: readonly StratumError[], unknown: number): SampleError {
  const total = (pick: (one: StratumError) => number): number => sum(parts.map(pick))
  const variance = total(one => one.variance)
  // Welch–Satterthwaite: a sum of variances v with ν degrees of freedom each has (Σ v)² / Σ (v² / ν) of them.
  const denominator = total(one => (one.variance * one.variance) / one.dof)
  const dof = denominator > 0 ? (variance * variance) / denominator : 1
  return { parts, requests: total(one => one.requests), failed: total(one => one.failed), variance, dof, unknown }
}

/**
 * The same sums if changes failed all requests up to the end of their harm, as is assumed of those without a draw. A change
 * that has been seen to act for longer keeps its estimate.
 */
export function atWorst(strata: Strata, { parts, requests, unknown }: SampleError): SampleError {
  const ofWorst = (part: StratumError): StratumError => {
    const { stratum } = part
    if (stratum instanceof StateStratum || stratum.reach > 0) return part
    const failed = Math.max(part.failed, requests * shareOfRequests(strata, stratum))
    return { ...part, failed, variance: 0, unseen: 0, ofLonger: 0 }
  }
  return sumOf(parts.map(ofWorst), unknown)
}

/** The requests of a stratum without a simulation, and those after the end of a simulation that was cut short. */
function unknownRequests(strata: Strata, stratum: AnyStratum): number {
  if (stratum.draws.length === 0) return stratum.requests
  if (stratum instanceof StateStratum) return 0
  const weights = weighDraws(strata, stratum)
  return sum(
    stratum.draws.map(({ task, counted: { unrecovered } }, i) =>
      unrecovered?.isCut && task.aim === 'change'
        ? weights[i] * strata.loadIn(task.trial).requestsBetween(unrecovered.at, task.until)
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
  sum(parts.map(({ bounded, ofLonger }) => bounded + ofLonger))

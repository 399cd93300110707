/**
 * Tests of one variant against another, and the sequential selection of the best variant.
 *
 * A test finds a difference if its confidence interval excludes 0. All intervals must hold together, so the risk of
 * error is divided equally among them (Bonferroni's correction), and among the looks, which are the interim checks of a
 * sequential comparison (alpha spending).
 *
 * A variant is dropped when its mean difference to the leader crosses a boundary: that of Kim and Nelson if the user
 * gives the smallest difference that matters (the indifference zone), and otherwise that of Fan, Hong and Nelson.
 */

import {
  FIRST_LOOK,
  halfWidth,
  kimNelsonMargin,
  shareOfError,
  zoneFreeMargin,
} from '../../base/statistics/decisions/index.js'
import { type Difference, type Estimate, INFINITE_LATENCY } from '../../results/index.js'
import type { DoubtEffect } from '../study/index.js'
import {
  differenceAfter,
  differenceBetween,
  type Evidence,
  intervalOf,
  type PairedDifference,
  trialsToSee,
} from './evidence.js'
import { failedShareOf, isInfinite, openDifference, outagesBehind } from './failed-requests.js'
import { NO_REACHES, reachesOfDifference } from './sample-errors.js'

export const LEVEL = 0.95

/** How variants are ranked. */
export interface Rules {
  /** 1 if lower values are better, otherwise -1. */
  readonly sign: number
  /** The smallest difference that matters, or null. */
  readonly matters: number | null
  /** A difference that is too small to matter beside the error budget; 0 with `matters`, fixed trials or no budget. */
  readonly negligible: number
  /** Whether the number of trials depends on what they show. */
  readonly sequential: boolean
  /** The looks that sampled traffic may take, which share the risk of error equally. Otherwise 1. */
  readonly looks: number
  /** Variants that were equal in this many trials get no further ones. */
  readonly enough: number
}

/**
 * The confidence level of one of several intervals that must hold together, at every look of a sequential study. For
 * example, the first look may use 1/6 of the risk. So for 95% overall, each of three intervals has 1 - 0.05 / 6 / 3.
 */
export function levelOfOne(level: number, intervals: number, trials: number, { sequential, looks }: Rules): number {
  return 1 - ((1 - level) * (sequential ? shareOfError(trials) : 1 / looks)) / intervals
}

/** One variant against another. */
export interface PairwiseTest {
  readonly difference: PairedDifference
  readonly estimate: Estimate
  /** The level of this one interval, which makes all of them hold together at that of `estimate`. */
  readonly level: number
  /** `unknown` where infinite latencies or a limit of the model leave it open. */
  readonly finding: Difference['finding']
  /** The rarest kind of outage that could decide, if the trials are too few for it. */
  readonly unseen: DoubtEffect | null
  /** Whether further trials would not change what is reported. */
  readonly settled: boolean
  /** Whether it would be settled as a tie, were it not for `unseen`. */
  readonly isTie?: boolean
  /** Present if it is settled only because any difference is too small beside the error budget. */
  readonly isBelowBudget?: true
}

/**
 * Without `--matters`, the share of the metric that is assumed to matter. It decides which rare outages must be seen,
 * and limits the difference that counts as negligible beside the error budget.
 */
const ASSUMED_TO_MATTER = 0.05
/** Without a smallest difference that matters, trials end when any difference must be below this share of the metric. */
const NEGLIGIBLE = 0.001

/** @param intervals the number of intervals that must hold together */
export function pairwiseTest(
  a: Evidence,
  b: Evidence,
  intervals: number,
  rules: Rules,
  level = LEVEL,
): PairwiseTest | null {
  const seen = differenceBetween(a, b)
  if (seen === null) return null
  const difference = seen.trials === 0 ? seen : { ...seen, kinds: [...seen.kinds, ...outagesBehind(a, b)] }
  // If only one variant has a formula, or if either has side runs, `differenceBetween` chose the narrower of two
  // intervals. Both must hold, so they count as two.
  const adjustedLevel = levelOfOne(
    level,
    (a.exact === null) === (b.exact === null) && (a.forced ?? b.forced) === null ? intervals : 2 * intervals,
    difference.trials,
    rules,
  )
  const unbounded = difference.trials === 0 ? null : openDifference(a, b, adjustedLevel)
  if (unbounded !== null) {
    const { low, high } = unbounded.estimate
    const finding = low > 0 ? 'worse' : high < 0 ? 'better' : 'unknown'
    const estimate = { ...unbounded.estimate, level }
    return {
      difference: { ...difference, pairing: null },
      estimate,
      level: adjustedLevel,
      finding,
      unseen: finding === 'unknown' ? unbounded.unseen : null,
      settled: finding !== 'unknown' || unbounded.hopeless,
    }
  }
  const estimate = { ...intervalOf(difference, adjustedLevel), level }
  const samplingHalfWidth = halfWidth(difference, adjustedLevel)
  const excludesZero = estimate.low > 0 || estimate.high < 0
  // The interval already includes the largest effect of such a doubt, so the doubt cannot undo a difference that was
  // found. Without `--matters`, it is also ignored between variants that were equal in every trial, if its effect is
  // below the half-width, which then stands for one more event.
  const isCovered = ({ atMost, cutOff, effect }: DoubtEffect): boolean =>
    (atMost === true || cutOff === true) &&
    (excludesZero || (rules.matters === null && difference.equal && Math.abs(effect) < samplingHalfWidth))
  // A doubt other than a fault, such as a heavy tail, shrinks with more trials as the sampling error does. It does not
  // keep the test open while the difference is within the sampling error anyway.
  const isLikeNoise = ({ why, cutOff }: DoubtEffect): boolean =>
    why !== undefined && !cutOff && Math.abs(difference.value) <= samplingHalfWidth
  // Without `--matters`, a rare outage matters if it could undo the finding, which is the distance of the interval from
  // zero. Where the interval includes zero, a share of the figure stands in.
  const rarest = rarestAbove(
    { ...difference, kinds: difference.kinds.filter(kind => !isCovered(kind) && !isLikeNoise(kind)) },
    rules.matters ?? Math.max(Math.abs(difference.value) - samplingHalfWidth, ASSUMED_TO_MATTER * difference.size),
  )
  const unseen = rarest !== null && trialsToSee(rarest) > difference.trials ? rarest : null
  const isTooSmallToMatter = isWithin(estimate, rules.matters ?? NEGLIGIBLE * difference.size)
  // Further trials cannot help once the sampling error is below the error that they do not reduce.
  const isTie =
    difference.equal && difference.trials > 0
      ? difference.trials >= rules.enough
      : isTooSmallToMatter || samplingHalfWidth < difference.resolution + leastReachOfSamples(difference, adjustedLevel)
  const finding = !excludesZero ? 'none' : rules.sign * difference.value > 0 ? 'worse' : 'better'
  const test = {
    difference,
    estimate,
    level: adjustedLevel,
    finding,
    unseen,
    isTie,
    settled: unseen === null && (excludesZero || isTie),
  } as const
  const isBelowBudget = !test.settled && unseen === null && !difference.equal && isNegligible(test, rules)
  return isBelowBudget ? { ...test, settled: true, isBelowBudget } : test
}

function leastReachOfSamples({ samples }: PairedDifference, level: number): number {
  const { below, above } = samples === undefined ? NO_REACHES : reachesOfDifference(samples, level)
  return Math.min(below.chance + below.missed, above.chance + above.missed)
}

/** Designs far within their budget are still told apart, because the user has asked which is better. */
const isNegligible = ({ estimate, difference }: PairwiseTest, { negligible }: Rules): boolean =>
  negligible > 0 && isWithin(estimate, Math.min(negligible, ASSUMED_TO_MATTER * difference.size))

const isWithin = ({ low, high }: Estimate, size: number): boolean => Math.max(-low, high) <= size

/** The rarest kind of outage that could move the difference by more than half of the one that matters. */
function rarestAbove({ kinds }: PairedDifference, matters: number): DoubtEffect | null {
  return (
    kinds.filter(({ effect }) => Math.abs(effect) > matters / 2).sort((a, b) => trialsToSee(b) - trialsToSee(a))[0] ??
    null
  )
}

/** All pairs count, because the trials decide which variant is the best. */
export const pairsAmong = (variants: number): number => Math.max(1, (variants * (variants - 1)) / 2)

/** The best variant so far. One that was dropped must catch up on its trials before it can lead. */
export function leaderOf(all: readonly Evidence[], { sign }: Rules): number {
  const most = Math.max(...all.map(({ needsTrials, trials }) => (needsTrials ? trials : 0)))
  const current = [...all.keys()].filter(v => !all[v].needsTrials || (all[v].trials === most && all[v].after(most)))
  const beats = (v: number, other: number): boolean =>
    isInfinite(all[v]) && isInfinite(all[other])
      ? failedShareOf(all[v]) < failedShareOf(all[other])
      : sign * (differenceBetween(all[v], all[other])?.value ?? 0) < 0
  return current.reduce((leader, v) => (beats(v, leader) ? v : leader), current[0] ?? 0)
}

/** Whether the selection of the best needs no further trials of a variant. */
export function isDropped(variant: Evidence, leader: Evidence, variants: number, rules: Rules): boolean {
  const test = pairwiseTest(variant, leader, pairsAmong(variants), rules)
  if (test === null || test.unseen !== null) return false
  const { difference, settled, finding } = test
  const { trials, paired } = difference
  if (trials === 0) return true
  if (Math.max(-test.estimate.low, test.estimate.high) === INFINITE_LATENCY) return settled
  // Side runs do not grow from look to look, so their interval decides.
  if (difference.forced)
    return finding === 'worse' || (rules.matters !== null && isWithin(test.estimate, rules.matters))
  // How much worse than the leader the variant is. The boundaries take the variance of the difference in one trial,
  // which is `trials` times that of its mean.
  const behind = rules.sign * difference.value
  const race = { variants, error: 1 - LEVEL, trials, variance: trials * difference.variance }
  const { matters } = rules
  if (matters === null) {
    return (
      settled &&
      (finding === 'none' || !rules.sequential || isNegligible(test, rules) || behind >= zoneFreeMargin(race))
    )
  }
  if (!rules.sequential && settled) return true
  const rarest = rarestAbove(difference, matters)
  // Kim and Nelson estimate the variance from a first stage. Here that stage lasts until the rarest outage that matters
  // is no longer rare, or else takes all trials so far.
  const firstStage = Math.min(trials, Math.max(FIRST_LOOK, rarest === null ? 0 : trialsToSee(rarest)))
  // The procedure assumes normal differences. Downtime has heavier tails, which a first stage tends to miss. So the
  // variance of all trials is used if it is larger.
  const variance = Math.max(
    race.variance,
    firstStage * (differenceAfter(variant, leader, firstStage, paired)?.variance ?? 0),
  )
  return behind >= kimNelsonMargin({ ...race, variance }, matters, Math.min(firstStage - 1, difference.dof))
}

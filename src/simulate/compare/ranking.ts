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

export const LEVEL = 0.95

/** How variants are ranked. */
export interface Rules {
  /** 1 if lower values are better, otherwise -1. */
  readonly sign: number
  /** The smallest difference that matters, or null. */
  readonly matters: number | null
  /** Without that: a difference that is too small to matter beside the error budget; 0 without a budget. */
  readonly negligible: number
  /** Whether the number of trials depends on what they show. */
  readonly sequential: boolean
  /** Variants that were equal in this many trials get no further ones. */
  readonly enough: number
}

/** The level of one of several intervals that must hold together, at every look of a sequential study. */
export function levelOfOne(level: number, intervals: number, trials: number, { sequential }: Rules): number {
  return 1 - ((1 - level) * (sequential ? shareOfError(trials) : 1)) / intervals
}

/** One variant against another. */
export interface PairwiseTest {
  readonly difference: PairedDifference
  readonly estimate: Estimate
  /** `unknown` where infinite latencies or a limit of the model leave it open. */
  readonly finding: Difference['finding']
  /** The rarest kind of outage that could decide, if the trials are too few for it. */
  readonly unseen: DoubtEffect | null
  /** Whether further trials would not change what is reported. */
  readonly settled: boolean
  /** Present if it is settled only because any difference is too small beside the error budget. */
  readonly isBelowBudget?: true
}

/** Without a smallest difference that matters, rare outages are held against this share of the metric, or a larger difference. */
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
  // Where only one has a formula, or with side runs, the sharper of two intervals was chosen.
  const own = levelOfOne(
    level,
    (a.exact === null) === (b.exact === null) && (a.forced ?? b.forced) === null ? intervals : 2 * intervals,
    difference.trials,
    rules,
  )
  const open = difference.trials === 0 ? null : openDifference(a, b, own)
  if (open !== null) {
    const { low, high } = open.estimate
    const finding = low > 0 ? 'worse' : high < 0 ? 'better' : 'unknown'
    const estimate = { ...open.estimate, level }
    return {
      difference: { ...difference, pairing: null },
      estimate,
      finding,
      unseen: finding === 'unknown' ? open.unseen : null,
      settled: finding !== 'unknown' || open.hopeless,
    }
  }
  const estimate = { ...intervalOf(difference, own), level }
  const noise = halfWidth(difference, own)
  const found = estimate.low > 0 || estimate.high < 0
  // The interval has the most that these can do. So they cannot undo a finding. Between variants that were equal in
  // every trial they matter only if they exceed one event.
  const isCovered = ({ atMost, cutOff, effect }: DoubtEffect): boolean =>
    (atMost === true || cutOff === true) &&
    (found || (rules.matters === null && difference.equal && Math.abs(effect) < noise))
  // A doubt that shrinks with the trials as chance does is part of a tie, unless it alone hides a difference.
  const isLikeNoise = ({ why, cutOff }: DoubtEffect): boolean =>
    why !== undefined && !cutOff && Math.abs(difference.value) <= noise
  const rarest = rarestAbove(
    { ...difference, kinds: difference.kinds.filter(kind => !isCovered(kind) && !isLikeNoise(kind)) },
    rules.matters ?? Math.max(Math.abs(difference.value) - noise, ASSUMED_TO_MATTER * difference.size),
  )
  const unseen = rarest !== null && trialsToSee(rarest) > difference.trials ? rarest : null
  const small = isWithin(estimate, rules.matters ?? NEGLIGIBLE * difference.size)
  const tied =
    difference.equal && difference.trials > 0
      ? difference.trials >= rules.enough
      : small || noise < difference.resolution
  const finding = !found ? 'none' : rules.sign * difference.value > 0 ? 'worse' : 'better'
  const test = { difference, estimate, finding, unseen, settled: unseen === null && (found || tied) } as const
  const isBelowBudget = !test.settled && unseen === null && !difference.equal && isNegligible(test, rules)
  return isBelowBudget ? { ...test, settled: true, isBelowBudget } : test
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
  const found = pairwiseTest(variant, leader, pairsAmong(variants), rules)
  if (found === null || found.unseen !== null) return false
  const { difference, settled, finding } = found
  const { trials, paired } = difference
  if (trials === 0) return true
  if (Math.max(-found.estimate.low, found.estimate.high) === INFINITE_LATENCY) return settled
  // Side runs do not grow from look to look, so their interval decides.
  if (difference.forced)
    return finding === 'worse' || (rules.matters !== null && isWithin(found.estimate, rules.matters))
  const behind = rules.sign * difference.value
  const race = { variants, error: 1 - LEVEL, trials, variance: trials * difference.variance }
  const { matters } = rules
  if (matters === null)
    return (
      settled &&
      (finding === 'none' || !rules.sequential || isNegligible(found, rules) || behind >= zoneFreeMargin(race))
    )
  if (!rules.sequential && settled) return true
  const rarest = rarestAbove(difference, matters)
  const stage = Math.min(trials, Math.max(FIRST_LOOK, rarest === null ? 0 : trialsToSee(rarest)))
  // The procedure assumes normal differences. Downtime has heavier tails, which a first stage tends to miss.
  const variance = Math.max(race.variance, stage * (differenceAfter(variant, leader, stage, paired)?.variance ?? 0))
  return behind >= kimNelsonMargin({ ...race, variance }, matters, Math.min(stage - 1, difference.dof))
}

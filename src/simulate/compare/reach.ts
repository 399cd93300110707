/** How many trials a comparison can afford, and whether those could still give a ranking. */
import { sum } from '../../base/numerics/index.js'
import { FIRST_LOOK } from '../../base/statistics/decisions/index.js'
import type { Scenario } from '../../scenario/index.js'
import { type DoubtEffect, eventsOfPiece, workOfEvent } from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import { trialsToSee } from './evidence.js'
import { isDropped, type PairwiseTest, pairsAmong, pairwiseTest } from './ranking.js'
import type { SelectionState } from './selection-state.js'

/** By default the trials of a variant end after the work of this many quick events, which takes some seconds. */
const EVENTS_OF_VARIANT = 25_000_000
/** The unit of `workOfEvent` takes about as long as this many quick events, such as those of requests. */
const QUICK_EVENTS_IN_UNIT = 10
/** Quantiles, requests and baselines keep the observations of all trials in memory. */
export const MOST_TRIALS = 1_000_000

/** Events of Kubernetes are slow, because each reconciles pods. With requests, they are only a few of all events. */
const weightOfEvent = (scenario: Scenario): number =>
  scenario.kubernetes !== undefined && scenario.workloads.length === 0
    ? QUICK_EVENTS_IN_UNIT * workOfEvent(scenario)
    : 1

/** The default maximum of trials for a variant. It rests on events, so that it is the same on every machine. */
export function affordableTrials({ rules, runs }: ComparisonDesign, eventsPerTrial: number): number {
  const weight = sum(runs.map(({ simulated }) => weightOfEvent(simulated))) / runs.length
  const trials = Number((EVENTS_OF_VARIANT / (weight * eventsPerTrial + eventsOfPiece)).toPrecision(1))
  return Math.min(MOST_TRIALS, Math.max(FIRST_LOOK, rules.enough, trials))
}

/** Whether rare outages would still prevent a ranking after the affordable trials. Stopping leaves it undecided. */
export function isBeyondReach(
  { runs, by, rules, reference }: ComparisonDesign,
  { unseen, wanted, leader, tests }: SelectionState,
  affordable: number,
): boolean {
  if (unseen === null || trialsToSee(unseen) <= affordable) return false
  // With a smallest difference, the outages that must be seen do not depend on the trials.
  if (rules.matters !== null) return true
  const all = runs.map(({ evidence }) => evidence(by))
  const isFinal = (test: PairwiseTest | null): boolean => test !== null && staysOpen(test, affordable)
  const isDoneWithLeader = (v: number): boolean =>
    v === leader ||
    isDropped(all[v], all[leader], all.length, rules) ||
    isFinal(pairwiseTest(all[v], all[leader], pairsAmong(all.length), rules))
  const isDoneWithReference = (v: number): boolean =>
    reference === null || v === reference || tests[v]?.settled || isFinal(tests[v])
  return wanted.every(v => isDoneWithLeader(v) && isDoneWithReference(v))
}

/**
 * Whether further trials would leave a test open. Every kind of outage that the trials lack must be beyond reach,
 * because one within reach could still show a difference. And the difference must be unable to outgrow their effects:
 * the variants are tied, or those effects cover zero wherever the difference lies within its sampling error.
 */
export function staysOpen({ difference, estimate, unseen, isTie }: PairwiseTest, affordable: number): boolean {
  const { kinds, trials } = difference
  const lacking = kinds.filter(kind => kind.effect !== 0 && trialsToSee(kind) > trials)
  // A doubt that shrinks with more trials, such as a heavy tail, has a rate of one in the trials so far.
  const lasts = (kind: DoubtEffect): boolean =>
    kind.cutOff === true || (trialsToSee(kind) > affordable && kind.perTrial < 1 / trials)
  if (unseen === null || !lacking.every(lasts)) return false
  // The interval is [low - below, high + above], where [low, high] is that of the sampling error. A difference d in the
  // latter keeps zero in [d - below, d + above] if high <= below and -low <= above.
  const belowAndAbove = sum(lacking.map(({ effect }) => Math.abs(effect)))
  return isTie === true || Math.max(-estimate.low, estimate.high) <= belowAndAbove
}

/** What a run, or a variant of a comparison, knows about a metric: the interval of its trials or side runs, and all that it leaves out. */

import { assertThat } from '../../../base/numerics/index.js'
import { type Estimate, largestValueOf, type VerdictEvidence } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import { presetDoubt } from '../../../solve/model/index.js'
import { trialCount } from '../estimates/batch.js'
import { FORCED_METRICS, forcedFirstOf, forcedOf } from '../forced/index.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { withoutMaintenanceFor } from '../run/unplanned.js'
import { boundUnseenFaults, chooseLargestCause, isRare, type MissedCause } from '../unseen/index.js'
import { endOfTrialsDoubt, extraOccurrencesDoubt, missingOperationsDoubt } from './horizon-doubts.js'
import { hoursDoubt } from './hours-doubt.js'
import { chanceOpeningDoubt, collapseDoubt } from './overload-doubts.js'
import { rareDrawDoubt } from './rare-draw-doubt.js'
import { retryStormDoubt } from './retry-storm.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { longerHorizon } from './run-doubt.js'
import { sampleMemoryDoubt } from './sample-memory.js'
import { unevenFailoversDoubt } from './uneven-failovers.js'
import { unfinishedDoubt } from './unfinished.js'
import { policyMemoryDoubt, simulatedOnlyDoubt } from './unknown-effects.js'
import { luckyBalanceDoubt } from './unlucky-connections.js'

export interface RunEvidence extends VerdictEvidence<RunDoubt> {
  readonly interval: Estimate | null
  readonly doubts: readonly RunDoubt[]
}

/** Widens the bounds so far by one doubt; null if the study has no such doubt. */
type DoubtFinder = (study: StudyTrials, target: AskedMetric, before: Estimate) => RunDoubt | null

/** Every doubt about a run. More trials close the first five. */
const DOUBTS: readonly DoubtFinder[] = [
  rareFaultsDoubt,
  alsoForGoodput(unevenFailoversDoubt),
  alsoForGoodput(rareDrawDoubt),
  alsoForGoodput(chanceOpeningDoubt),
  luckyBalanceDoubt,
  cutOffFaultsDoubt,
  endOfTrialsDoubt,
  alsoForGoodput(extraOccurrencesDoubt),
  alsoForGoodput(missingOperationsDoubt),
  hoursDoubt,
  unfinishedDoubt,
  alsoForGoodput(collapseDoubt),
  fromScenario(presetDoubt),
  fromScenario(retryStormDoubt),
  policyMemoryDoubt,
  simulatedOnlyDoubt,
  alsoForGoodput(sampleMemoryDoubt),
]

export function evidenceOn(study: StudyTrials, target: AskedMetric): RunEvidence {
  const interval = study.trials.length > 0 ? measured({ ...study, seenOnly: true }, target) : null
  const doubts: RunDoubt[] = []
  if (interval === null) return { interval, doubts }
  for (const find of DOUBTS) {
    const doubt = find(study, target, estimateOf(doubts.at(-1) ?? interval))
    assertThat(doubt === null || !(Number.isNaN(doubt.low) || Number.isNaN(doubt.high)), 'a doubt with two ends')
    // Doubts add up, and no share can be above 1.
    if (doubt !== null) doubts.push({ ...doubt, high: Math.min(doubt.high, largestValueOf(target.metric)) })
  }
  return { interval, doubts }
}

/** Whether a doubt is about what the trials lack. The others are about what the simulation leaves out. */
export const isOfInterval = ({ kind }: RunDoubt): boolean => ['rare-fault', 'heavy-tail', 'horizon'].includes(kind)

/** The interval of a metric with all that its trials may lack; null if they show too little. */
export function intervalOn(whole: StudyTrials, asked: Measure, level: number): Estimate | null {
  const { study, measure } = withoutMaintenanceFor(whole, asked)
  const widest = evidenceOn(study, { ...measure, level, threshold: 0 }).doubts.findLast(isOfInterval)
  return widest === undefined ? null : estimateOf(widest)
}

/** Goodput is the offered rate less the failed requests, so a doubt about those moves it by as many. */
function alsoForGoodput(find: DoubtFinder): DoubtFinder {
  return (study, target, before) => {
    if (target.metric !== 'goodput') return find(study, target, before)
    const failuresTarget = { ...target, metric: 'request-availability' }
    const failed = measured(study, failuresTarget)
    const doubt = failed !== null && failed.value < 1 ? find(study, failuresTarget, failed) : null
    if (failed === null || doubt === null) return null
    const offered = before.value / (1 - failed.value)
    const low = Math.max(0, before.low - offered * (doubt.high - failed.high))
    const method = doubt.method.replace(failed.method, () => before.method)
    return { ...doubt, method, value: before.value, low, high: before.high + offered * (failed.low - doubt.low) }
  }
}

export function estimateOf(doubt: Estimate | RunDoubt): Estimate {
  const { kind: _kind, why: _why, cause: _cause, bias: _bias, ...estimate } = doubt as RunDoubt
  return estimate
}

/** The side runs behind the estimate of a target; null if it comes from the trials. */
export function sideRunsFor(study: StudyTrials, target: Measure) {
  const { kind, place } = boundUnseenFaults(study.plan, target).target
  const isForcible = FORCED_METRICS.has(target.metric) && kind === 'service'
  return forcedFirstOf(study, target) ?? (isForcible ? forcedOf(study, place) : null)
}

/** The causes of which fewer than ten are expected in all trials. */
export const selectRareCauses = ({ plan, trials }: StudyTrials, target: Measure): MissedCause[] =>
  boundUnseenFaults(plan, target).missed.filter(cause => !cause.cutOff && isRare(cause, trialCount(trials)))

function rareFaultsDoubt(study: StudyTrials, target: AskedMetric): RunDoubt {
  const widened = { ...measured(study, target)!, kind: 'rare-fault' } as const
  const unreached = sideRunsFor(study, target)?.unreached
  const rare = unreached ?? selectRareCauses(study, target)
  if (rare.length === 0) return { ...widened, why: 'the confidence interval lies on both sides of the target' }
  const cause = chooseLargestCause(boundUnseenFaults(study.plan, target), rare)
  if (unreached !== undefined) return { ...widened, why: `the runs with forced failures did not reach ${cause.label}` }
  return { ...widened, why: `${cause.label} is too rare for these trials`, cause }
}

/** A doubt that follows from the scenario, whatever the trials have seen. */
function fromScenario(find: typeof presetDoubt): DoubtFinder {
  return ({ plan }, target, before) => {
    const doubt = find(plan.scenario, target, before)
    return doubt && { ...before, ...doubt }
  }
}

function cutOffFaultsDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const unseen = boundUnseenFaults(study.plan, target)
  const cutOff = unseen.missed.filter(cause => cause.cutOff)
  if (cutOff.length === 0) return null
  const [short, long] = [false, true].map(longRun => measured({ ...study, longRun }, target)!)
  const cause = chooseLargestCause(unseen, cutOff)
  return {
    ...long,
    low: Math.max(0, long.low - (short.low - before.low)),
    high: long.high + (before.high - short.high),
    kind: 'horizon',
    why: cause.leftOut ?? `the horizon cuts off ${cause.label}; ${longerHorizon(study.plan.scenario)}`,
    cause,
  }
}

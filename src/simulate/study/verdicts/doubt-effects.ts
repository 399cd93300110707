/**
 * The doubts of `evidenceOn` as amounts by which the truth may differ from the trials. Bounds belong to one scenario, but
 * amounts can be carried over to the difference of two.
 */

import { log10, sum } from '../../../base/numerics/index.js'
import { isAboutData, type VerdictDoubt } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import { withoutMaintenanceFor } from '../run/unplanned.js'
import { boundUnseenFaults, FOREVER, type MissedCause, type UnseenFaults } from '../unseen/index.js'
import { evidenceOn, isOfInterval, sideRunsFor } from './evidence.js'
import type { RunDoubt } from './run-doubt.js'
import { USUAL_LEVEL } from './run-doubt.js'

/** What trials lack of a metric until they should contain it ten times. Baselines store these fields. */
export interface DoubtEffect {
  /** The name of a fault, or else the same as `why`. */
  readonly label: string
  /** Expected number in a trial. */
  readonly perTrial: number
  /** What it adds to the metric. */
  readonly effect: number
  /** True if no formula knows the effect, so that it is anywhere from nothing to this. */
  readonly atMost?: boolean | undefined
  /** True if no number of trials shows it. */
  readonly cutOff?: boolean | undefined
  /** Why trials lack a fault, if the reason is not where they end. */
  readonly leftOut?: string | undefined
  /** The doubt in a sentence; absent for a fault. */
  readonly why?: string | undefined
}

/** Something that the simulation leaves out. It may have no bound, so intervals are shown without it. */
export interface ModelLimit extends Pick<VerdictDoubt, 'kind' | 'why'> {
  /** How far the truth may be below the interval, and above it. */
  readonly below: number
  readonly above: number
}

export interface DoubtAmounts {
  readonly effects: readonly DoubtEffect[]
  readonly limits: readonly ModelLimit[]
}

/** Null if the trials show too little. */
export function doubtAmountsOn(whole: StudyTrials, asked: Measure): DoubtAmounts | null {
  if (asked.metric === 'nines') return inNines(whole, asked)
  const { study, measure } = withoutMaintenanceFor(whole, asked)
  const { interval, doubts } = evidenceOn(study, { ...measure, level: USUAL_LEVEL, threshold: 0 })
  if (interval === null) return null
  const steps = doubts.map((doubt, i): RunDoubt & ModelLimit => {
    const before = doubts[i - 1] ?? interval
    return { ...doubt, below: Math.max(0, before.low - doubt.low), above: Math.min(FOREVER, doubt.high - before.high) }
  })
  const perTrial = 1 / trialCount(study.trials)
  // Trials without a loss have no variance. The upper end of the interval allows for a loss that none of them had.
  const unseen = isAboutData(measure) && interval.value === 0 ? doubts[0].high : 0
  return {
    effects: [
      ...steps.filter(isOfInterval).flatMap(step => listDoubtEffects(study, measure, step)),
      { label: 'an event that no trial had', perTrial, effect: Math.min(FOREVER, unseen), atMost: true },
    ].filter(({ effect }) => effect !== 0 && Number.isFinite(effect)),
    limits: steps
      .filter(step => !isOfInterval(step))
      .map(({ kind, why, below, above }) => ({ kind, why, below, above })),
  }
}

/** Effects are scaled down only by more than this, so that rounding does not turn exact ones into bounds. */
const NEARLY_ALL = 0.99

function listDoubtEffects(study: StudyTrials, measure: Measure, step: RunDoubt & ModelLimit): DoubtEffect[] {
  const { kind, cause, below, above, bias } = step
  const isUnreached = kind === 'rare-fault' && sideRunsFor(study, measure) !== null
  const isOfFaults = kind === 'rare-fault' ? !isUnreached : cause !== undefined
  const each = isOfFaults ? effectsOfFaults(boundUnseenFaults(study.plan, measure), kind === 'horizon') : null
  if (each !== null) {
    // `faultsCutOff` may have found a tighter bound than the sum of the rates.
    const part = kind === 'horizon' ? (below + above) / sum(each.map(({ effect }) => Math.abs(effect))) : 1
    return part < NEARLY_ALL ? each.map(fault => ({ ...fault, effect: part * fault.effect, atMost: true })) : each
  }
  const why = isOfFaults ? 'the trials may lack rare events' : step.why
  const lasts = kind === 'horizon' || isUnreached
  const ofDoubt = {
    label: why,
    why,
    ...(lasts ? { perTrial: 0, cutOff: true } : { perTrial: 1 / trialCount(study.trials) }),
  }
  if (bias !== undefined) return [{ ...ofDoubt, effect: bias }]
  return [above, -below].map(effect => ({ ...(cause ? nameOf(cause) : ofDoubt), effect, atMost: true }))
}

/** An effect for each fault, so that those which two variants have alike can cancel; null if they do not add up. */
function effectsOfFaults({ missed, form, target, quantile }: UnseenFaults, cutOff: boolean): DoubtEffect[] | null {
  const { horizon } = target.scenario
  const each = (amountsOf: (cause: MissedCause) => number[]): DoubtEffect[] =>
    missed
      .filter(cause => cause.cutOff === cutOff && (cutOff || cause.perTrial > 0))
      .flatMap(cause => amountsOf(cause).map(effect => ({ ...nameOf(cause), effect })))
  if (form.kind === 'sum' && !isAboutData(target.measure))
    return each(cause => (form.eitherWay ? [1, -1] : [1]).map(sign => sign * form.adds(cause, target)))
  if (form.kind !== 'values' || quantile < 1) return null
  // A comparison averages the maxima of trials. A fault raises that by its length in the trials that have it.
  return each(cause => [
    cause.exact && form.share === undefined
      ? cause.share * horizon
      : Math.min(1, cause.rate * horizon + cause.share) * form.largest(cause, target),
  ])
}

const nameOf = ({ label, perTrial, exact, cutOff, leftOut }: MissedCause): Omit<DoubtEffect, 'effect'> => ({
  label,
  perTrial,
  ...(!exact && { atMost: true }),
  ...(cutOff && { cutOff, ...(leftOut && { leftOut }) }),
})

/** An unavailability u that grows by x loses log10(1 + x / u) nines. */
function inNines(study: StudyTrials, measure: Measure): DoubtAmounts {
  const ofTime = { ...measure, metric: 'availability' }
  const { effects, limits } = doubtAmountsOn(study, ofTime)!
  const u = measured(study, { ...ofTime, level: USUAL_LEVEL })!.value
  const gained = (x: number): number => Math.max(-FOREVER, Math.min(FOREVER, -log10(Math.max(0, 1 + x / u)) || 0))
  return {
    effects: effects.map(doubt => ({ ...doubt, effect: gained(doubt.effect) })),
    limits: limits.map(limit => ({ ...limit, below: -gained(limit.above), above: gained(-limit.below) })),
  }
}

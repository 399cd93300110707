/** Importance sampling for a metric that need not have a target. Comparisons use it. */
import { normalQuantile, sum } from '../../../base/numerics/index.js'
import { yearLength } from '../../../base/units/index.js'
import { isAbout } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { subjectOf } from '../estimates/subject.js'
import { FORCED_METRICS, firstKeyOf, firstPlanOf, isAboutFirstEvent, totalOf } from '../forced/index.js'
import { failingOfService } from '../metrics/determined.js'
import { measured } from '../metrics/metric-values.js'
import type { PassContext } from '../run/second-pass.js'
import type { StudyTrials } from '../run/study-trials.js'
import { causes, durabilityByFormula, enoughOutages, isRare, type MissedCause } from '../unseen/index.js'
import { sideRunsFor } from '../verdicts/evidence.js'
import { whyNotForced } from '../verdicts/needs-forcing.js'
import { forceFirst, mayForceFirst } from './first-events-pass.js'
import { type Effort, forceOutages } from './forcing-pass.js'
import type { SideRunResults } from './side-runs.js'

/** Equal for metrics that the same side runs give; null if none give it. */
export function sideRunsKeyOf(plan: Plan, measure: Measure): string | null {
  if (isAboutFirstEvent(measure)) return mayForceFirst(plan, measure) ? firstKeyOf(measure) : null
  if (!FORCED_METRICS.has(measure.metric) || measure.unplanned || plan.scenario.fidelity === 'full') return null
  const { kind, place } = subjectOf(plan.scenario, measure)
  return kind === 'service' && failingOfService(plan, place) === 'random' ? measure.subject : null
}

/** Why side runs cannot give a metric that has a key; null if they may. */
export function obstacleToMeasure(plan: Plan, measure: Measure): string | null {
  if (!isAboutFirstEvent(measure)) return whyNotForced(plan, subjectOf(plan.scenario, measure).place)
  const planned = firstPlanOf(plan, measure)
  return typeof planned === 'string' ? planned : null
}

/** The share of a metric that is due to events which are too rare for so many trials, and that side runs may find. */
export function rareShareOf(plan: Plan, measure: Measure, trials: number): number {
  const { horizon, calendar } = plan.scenario
  const s = subjectOf(plan.scenario, measure).place
  if (isAbout(measure.metric, 'durability')) {
    const years = trials * Math.max(1, horizon / yearLength(calendar))
    return Number((durabilityByFormula(plan, s)?.loss.value ?? 0) * years < enoughOutages)
  }
  const isOnTime = isAbout(measure.metric, 'uptime')
  // What the horizon cuts off stays unknown with side runs too. It does not concern a first outage.
  const all = causes.outages(plan, s).filter(({ cutOff }) => !(cutOff && isAboutFirstEvent(measure)))
  const weightOf = (some: readonly MissedCause[]): number =>
    sum(some.map(({ share, rate }) => (isOnTime ? share : rate)))
  return weightOf(all.filter(cause => !cause.cutOff && isRare(cause, trials))) / (weightOf(all) || 1)
}

/**
 * The side runs for all metrics with the key of `measure`, or why they do not give it. Empty if the trials are better.
 *
 * @throws Stopped
 */
export async function forceMeasure(
  pass: PassContext,
  study: StudyTrials,
  measure: Measure,
  effort: Effort,
): Promise<SideRunResults | string> {
  if (isAboutFirstEvent(measure)) {
    const first = await forceFirst(pass, study, measure, effort)
    return typeof first === 'string' ? first : { firsts: new Map([[firstKeyOf(measure), first]]) }
  }
  const s = subjectOf(study.plan.scenario, measure).place
  const outages = await forceOutages(pass, study, s, effort)
  return typeof outages === 'string' ? outages : { forced: new Map(outages === null ? [] : [[s, outages]]) }
}

/** What the side runs of a study say about a metric. The standard error is from the longer side of the interval. */
export function forcedValueOf(study: StudyTrials, measure: Measure): ForcedValue | null {
  const found = sideRunsFor(study, measure)
  if (found === null) return null
  const { low, value, high } = measured({ ...study, seenOnly: true }, { ...measure, level: 0.95 })!
  return {
    value,
    standardError: Math.max(high - value, value - low) / normalQuantile(0.975),
    sideRuns: totalOf(found.sample, 'sideRuns'),
  }
}

export interface ForcedValue {
  readonly value: number
  readonly standardError: number
  readonly sideRuns: number
}

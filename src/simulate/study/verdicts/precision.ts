import { relativeHalfWidth } from '../../../base/statistics/index.js'
import { inPercent } from '../../../base/units/index.js'
import { isAboutData, type Note } from '../../../results/index.js'
import type { Expectation } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { watchedServices } from '../estimates/objectives.js'
import { forcedOf } from '../forced/index.js'
import { failingOfService } from '../metrics/determined.js'
import { measured } from '../metrics/metric-values.js'
import { unavailability } from '../metrics/unavailability.js'
import { type StudyTrials, summariesOf } from '../run/study-trials.js'
import { unplannedStudyOf } from '../run/unplanned.js'
import { boundUnseenFaults, isRare, outageKindsOf } from '../unseen/index.js'
import { awaitsSecondPass } from './continuation.js'
import { leavesToForcing, targetsToForce } from './needs-forcing.js'
import { USUAL_LEVEL } from './run-doubt.js'
import { verdictOn } from './verdicts.js'

/** With fewer outages the width of an interval is too uncertain for a decision to stop. */
const enoughOutages = 100

/**
 * Whether every service in an expectation has the requested precision or is left to side runs, and no verdict waits for
 * a fault that the allowed number of trials would show.
 */
export function isPrecise(study: StudyTrials, precision: number, maxTrials: number): boolean {
  const open = imprecise(study, precision).map(({ s }) => s)
  if (!open.every(s => leavesToForcing(study, s, precision, maxTrials))) return false
  const forced = open.flatMap(s => targetsToForce(study.plan, s))
  return impreciseData(study, precision).length === 0 && !awaitsFault(study, maxTrials, forced)
}

/** Whether every service in an expectation has the requested precision, by its trials or its side runs. */
export const hasPrecision = (study: StudyTrials, precision: number): boolean =>
  imprecise(study, precision).length + impreciseData(study, precision).length === 0

function awaitsFault(study: StudyTrials, maxTrials: number, forced: readonly Expectation[]): boolean {
  const { plan, trials } = study
  return plan.scenario.expectations.some(expectation => {
    if (forced.includes(expectation)) return false
    const { missed } = boundUnseenFaults(plan, expectation)
    if (!missed.some(cause => !cause.cutOff && isRare(cause, trialCount(trials)) && !isRare(cause, maxTrials)))
      return false
    if (awaitsSecondPass(plan, expectation)) return true
    const { result, open } = verdictOn(study, expectation)
    return open?.cutOff === false && trialCount(trials) + (result.moreTrials ?? Infinity) <= maxTrials
  })
}

/** The services without the requested precision, and their relative half-widths. */
function imprecise(whole: StudyTrials, precision: number): { readonly s: number; readonly width: number }[] {
  const { scenario } = whole.plan
  return watchedServices(scenario).flatMap(s => {
    const isUnplanned = scenario.expectations.some(one => one.unplanned && one.subject === scenario.services[s].id)
    const study = isUnplanned ? unplannedStudyOf(whole, s) : whole
    const outages = summariesOf(study.trials, s).reduce((sum, t) => sum + t.outages, 0)
    if (outages === 0 && neverFails(study.plan, s)) return []
    const width = relativeHalfWidth(unavailability(study, s, USUAL_LEVEL))
    return (outages >= enoughOutages || forcedOf(study, s) !== null) && width <= precision ? [] : [{ s, width }]
  })
}

/** The targets on data whose estimate lacks the precision. A few heavy losses can outweigh thousands of outages. */
function impreciseData(study: StudyTrials, precision: number): { readonly id: string; readonly width: number }[] {
  return study.plan.scenario.expectations.filter(isAboutData).flatMap(target => {
    const estimate = measured(study, { ...target, level: USUAL_LEVEL })
    if (estimate === null || estimate.value === 0 || target.quantile === 1) return []
    const width = relativeHalfWidth(estimate)
    return width <= precision ? [] : [{ id: `${target.metric}(${target.subject})`, width }]
  })
}

/** Whether nothing can take a service down, so that no number of trials would show an outage. */
export function neverFails(plan: Plan, s: number): boolean {
  return outageKindsOf(plan).of(s).length === 0 && !plan.sources.some(({ services }) => services.includes(s))
}

export function precisionNotes(study: StudyTrials, precision: number): Note[] {
  if (precision === 0) return []
  const missed = imprecise(study, precision)
    .filter(({ s }) => failingOfService(study.plan, s) === 'random')
    .map(({ s, width }) => {
      const { id } = study.plan.scenario.services[s]
      return Number.isFinite(width) ? `${id} (± ${inPercent(width, 2)}%)` : `${id} (no outage seen)`
    })
  missed.push(...impreciseData(study, precision).map(({ id, width }) => `${id} (± ${inPercent(width, 2)}%)`))
  if (missed.length === 0) return []
  const message = `the precision of ± ${inPercent(precision, 2)}% was not reached for ${missed.join(', ')}`
  return [{ code: 'R414', severity: 'warning', message }]
}

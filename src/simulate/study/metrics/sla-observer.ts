import { inPercent } from '../../../base/units/index.js'
import { type Measure, objectivesOf, periodOf } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { badMinutesOf, brokenBy } from '../estimates/index.js'
import { countsIn, judgesPeriods } from './slas.js'

/** The bad minutes or broken periods of a trial, and the number of all. */
type SlaObserver = (trial: TrialSummary) => [bad: number, all: number]

/** Null for a metric that counts neither minutes nor the periods of requests. */
export function slaObserverOf(plan: Plan, measure: Measure): SlaObserver | null {
  const { errorShare, metric } = measure
  if (errorShare === undefined && !judgesPeriods(plan.scenario, measure)) return null
  const countsOf = countsIn(plan.scenario, measure)
  if (errorShare !== undefined) {
    return trial => {
      const { numerator, denominator } = badMinutesOf(plan, countsOf(trial), errorShare)
      return [numerator, denominator]
    }
  }
  const brokenIn = brokenBy(plan, `${periodOf(metric)!}s`, objectivesOf(plan.scenario, measure))
  return trial => {
    const periods = brokenIn(countsOf(trial))
    return [periods.filter(Boolean).length, periods.length]
  }
}

/** Such a metric as a target has it: `good-minutes(users, 5%)`. */
export const slaText = ({ metric, subject, errorShare }: Measure): string =>
  `${metric}(${subject}${errorShare === undefined ? '' : `, ${inPercent(errorShare)}%`})`

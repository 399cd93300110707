/**
 * The mean time to the first outage, and the probability of a period without an outage (reliability), in a form that a
 * comparison can pair trial by trial. Both are ratios of sums over samples that start with everything up:
 *
 *   mean time   = time of all samples / outages
 *   reliability = (samples that survived the period + censored samples) / all samples
 *
 * A sample is censored if the horizon hides its end. The interval is widened to cover both ways in which it could end.
 */
import { sum } from '../../base/numerics/index.js'
import { type Linearised, pooledRatio, type TrialObservation } from '../../base/statistics/decisions/index.js'
import { traitsOf } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { type Plan, questionOf } from '../cluster/index.js'
import { countsOf, enoughOutages, memoryIn, outagesWith, subjectOf } from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'

/**
 * An observation is `[numerator, denominator, events, censored samples, has memory, excursions]`. The system has memory
 * if a return to all up is not a new start. An excursion is a failure that ends the state of being as new.
 */
export function firstOutageObserver(plan: Plan, measure: Measure): (trial: TrialSummary) => TrialObservation {
  const question = questionOf(plan.scenario, measure)
  const { place } = subjectOf(plan.scenario, measure)
  const hasMemory = Number(memoryIn(plan, place) !== null)
  return ({ services }) => {
    const { time, outages, survived, censored, excursions } = countsOf(services[place], question)
    if (question.period === 0) return [time, outages, outages, censored, hasMemory, excursions]
    return [survived + censored, survived + outages + censored, survived, censored, 0, 0]
  }
}

/**
 * The jackknife interval of a proportion is too narrow if either outcome is rare. Each end then moves out by this many
 * samples, divided by all samples.
 */
const EXTRA_SAMPLES = 2

export const firstOutageEstimator =
  (metric: string) =>
  (trials: readonly TrialObservation[]): Linearised | null => {
    const [numerator, denominator, , censored, hasMemory, excursions] = [0, 1, 2, 3, 4, 5].map(i =>
      sum(trials.map(trial => trial[i])),
    )
    const ratio = pooledRatio(trials)
    if (ratio === null) return null
    if (traitsOf(metric).overPeriod) {
      const isRare = Math.min(numerator, denominator - numerator) < enoughOutages
      return { ...ratio, grain: 1 / denominator, resolution: (censored + (isRare ? EXTRA_SAMPLES : 0)) / denominator }
    }
    if (denominator < enoughOutages || (hasMemory > 0 && censored > 0)) return null
    // The estimate lets censored samples end in an outage as often as the other excursions did. The truth is between
    // the mean in which none of them does and the mean in which all do, so the resolution reaches the farther one.
    const value = numerator / outagesWith(censored, denominator, excursions)
    return { ...ratio, value, resolution: Math.max(ratio.value - value, value - numerator / (denominator + censored)) }
  }

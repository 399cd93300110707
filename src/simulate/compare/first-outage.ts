import { sum } from '../../base/numerics/index.js'
import { type Linearised, pooledRatio, type TrialObservation } from '../../base/statistics/decisions/index.js'
import { traitsOf } from '../../results/index.js'
import type { Measure } from '../../scenario/index.js'
import { type Plan, questionOf } from '../cluster/index.js'
import { countsOf, enoughOutages, memoryIn, outagesWith, subjectOf } from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'

/** An observation is a ratio, its events, the censored samples, whether the system has memory, and the excursions. */
export function firstOutageObserver(plan: Plan, measure: Measure): (trial: TrialSummary) => TrialObservation {
  const [question, { place }] = [questionOf(plan.scenario, measure), subjectOf(plan.scenario, measure)]
  const hasMemory = Number(memoryIn(plan, place) !== null)
  return ({ services }) => {
    const { time, outages, survived, censored, excursions } = countsOf(services[place], question)
    if (question.period === 0) return [time, outages, outages, censored, hasMemory, excursions]
    return [survived + censored, survived + outages + censored, survived, censored, 0, 0]
  }
}

/** What the jackknife lacks of an exact interval where few samples ended one way, in samples. */
const FEW_SAMPLES = 2

export const firstOutageEstimator =
  (metric: string) =>
  (trials: readonly TrialObservation[]): Linearised | null => {
    const [top, bottom, , censored, hasMemory, excursions] = [0, 1, 2, 3, 4, 5].map(i =>
      sum(trials.map(trial => trial[i])),
    )
    const found = pooledRatio(trials)
    if (found === null) return null
    if (traitsOf(metric).overPeriod) {
      const isRare = Math.min(top, bottom - top) < enoughOutages
      return { ...found, grain: 1 / bottom, resolution: (censored + (isRare ? FEW_SAMPLES : 0)) / bottom }
    }
    if (bottom < enoughOutages || (hasMemory > 0 && censored > 0)) return null
    // The truth is between the means with and without an outage in each censored sample.
    const value = top / outagesWith(censored, bottom, excursions)
    return { ...found, value, resolution: Math.max(found.value - value, value - top / (bottom + censored)) }
  }

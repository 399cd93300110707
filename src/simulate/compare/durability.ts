/**
 * The probability of losing data within a year, in a form that a comparison can pair trial by trial.
 *
 * The estimate is a ratio of sums: years with a loss, divided by all years. A year is censored if the horizon hides its
 * end. It counts as a year without a loss, but might have had one, so each censored year widens the interval by 1 /
 * years.
 */
import { sum } from '../../base/numerics/index.js'
import { type Linearised, pooledRatio, type TrialObservation } from '../../base/statistics/decisions/index.js'
import type { Plan } from '../cluster/index.js'
import { whyDurable } from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'

/**
 * An observation is `[years with a loss, all years, events, censored years, 1 if a loss can happen]`. The events are
 * the years with a loss again, in the place where `pooledRatio` expects them.
 */
export function lossObserver(plan: Plan, s: number): (trial: TrialSummary) => TrialObservation {
  const canLose = Number(whyDurable(plan, s) === null)
  return ({ services }) => {
    const { lost = 0, intact = 1, censored = 0 } = services[s].durability ?? {}
    return [lost, lost + intact + censored, lost, censored, canLose]
  }
}

/**
 * The jackknife interval of a proportion is too narrow if either outcome is rare. So if fewer than `ENOUGH_YEARS` years
 * had a loss, or fewer had none, each end moves out by `EXTRA_YEARS` years, divided by all years.
 */
const EXTRA_YEARS = 4
const ENOUGH_YEARS = 10

export function lossEstimator(trials: readonly TrialObservation[]): Linearised | null {
  const [lost, years, , censored, canLose] = [0, 1, 2, 3, 4].map(i => sum(trials.map(trial => trial[i])))
  const ratio = pooledRatio(trials)
  if (ratio === null || canLose === 0) return ratio
  const isRare = Math.min(lost, years - lost) < ENOUGH_YEARS
  return { ...ratio, grain: 1 / years, resolution: (censored + (isRare ? EXTRA_YEARS : 0)) / years }
}

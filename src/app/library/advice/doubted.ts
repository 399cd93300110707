/** A figure of advice from trials gets the doubts that a run of the changed file would have, and the bounds of its formulas. */
import type { MetricBounds } from '../../../results/index.js'
import type { Expectation, Scenario } from '../../../scenario/index.js'
import { doubtsBesideDisasters } from '../../../simulate/study/index.js'
import { providersAlone } from '../../../solve/advice/index.js'
import { isLargeSystem, solvedTargets } from '../../../solve/model/index.js'
import type { Trials } from './paired-trials.js'

/** A run compiles no larger diagram. */
const LIMITS = { maxNodes: 50_000 }

export interface DoubtedFigure extends MetricBounds {
  readonly value: number
  /** The upper end that enough further trials would leave. */
  readonly highAtBest: number
}

/** What holds for a design whatever its trials show. The formulas of a large system would take longer than all its trials. */
export function boundsWithoutTrials(scenario: Scenario, s: number, target: Expectation): MetricBounds {
  const [solved] = isLargeSystem(scenario) ? [null] : solvedTargets(scenario, [target], LIMITS)
  return { low: Math.max(providersAlone(scenario, s), solved?.low ?? 0), high: Math.min(1, solved?.high ?? 1) }
}

/** @param seen the mean of the trials, and the upper end of its interval */
export function withDoubts(
  seen: { readonly value: number; readonly high: number },
  { study, disasters }: Trials,
  target: Expectation,
  bounds: MetricBounds,
): DoubtedFigure {
  const { unseen, lasting } = doubtsBesideDisasters(study, target, disasters!)
  const value = Math.min(1, Math.max(seen.value, bounds.low))
  // An upper bound that is below the mean of the trials proves nothing.
  const most = bounds.high >= value ? bounds.high : 1
  const within = (high: number): number => Math.min(most, Math.max(value, high))
  return {
    value,
    low: bounds.low,
    high: within(seen.high + unseen + lasting),
    highAtBest: within(value + lasting),
  }
}

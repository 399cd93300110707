/** The bounds of targets on time for a scenario that is only tried: a draw from its ranges, or its worst case. */
import type { MetricBounds } from '../../results/index.js'
import { breaches } from '../../scenario/assumptions/index.js'
import {
  dependsOnUnrepaired,
  type Measure,
  plannedCauses,
  type Scenario,
  unplannedTargets,
} from '../../scenario/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import { outlastingService } from './failover/short-store-outages.js'
import { Model } from './model.js'
import { presetDoubt } from './preset-limits.js'
import { shareOfTimeFor } from './share-of-time.js'
import { UnplannedModel } from './unplanned.js'

/** The long-run figure of a target, in its unit. */
export interface SolvedTarget extends MetricBounds {
  readonly value: number
}

/** @param boundsWithGaps is a parameter, because the search for gaps solves targets too */
export function solveTargets(
  scenario: Scenario,
  targets: readonly Measure[],
  boundsWithGaps: (scenario: Scenario, measure: Measure, bounds: MetricBounds) => MetricBounds,
  limits?: Model['limits'],
): (SolvedTarget | null)[] {
  const none = targets.map(() => null)
  if (breaches(scenario, 'fault-tree').length > 0) return none
  try {
    const model = new Model(scenario, undefined, limits)
    if (outlastingService(model) !== undefined) return none
    const hasUnplanned = targets.some(({ unplanned }) => unplanned) && plannedCauses(scenario).length > 0
    const withoutMaintenance = hasUnplanned ? new UnplannedModel(unplannedTargets(scenario), undefined, limits) : model
    return targets.map(target => {
      const found = shareOfTimeFor(target.unplanned ? withoutMaintenance : model, target)!
      const bounds = { low: found.low, high: found.high ?? Infinity }
      const { low, high } = boundsWithGaps(scenario, target, presetDoubt(scenario, target, bounds) ?? bounds)
      // A part without repair has failed in the long run, but a new system may be up all the time.
      if (!dependsOnUnrepaired(scenario, target)) return { value: found.observed, low, high }
      return { value: found.observed, ...(target.metric === 'nines' ? { low, high: Infinity } : { low: 0, high }) }
    })
  } catch (error) {
    if (error instanceof AnalysisLimitError) return none
    throw error
  }
}

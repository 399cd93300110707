/** The figures by formula that may decide the targets of a run. */
import type { MetricBounds } from '../../results/index.js'
import { breaches } from '../../scenario/assumptions/index.js'
import { hasPrimary, type Measure, type Scenario } from '../../scenario/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import { TOLERANCE } from './assumptions.js'
import { solvable } from './expectations.js'
import { formulaFor } from './formula.js'
import { Model } from './model.js'
import { meetsUnmodelledFault } from './preset-limits.js'
import { shareOfTimeFor } from './share-of-time.js'
import { neededBy } from './structure/needed.js'

/** Every run with a target asks, so larger diagrams, and crews or spares with more nodes or with shards, are left to the trials. */
const MOST_NODES = 50_000
const MOST_WAITING = 30

export interface ExactBounds extends MetricBounds {
  readonly value: number
  /** Whether it counts recurring faults as the long run has them, and a trial may not. */
  readonly followsCalendar: boolean
}

const models = new WeakMap<Scenario, Model>()

/** The exact long-run value of a metric; null if there is none, or if the start of a trial can matter. */
export function findExactBounds(scenario: Scenario, measure: Measure): ExactBounds | null {
  if (!solvable.has(measure.metric) || !mayBeExact(scenario, measure)) return null
  try {
    const model = models.get(scenario) ?? new Model(scenario, undefined, { maxNodes: MOST_NODES })
    models.set(scenario, model)
    return exactBoundsIn(model, measure)
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/**
 * The same by a given model, whatever its size, and for every metric that has a formula.
 *
 * A share of time has the bounds of `bounds.ts`. Other long-run figures count as exact while each assumption changes
 * them by at most `TOLERANCE`, so they get that margin: 10 outages a year have the bounds 9.9 and 10.1. The margin is a
 * heuristic, because the errors of several assumptions could add up to more.
 */
export function exactBoundsIn(model: Model, measure: Measure): ExactBounds | null {
  const found = formulaFor(model, measure)
  if (found === null || !found.exact || meetsUnmodelledFault(model.scenario, measure)) return null
  const { value } = found
  // `solve` judges by these bounds, so the two commands agree. The other formulas have allowed for their margins.
  const bounds = measure.unplanned ? null : shareOfTimeFor(model, measure)
  const margin = solvable.has(measure.metric) ? TOLERANCE : 0
  const { low, high } = bounds ?? { low: value * (1 - margin), high: value * (1 + margin) }
  return high === null ? null : { value, low, high, followsCalendar: model.calendar.size > 0 }
}

/** What rules a formula out without building its model. */
function mayBeExact(scenario: Scenario, { subject }: Measure): boolean {
  const { services, nodes, crews, spares } = scenario
  const s = services.findIndex(({ id }) => id === subject)
  if (s >= 0 && neededBy(scenario, s).some(n => hasPrimary(services[n]))) return false
  const isLarge = nodes.length > MOST_WAITING || services.some(({ sharding }) => sharding !== undefined)
  if ((crews ?? spares) !== undefined && isLarge) return false
  return breaches(scenario, 'fault-tree').length === 0
}

import { type Distribution, mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { isAboutFirstOutage, NO_UPPER_BOUND } from '../../results/index.js'
import { breaches } from '../../scenario/assumptions/index.js'
import {
  countedYear,
  cutsOfNeededLinks,
  type Expectation,
  hasPrimary,
  type Measure,
  pageWaitsOf,
  type Scenario,
} from '../../scenario/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import { bootError, leastAgeingShare, TOLERANCE, WELL_BELOW_TOLERANCE } from './assumptions.js'
import { partBounds } from './bounds.js'
import { hasKnownOverlaps } from './calendar/periodic.js'
import { marginsOfGroups } from './dependent/bounds.js'
import { lossBounds } from './durability/figures.js'
import { hasFormulaWithinHours, solvable } from './expectations.js'
import { outlastingService } from './failover/short-store-outages.js'
import { leftOutOf } from './left-out.js'
import type { Model } from './model.js'
import { firstOutageFor } from './over-time/targets.js'
import { overcountOf } from './replication/uncounted.js'
import { outagePrices, runningCost } from './running-cost.js'
import { shardsDownBounds } from './shards-down.js'
import { inNines } from './share-of-time.js'
import { componentImportances } from './structure/importance.js'
import { UnplannedModel } from './unplanned.js'

/** The long-run value of a metric. */
export interface Formula {
  readonly value: number
  /** Whether it may stand for trials. It may not if the scenario has failovers, or if its start matters. */
  readonly exact: boolean
}

/** One metric by formula, without the importances and advice of a whole solution. Null if there is no formula. */
export function formulaFor(whole: Model, measure: Measure): Formula | null {
  const model = measure.unplanned ? new UnplannedModel(whole.scenario, whole.tuning, {}, whole.cache) : whole
  if (breaches(model.scenario, 'fault-tree').length > 0 || outlastingService(model) !== undefined) return null
  const isPaged = pageWaitsOf(model.scenario).length > 0
  if (measure.metric === 'durability') return ofDurability(model, measure)
  if (isAboutFirstOutage(measure)) return isPaged ? null : ofFirstOutage(model, measure)
  try {
    const found = measure.metric === 'cost' ? costOf(model) : metricOf(model, measure)
    if (found === null || !Number.isFinite(found.value)) return null
    return {
      value: found.value,
      exact: found.exact && !isPaged && hasSettledParts(model) && leastAgeingShare(model) >= 1 - TOLERANCE,
    }
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

/** These are about a new system, whatever the start and the horizon of trials. */
function ofFirstOutage(model: Model, measure: Measure): Formula | null {
  const found = firstOutageFor(
    model,
    model.scenario.services.findIndex(({ id }) => id === measure.subject),
    measure,
  )
  if (typeof found === 'string' || found.high === null || found.observed >= NO_UPPER_BOUND) return null
  const size = measure.metric === 'reliability' ? Math.min(found.observed, 1 - found.observed) : found.observed
  return { value: found.observed, exact: found.high - found.low <= WELL_BELOW_TOLERANCE * size }
}

/** Trials seldom see a loss, so bounds that are this close stand for them. */
const CLOSE_LOSS = 0.05

/** The value is the upper bound, so that it meets no target that the truth misses. */
function ofDurability(model: Model, { subject }: Measure): Formula | null {
  const { services, expectations } = model.scenario
  const found = lossBounds(
    model,
    services.findIndex(({ id }) => id === subject),
  )
  if (typeof found === 'string') return null
  const { low, observed } = found
  const high = found.high ?? 1
  const isOpen = ({ metric, threshold }: Expectation): boolean =>
    metric === 'durability' && low < threshold && threshold < high
  const exact = high - low <= CLOSE_LOSS * Math.min(observed, 1 - observed) && !expectations.some(isOpen)
  return { value: exact ? high : observed, exact }
}

function costOf(model: Model): Formula | null {
  let all: Formula = { value: runningCost(model)?.running ?? 0, exact: true }
  for (const { s, price } of outagePrices(model.scenario)) {
    const u = unavailabilityOf(model, s)
    if (u === null) return null
    all = { value: all.value + price * u.value, exact: all.exact && u.exact }
  }
  return all
}

function metricOf(model: Model, measure: Measure): Formula | null {
  const { metric, subject } = measure
  if (!solvable.has(metric) || !hasFormulaWithinHours(model.scenario, measure)) return null
  const { scenario, structure, components, probabilities } = model
  const s = scenario.services.findIndex(({ id }) => id === subject)
  if (metric === 'shards-down') {
    const { observed, low, high } = shardsDownBounds(model, s)
    return high === null ? null : { value: observed, exact: high - low <= TOLERANCE * observed }
  }

  // Shares of time.
  const u = s >= 0 ? unavailabilityOf(model, s) : ofPart(model, subject)
  if (u === null || metric === 'availability') return u
  const year = countedYear(scenario, s)
  if (metric === 'nines') return { ...u, value: inNines(u.value) }
  if (metric === 'downtime') return { ...u, value: u.value * year * (1 - model.excluded(s).value) }
  if (metric === 'degraded') {
    if (cutsOfNeededLinks(scenario, s, 'soft').length > 0) return null
    const top = structure.serviceDegraded(s)
    if (!scenario.services.every((_, other) => unavailabilityOf(model, other)?.exact)) return null
    return { value: top === null ? 0 : model.ask(top).probability(probabilities), exact: true }
  }

  // Frequencies and means: the rate of outages is the sum of the rates at which each component is the critical one.
  if (!u.exact || model.excluded(s).value > 0) return null
  const topEvent = model.ask(structure.serviceDown(s))
  if (!hasKnownOverlaps(model, topEvent)) return null
  const importances = componentImportances(topEvent, components, probabilities)
  const rate = importances.reduce((sum, importance) => sum + importance.rate, 0)
  if (metric === 'outages') return { ...u, value: rate * year }
  const inOutages = topEvent.onClock === topEvent ? u.value : model.total(s, topEvent.onClock)
  return { ...u, value: (metric === 'mean-up' ? 1 - inOutages : inOutages) / rate }
}

function unavailabilityOf(model: Model, s: number): Formula | null {
  if (leftOutOf(model, s).length > 0) return null
  const topEvent = model.ask(model.structure.serviceDown(s))
  const value = model.total(s, topEvent)
  const off = sum([...topEvent.margins(model.probabilities), ...marginsOfGroups(model, topEvent)])
  const counted = model.needed(s).every(n => {
    const { redundancy, standby } = model.scenario.services[n]
    return !hasPrimary({ redundancy, standby }) && overcountOf(model, n) === 0
  })
  return { value, exact: counted && bootError(model) + off <= TOLERANCE * value }
}

/** Formulas leave out faults on a schedule and faults that strike a leader. */
function ofPart(model: Model, subject: string): Formula | null {
  if (model.scenario.faults.length > 0 || model.scenario.restarts !== undefined) return null
  const { observed, low, high } = partBounds(model, subject)
  return { value: observed, exact: !model.hasDependence || (high ?? 1) - low <= TOLERANCE * observed }
}

/** New parts behave as in the long run if they do not age, and their repairs are short beside the horizon. */
function hasSettledParts({ scenario, written, components }: Model): boolean {
  if (components.some(({ meanDown }) => meanDown === Infinity)) return false
  const distributions = lifetimesOf(written)
  if (scenario.start === 'steady') return distributions.every(distribution => Number.isFinite(mean(distribution)))
  const deliveries = (scenario.spares ?? []).map(({ restock }) => mean(restock))
  const times = [...components.map(({ meanDown }) => meanDown), ...deliveries]
  const brief = times.every(time => time <= TOLERANCE * scenario.horizon)
  return brief && distributions.every(({ kind }) => kind === 'exponential')
}

function lifetimesOf({ nodes, domains, faults }: Scenario): Distribution[] {
  const own = [...nodes, ...domains].flatMap(({ failures }) => failures.map(({ lifetime }) => lifetime))
  return [...own, ...faults.flatMap(({ when }) => (when.kind === 'law' ? [when.law] : []))]
}

/** The metrics that depend on more than shares of time and rates, for targets and for the figures of a service. */

import { yearLength } from '../../../base/units/index.js'
import { NO_UPPER_BOUND, type SolvedFigure, type SolvedService, traitsOf } from '../../../results/index.js'
import {
  allowedShare,
  hasPartialDependency,
  type Measure,
  type Period,
  periodAsked,
  writtenIndex,
} from '../../../scenario/index.js'
import type { BoundedEstimate } from '../bounds.js'
import { overPageDelays } from '../failover/page-delays.js'
import type { Model } from '../model.js'
import { awaitingOf } from '../replication/awaited.js'
import { overcountOf } from '../replication/uncounted.js'
import { type FirstOutage, firstOutageOf, hasFailovers } from './first-outage.js'
import { workOf } from './outage-lengths.js'
import { periodsBroken } from './periods-broken.js'

/** What a target may cost, and what a figure may that no target asks for. Work is in nodes of diagrams. */
const EFFORT = {
  asked: { mostStates: 4000, work: 3e7 },
  cheap: { mostStates: 60, work: 3e5 },
}
/** The mean time takes about so many evaluations of a top event. */
const EVALUATIONS = 300

type Found = BoundedEstimate | string

const withPages = (model: Model, of: (model: Model) => Found): Found => overPageDelays(model, of(model), of)

const OF_REPLICAS = 'waits for replicas have no formula for it; use `nines run`'

const OF_SHARES = 'dependencies with a share have no formula for it; use `nines run`'

/**
 * Why these formulas do not apply; null if they do.
 *
 * @param needsLengths whether the lengths of outages matter, and not only their beginnings
 */
function obstacleOf(model: Model, s: number, needsLengths: boolean): string | null {
  if (model.needed(s).some(n => hasPartialDependency(model.scenario.services[n]))) return OF_SHARES
  const waitsForReplicas = model.needed(s).some(n => {
    const awaiting = awaitingOf(model.scenario.services[writtenIndex(model.scenario, n)])
    const failover = awaiting && model.failover(n)
    const stalls = failover !== null && 'estimate' in failover && failover.estimate.stalls?.length !== 0
    const waits = awaiting !== null && (needsLengths || stalls || awaiting.fallBack !== undefined)
    return waits || overcountOf(model, n) > 0
  })
  return waitsForReplicas ? OF_REPLICAS : null
}

const known = new WeakMap<Model, Map<string, FirstOutage>>()

function firstOutage(
  model: Model,
  s: number,
  minLength: number,
  withFailovers: boolean,
  mostStates: number,
): FirstOutage {
  const obstacle = obstacleOf(model, s, minLength > 0)
  if (obstacle !== null) return { mean: () => obstacle, reliability: () => obstacle }
  const own = known.get(model) ?? known.set(model, new Map()).get(model)!
  const key = `${s} ${minLength} ${withFailovers} ${mostStates}`
  if (!own.has(key)) {
    const each = new Map<Model, FirstOutage>()
    const of = (one: Model): FirstOutage =>
      each.get(one) ?? each.set(one, firstOutageOf(one, s, { minLength, withFailovers, mostStates })).get(one)!
    own.set(key, {
      mean: () => withPages(model, one => of(one).mean()),
      reliability: period => withPages(model, one => of(one).reliability(period)),
    })
  }
  return own.get(key)!
}

/** Results hold no infinite numbers. */
function finite(found: Found): Found {
  if (typeof found === 'string') return found
  const [observed, low] = [found.observed, found.low].map(time => Math.min(NO_UPPER_BOUND, time))
  return { ...found, observed, low, high: found.high === null ? null : Math.min(NO_UPPER_BOUND, found.high) }
}

/** `first-outage` or `reliability`, or why there is no formula. */
export function firstOutageFor(model: Model, s: number, measure: Measure, withFailovers = true): Found {
  const first = firstOutage(model, s, measure.minLength ?? 0, withFailovers, EFFORT.asked.mostStates)
  const period = periodAsked(measure, model.scenario)
  return period === null ? finite(first.mean()) : first.reliability(period)
}

/** `months-broken` or `years-broken` of a service, or why there is no formula. */
export function periodsBrokenFor(model: Model, s: number, period: Period, work = EFFORT.asked.work): Found {
  const allowed = allowedShare(model.scenario, { subject: model.scenario.services[s].id })
  if (allowed === null) return 'there is no formula; use `nines run`'
  return obstacleOf(model, s, true) ?? withPages(model, one => periodsBroken(one, s, period, allowed, work))
}

const fieldOf = <K extends string>(key: K, found: Found | null): { [key in K]?: SolvedFigure } =>
  found === null || typeof found === 'string'
    ? {}
    : ({ [key]: { value: found.observed, low: found.low, high: found.high } } as { [key in K]: SolvedFigure })

/** The figures that stand beside a target on the first outage. */
export function besideFirstOutage(
  model: Model,
  s: number,
  measure: Measure,
): Partial<Record<'yearWithoutOutage' | 'withoutFailovers', SolvedFigure>> {
  const ofYear = traitsOf(measure.metric).overPeriod
    ? null
    : firstOutageFor(model, s, { ...measure, metric: 'reliability' })
  return {
    ...fieldOf('yearWithoutOutage', ofYear),
    ...fieldOf('withoutFailovers', hasFailovers(model, s) ? firstOutageFor(model, s, measure, false) : null),
  }
}

/** Bounds say something if they are within this factor. */
const TELLING = 2

/** @param share the part of the work for such figures that this service may take */
export function figuresOverTime(
  model: Model,
  s: number,
  share: number,
): Pick<SolvedService, 'firstOutage' | 'monthsBroken'> {
  const { work, mostStates } = EFFORT.cheap
  const months = periodsBrokenFor(model, s, 'month', work)
  const isCheap = EVALUATIONS * workOf(model.ask(model.structure.serviceDown(s)), model) <= share * work
  const telling = (found: Found): Found | null =>
    typeof found !== 'string' && found.high !== null && found.high <= TELLING * found.low && found.low < Infinity
      ? found
      : null
  const of = (withFailovers: boolean): FirstOutage => firstOutage(model, s, 0, withFailovers, mostStates)
  const { mean } = fieldOf('mean', isCheap ? telling(of(true).mean()) : null)
  const beside = () => ({
    ...fieldOf('yearWithoutOutage', of(true).reliability(yearLength(model.scenario.calendar))),
    ...fieldOf('withoutFailovers', hasFailovers(model, s) ? telling(of(false).mean()) : null),
  })
  return { ...(mean !== undefined && { firstOutage: { mean, ...beside() } }), ...fieldOf('monthsBroken', months) }
}

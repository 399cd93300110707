/** The first loss of data and the first outage by importance sampling. They count from all new, whatever the start. */
import { mean } from '../../../base/distributions/index.js'
import { log1p, sum } from '../../../base/numerics/index.js'
import { relativeHalfWidth } from '../../../base/statistics/index.js'
import { YEAR, yearLength } from '../../../base/units/index.js'
import { type Estimate, isAbout } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import {
  compile,
  type ForcedEvent,
  obstacleToForcing,
  type Plan,
  questionOf,
  scenarioFor,
} from '../../cluster/index.js'
import { subjectOf } from '../estimates/subject.js'
import type { ForcedOutages } from './forced-outages.js'
import { estimateOf, type ForcedSample, type ForcedSampling, sampleByForcing, whyUntrusted } from './sample.js'
import type { ForcedFigure } from './task.js'
import { unreachedBy } from './unreached.js'

export interface ForcedFirst extends ForcedOutages {
  readonly topEvent: Required<ForcedEvent>
}

/** By `firstKeyOf`: the side runs of a metric, or why they have not given it. */
export type ForcedFirsts = ReadonlyMap<string, ForcedFirst | string>

export const isAboutFirstEvent = (measure: Measure): boolean => isAbout(measure.metric, 'durability', 'first-outage')

export const firstKeyOf = ({ metric, subject, period, minLength }: Measure): string =>
  JSON.stringify([metric, subject, period, minLength])

/** Null if the metric comes from the trials. */
export function forcedFirstOf({ firsts }: { readonly firsts?: ForcedFirsts }, measure: Measure): ForcedFirst | null {
  const found = firsts?.get(firstKeyOf(measure))
  return typeof found === 'object' ? found : null
}

const LONGEST = 100 * YEAR
/** The period for a mean time has so many mean repairs, so that the start from all up hardly shows in it. */
const REPAIRS = { wanted: 1000, least: 100 }
/** With a higher chance in that period, the time from a first fault to its outage is a notable part of the mean. */
const LIKELIEST = 0.1

const figureOf = ({ of }: ForcedEvent): ForcedFigure => (of === 'losses' ? 'lostData' : 'wentDown')

/** The top event of the side runs, or why they cannot give the metric. */
function goalOf(plan: Plan, measure: Measure): Required<ForcedEvent> | string {
  const { calendar, horizon, spares = [], crews = [] } = plan.scenario
  const service = subjectOf(plan.scenario, measure).place
  if (isAbout(measure.metric, 'durability'))
    return { service, of: 'losses', first: { period: yearLength(calendar), hasOvertime: false } }
  const { period, minLength } = questionOf(plan.scenario, measure)
  // The few long ones among frequent short outages, such as slow failovers, would be missed.
  if (minLength > 0) return 'runs with forced failures do not favour outages of a least length'
  if (period > LONGEST) return 'the period is over 100 years'
  if (period > 0) return { service, of: 'outages', first: { period, hasOvertime: false } }
  const { memory, sources } = plan.firstOutages.find(one => one.service === service)!
  if (memory !== null) return memory
  const repairs = [...sources].map(s => sum(plan.sources[s].repair.map(({ law: distribution }) => mean(distribution))))
  const waits = [...spares.map(({ restock }) => restock), ...crews.flatMap(({ response }) => response ?? [])]
  const repair = repairs.reduce((most, time) => Math.max(most, time), 0) + sum(waits.map(mean))
  if (REPAIRS.least * repair > LONGEST) return 'its repairs take years'
  const long = Math.ceil(Math.min(LONGEST, Math.max(horizon, REPAIRS.wanted * repair)))
  return { service, of: 'outages', first: { period: long, hasOvertime: true } }
}

/** What is simulated for a metric, or why side runs cannot give it. */
export function firstPlanOf(
  given: Plan,
  measure: Measure,
): { readonly plan: Plan; readonly topEvent: Required<ForcedEvent> } | string {
  const topEvent = goalOf(given, measure)
  if (typeof topEvent === 'string') return topEvent
  const plan = compile(scenarioFor(given.scenario, topEvent))
  return obstacleToForcing(plan, topEvent) ?? { plan, topEvent }
}

/** Samples until `isEnough` holds and the chance has this relative half-width. Returns why not, if that fails. */
export async function sampleFirst(
  given: Plan,
  measure: Measure,
  sampling: Omit<ForcedSampling, 'isEnough'> & { readonly precision: number; isEnough(found: ForcedFirst): boolean },
): Promise<ForcedFirst | string> {
  const planned = firstPlanOf(given, measure)
  if (typeof planned === 'string') return planned
  const { plan, topEvent } = planned
  const figure = figureOf(topEvent)
  const isEnough = (sample: ForcedSample): boolean =>
    whyUntrusted(sample, figure) === null &&
    relativeHalfWidth(estimateOf(sample, figure, 1, 0.95)!) <= sampling.precision &&
    sampling.isEnough({ topEvent, sample, unreached: [] })
  const sample = await sampleByForcing(plan, topEvent, { ...sampling, isEnough })
  const why = whyUntrusted(sample, figure)
  if (why !== null) return why
  if (topEvent.first.hasOvertime && estimateOf(sample, figure, 1, 0.95)!.value > LIKELIEST)
    return 'an outage comes after few repairs'
  return { topEvent, sample, unreached: topEvent.of === 'losses' ? [] : unreachedBy(plan, topEvent.service, sample) }
}

/** The metric: the chance of a loss, that of no outage, or the mean time to one. */
export function forcedFirst(
  { seenOnly }: { readonly seenOnly?: boolean },
  { topEvent, sample, unreached }: ForcedFirst,
  level: number,
): Estimate {
  const { period, hasOvertime } = topEvent.first
  const found = estimateOf(sample, figureOf(topEvent), 1, level)!
  const more = seenOnly === true ? 0 : period * sum(unreached.map(({ rate }) => rate))
  const [low, value, high] = [found.low, found.value, found.high + more].map(chance => Math.min(1, chance))
  const method = more === 0 ? found.method : `${found.method}; with faults too rare to be seen`
  if (topEvent.of === 'losses') return { value, low, high, level, method }
  // Without memory, a rare outage comes after an exponential time.
  const of = (chance: number): number => (hasOvertime ? period / -log1p(-chance) : 1 - chance)
  return { value: of(value), low: of(high), high: of(low), level, method }
}

import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { yearLength } from '../../../base/units/index.js'
import {
  failsOver,
  firstOutageMeasures,
  longestOf,
  type Measure,
  periodAsked,
  type Scenario,
  servicesNeeded,
  warningsOf,
} from '../../../scenario/index.js'
import type { FirstOutageQuestion } from '../../tallies/index.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import { memoryOf } from './memory.js'

declare module '../world/plan.js' {
  interface Plan {
    /** The services whose first outage is asked for. */
    readonly firstOutages: readonly FirstOutagePlan[]
  }
}

export interface FirstOutagePlan {
  readonly service: ServiceIndex
  /** The service, its member services and its hard dependencies. */
  readonly needed: readonly ServiceIndex[]
  readonly sources: ReadonlySet<SourceIndex>
  /** Why a return to all up is not a new start; null if it is one. */
  readonly memory: string | null
  /** Time after a return to all up in which members may still catch up or take the lead back. */
  readonly settling: number
  /** Time before the horizon in which the system nearly always returns to all up. */
  readonly margin: number
  readonly questions: readonly FirstOutageQuestion[]
}

export function questionOf(scenario: Scenario, measure: Measure): FirstOutageQuestion {
  const period = periodAsked(measure, scenario) ?? 0
  return { minLength: measure.minLength ?? 0, period, withFailovers: true }
}

export const isSameQuestion = (a: FirstOutageQuestion, b: FirstOutageQuestion): boolean =>
  a.minLength === b.minLength && a.period === b.period && a.withFailovers === b.withFailovers

/** The margin is this many mean repairs, within these shares of the horizon. */
const MARGIN = { repairs: 30, least: 0.05, most: 0.5 }

export function firstOutagesOf(plan: Plan): FirstOutagePlan[] {
  const { scenario } = plan
  const { services, horizon, spares = [] } = scenario
  return services.flatMap(({ id }, service): FirstOutagePlan[] => {
    const measures = firstOutageMeasures(scenario, id)
    if (measures.length === 0) return []
    const found = new Set([service])
    for (const s of found) for (const next of servicesNeeded(services[s])) found.add(next)
    const needed = [...found]
    // Any fault may occupy a crew or take a spare.
    const isShared = scenario.crews !== undefined || spares.length > 0
    const sources = [...plan.sources.keys()].filter(f => isShared || plan.sources[f].services.some(s => found.has(s)))
    // A hand-over comes before the failure that it is for.
    const leads = new Set(
      needed.flatMap(s =>
        services[s].members.flatMap(n => warningsOf(scenario.nodes[n]).map(({ lead }) => timesIn(lead))),
      ),
    )
    const settling = sum([
      ...leads,
      ...(scenario.pagers ?? []).map(({ memory }) => memory),
      // An outage that is still in the windows of alert rules brings the next page forward.
      ...[...new Set(sources.flatMap(f => plan.sources[f].pager ?? []))].map(p => scenario.pagers![p].memory),
      ...needed.map(s => plan.settle[s] + timesIn([services[s].redundancy, services[s].standby])),
    ])
    const repair = sources.reduce(
      (most, f) => Math.max(most, sum(plan.sources[f].repair.map(({ law: distribution }) => mean(distribution)))),
      0,
    )
    const wanted = MARGIN.repairs * (repair + sum(spares.map(({ restock }) => mean(restock)))) + 2 * settling
    const hasFailovers = needed.some(s => failsOver(services[s]))
    return [
      {
        service,
        needed,
        sources: new Set(sources),
        memory: memoryOf(plan, needed, sources),
        settling: Math.ceil(Math.min(horizon, settling)),
        margin: Math.floor(Math.min(MARGIN.most * horizon, Math.max(MARGIN.least * horizon, wanted))),
        questions: questionsOf(scenario, measures, hasFailovers),
      },
    ]
  })
}

/** Beside a mean time a report has the chance of a year, and beside each figure that without failovers. */
function questionsOf(scenario: Scenario, measures: readonly Measure[], hasFailovers: boolean): FirstOutageQuestion[] {
  const all = measures.flatMap(measure => {
    const asked = questionOf(scenario, measure)
    return [
      asked,
      ...(asked.period === 0 ? [{ ...asked, period: yearLength(scenario.calendar) }] : []),
      ...(hasFailovers ? [{ ...asked, withFailovers: false }] : []),
    ]
  })
  return all.filter((question, i) => all.findIndex(other => isSameQuestion(question, other)) === i)
}

const DISTRIBUTIONS =
  'constant uniform exponential weibull lognormal gamma pareto mixture truncated shifted empirical'.split(' ')

/** The sum of all times in some settings, whatever the protocol. Counts among them add only microseconds. */
function timesIn(settings: unknown): number {
  if (typeof settings === 'number') return Number.isFinite(settings) ? settings : 0
  if (typeof settings !== 'object' || settings === null) return 0
  if ('kind' in settings && DISTRIBUTIONS.includes(settings.kind as string))
    return longestOf(settings as Parameters<typeof longestOf>[0])
  return sum(Object.values(settings).map(timesIn))
}

import {
  type ExpectationResult,
  isAbout,
  type MetricName,
  type RunResult,
  type ServiceResult,
  type SystemView,
  type WorkloadResult,
  withMetric,
} from '../../index.js'
import { named } from '../document/html-elements.js'
import { type Content, html } from '../drawing/markup.js'
import { decisive } from '../format/expectation.js'
import { duration } from '../format/numbers.js'
import { subjectOf } from '../run/answer.js'
import type { Word } from '../run/causes.js'
import { losesWrites } from '../run/data-facts.js'
import { periodOf, type ReportPeriod } from '../run/facts.js'
import { failoverDataOf } from '../run/failover-facts.js'
import { shownTargets } from '../run/maintenance.js'

/** Further services appear only in tables. */
const MOST_CHARTED = 8

/** What the page of a run is about. */
export interface RunSubjects {
  readonly result: RunResult
  readonly system: SystemView | undefined
  readonly period: ReportPeriod
  /** All targets, the missed ones first. */
  readonly targets: readonly ExpectationResult[]
  /** All services in the order of their targets. Those that others depend on come last. */
  readonly services: readonly ServiceResult[]
  /** The services with downtime that have a target, or that no other service depends on. */
  readonly charted: readonly ServiceResult[]
  /** The services that no other depends on, if there are several. Empty where dependencies are unknown. */
  readonly designs: readonly ServiceResult[]
  /** The workloads that made requests, in the order of their targets. */
  readonly workloads: readonly WorkloadResult[]
  /** Whether the answer is about the first workload, and not the first service. */
  readonly isAboutRequests: boolean
}

export function subjectsOf(given: RunResult, system: SystemView | undefined): RunSubjects {
  const targets = decisive(given.expectations)
  const result = {
    ...given,
    services: given.services.map(one => asJudged(one, shownTargets(targets, [one]), 'availability')),
    workloads: given.workloads.map(one => asJudged(one, targets, 'request-availability')),
  }
  const targeted = targets.flatMap(target => subjectOf(target, result) ?? [])
  // A target on requests is about their service too.
  const getsRequests = (service: ServiceResult, one: ServiceResult | WorkloadResult): boolean =>
    'service' in one && one.service === service.id
  const ranked = targeted.flatMap(one => [one, ...result.services.filter(service => getsRequests(service, one))])
  if (ranked.length === 0 && result.workloads.length > 0)
    ranked.push(...result.services.filter(({ id }) => id === system?.subject))
  const place = (one: ServiceResult | WorkloadResult): number =>
    ranked.includes(one) ? ranked.indexOf(one) : ranked.length
  const needed = new Set(system?.services.flatMap(({ links }) => links.map(({ to }) => system.services[to].id)))
  const isNeeded = ({ id, readsOf }: ServiceResult): boolean => needed.has(id) || readsOf !== undefined
  const mostDownFirst = (a: ServiceResult | WorkloadResult, b: ServiceResult | WorkloadResult): number =>
    b.unavailability.value - a.unavailability.value
  const services = result.services.toSorted(
    (a, b) => place(a) - place(b) || Number(isNeeded(a)) - Number(isNeeded(b)) || mostDownFirst(a, b),
  )
  const workloads = result.workloads
    .filter(({ requests }) => requests > 0)
    .sort((a, b) => place(a) - place(b) || mostDownFirst(a, b))
  const down = services.filter(({ downtime }) => downtime > 0)
  const charted = down.filter((one, i) => i === 0 || targeted.includes(one) || !isNeeded(one))
  const tops = system === undefined ? [] : result.services.filter(one => !isNeeded(one))
  const isTargetOnImbalance = isAbout(targets[0]?.metric, 'balance')
  return {
    result,
    system,
    period: periodOf(result),
    targets,
    services,
    charted: charted.slice(0, MOST_CHARTED),
    designs: tops.length > 1 ? tops : [],
    workloads,
    isAboutRequests:
      workloads.length > 0 && (targeted.length === 0 || targeted[0] === workloads[0] || isTargetOnImbalance),
  }
}

/** A target's interval includes faults that the trials cannot have seen. A narrower one would contradict its verdict. */
function asJudged<T extends ServiceResult | WorkloadResult>(
  one: T,
  targets: readonly ExpectationResult[],
  metric: MetricName,
): T {
  const judged = withMetric(targets, metric, one.id).at(0)?.observed
  return judged && !('formula' in one) ? { ...one, unavailability: judged } : one
}

/** Whether nearly all downtime is failovers. Only then may their time stand for the service. */
export const isDownForFailovers = ({ failover, failoverSteps, downtime }: ServiceResult): boolean =>
  failover !== null && (failoverSteps?.whole.mean ?? failover.p50) * failover.count > 0.8 * downtime

/** The left side of a target: `failover(db, p99)`. */
export const measureOf = ({ text }: { readonly text: string }): string => text.replace(/\).*/s, ')')

/** Words with the user's names in code type. */
export const wordsOf = (words: readonly Word[]): Content =>
  words.map(word => (typeof word === 'string' ? word : named(word.name)))

/** What a service did to data in the trials: `loses 9s of writes`. Empty if it did no harm. */
export function harmOf(service: ServiceResult): string {
  if (losesWrites(service)) return 'loses writes'
  const failoverData = failoverDataOf(service)
  const { dual } = service
  if (failoverData?.stalePromotions)
    return `loses ${duration(failoverData.lost / failoverData.stalePromotions)} of writes`
  if (failoverData?.staleWrites) return 'accepts stale writes'
  return dual > 0 ? 'has split brain' : ''
}

export const tag = (text: string): Content => text !== '' && html` <span class="tag">${text}</span>`

/** The name of a service in a chart. Less downtime must not look better where it is paid for with data. */
export const serviceLabel = (service: ServiceResult): Content => [named(service.id), tag(harmOf(service))]

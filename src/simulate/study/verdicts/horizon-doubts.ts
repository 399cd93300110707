/** Doubts that come from where a trial ends. No number of trials closes them. */

import { type Distribution, survivalQuantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Estimate } from '../../../results/index.js'
import { rateOf, repetitionOf, type Scenario, serviceWithHours, timetablesOf } from '../../../scenario/index.js'
import { askedBy, neededBy } from '../../../solve/model/outage-kinds/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { sourcesOfPart } from '../metrics/determined.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { operationsOn } from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { horizonOfWhole, longerHorizon } from './run-doubt.js'
import { scaledBounds } from './scaled-bounds.js'

const OF_LENGTHS = new Set(['longest-outage', 'outage-length', 'mean-outage'])

/**
 * An outage that is open at the end of a trial may last until the scheduled faults are over and their nodes have booted.
 * If most trials end in one, an operation may be under way, and nothing bounds its rest.
 */
export function endOfTrialsDoubt(
  { plan, trials }: StudyTrials,
  target: AskedMetric,
  before: Estimate,
): RunDoubt | null {
  if (!OF_LENGTHS.has(target.metric)) return null
  const { horizon, faults, nodes } = plan.scenario
  const s = subjectOf(plan.scenario, target).place
  const open = summariesOf(trials, s).filter(({ censored }) => censored > 0).length
  if (open === 0) return null

  // One of n draws is about as long as the quantile 1 − 1/n.
  const longest = (distribution?: Distribution | null): number =>
    distribution ? survivalQuantile(distribution, 1 / Math.max(2, trialCount(trials))) : 0
  const needed = neededBy(plan.scenario, s)

  // The scheduled fault whose last occurrence reaches furthest beyond the horizon.
  const [latest] = plan.sources
    .filter(({ services, lifetime }) => lifetime === null && services.some(one => needed.includes(one)))
    .map(({ id, label, times, nodes: struck }) => {
      const boots = struck.map(n => longest(nodes[n].boot) + longest(nodes[n].process?.start))
      const length = longest(faults.find(fault => fault.id === id)?.duration) + Math.max(0, ...boots)
      return { label, rest: (times.findLast(time => time < horizon) ?? -Infinity) + length - horizon }
    })
    .filter(({ rest }) => rest > 0)
    .sort((a, b) => b.rest - a.rest)
    .concat(2 * open > trials.length ? latestOperation(plan.scenario) : [])
  if (latest === undefined) return null

  return {
    ...before,
    high: Math.min(Number.MAX_SAFE_INTEGER, before.high + latest.rest),
    method: `${before.method}; with the rest of an outage that the horizon cuts off`,
    kind: 'horizon',
    why: `${latest.label} is not over when a trial ends; ${longerHorizon(plan.scenario)}`,
  }
}

function latestOperation(scenario: Scenario): { label: string; rest: number }[] {
  return timetablesOf(scenario)
    .flatMap(({ id, times }) => times.filter(time => time < scenario.horizon).map(time => ({ id, time })))
    .sort((a, b) => b.time - a.time)
    .slice(0, 1)
    .map(({ id }) => ({ label: id, rest: Infinity }))
}

/** The metrics that add up over the occurrences of a fault. */
const OF_SUMS = new Set(['availability', 'nines', 'downtime', 'outages', 'request-availability'])
/** A smaller surplus is rounding. */
const SAME = 1e-3

/**
 * Thirty days may have five weekly windows, where the long run has 4.3. If a share w of the downtime is due to
 * something that a trial has g times too often, the long run has 1 − w (1 − 1/g) of it. Where w is not recorded, it is 1.
 */
export function extraOccurrencesDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario, sources, withoutMaintenance } = study.plan
  const { kind, place } = subjectOf(scenario, target)
  // `hoursDoubt` counts the occurrences within the hours of a service.
  if (!OF_SUMS.has(target.metric) || serviceWithHours(scenario, target) >= 0) return null
  const s = kind === 'workload' ? scenario.workloads[place].service : place
  const isRecorded = kind === 'service' && target.metric !== 'outages' && target.metric !== 'nines'
  const shareOf = (cause: number): number => {
    if (kind === 'node' || kind === 'domain')
      return Number(sourcesOfPart(study.plan, { kind, place }).includes(sources[cause]))
    if (kind === 'workload' || target.metric === 'outages')
      return Number(askedBy(scenario, s).some(one => sources[cause].services.includes(one)))
    const summaries = summariesOf(study.trials, s)
    const own = total(summaries, t => t.causes.find(one => one.cause === cause)?.downtime ?? 0)
    return own && own / total(summaries, t => t.downtime)
  }
  const recurring = scenario.faults.flatMap(({ id, when, planned }) =>
    when.kind === 'at' ? [{ id, planned, ...when }] : [],
  )
  const extra = [...recurring, ...timetablesOf(scenario)].flatMap(({ id, times, recurs, planned }) => {
    if (recurs === undefined || (planned && withoutMaintenance)) return []
    const surplus = 1 - (rateOf(recurs) * scenario.horizon) / times.filter(time => time < scenario.horizon).length
    const cause = sources.findIndex(source => source.id === id)
    return surplus > SAME ? [{ id, recurs, cause, less: surplus * (cause < 0 ? 1 : shareOf(cause)), surplus }] : []
  })
  const less = Math.min(sum(extra.map(one => one.less)), Math.max(0, ...extra.map(one => one.surplus)))
  if (less === 0) return null
  const { id, recurs } = extra.reduce((most, one) => (one.less > most.less ? one : most))
  return {
    ...scaledBounds(target, before, 1 - less, 1),
    method: `${before.method}; without what a trial has more often than the long run`,
    kind: 'horizon',
    ...(isRecorded && extra.every(({ cause }) => cause >= 0) && { bias: -less * before.value }),
    why: `a trial has more of ${id} than the long run; ${horizonOfWhole(scenario, repetitionOf(recurs).length)}`,
  }
}

/**
 * Thirty days may also have four weekly rollouts. If a share w of the harm is due to an operation that the long run has
 * g times as often as a trial, the long run has 1 + w (g − 1) of it. Formulas bound the same for faults.
 */
export function missingOperationsDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario, withoutMaintenance } = study.plan
  const { kind, place } = subjectOf(scenario, target)
  if (!OF_SUMS.has(target.metric) || serviceWithHours(scenario, target) >= 0) return null
  if (kind !== 'workload' && kind !== 'service') return null
  const operations =
    kind === 'workload'
      ? operationsOn(scenario, askedBy(scenario, scenario.workloads[place].service), 'requests')
      : operationsOn(scenario, neededBy(scenario, place), 'downtime')
  const missing = operations.flatMap(({ id, times, recurs, planned }) => {
    const count = times.filter(time => time < scenario.horizon).length
    // `lateOperations` bounds one that no trial reaches.
    if (recurs === undefined || count === 0 || (planned && withoutMaintenance)) return []
    const shortfall = (rateOf(recurs) * scenario.horizon) / count - 1
    return shortfall > SAME ? [{ id, recurs, more: shortfall * shareOfOperation(study, target, id) }] : []
  })
  const more = sum(missing.map(one => one.more))
  if (more === 0) return null
  const { id, recurs } = missing.reduce((most, one) => (one.more > most.more ? one : most))
  return {
    ...scaledBounds(target, before, 1, 1 + more),
    method: `${before.method}; with the operations that a trial has less often than the long run`,
    kind: 'horizon',
    why: `a trial has less of ${id} than the long run; ${horizonOfWhole(scenario, repetitionOf(recurs).length)}`,
  }
}

/** The share of the failed requests, the outages or the downtime of a target that is charged to an operation. */
function shareOfOperation({ plan, trials }: StudyTrials, target: AskedMetric, id: string): number {
  const { kind, place } = subjectOf(plan.scenario, target)
  const isOwn = ({ cause }: { readonly cause: number }): boolean => plan.causes[cause]?.id === `operations/${id}`
  if (kind === 'workload') {
    const charges = trials.flatMap(({ workloads }) => workloads[place]?.charges ?? [])
    return total(charges.filter(isOwn), one => one.count) / total(charges, one => one.count) || 0
  }
  const summaries = summariesOf(trials, place)
  const own = summaries.flatMap(({ causes }) => causes.filter(isOwn))
  if (target.metric === 'outages') return total(own, one => one.shared) / total(summaries, one => one.outages) || 0
  return total(own, one => one.downtime) / total(summaries, one => one.downtime) || 0
}

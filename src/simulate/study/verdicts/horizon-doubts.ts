/** Doubts that come from where a trial ends. No number of trials closes them. */
import { type Distribution, survivalQuantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Estimate } from '../../../results/index.js'
import { rateOf, type Scenario, serviceWithHours, timetablesOf } from '../../../scenario/index.js'
import { askedBy, neededBy } from '../../../solve/model/outage-kinds/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { sourcesOfPart } from '../metrics/determined.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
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
    why: `${latest.label} is not over when a trial ends; use a longer horizon`,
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
    return surplus > SAME ? [{ id, cause, less: surplus * (cause < 0 ? 1 : shareOf(cause)), surplus }] : []
  })
  const less = Math.min(sum(extra.map(one => one.less)), Math.max(0, ...extra.map(one => one.surplus)))
  if (less === 0) return null
  const { id } = extra.reduce((most, one) => (one.less > most.less ? one : most))
  return {
    ...scaledBounds(target, before, 1 - less, 1),
    method: `${before.method}; without what a trial has more often than the long run`,
    kind: 'horizon',
    ...(isRecorded && extra.every(({ cause }) => cause >= 0) && { bias: -less * before.value }),
    why: `a trial has more of ${id} than the long run; use a horizon of whole periods`,
  }
}

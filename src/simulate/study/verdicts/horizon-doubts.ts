/** Doubts that come from where a trial ends. No number of trials closes them. */
import { mean } from '../../../base/laws/index.js'
import { sum } from '../../../base/numerics/index.js'
import type { Estimate } from '../../../results/index.js'
import { type Expectation, rateOf, timetablesOf } from '../../../scenario/index.js'
import { askedBy, neededBy } from '../../../solve/model/outage-kinds/index.js'
import { subjectOf } from '../estimates/subject.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import type { RunDoubt } from './run-doubt.js'
import { scaledBounds } from './scaled-bounds.js'

const OF_LENGTHS = new Set(['longest-outage', 'outage-length', 'mean-outage'])

/** An outage that is open at the end of a trial may last as long as the scheduled faults that are not over. */
export function endOfTrialsDoubt(
  { plan, trials }: StudyTrials,
  target: Expectation,
  before: Estimate,
): RunDoubt | null {
  if (!OF_LENGTHS.has(target.metric)) return null
  const { horizon, faults } = plan.scenario
  const s = subjectOf(plan.scenario, target).place
  if (summariesOf(trials, s).every(({ censored }) => censored === 0)) return null
  const needed = neededBy(plan.scenario, s)
  const [latest] = plan.sources
    .filter(({ services, lifetime }) => lifetime === null && services.some(one => needed.includes(one)))
    .map(({ id, label, times }) => {
      const length = mean(faults.find(fault => fault.id === id)?.duration ?? { kind: 'constant', value: 0 })
      return { label, rest: (times.findLast(time => time < horizon) ?? -Infinity) + length - horizon }
    })
    .sort((a, b) => b.rest - a.rest)
  if (!(latest?.rest > 0)) return null
  return {
    ...before,
    high: Math.min(Number.MAX_SAFE_INTEGER, before.high + latest.rest),
    method: `${before.method}; with the rest of an outage that the horizon cuts off`,
    kind: 'horizon',
    why: `${latest.label} is not over when a trial ends; use a longer horizon`,
  }
}

/** The metrics that add up over the occurrences of a fault. */
const OF_SUMS = new Set(['availability', 'nines', 'downtime', 'outages', 'request-availability'])
/** A smaller surplus is rounding. */
const SAME = 1e-3

/**
 * Thirty days may have five weekly windows, where the long run has 4.3. If a share w of the downtime is due to
 * something that a trial has g times too often, the long run has 1 − w (1 − 1/g) of it. Where w is not recorded, it is 1.
 */
export function extraOccurrencesDoubt(study: StudyTrials, target: Expectation, before: Estimate): RunDoubt | null {
  const { scenario, sources, withoutMaintenance } = study.plan
  const { kind, place } = subjectOf(scenario, target)
  if (!OF_SUMS.has(target.metric) || (kind !== 'service' && kind !== 'workload')) return null
  const s = kind === 'workload' ? scenario.workloads[place].service : place
  const summaries = summariesOf(study.trials, s)
  const shareOf = (cause: number): number => {
    if (kind === 'workload' || target.metric === 'outages')
      return Number(askedBy(scenario, s).some(one => sources[cause].services.includes(one)))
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
    return surplus > SAME ? [{ id, less: surplus * (cause < 0 ? 1 : shareOf(cause)), surplus }] : []
  })
  const less = Math.min(sum(extra.map(one => one.less)), Math.max(0, ...extra.map(one => one.surplus)))
  if (less === 0) return null
  const { id } = extra.reduce((most, one) => (one.less > most.less ? one : most))
  return {
    ...scaledBounds(target, before, 1 - less, 1),
    method: `${before.method}; without what a trial has more often than the long run`,
    kind: 'horizon',
    why: `a trial has more of ${id} than the long run; use a horizon of whole periods`,
  }
}

/** A scenario has no distribution of failovers, so their lengths are judged as the trials had them. */
import type { Estimate } from '../../../results/index.js'
import { askedBy } from '../../../solve/model/outage-kinds/index.js'
import { asLengths, failoversOf, numberOf, pooled, timeOf } from '../estimates/durations.js'
import { subjectOf } from '../estimates/subject.js'
import { forcedOf } from '../forced/index.js'
import { type StudyTrials, summariesOf, total } from '../run/study-trials.js'
import { WIDEST_SPREAD } from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { scaledBounds } from './scaled-bounds.js'

/** Failovers that vary widely need to be worth this many of equal length. */
const ENOUGH_FAILOVERS = 100

/** Otherwise the upper end is so many times that of their interval. It is a heuristic. */
const FACTOR = 2

/** The metrics that grow with the lengths of failovers. */
const OF_LENGTHS = [
  'availability',
  'nines',
  'downtime',
  'mean-outage',
  'request-availability',
  'degraded',
  'shards-down',
]

/** Whether most of the downtime of a service is in a few failovers whose lengths vary widely. */
export function hasUnevenFailovers(study: StudyTrials, s: number): boolean {
  const summaries = summariesOf(study.trials, s)
  const all = pooled(summaries.map(failoversOf))
  const count = numberOf(all)
  const time = timeOf(all)
  if (count < 2 || time === 0 || time < total(summaries, t => t.downtime) / 2) return false
  const deviations = asLengths(all).map(one => ({ count: one.count, by: (one.length * count) / time - 1 }))
  const spread = total(deviations, one => one.count * one.by * one.by) / (count - 1)
  return spread > WIDEST_SPREAD && count / (1 + spread) < ENOUGH_FAILOVERS
}

export function unevenFailoversDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const isUneven = (s: number): boolean => forcedOf(study, s) === null && hasUnevenFailovers(study, s)
  if (!OF_LENGTHS.includes(target.metric) || !servicesCounted(study, target).some(isUneven)) return null
  return {
    ...scaledBounds(target, before, 1, FACTOR),
    method: `${before.method}; with the part of a heavy tail that the trials lack`,
    kind: 'heavy-tail',
    why: 'the lengths of failovers have a heavy tail, of which the trials have too little',
  }
}

function servicesCounted({ plan: { scenario } }: StudyTrials, target: AskedMetric): readonly number[] {
  const { kind, place } = subjectOf(scenario, target)
  if (kind === 'workload') return askedBy(scenario, scenario.workloads[place].service)
  if (kind !== 'service') return []
  if (target.metric !== 'degraded') return [place]
  return scenario.services[place].dependsOn.flatMap(one => (one.kind === 'soft' ? [one.service] : []))
}

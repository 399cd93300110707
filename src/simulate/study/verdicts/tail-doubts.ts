/** Doubts about long repairs, which a sample lacks more often than not. */
import type { Estimate } from '../../../results/index.js'
import { askedBy } from '../../../solve/model/outage-kinds/index.js'
import { subjectOf } from '../estimates/subject.js'
import { forcedOf } from '../forced/index.js'
import { type HeavyTail, heavyTailOf, heavyTailOfPart } from '../metrics/heavy-tails.js'
import type { StudyTrials } from '../run/study-trials.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { scaledBounds } from './scaled-bounds.js'

/** The metrics that grow with the lengths of outages. */
const OF_LENGTHS = new Set([
  'availability',
  'nines',
  'downtime',
  'mean-outage',
  'request-availability',
  'degraded',
  'shards-down',
])

/** The heaviest tail among the outages that a target counts. */
export function heavyTailFor(study: StudyTrials, target: AskedMetric): HeavyTail | null {
  const { scenario } = study.plan
  const { kind, place } = subjectOf(scenario, target)
  if (kind === 'detector') return null
  if (kind === 'node' || kind === 'domain') return heavyTailOfPart(study, { kind, place })
  const soft = (): number[] =>
    scenario.services[place].dependsOn.flatMap(one => (one.kind === 'soft' ? [one.service] : []))
  const counted =
    kind === 'workload'
      ? askedBy(scenario, scenario.workloads[place].service)
      : target.metric === 'degraded'
        ? soft()
        : [place]
  const tails = counted.flatMap(s => (forcedOf(study, s) === null ? (heavyTailOf(study, s) ?? []) : []))
  return tails.sort((a, b) => b.factor - a.factor)[0] ?? null
}

export function tailDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const tail = OF_LENGTHS.has(target.metric) ? heavyTailFor(study, target) : null
  if (tail === null) return null
  return {
    ...scaledBounds(target, before, 1, tail.factor),
    method: `${before.method}; with the part of a heavy tail that the trials lack`,
    kind: 'heavy-tail',
    why: `${tail.what} have a heavy tail, of which the trials have too little`,
  }
}

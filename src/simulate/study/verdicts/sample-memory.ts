/**
 * What a sample of requests may lack because its balancers begin without a past.
 *
 * In a sample, each ejection is a first one. Real ones are up to k times as long, where k is the longest ejection over
 * the first. So a dead member may return k times too often, and a repaired one k times too early. The share of failed or
 * slow requests is therefore taken to be known only within a factor of k. That is an estimate and not a proved bound.
 * Other metrics have no such bound: a few more failures can spoil every minute or month that was just good enough.
 */
import {
  type Estimate,
  INFINITE_LATENCY,
  isAboutData,
  largestValueOf,
  type MetricBounds,
  needsRequests,
} from '../../../results/index.js'
import { calledBy, growthOfEjections } from '../../../scenario/index.js'
import { subjectOf } from '../estimates/subject.js'
import { measured } from '../metrics/metric-values.js'
import type { StudyTrials } from '../run/study-trials.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'

export function sampleMemoryDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario, forgetful } = study.plan
  if (forgetful.length === 0 || !needsRequests(target) || isAboutData(target)) return null
  const { kind, place } = subjectOf(scenario, target)
  const called = calledBy(scenario, kind === 'workload' ? scenario.workloads[place].service : place)
  const services = called.filter(s => forgetful.includes(s)).map(s => scenario.services[s])
  if (services.length === 0) return null
  const why = `a sample lacks what the balancer of ${services[0].id} remembers; use \`--traffic full\` and a shorter horizon`
  const doubt = { ...before, kind: 'policy-memory', why } as const
  const unbounded = { ...doubt, low: 0, high: largestValueOf(target.metric) }
  const factor = Math.max(...services.map(growthOfEjections))
  if (factor === 1) return null
  if (target.metric === 'latency') return { ...doubt, ...latencyWithin(factor, study, target, before) }
  if (kind === 'workload' && study.trials.every(({ workloads }) => workloads[place].failed === 0)) return null
  if (target.metric !== 'request-availability') return unbounded
  return { ...doubt, low: before.low / factor, high: before.high + (factor - 1) * before.value }
}

/** With a factor of 10, the true p99 lies between the p90 and the p99.9 of the sample. */
function latencyWithin(factor: number, study: StudyTrials, target: AskedMetric, before: Estimate): MetricBounds {
  const slower = 1 - target.quantile
  const exceededBy = (share: number): Estimate | null =>
    share < 1 ? measured(study, { ...target, quantile: 1 - share }) : null
  return {
    low: Math.min(before.low, exceededBy(slower * factor)?.low ?? 0),
    high: Math.max(before.high, exceededBy(slower / factor)?.high ?? INFINITE_LATENCY),
  }
}

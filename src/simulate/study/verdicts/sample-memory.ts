/**
 * What a sample of requests may lack because its balancers begin without a past.
 *
 * In a window, each ejection is a first one. Real ones are up to k times as long, where k is the longest ejection over
 * the first. So a dead member may return k times too often, and a repaired one k times too early. A share of failures
 * is therefore taken to be known only within a factor of k. That is an estimate and not a proved bound.
 *
 * A sample of configurations does not have the first ejections either, nor what a detector has learnt. It has no bound.
 */
import { type Estimate, largestValueOf, needsRequests } from '../../../results/index.js'
import { calledBy, growthOfEjections } from '../../../scenario/index.js'
import { subjectOf } from '../estimates/subject.js'
import type { StudyTrials } from '../run/study-trials.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'

export function sampleMemoryDoubt({ plan }: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario, forgetful, exposed } = plan
  if (forgetful.length === 0 || !needsRequests(target)) return null
  const { kind, place } = subjectOf(scenario, target)
  const called = calledBy(scenario, kind === 'workload' ? scenario.workloads[place].service : place)
  const services = called.filter(s => forgetful.includes(s)).map(s => scenario.services[s])
  if (services.length === 0) return null
  const why = `a sample lacks what the balancer of ${services[0].id} remembers; use \`--traffic full\` and a shorter horizon`
  const doubt = { ...before, kind: 'policy-memory', why } as const
  const largest = largestValueOf(target.metric)
  if (exposed.length > 0) return { ...doubt, low: 0, high: largest }
  const factor = Math.max(...services.map(growthOfEjections))
  const isShare = largest === 1
  if (!isShare || factor === 1 || before.value === 0) return null
  return { ...doubt, low: before.low / factor, high: before.high + (factor - 1) * before.value }
}

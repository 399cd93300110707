import { groupBy } from '../../../base/numerics/index.js'
import { type Estimate, largestValueOf, needsRequests, traitsOf } from '../../../results/index.js'
import { calledBy, findOwnPolicy } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import { subjectOf } from '../estimates/subject.js'
import type { StudyTrials } from '../run/study-trials.js'
import { labelOfEqual } from '../unseen/fault-process.js'
import { enoughOutages, faultProcessesOf } from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'

/**
 * The bounds on unseen faults assume that requests recover soon after each. A user's policy with a state may never
 * recover, for example if it bans a member for good. Such effects add up, and each trial begins with a new state. So
 * each single trial must have a random fault many times, and more trials do not help.
 */
export function policyMemoryDoubt({ plan }: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario } = plan
  const hasState = scenario.services.map(service => findOwnPolicy(service)?.hasState)
  if (!hasState.includes(true) || !needsRequests(target)) return null
  const { kind, place } = subjectOf(scenario, target)
  const called = calledBy(scenario, kind === 'workload' ? scenario.workloads[place].service : place)
  const remembering = called.find(s => hasState[s])
  if (remembering === undefined) return null
  const involved = new Set(called.flatMap(s => neededBy(scenario, s)))
  const faults = faultProcessesOf(plan).filter(({ source }) => source.services.some(s => involved.has(s)))
  const rare = [...groupBy(faults, fault => fault.kind).values()].find(equal => {
    const { source } = equal[0]
    const { rate } = equal[0].trials
    const isCertain = source.lifetime === null && rate > 0 && (source.probability ?? 1) === 1
    return !isCertain && equal.length * rate * scenario.horizon < enoughOutages
  })
  if (rare === undefined) return null
  const why =
    `${labelOfEqual(plan, rare[0], rare.length)} is too rare within a trial, and the policy of ` +
    `${scenario.services[remembering].id} may remember it; use a longer horizon, or a fault with \`at\` in its place`
  const worst = traitsOf(target.metric).higherIsBetter ? { low: 0 } : { high: largestValueOf(target.metric) }
  return { ...before, ...worst, kind: 'policy-memory', why }
}

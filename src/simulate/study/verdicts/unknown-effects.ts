/**
 * The bounds on unseen faults know how long the effects of a fault can last. They do not know that for a custom policy with a state,
 * or for a key that only the simulation knows. Such effects may add up or never end, and each trial begins without them. So each
 * single trial must have a random fault many times, and more trials do not help.
 */

import { log } from '../../../base/numerics/index.js'
import { type Estimate, largestValueOf, type MetricBounds, needsRequests, traitsOf } from '../../../results/index.js'
import { calledBy, findOwnPolicy, simulatedOnlyKeys } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import type { StudyTrials } from '../run/study-trials.js'
import { type FaultProcess, labelOfEqual } from '../unseen/fault-process.js'
import { enoughOutages, faultProcessesOf } from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { longerHorizon } from './run-doubt.js'

const remedyIn = ({ scenario }: Plan): string => `${longerHorizon(scenario)}, or a fault with \`at\` in its place`

const isCertain = ({ source, trials }: FaultProcess): boolean =>
  source.lifetime === null && trials.rate > 0 && (source.probability ?? 1) === 1

/** The label of the first kind of these faults that one trial has too seldom; null if there is none. */
function findRareInTrial(plan: Plan, faults: readonly FaultProcess[]): string | null {
  const rare = [...Map.groupBy(faults, fault => fault.kind).values()].find(
    equal => !isCertain(equal[0]) && equal.length * equal[0].trials.rate * plan.scenario.horizon < enoughOutages,
  )
  return rare === undefined ? null : labelOfEqual(plan, rare[0], rare.length)
}

const worstEnd = ({ metric }: AskedMetric): Partial<MetricBounds> =>
  traitsOf(metric).higherIsBetter ? { low: 0 } : { high: largestValueOf(metric) }

/** A custom policy may, for example, ban a member for good. */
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
  const rare = findRareInTrial(plan, faults)
  if (rare === null) return null
  const why = `${rare} is too rare within a trial, and the policy of ${scenario.services[remembering].id} may remember it; ${remedyIn(plan)}`
  return { ...before, ...worstEnd(target), kind: 'policy-memory', why }
}

/**
 * Frequent faults can still meet in a way that no trial had, and the key may make that last for a whole trial. If such
 * trials have the chance p, n trials lack them with the chance (1 − p)ⁿ ≤ e⁻ⁿᵖ. So p ≤ −ln(1 − level) / n, which is 3 / n
 * at 95%. That bounds an unavailability, and no other metric.
 */
export function simulatedOnlyDoubt(
  { plan, trials }: StudyTrials,
  target: AskedMetric,
  before: Estimate,
  [key] = simulatedOnlyKeys(plan.scenario),
): RunDoubt | null {
  if (key === undefined) return null
  const faults = faultProcessesOf(plan)
  const doubt = { ...before, ...worstEnd(target), kind: 'unknown-key' } as const
  const rare = findRareInTrial(plan, faults)
  if (rare !== null)
    return { ...doubt, why: `${rare} is too rare within a trial, and ${key.reason}; ${remedyIn(plan)}` }
  const why = `${key.reason}, so faults that no trial had together may last for a whole trial`
  if (traitsOf(target.metric).unit !== 'unavailability') return { ...doubt, why }
  return { ...before, high: before.high - log(1 - target.level) / trialCount(trials), kind: doubt.kind, why }
}

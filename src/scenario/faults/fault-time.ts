/** How much of the time a fault can take. That bounds its harm where nothing models what it does. */

import { type Distribution, mean, quantile, variance } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import type { FailureMode, Fault, FaultTime, Scenario } from '../scenario.js'
import type { PodSet } from '../services/kubernetes.js'
import { rateOf } from './calendar.js'
import { lengthOfRepair, nodesStruck } from './fault-kinds.js'
import { nodesInside } from './nodes-inside.js'

/**
 * Gaps with the mean μ and the variance σ² end at most t / μ + σ² / μ² times within t (Lorden's inequality). Exponential
 * ones end exactly t / μ times. Each gap counts without the fault before it, which can only raise the rate.
 */
export function recurringTime({ horizon }: Scenario, gap: Distribution, length: Distribution | null): FaultTime {
  const isRandom = gap.kind === 'exponential'
  const early = isRandom ? 0 : variance(gap) / (mean(gap) * mean(gap) * horizon)
  return { rate: 1 / mean(gap) + early, ...lengthsOf(length), ...(!isRandom && { mayKeepHours: true }) }
}

const lengthsOf = (length: Distribution | null): Pick<FaultTime, 'mean' | 'longest'> =>
  length === null ? { mean: Infinity, longest: Infinity } : { mean: mean(length), longest: quantile(length, 1) }

export const timeOfFailure = (scenario: Scenario, { lifetime, repair, crew, spares, page }: FailureMode): FaultTime =>
  recurringTime(scenario, lifetime, (crew ?? spares ?? page) === undefined ? lengthOfRepair(repair) : null)

export function timeOfFault(scenario: Scenario, fault: Fault): FaultTime {
  const { when, duration, repair, crew, page, effect, hits, probability = 1 } = fault
  const length = (crew ?? page) !== undefined ? null : repair === undefined ? duration : lengthOfRepair(repair)
  const ofTimes = (times: readonly number[], longRun: number): FaultTime => {
    const inTrial = times.filter(time => time < scenario.horizon).length / scenario.horizon
    return { rate: Math.max(inTrial, longRun), ...lengthsOf(length), mayKeepHours: true }
  }
  const time =
    when.kind === 'at'
      ? ofTimes(when.times, when.recurs === undefined ? 0 : rateOf(when.recurs))
      : { ...recurringTime(scenario, when.law, length), ...(when.hours && { mayKeepHours: true as const }) }
  // Each victim of a shock has a length of its own, and the longest is at most their sum.
  const victims =
    hits === undefined
      ? 1
      : hits.kind === 'count'
        ? hits.count
        : hits.probability * nodesStruck(scenario, effect, nodesInside(scenario)).length
  const stepped = effect.kind === 'clock-step' ? Math.abs(effect.by) : 0
  return prolonged({ ...time, rate: time.rate * probability * victims }, stepped)
}

/** The time of the drains and rollouts of a set, if each of its steps took the longest that a pod may need to end and start. */
export function timeOfOrders({ kubernetes, nodes, horizon }: Scenario, set: PodSet): FaultTime {
  const { process } = nodes[set.slots[0]]
  const ofPod = set.preStop + set.minReady + (process ? process.grace + mean(process.start) : 0)
  const times = kubernetes!.orders.flatMap(({ order, times, recurs }): FaultTime[] => {
    const isDrain = order.kind === 'drain-nodes' && order.nodes.some(n => set.hosts.includes(n))
    if (!isDrain && (order.kind !== 'rollout' || kubernetes!.sets[order.set] !== set)) return []
    const ofNode = (n: number): number => (isDrain ? mean(order.down) + mean(nodes[n].boot) + set.replicas * ofPod : 0)
    const length = isDrain ? sum(order.nodes.map(ofNode)) : set.replicas * ofPod
    const rate = Math.max(times.filter(time => time < horizon).length / horizon, recurs ? rateOf(recurs) : 0)
    return [{ rate, mean: length, longest: Infinity, mayKeepHours: true }]
  })
  return timeOfAll(times)
}

export const prolonged = (time: FaultTime, by: number): FaultTime => ({
  ...time,
  mean: time.mean + by,
  longest: time.longest + by,
})

/** Overlaps count twice. */
export function timeOfAll(times: readonly FaultTime[]): FaultTime {
  const all = times.filter(({ rate }) => rate > 0)
  const rate = sum(all.map(one => one.rate))
  return {
    rate,
    mean: sum(all.map(one => one.rate * one.mean)) / rate || 0,
    longest: all.reduce((most, one) => Math.max(most, one.longest), 0),
    ...(all.some(one => one.mayKeepHours) && { mayKeepHours: true }),
  }
}

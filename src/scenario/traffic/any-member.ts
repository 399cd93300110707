/** Connections and sticky users can all end up on one member. */
import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import type { Scenario } from '../scenario.js'
import type { Call } from '../services/calls.js'
import { BUSY_SHARE, keepsUpWith, longestRequest, peakFactor, slowestWork } from './retries.js'
import { countServing, usableSlots } from './slots.js'

/**
 * At under half of its capacity, a member with exponential times finds a queue of 30 full, or takes 40 times the mean
 * work, for fewer than one request in a billion: 0.45³⁰ and e^(−0.55 × 40), by the formulas of M/M/1.
 */
const SPARE = 2
const LONG_QUEUE = 30
const LONG_TIMEOUT = 40

/** Whether it is known that no more requests fail if any one member has all connections or users. */
export const failsAlikeAnywhere = (scenario: Scenario, s: number): boolean =>
  keepsUpWith(scenario, s, 1 / SPARE) && isAlikeWithSpareSlots(scenario, s)

/**
 * The same, also for a service that holds its slots during calls. A call counts with all its timeouts. But a failure of the only
 * member of a needed service fails the requests at every caller alike, so such a call counts with twice its work.
 */
export function failsAlikeWithCalls(scenario: Scenario, s: number): boolean {
  const { services, workloads } = scenario
  const { calls, cache } = services[s]
  if (calls === undefined || cache !== undefined) return failsAlikeAnywhere(scenario, s)
  const waitFor = ({ workload, optional }: Call): number => {
    const call = workloads[workload]
    const callee = services[call.service]
    const isAllOrNothing =
      countServing(callee) <= 1 && (callee.calls ?? callee.of) === undefined && !optional && !call.hasFallback
    return isAllOrNothing ? SPARE * slowestWork(scenario, call) : longestRequest(call)
  }
  const held = (calls.blocking ? sum(calls.stages.flat().map(waitFor)) : 0) + (calls.after ? mean(calls.after) : 0)
  const asking = workloads.filter(({ service }) => service === s)
  const slots = sum(asking.map(one => (one.rate * peakFactor(scenario) * (slowestWork(scenario, one) + held)) / SECOND))
  return SPARE * slots <= BUSY_SHARE * usableSlots(services[s]) && isAlikeWithSpareSlots(scenario, s)
}

function isAlikeWithSpareSlots(scenario: Scenario, s: number): boolean {
  const { nodes, workloads, network } = scenario
  const { members, queue, errors = [], work, warmUp } = scenario.services[s]
  const hasLongTimeouts = ({
    timeout,
    deadline = timeout,
    serviceTime,
    classes = [],
  }: (typeof workloads)[number]): boolean =>
    [serviceTime, ...classes.flatMap(one => one.serviceTime ?? [])].every(
      distribution => Math.min(timeout, deadline) >= LONG_TIMEOUT * mean(distribution),
    )

  // One member has the queue for all requests, no member is worse than another, and no timeout is near.
  return (
    queue >= LONG_QUEUE &&
    (work ?? warmUp ?? network.links) === undefined &&
    errors.every(share => share === errors[0]) &&
    members.every(n => nodes[n].speed >= 1) &&
    workloads.every(one => one.service !== s || hasLongTimeouts(one))
  )
}

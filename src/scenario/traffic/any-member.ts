/** Connections and sticky users can all end up on one member. */
import { mean } from '../../base/distributions/index.js'
import type { Scenario } from '../scenario.js'
import { keepsUpWith } from './retries.js'

/**
 * At under half of its capacity, a member with exponential times finds a queue of 30 full, or takes 40 times the mean
 * work, for fewer than one request in a billion: 0.45³⁰ and e^(−0.55 × 40), by the formulas of M/M/1.
 */
const SPARE = 2
const LONG_QUEUE = 30
const LONG_TIMEOUT = 40

/** Whether it is known that no more requests fail if any one member has all connections or users. */
export function failsAlikeAnywhere(scenario: Scenario, s: number): boolean {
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

  // One member has the capacity and the queue for all requests, no member is worse than another, and no timeout is near.
  return (
    keepsUpWith(scenario, s, 1 / SPARE) &&
    queue >= LONG_QUEUE &&
    (work ?? warmUp ?? network.links) === undefined &&
    errors.every(share => share === errors[0]) &&
    members.every(n => nodes[n].speed >= 1) &&
    workloads.every(one => one.service !== s || hasLongTimeouts(one))
  )
}

/** How long requests take if they meet no fault and wait in no queue. */
import { type Distribution, survivalQuantile } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import type { Scenario, Workload } from '../scenario.js'

/** The workloads by which an attempt of this one goes on: the calls of its service, or those to its member services. */
export const onwardWorkloads = ({ services }: Scenario, { service, forwards }: Workload): readonly number[] =>
  forwards ?? services[service]?.calls?.stages.flat().map(call => call.workload) ?? []

/** Computes a number for each workload from those of its onward workloads, once for each. */
export function foldCalls(scenario: Scenario, combine: (workload: Workload, onward: number[]) => number): number[] {
  const known = new Map<number, number>()
  const visit = (w: number): number => {
    if (!known.has(w)) {
      // Calls in a circle are an error, and must not recur here.
      known.set(w, 0)
      const workload = scenario.workloads[w]
      known.set(w, combine(workload, onwardWorkloads(scenario, workload).map(visit)))
    }
    return known.get(w)!
  }
  return scenario.workloads.map((_, w) => visit(w))
}

/**
 * For each workload, the time of an attempt in which every random step takes as long as it does with the chance `tail`.
 * Calls that are made at once count as if they followed each other. The commit of a replicated log is left out.
 *
 * @param byShares true for a usual time instead of a bound: of many calls that are each seldom made, a request makes few
 */
export function attemptTimes(scenario: Scenario, tail: number, byShares = false): number[] {
  const { services, nodes, network } = scenario
  const long = (time: Distribution | null | undefined): number => (time ? survivalQuantile(time, tail) : 0)
  const roundTrip = 2 * Math.max(0, ...network.classes.map(({ latency }) => long(latency)))
  return foldCalls(scenario, ({ service, serviceTime, classes = [] }, onward) => {
    const { work = [], members = [], calls } = services[service] ?? {}
    const times = [serviceTime, ...classes.map(one => one.serviceTime), ...new Set(work)].map(long)
    const slowest = members.reduce((least, n) => Math.min(least, nodes[n].speed), 1)
    const shares = calls?.stages.flat().map(({ share }) => share) ?? []
    const likely = sum(onward.map((time, i) => time * (shares[i] ?? 1))) + 2 * Math.max(0, ...onward)
    const ofCalls = byShares ? Math.min(likely, sum(onward)) : sum(onward)
    return roundTrip + (Math.max(...times) + long(calls?.after)) / slowest + ofCalls
  })
}

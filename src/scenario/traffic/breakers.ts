/** What circuit breakers remember, and whether chance can open them. */
import { exp, pow, sum } from '../../base/numerics/index.js'
import { MINUTE, SECOND } from '../../base/units/index.js'
import type { Scenario, Workload } from '../scenario.js'
import type { CircuitBreaker } from './requests.js'
import { attemptTimes, foldCalls } from './usual-times.js'

/** Breakers that are open for a smaller share of the time, which is 3 s a year, change no metric. */
export const NEGLIGIBLE_OPEN_SHARE = 1e-7

/** The members that make a call. Each has its own breaker. */
function countCallers({ services }: Scenario, { caller }: Workload): number {
  const { members, pods } = services[caller!]
  return Math.max(1, pods?.replicas ?? members.length)
}

/** The mean time in which each breaker of a call sees this many attempts; 0 for a call that has no usual rate. */
const timeForAttempts = (scenario: Scenario, call: Workload, attempts: number): number =>
  call.rate > 0 ? (attempts * countCallers(scenario, call) * SECOND) / call.rate : 0

/** The time in which the window of a closed breaker is filled again; 0 for a workload without one. */
export function breakerWindowTime(scenario: Scenario, call: Workload): number {
  if (call.breaker === undefined) return 0
  const { kind, size } = call.breaker.window
  return kind === 'time' ? size : timeForAttempts(scenario, call, size)
}

/**
 * For each workload, the time until the breakers on its way have forgotten a fault: each stays open, sends its probes, and
 * fills its window. A breaker further down can open one further up, so the times of a chain add up.
 */
export const breakerMemories = (scenario: Scenario): number[] =>
  foldCalls(scenario, (call, onward) => {
    const { breaker } = call
    const closing = breaker === undefined ? 0 : breaker.openFor + timeForAttempts(scenario, call, breaker.probes)
    return closing + breakerWindowTime(scenario, call) + Math.max(0, ...onward)
  })

/** Each window of a sample must outlast the memory. */
const LONGEST_SAMPLED = 10 * MINUTE

/** The calls whose breakers a sample cannot represent, with the reasons. */
export function unsampledBreakers(scenario: Scenario): { readonly of: string; readonly why: string }[] {
  const { workloads } = scenario
  if (workloads.every(({ breaker }) => breaker === undefined)) return []
  const memories = breakerMemories(scenario)
  const failing = ordinaryFailureBounds(scenario)
  return workloads.flatMap((call, w) => {
    if (call.breaker === undefined) return []
    if (memories[w] > LONGEST_SAMPLED)
      return [{ of: call.id, why: 'its `circuit-breaker` remembers a fault for more than 10 minutes' }]
    if (openShareOfCall(scenario, call, failing[w], call.rate) <= NEGLIGIBLE_OPEN_SHARE) return []
    const why = 'ordinary errors or timeouts can open its `circuit-breaker`, and a sample may miss that'
    return [{ of: call.id, why }]
  })
}

/** The chances for which the time of an attempt is compared with its timeout. */
const TAILS = [1e-12, 1e-9, 1e-6, 1e-4, 1e-3, 1e-2, 0.03, 0.1]

/**
 * For each workload, the chance that an attempt fails without a fault or a queue. It is a union bound over errors, lost
 * messages, a timeout, and the attempts that follow from it. A run adds a doubt for the failures that it sees.
 */
export function ordinaryFailureBounds(scenario: Scenario): number[] {
  const { workloads, services, network } = scenario
  const lost = 2 * Math.max(0, ...network.classes.map(({ loss }) => loss))
  const times = TAILS.map(tail => attemptTimes(scenario, tail))
  const steps = foldCalls(scenario, (_, onward) => 1 + sum(onward))
  return foldCalls(scenario, (workload, onward) => {
    const w = workloads.indexOf(workload)
    const tail = TAILS.find((_, t) => times[t][w] <= Math.min(workload.timeout, workload.deadline ?? Infinity)) ?? 1
    const errors = Math.max(0, ...(services[workload.service]?.errors ?? []))
    return Math.min(1, errors + lost + tail * steps[w] + sum(onward))
  })
}

/** The same as `openShareByChance`, for the breakers of all members that make a call at this rate together. */
export function openShareOfCall(scenario: Scenario, call: Workload, failing: number, rate: number): number {
  // One member may make all attempts, as a primary does, or each may make its share.
  const rates = [rate, rate / countCallers(scenario, call)]
  return Math.max(...rates.map(each => openShareByChance(call.breaker!, failing, each)))
}

/**
 * Attempts fail independently with the chance p. By Chernoff's bound, a share f or more of n attempts fails with a chance
 * of at most rⁿ. This gives
 *
 *     r = (p / f)^f × ((1 − p) / (1 − f))^(1 − f)
 */
export function chernoffBase(p: number, f: number): number {
  if (p >= f) return 1
  return f === 1 ? p : pow(p / f, f) * pow((1 - p) / (1 - f), 1 - f)
}

/**
 * A bound on the share of time in which a breaker is open, if `rate` attempts a second fail independently with the
 * chance p, and it opens at the share f. With the r of `chernoffBase`, n attempts open it with a chance of at most rⁿ.
 * A window of time has a Poisson number of earlier attempts with the mean m, so the mean of rⁿ is r × exp(−m (1 − r)).
 * Each attempt may open the breaker. By Markov's inequality, its probes open it again with a chance of at most p / f.
 *
 * For example, five failures in a row at p = 5% have the chance 3.1e-7. With 100 attempts a second and `open-for: 1m`,
 * the breaker is open for 3.1e-7 × 100 × 60 / 0.95 = 0.2% of the time.
 */
export function openShareByChance(
  { failures: f, window, minimum, openFor }: CircuitBreaker,
  p: number,
  rate: number,
): number {
  if (p >= f) return 1
  const r = chernoffBase(p, f)
  const chance =
    window.kind === 'attempts'
      ? pow(r, window.size)
      : Math.min(pow(r, minimum), r * exp((-rate * window.size * (1 - r)) / SECOND))
  return Math.min(1, (chance * rate * openFor) / SECOND / (1 - p / f))
}

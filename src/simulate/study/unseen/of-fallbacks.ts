/**
 * Bounds for fallbacks, circuit breakers and caches that shield a service. With them, failures can outlast their fault
 * by far, and faults that are harmless alone can fail requests together.
 */

import { sum } from '../../../base/numerics/index.js'
import {
  callChainsOf,
  calledBy,
  type LoadShift,
  loadShiftsNear,
  longestRequest,
  overloadedBy,
  type Scenario,
  stormOf,
} from '../../../scenario/index.js'
import { askedBy, type ShareAndRate } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { faultsWith, missedOfGroups } from './fault-groups.js'
import { labelOfEqual } from './fault-process.js'
import { scheduledFaultsOf } from './fault-timings.js'
import { boundUnseenCause, FOREVER, type MissedCause, outageKindsOf, unknownEffect } from './missed.js'

/**
 * The causes of failed requests to service `s`. Each fault of a call counts as if it had no fallback, until trials have
 * seen it. So do the faults of a service that `s` never calls, if its load then moves to one that `s` does call.
 *
 * @param causesOf those of a service, by the bounds that know none of these keys
 */
export function withFallbacks(plan: Plan, s: number, causesOf: (s: number) => MissedCause[]): MissedCause[] {
  const { scenario } = plan
  const shifts = loadShiftsNear(scenario, s)
  const lingering = lingeringTime(scenario, s)
  if (shifts.length === 0 && lingering === 0) return causesOf(s)

  const called = calledBy(scenario, s)
  const outside = new Set(shifts.map(({ from }) => from).filter(from => !called.includes(from)))

  // A chain fails when the call and all its fallbacks have a fault at once.
  const ofChains = called
    .flatMap(caller => callChainsOf(scenario.services[caller]))
    .filter(chain => chain.length > 1)
    .flatMap(chain =>
      faultsOfChain(
        chain.map(({ workload }) => faultsOfCall(plan, workload)),
        scenario.horizon,
      ),
    )

  // A cache whose misses overload a service may never fill again.
  const caches = collapsingShifts(scenario, s)
    .flatMap(({ from }) => calledBy(scenario, from))
    .filter(one => scenario.services[one].cache !== undefined)
  const ofCaches = missedOfGroups(plan, faultsWith(plan, 'requests', [...new Set(caches)]))

  return [
    ...[...[s, ...outside].flatMap(causesOf), ...ofChains].map(cause => prolonged(cause, lingering)),
    ...ofCaches.map(unending),
  ]
}

/** The caches near service `s` that may not fill again, because their misses, or the retries of those, overload a service. */
const collapsingShifts = (scenario: Scenario, s: number): LoadShift[] =>
  loadShiftsNear(scenario, s).filter(
    shift => shift.refills && (overloadedBy(scenario, shift) !== null || stormOf(scenario, shift.to) !== undefined),
  )

/**
 * How much longer than usual the requests of `s` may fail after any fault. A collapse takes the rest of a trial. A
 * breaker may open just as the fault ends, and then rejects until its probes are answered. Those of a caller may fail by
 * a breaker further down, so the times add up.
 */
function lingeringTime(scenario: Scenario, s: number): number {
  const called = calledBy(scenario, s)
  const timesOpen = scenario.workloads.map(workload =>
    workload.breaker && called.includes(workload.service) ? workload.breaker.openFor + longestRequest(workload) : 0,
  )
  return sum(timesOpen) + (collapsingShifts(scenario, s).length > 0 ? scenario.warmup + scenario.horizon : 0)
}

/**
 * A cause of rate λ whose failures last t longer takes λ t more of the time. One that fails only some requests may now
 * fail all. For example, 1 s in 12 h is 0.0023%, and with a breaker that stays open for 60 s it is 0.14%.
 */
function prolonged(cause: MissedCause, time: number): MissedCause {
  const { failing = 1, ...rest } = cause
  const share = Math.min(1, cause.share / failing + cause.rate * time)
  return { ...rest, share, longest: Math.min(FOREVER, cause.longest + time), exact: false }
}

/** Nothing bounds a collapse, such as that after a fault of the cache itself, until trials have shown that it ends. */
export const unending = (cause: MissedCause): MissedCause => ({ ...prolonged(cause, FOREVER), share: 1 })

/** A kind of fault or outage that makes a call fail. */
interface CallFault extends ShareAndRate {
  readonly label: string
  readonly isScheduled: boolean
}

/** The single faults that reach a call, and the outages that take several. */
function faultsOfCall(plan: Plan, w: number): CallFault[] {
  const { scenario } = plan
  const { service: s } = scenario.workloads[w]
  const reached = [...new Set([...calledBy(scenario, s), ...askedBy(scenario, s)])]
  const random = faultsWith(plan, 'requests', reached).map(({ timed, sources: { length: count } }) => ({
    label: labelOfEqual(plan, timed, count),
    rate: count * timed.trials.rate,
    share: Math.min(1, count * timed.trials.share),
    isScheduled: false,
  }))
  const scheduled = scheduledFaultsOf(plan)
    .filter(({ source }) => source.services.some(one => reached.includes(one)))
    .map(({ source, trials }) => ({ label: source.label, ...trials, isScheduled: true }))
  const outages = outageKindsOf(plan)
    .ofRequests(s)
    .filter(({ parts }) => parts.length > 1)
    .map(({ label, rate, unavailability }) => ({ label, rate, share: unavailability, isScheduled: false }))
  return [...random, ...scheduled, ...outages]
}

/** The number of combinations grows with each fallback, so the rarest are joined into one that no run sees. */
const MOST_COMBINATIONS = 200

/**
 * The times in which a call and all its fallbacks have a fault. Two independent faults with the shares u and v and the
 * rates λ and μ meet for u v of the time, at the rate λ v + μ u. For example, two that each take 1 h in 1,000 h meet for a
 * millionth of the time, once in 500,000 h.
 *
 * @param links the faults of each call of the chain
 */
function faultsOfChain(links: readonly (readonly CallFault[])[], horizon: number): MissedCause[] {
  const causes: MissedCause[] = []
  const add = (label: string, trials: ShareAndRate, begun: number): void => {
    const longest = trials.rate > 0 ? trials.share / trials.rate : 0
    causes.push(...boundUnseenCause({ label, trials, longRun: trials, begun, ended: 0, longest, ...unknownEffect }))
  }
  const combined = links.reduce((earlier, faults) => {
    const pairs = earlier.flatMap(a => faults.map(b => together(a, b))).sort((a, b) => b.share - a.share)
    const rest = pairs.splice(MOST_COMBINATIONS)
    const figures = { rate: sum(rest.map(({ rate }) => rate)), share: Math.min(1, sum(rest.map(({ share }) => share))) }
    add('other faults of a call and its fallback', figures, 1 / FOREVER)
    return pairs
  })
  // Every trial has the same meetings of scheduled faults.
  for (const { label, rate, share, isScheduled } of combined)
    if (!isScheduled) add(label, { rate, share }, rate * horizon)
  return causes
}

const together = (a: CallFault, b: CallFault): CallFault => ({
  label: `${a.label} with ${b.label}`,
  share: a.share * b.share,
  rate: a.rate * b.share + b.rate * a.share,
  isScheduled: a.isScheduled && b.isScheduled,
})

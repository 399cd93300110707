/**
 * Bounds the effect that faults have on long-lived connections. Each connection to a lost machine fails an attempt when
 * it is next used, and a member that returns gets no connections until others end. So a fault matters for a further
 * time A, its memory. A trial begins without earlier faults, and may have too little of that time.
 *
 * Faults are taken as a Poisson process of rate λ, so 1 − e^(−λA) of the long run lies within A after a fault.
 */
import { mean, survivalQuantile } from '../../../base/distributions/index.js'
import { assertThat, expm1 } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  type ConnectedWorkload,
  chanceInPlacement,
  connectedTo,
  failsAlikeAnywhere,
  keySourcesOf,
  rateOf,
  type Scenario,
  usersOfBalancer,
} from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { labelOfEqual } from './fault-process.js'
import { faultProcessesOf } from './fault-timings.js'
import { boundUnseenCause, enoughOutages, FOREVER, type MissedCause, unknownEffect } from './missed.js'
import { operationsOn } from './operations.js'
import { startUpShare } from './start.js'

/** A heuristic: a fault is forgotten when only this share of the connections from its time is left. */
const LEFT_OVER = 0.05

/** A heuristic: after each member has failed so often, connections lie as they do in the long run. */
const FAULTS_TO_MIX = 3

/** Faults or operations of one kind that can move connections. Rates are those of all `count` together. */
interface Disturbance {
  readonly label: string
  readonly count: number
  readonly inTrials: number
  /** Null if it belongs to the script of a trial, and has no long run. */
  readonly inLongRun: number | null
  /** Whether every trial has it. */
  readonly isCertain: boolean
}

/** For how long a fault matters, what remembers it, and what the user can do about that. */
interface Memory {
  readonly memory: number
  readonly of: string
  readonly remedy: string
}

function disturbancesOn(plan: Plan, s: number): Disturbance[] {
  const { scenario } = plan
  const faults = faultProcessesOf(plan).filter(({ source }) => source.services.includes(s))
  const moving = faults.filter(({ source }) => source.effect.kind !== 'errors')

  const ofFaults = [...Map.groupBy(moving, ({ kind }) => kind).values()].map((equal): Disturbance => {
    const [{ source, trials, longRun }] = equal
    const isScheduled = source.lifetime === null
    return {
      label: labelOfEqual(plan, equal[0], equal.length),
      count: equal.length,
      inTrials: equal.length * trials.rate,
      inLongRun: isScheduled && source.recurs === undefined ? null : equal.length * longRun.rate,
      isCertain: isScheduled && trials.rate > 0 && (source.probability ?? 1) === 1,
    }
  })

  // Every trial has an operation that happens once, so only those that recur can be missing.
  const ofOperations = operationsOn(scenario, [s], 'requests').flatMap(({ id, times, recurs }): Disturbance[] => {
    const inTrials = times.filter(time => time < scenario.horizon).length / scenario.horizon
    return recurs === undefined
      ? []
      : [{ label: id, count: 1, inTrials, inLongRun: rateOf(recurs), isCertain: inTrials > 0 }]
  })
  return [...ofFaults, ...ofOperations]
}

/**
 * Every request may be affected for the time A after a disturbance. At the rate λ, that is the share 1 − e^(−λA) of the
 * long run. At the time t of a trial it is 1 − e^(−λ min(t, A)), and the share of the trial is the mean of that.
 *
 * For example, three nodes that each fail every 30 days and a memory of 90 minutes give 0.62% of the long run, and
 * 0.21% of a trial of one hour.
 */
function afterDisturbance(
  { horizon }: Scenario,
  disturbance: Disturbance,
  { memory, of, remedy }: Memory,
): MissedCause[] {
  const { label, count, inTrials: rate, inLongRun, isCertain } = disturbance
  assertThat(rate >= 0 && memory >= 0 && horizon > 0, 'a disturbance with a rate and a memory')

  // The mean of 1 − e^(−λ min(t, A)) over the trial: it rises until A, and is constant from then on.
  const risingTime = Math.min(memory, horizon)
  const meanShareInTrial =
    rate === 0
      ? 0
      : (risingTime * (1 - startUpShare(1 / rate, risingTime)) - (horizon - risingTime) * expm1(-rate * risingTime)) /
        horizon
  const trials = { rate, share: inLongRun === null ? Math.min(1, rate * risingTime) : Math.max(0, meanShareInTrial) }

  const begun = isCertain ? enoughOutages : rate * horizon
  const showsAll = memory <= horizon || (rate / count) * horizon >= FAULTS_TO_MIX
  return boundUnseenCause({
    ...unknownEffect,
    label: `${label} with its effect on ${of}`,
    leftOut: `the effect of ${label} on ${of} outlasts the trials; ${remedy}, or use a longer horizon`,
    trials,
    longRun: inLongRun === null ? trials : { rate, share: -expm1(-inLongRun * memory) },
    begun,
    ended: showsAll ? begun : 0,
    longest: memory,
  })
}

/** Round robin opens the first connections evenly. They are as uneven as in the long run only after some lifetimes. */
function ofEvenStart(scenario: Scenario, workload: ConnectedWorkload): MissedCause[] {
  const { lifetime } = workload.connections
  if (lifetime === undefined || lifetime.kind === 'constant' || chanceInPlacement(scenario, workload) !== 'gradually')
    return []
  return boundUnseenCause({
    ...unknownEffect,
    label: `the drift of the connections of ${workload.id}`,
    leftOut: `the connections of ${workload.id} begin more even than they stay; use a horizon of many lifetimes`,
    trials: { rate: 0, share: 1 - startUpShare(mean(lifetime), scenario.horizon) },
    longRun: { rate: 0, share: 1 },
    begun: enoughOutages,
    ended: enoughOutages,
    longest: mean(lifetime),
  })
}

/** The address of a lost pod never answers again, so a connection that outlives timeouts fails until `deadAfter`. */
function silenceOfLostPods({ services }: Scenario, { service, connections: { deadAfter } }: ConnectedWorkload): number {
  if (deadAfter === undefined || deadAfter === 'timeout' || services[service].pods === undefined) return 0
  return deadAfter === 'never' ? FOREVER : survivalQuantile(deadAfter, LEFT_OVER)
}

/** A visitor leaves at the rate λ / (n k), where n are active and each makes k requests. Then e⁻³ = 5% are left after three means. */
const MEANS_TO_LEAVE = 3

/** The time until the users of a workload have been replaced. Only visitors ever are. */
function timeToReplaceUsers(scenario: Scenario, w: number): number {
  if (usersOfBalancer(scenario, w).kind !== 'visitors') return FOREVER
  const stays = keySourcesOf(scenario, w).map(source => {
    const { keys, rate } = scenario.workloads[source]
    return keys?.kind === 'sessions' ? (keys.active * keys.requests * SECOND) / rate : FOREVER
  })
  return Math.min(FOREVER, MEANS_TO_LEAVE * Math.max(...stays))
}

/** A cookie keeps a user away from a member that has returned, as a connection does. Sampling refuses all files in which that matters. */
function ofStickyUsers(plan: Plan, s: number, metric: 'failures' | 'load'): MissedCause[] {
  const { scenario } = plan
  const byPlace = failsAlikeAnywhere(scenario, s) ? 'load' : 'failures'
  if (scenario.services[s].members.length < 2 || metric !== byPlace || scenario.traffic !== undefined) return []
  const times = scenario.workloads.flatMap(({ service }, w) => (service === s ? [timeToReplaceUsers(scenario, w)] : []))
  const remedy = 'let users come and go with `keys: { sessions: … }`'
  return disturbancesOn(plan, s).flatMap(one =>
    afterDisturbance(scenario, one, { memory: Math.max(0, ...times), of: 'sticky users', remedy }),
  )
}

/**
 * What trials may lack because of the connections or the sticky users of service `s`.
 *
 * @param metric with `failures`, the causes that may fail requests; with `load`, the others, which only shift work
 */
export function ofConnections(plan: Plan, s: number, metric: 'failures' | 'load'): MissedCause[] {
  const { scenario } = plan
  if (scenario.services[s].balancer?.sticky) return ofStickyUsers(plan, s, metric)
  return connectedTo(scenario, s).flatMap(workload => {
    const { count, lifetime } = workload.connections
    const byPlace = failsAlikeAnywhere(scenario, s) ? 'load' : 'failures'
    const placeMatters = scenario.services[s].members.length > 1 && metric === byPlace
    if (metric === 'load' && !placeMatters) return []
    const untilAllUsed = (count / workload.rate) * SECOND
    const untilReplaced = lifetime === undefined ? FOREVER : survivalQuantile(lifetime, LEFT_OVER)
    const untilGivenUp = Math.min(untilReplaced, silenceOfLostPods(scenario, workload))
    const memory = Math.min(FOREVER, untilAllUsed + (placeMatters ? untilReplaced : untilGivenUp))
    const remedy = 'give them a shorter `lifetime`'
    return [
      ...disturbancesOn(plan, s).flatMap(one => afterDisturbance(scenario, one, { memory, of: 'connections', remedy })),
      ...(placeMatters ? ofEvenStart(scenario, workload) : []),
    ]
  })
}

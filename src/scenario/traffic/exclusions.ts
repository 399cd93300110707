/** How often a balancer stops asking a member that is well. All rates are for a microsecond, and for all members together. */
import { type Exclusion, healthCheckNamed } from '../../algorithms/balancers/index.js'
import { quantile, survival } from '../../base/distributions/index.js'
import { gammaP, pow, sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import { silenceUntilSuspicion } from '../resolve/warmup.js'
import type { Scenario, Service, Workload } from '../scenario.js'
import { balancerInUse } from '../services/keeps-log.js'
import { detectionTime } from './balancer-times.js'
import { chanceOfError, chanceOfNoAnswer, chanceOfTimeout, mayBeFarTooHigh } from './failed-attempts.js'
import { type Holder, holdersIn, slotsHeld } from './long-work.js'
import { policyTraits } from './policy-traits.js'
import { MOST_MISSED } from './queue-tails.js'
import { calleesOf, ifUnmet, type Rates, rateOfTooLong, timeoutsInRow } from './timeout-rates.js'
import type { Simulated } from './unseen-stalls.js'

interface Range {
  readonly least: number
  readonly most: number
}

export interface ExclusionCause {
  readonly length: number
  /** By failures that have nothing to do with each other. */
  readonly byChance: Range
  /** By a member or a link that stalls. */
  readonly byStalls: Rates
  /** The unmet occasions on which more members are excluded together than the service can spare. */
  readonly ofSeveral: number
}

/** The rules of the policy and of the health check. */
export function exclusionsOf(service: Service): Exclusion[] {
  const balancer = balancerInUse(service)
  if (balancer === null) return []
  const { check } = balancer
  const ofCheck = check && healthCheckNamed(check.name)?.check.exclusion?.(check.config)
  return [policyTraits(balancer).exclusion, ofCheck].flatMap(rule => (rule && rule.length > 0 ? rule : []))
}

/**
 * Attempts that find a queue full. In an M/M/c queue with the utilization ρ, K or more wait with the chance C ρᴷ, where
 * Erlang's C is at most P(N ≥ c) / (1 − ρ) for a Poisson count N of the mean cρ. Stalls cover work that varies more.
 */
function rateOfFullQueues(holder: Holder, load: number): number {
  const { slots, serving, queue, rate } = holder
  const utilization = (load * slotsHeld(holder)) / (serving * slots)
  // An overload is not a matter of chance. The trials show it, or the bound on its fault covers it.
  if (queue === Infinity || utilization === 0 || utilization >= 1) return 0
  return load * rate * pow(utilization, queue) * Math.min(1, gammaP(slots, slots * utilization) / (1 - utilization))
}

/** A normal value lies 1.9 standard deviations below its mean with this chance. That is the default of Envoy and gRPC. */
const CHANCE_OF_OUTLIER = 0.03

/**
 * A failure excludes its member if the k − 1 before it came in time. For a rule on failures in a row, each of those has
 * the chance of a failure. A queue that is full refuses the next attempt with a chance of at most a half.
 *
 * @param failing the chance that an attempt fails at that member
 */
function rateOfExclusions(
  { failures, within, comparesEvery }: Exclusion,
  { serving, rate }: Holder,
  load: number,
  { single, refused, failing }: { readonly single: number; readonly refused: number; readonly failing: number },
): number {
  const inTime = Math.min(1, within === undefined ? failing : (failing * load * rate * within) / serving)
  const ofRuns = (rateOfFirst: number, next: number): number =>
    failures === Infinity ? 0 : rateOfFirst * pow(next, failures - 1)
  const ofOutliers = comparesEvery ? Math.min(single + refused, (CHANCE_OF_OUTLIER * serving) / comparesEvery) : 0
  return ofRuns(single, inTime) + ofRuns(refused, Math.max(inTime, 0.5)) + ofOutliers
}

/** A Poisson count is seldom two standard deviations too low. It is not known to which state its events belong. */
const measuredRate = (count: number, length: number): Range => ({
  least: count / length,
  most: (count + 2 * Math.sqrt(count) + MOST_MISSED) / length,
})

/**
 * The formulas may count too many failures, and the simulations count those of faults too. So the smaller figure holds. At
 * most, all failures are at one member.
 */
function exclusionsByChance(scenario: Scenario, holder: Holder, simulated: Simulated, rule: Exclusion): Range {
  const { load, length, latenciesOf } = simulated
  const rateOf = (workload: Workload): number =>
    ((load * workload.rate) / SECOND) *
    (chanceOfTimeout(scenario, workload, holder.slowdown) +
      (rule.countsErrorAnswers ? chanceOfError(scenario, workload) : 0))
  const single = sum(scenario.workloads.filter(one => one.service === holder.service && one.rate > 0).map(rateOf))
  const own = scenario.services[holder.service].whenFull === 'refuse' ? [holder] : []
  const refusing = rule.countsErrorAnswers ? [holder, ...calleesOf(scenario, holder)] : own
  const refusedUpTo = (end: keyof Range): number =>
    sum(
      refusing.map(one =>
        Math.min(rateOfFullQueues(one, load), measuredRate(latenciesOf(one.service).overflows, length)[end]),
      ),
    )
  const upTo = (end: keyof Range, measured: number, atOneMember: number): number =>
    rateOfExclusions(rule, holder, load, {
      single: Math.min(single, measured),
      refused: refusedUpTo(end),
      failing: Math.min(single, measured * atOneMember) / (load * holder.rate),
    })
  const { least, most } = measuredRate(latenciesOf(holder.service).failedAttempts, length)
  return {
    least: upTo('least', mayBeFarTooHigh(scenario, holder.service) ? 0 : least, 1),
    most: upTo('most', most, holder.serving),
  }
}

export function exclusionsByRequests(
  scenario: Scenario,
  holder: Holder,
  simulated: Simulated,
  rule: Exclusion,
  spare: number,
): ExclusionCause {
  const { atOne, atAll } = timeoutsInRow(scenario, holder, simulated, rule.countsErrorAnswers)
  const { most } = measuredRate(simulated.latenciesOf(holder.service).failedAttempts, simulated.length)
  // A request of a long class may time out at one member after the other. Those are mostly not slow.
  const well = holdersIn(scenario).find(one => one.service === holder.service)!
  const ofOneRequest = spare > 0 && rule.failures === 1 ? rateOfTooLong(well.works, simulated.load, spare + 1) : 0
  return {
    length: rule.length,
    byChance: exclusionsByChance(scenario, holder, simulated, rule),
    byStalls: { all: Math.min(most, atOne.all), unmet: Math.min(most, atOne.unmet) },
    ofSeveral: atAll.unmet + ifUnmet(ofOneRequest, simulated.length),
  }
}

/** Health checks and heartbeats that are lost or late several times in a row. They travel on the links of the clients. */
export function falseAlarms(scenario: Scenario, { service, serving }: Holder): ExclusionCause[] {
  const balancer = balancerInUse(scenario.services[service])
  if (balancer === null) return []
  const link = scenario.network.classes[scenario.network.clients]
  const rates: number[] = []
  if (balancer.check !== undefined) {
    const { name, config, work } = balancer.check
    const { check } = healthCheckNamed(name)!
    const failing = chanceOfNoAnswer(scenario, link, check.patience(config).answer, work)
    rates.push(pow(failing, check.fall(config)) / check.period(config))
  }
  if (balancer.monitor !== null) {
    const { heartbeat } = balancer.monitor
    const slack = Math.max(0, silenceUntilSuspicion(balancer.monitor) - heartbeat)
    const ofLosses = pow(link.loss, Math.max(1, Math.ceil(slack / heartbeat)))
    rates.push((ofLosses + survival(link.latency, quantile(link.latency, 0) + slack)) / heartbeat)
  }
  const rate = serving * sum(rates)
  const byChance = { least: rate, most: rate }
  return rate > 0 ? [{ length: detectionTime(balancer), byChance, byStalls: { all: 0, unmet: 0 }, ofSeveral: 0 }] : []
}

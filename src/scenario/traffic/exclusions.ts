/** How often a balancer stops asking a member that is well. All rates are for a microsecond, and for all members together. */
import { type Exclusion, healthCheckNamed } from '../../algorithms/balancers/index.js'
import { quantile, survival } from '../../base/distributions/index.js'
import { gammaP, pow, sum } from '../../base/numerics/index.js'
import { SECOND } from '../../base/units/index.js'
import { silenceUntilSuspicion } from '../resolve/warmup.js'
import type { Scenario, Service, Workload } from '../scenario.js'
import { balancerInUse } from '../services/keeps-log.js'
import { detectionTime } from './balancer-times.js'
import { areChancesClose, chanceOfError, chanceOfNoAnswer, chanceOfTimeout, rateOfOpenings } from './failed-attempts.js'
import { rateOfShare } from './failure-shares.js'
import { type Holder, holdersIn, slotsHeld } from './long-work.js'
import { policyTraits } from './policy-traits.js'
import { MOST_MISSED } from './queue-tails.js'
import { calleesOf, ifUnmet, type Rates, rateOfTooLong, timeoutsInRow } from './timeout-rates.js'
import type { Simulated } from './unseen-stalls.js'

export interface ExclusionCause {
  readonly length: number
  /** By failures that have nothing to do with each other. */
  readonly byChance: number
  /** The least rate and length of those, as far as the rule and the chances are known that well. */
  readonly sure: { readonly rate: number; readonly length: number }
  /** By a member or a link that stalls. */
  readonly byStalls: Rates
  /** The unmet occasions on which more members are excluded together than the service can spare. */
  readonly ofSeveral: number
}

const NOT_SURE: ExclusionCause['sure'] = { rate: 0, length: 0 }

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

/** Failed attempts in a microsecond. */
interface Failures {
  /** Those that have nothing to do with each other. */
  readonly single: number
  readonly refused: number
  /** The chance of a single one at the member that has them. */
  readonly failing: number
}

/**
 * A failure excludes its member if the k − 1 before it came in time. For a rule on failures in a row, each of those has
 * the chance of a failure. A queue that is full refuses the next attempt with a chance of at most a half.
 *
 * @param rate the attempts at one member in a microsecond
 */
function rateOfRuns({ failures, within }: Exclusion, { single, refused, failing }: Failures, rate: number): number {
  if (failures === Infinity) return 0
  const inTime = Math.min(1, within === undefined ? failing : failing * rate * within)
  return single * pow(inTime, failures - 1) + refused * pow(Math.max(inTime, 0.5), failures - 1)
}

/** A normal value lies 1.9 standard deviations below its mean with this chance. That is the default of Envoy and gRPC. */
const CHANCE_OF_OUTLIER = 0.03

/** Each balancer judges a member by its own attempts. Fewer of them vary more, and a member may get only half of its part. */
function rateOfBadShares(
  scenario: Scenario,
  holder: Holder,
  rule: Exclusion,
  failures: Failures,
  rate: number,
): number {
  const { byShare, comparesEvery } = rule
  const { instances = 1 } = balancerInUse(scenario.services[holder.service])!
  const failing = Math.min(1, failures.failing + failures.refused / (rate * holder.serving))
  // A member that is too slow for its load reaches the share whenever that happens, and not by chance.
  const isOverloaded = holder.lasting < 1
  const ofThreshold =
    byShare && !isOverloaded ? rateOfShare(byShare, failing, rate / instances / 2, scenario.horizon) : 0
  const ofOutliers = comparesEvery ? CHANCE_OF_OUTLIER / comparesEvery : 0
  return Math.min(failures.single + failures.refused, instances * holder.serving * (ofThreshold + ofOutliers))
}

/** A Poisson count is seldom two standard deviations too low. It is not known to which state its events belong. */
const withMissed = (count: number): number => count + 2 * Math.sqrt(count) + MOST_MISSED

const workloadsAt = ({ workloads }: Scenario, { service }: Holder): Workload[] =>
  workloads.filter(one => one.service === service && one.rate > 0)

/**
 * The formulas may count too many failures, and the simulations count those of faults too. So the smaller figure holds. At
 * most, all failures are at one member.
 */
function exclusionsByChance(
  scenario: Scenario,
  holder: Holder,
  { load, length, latenciesOf }: Simulated,
  rule: Exclusion,
): Pick<ExclusionCause, 'byChance' | 'sure'> {
  const rateOf = (workload: Workload): number =>
    ((load * workload.rate) / SECOND) *
    (chanceOfTimeout(scenario, workload, holder.slowdown) +
      (rule.countsErrorAnswers ? chanceOfError(scenario, workload) : 0))
  const single = sum(workloadsAt(scenario, holder).map(rateOf))
  const service = scenario.services[holder.service]
  const own = service.whenFull === 'refuse' ? [holder] : []
  const refusing = rule.countsErrorAnswers ? [holder, ...calleesOf(scenario, holder)] : own
  const failuresUpTo = (limit: (count: number) => number, atOneMember: number): Failures => {
    const measured = limit(latenciesOf(holder.service).failedAttempts) / length
    const refusedBy = (one: Holder): number =>
      Math.min(rateOfFullQueues(one, load), limit(latenciesOf(one.service).overflows) / length)
    return {
      single: Math.min(single, measured),
      refused: sum(refusing.map(refusedBy)),
      failing: Math.min(single, measured * atOneMember) / (load * holder.rate),
    }
  }
  const rate = (load * holder.rate) / holder.serving
  const most = failuresUpTo(withMissed, holder.serving)
  const byChance = rateOfRuns(rule, most, rate) + rateOfBadShares(scenario, holder, rule, most, rate)
  if (rule.sureFor === undefined || !areChancesClose(scenario, holder.service)) return { byChance, sure: NOT_SURE }
  const least = failuresUpTo(count => count, 1)
  // Refusals may come one at a time, and a passed health check may end an exclusion at once.
  const refused = rule.failures === 1 ? least.refused : 0
  const sureFor = service.balancer?.check === undefined ? rule.sureFor : 0
  return { byChance, sure: { rate: rateOfRuns(rule, { ...least, refused }, rate), length: sureFor } }
}

export function exclusionsByRequests(
  scenario: Scenario,
  holder: Holder,
  simulated: Simulated,
  rule: Exclusion,
  spare: number,
): ExclusionCause {
  const { atOne, atAll } = timeoutsInRow(scenario, holder, simulated, rule.countsErrorAnswers)
  const most = withMissed(simulated.latenciesOf(holder.service).failedAttempts) / simulated.length
  // A request of a long class may time out at one member after the other. Those are mostly not slow.
  const well = holdersIn(scenario).find(one => one.service === holder.service)!
  const ofOneRequest = spare > 0 && rule.failures === 1 ? rateOfTooLong(well.works, simulated.load, spare + 1) : 0
  const openings = rule.countsErrorAnswers
    ? workloadsAt(scenario, holder).map(one => rateOfOpenings(scenario, one))
    : []
  return {
    length: rule.length,
    ...exclusionsByChance(scenario, holder, simulated, rule),
    byStalls: { all: Math.min(most, atOne.all), unmet: Math.min(most, atOne.unmet) },
    ofSeveral: atAll.unmet + ifUnmet(ofOneRequest, simulated.length) + Math.min(most, sum(openings)),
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
  const byChance = serving * sum(rates)
  if (byChance === 0) return []
  return [{ length: detectionTime(balancer), byChance, sure: NOT_SURE, byStalls: { all: 0, unmet: 0 }, ofSeveral: 0 }]
}

import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import {
  attemptTimes,
  breakerWindowTime,
  detectionTime,
  hasSlowPhases,
  longestBackOff,
  longestRequest,
  policyMemory,
  refillTime,
  type Scenario,
  type Service,
  stallsOlderThan,
  type Workload,
} from '../../../scenario/index.js'

/** How long the state of a service and of its callers lasts, in microseconds. */
export interface StateTiming {
  /** Time until a balancer has detected the state of its members. */
  readonly detect: number
  /** Time until earlier requests have ended, and the balancer has forgotten their outcomes. */
  readonly traffic: number
  /** Time without a change after which the service counts as settled. */
  readonly quiet: number
}

/** Allowance for round trips and other short times. */
const slack = 100_000

/**
 * The sum of these times, though they overlap: two detections, because a member may return at the worst moment; all
 * attempts of a client, its waits and the refill of its retry budget; a full queue; the memory of the balancer; the warm-up of a member.
 */
export function timingOf(scenario: Scenario, s: number): StateTiming {
  const service = scenario.services[s]
  const { balancer, warmUp } = service
  const callers = scenario.workloads.filter(workload => workload.service === s)
  const detect = balancer === null ? 0 : detectionTime(balancer)
  const attempts = greatest(callers.map(caller => longestRequest(caller) + refillTime(caller)))
  const memory = balancer === null ? 0 : (balancer.connectTimeout ?? 0) + policyMemory(balancer)
  const traffic = Math.ceil(attempts + queueOf(service, callers) + memory + learningTime(service, callers) + slack)
  const quiet = scenario.traffic?.quiet ?? Math.ceil(2 * detect + traffic + (warmUp?.window ?? 0))
  return { detect: Math.ceil(2 * detect), traffic, quiet }
}

/** The same times for requests that meet no timeout and no queue. */
export interface CalmTiming {
  /** The time within which nearly all of them end. */
  readonly usual: number
  readonly traffic: number
}

/** Each step of a request takes longer than its usual time with this chance. */
const UNUSUAL = 1e-4

/** Null where trouble can come without a fault, too seldom for a short run to show it, and where the file states `quiet`. */
export function calmTimingOf(scenario: Scenario): CalmTiming | null {
  const { workloads, services, network, traffic } = scenario
  const hasBursts = workloads.some(one => one.arrivals?.kind === 'phases' && !hasSlowPhases(one))
  if (hasBursts || network.classes.some(({ loss }) => loss > 0) || traffic!.quiet !== null) return null
  const hasErrors = services.some(({ errors }) => errors !== undefined)
  const usual = greatest(attemptTimes(scenario, UNUSUAL, true)) + (hasErrors ? sum(workloads.map(longestBackOff)) : 0)
  const ofWorkload = (workload: Workload): number => {
    const service = services[workload.service]
    const callers = workloads.filter(other => other.service === workload.service)
    const ofPolicy = service.balancer === null ? 0 : policyMemory(service.balancer) + learningTime(service, callers)
    const memory = ofPolicy + refillTime(workload) + breakerWindowTime(scenario, workload)
    return 2 * usual + memory + slack
  }
  return {
    usual: usual + slack,
    traffic: greatest(workloads.map(ofWorkload)),
  }
}

const greatest = (values: readonly number[]): number => values.reduce((most, value) => Math.max(most, value), 0)

/** A heuristic: policies act after a few failures of a member. By default that is one in nginx, and five in Envoy and Finagle. */
const ATTEMPTS_TO_LEARN = 10

/** The policies of products learn from requests. Several instances each learn from their own, so together they need more. */
function learningTime({ balancer, members }: Service, callers: readonly Workload[]): number {
  const rate = sum(callers.map(one => one.rate))
  if (balancer === null || 'policy' in balancer.config || rate === 0) return 0
  return (ATTEMPTS_TO_LEARN * (balancer.instances ?? 1) * members.length * SECOND) / rate
}

/** Time to work off a full queue. Its requests have the usual shares of the classes. */
function queueOf({ queue, concurrency, work: ofMembers = [] }: Service, callers: readonly Workload[]): number {
  const meanOf = ({ serviceTime, classes }: Workload): number =>
    classes === undefined
      ? mean(serviceTime)
      : sum(classes.map(one => one.share * mean(one.serviceTime ?? serviceTime)))
  const work = greatest([...callers.map(meanOf), ...ofMembers.flatMap(own => (own ? mean(own) : []))])
  return Number.isFinite(work) ? (work * (queue + concurrency)) / concurrency : 0
}

/** Stalls that begin before a lead-in may have this share of `floor`, so that they cannot move a verdict. */
const NEGLIGIBLE_STALLS = 0.1
/** A sample could not afford lead-ins with more requests. Longer stalls are left to `unseenStalls`. */
const MOST_FOR_LONG_WORK = 20_000

/** The lead-in after which members have their usual number of long requests, as far as those could stall them. */
export function longWorkMemory(scenario: Scenario): number {
  const rate = sum(scenario.workloads.map(one => (one.caller === undefined ? one.rate : 0)))
  const most = (MOST_FOR_LONG_WORK * SECOND) / rate
  const allowed = NEGLIGIBLE_STALLS * scenario.traffic!.floor
  // Much longer stalls would stay unseen anyway.
  if (stallsOlderThan(scenario, most) > Math.max(allowed, stallsOlderThan(scenario, slack) / 2)) return 0
  let age = slack
  while (age < most && stallsOlderThan(scenario, age) > allowed) age = Math.ceil(age * Math.SQRT2)
  return age === slack ? 0 : Math.min(age, Math.ceil(most))
}

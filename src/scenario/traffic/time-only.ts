import { SECOND } from '../../base/units/index.js'
import { isAbout, isOfWorkload, needsRequests } from '../../results/index.js'
import { breaches } from '../assumptions/index.js'
import type { Expectation, Scenario, Workload } from '../scenario.js'
import { hasLinkFaults } from '../services/needed-links.js'
import { followsReplication } from '../services/replication.js'

/** The expectations about requests. They cannot be checked without requests. */
export function requestExpectations({ expectations }: Scenario): readonly Expectation[] {
  return expectations.filter(isOfWorkload)
}

/** Finds the workloads that serve requests whose failures no target counts. A call serves those of its callers. */
export function hasUncountedFailures({ workloads, expectations }: Scenario): (workload: Workload) => boolean {
  const counted = expectations.filter(target => isOfWorkload(target) && !isAbout(target.metric, 'latency'))
  const found = new Set(
    workloads.filter(({ id, caller }) => caller === undefined && counted.every(({ subject }) => subject !== id)),
  )
  const calls = Map.groupBy(workloads, ({ caller }) => caller)
  for (const { service } of found) for (const call of calls.get(service) ?? []) found.add(call)
  return workload => found.has(workload)
}

/** A replicated request has about so many events. */
const EVENTS_PER_REQUEST = 10

/** In all trials together. More take over a quarter of a minute. */
const MOST_REQUESTS = 2e6

/**
 * Whether a scenario about data has more requests than a run should simulate, and no target that needs them. Its losses
 * and stale reads follow from their rates.
 */
export function hasTooManyRequests(scenario: Scenario): boolean {
  const { services, workloads, expectations, horizon, trials, traffic } = scenario
  if (traffic !== undefined || services.every(({ replication }) => replication === undefined)) return false
  const inTrial = (workloads.reduce((sum, { rate }) => sum + rate, 0) * horizon) / SECOND
  // A target must not change what is simulated, unless the scenario could not run at all with its requests.
  const isBeyondLimit = inTrial * EVENTS_PER_REQUEST > scenario.limits.eventsPerTrial
  if (services.some(followsReplication) ? inTrial * trials <= MOST_REQUESTS : !isBeyondLimit) return false
  const isNeeded = expectations.some(needsRequests)
  return !isNeeded && breaches(scenario, 'time-only').length === 0
}

/**
 * The scenario without workloads and balancers. Requests do not change the state of any service, and health checks and
 * orders to balancers only affect requests. Outages stay the same to the microsecond, because every purpose has its own
 * random stream. The exception is a service with a replicated log, whose requests share disks and timers with its
 * elections.
 *
 * @throws RangeError if the scenario has expectations about requests, or an autoscaler
 */
export function timeOnly(scenario: Scenario): Scenario {
  const [judged] = requestExpectations(scenario)
  if (judged !== undefined) throw new RangeError(`without requests ${judged.text} cannot be checked`)
  const [breach] = breaches(scenario, 'time-only')
  if (breach !== undefined) throw new RangeError(breach.reason)
  const services = scenario.services.map(({ calls: _, needsMajority, ...service }) => ({
    ...service,
    ...(needsMajority && hasLinkFaults(scenario) && { needsMajority }),
    balancer: null,
  }))
  const { operations = [], ...rest } = scenario
  const left = operations.filter(({ order }) => !forBalancers.has(order.kind))
  const { workloads, expectations } = scenario
  const written = workloads.length > 0 && { withRequests: { services: scenario.services, workloads, expectations } }
  return { ...rest, ...written, services, workloads: [], ...(left.length > 0 && { operations: left }) }
}

const forBalancers: ReadonlySet<string> = new Set(['drain', 'maintenance', 'ready', 'weight'])

/** The scenario for questions about time alone: with only these targets, and without requests unless outages depend on them. */
export function withoutNeedlessRequests(scenario: Scenario, expectations: readonly Expectation[]): Scenario {
  const { traffic: _, ...asked } = { ...scenario, expectations }
  return breaches(asked, 'time-only').length > 0 ? { ...scenario, expectations } : timeOnly(asked)
}

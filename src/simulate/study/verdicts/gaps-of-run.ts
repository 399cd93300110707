/** The gaps of a metric in a run: those of its scenario, and those that only trials or their plan show. */

import { inPercent, SECOND } from '../../../base/units/index.js'
import { isAbout, isOfWorkload, unavailabilityAllowedBy } from '../../../results/index.js'
import {
  hasUncountedFailures,
  linesForRequests,
  linesToWrite,
  type Measure,
  memberCountOf,
  pathOfRequests,
  type Scenario,
  servicesReached,
  slowestWork,
  type Workload,
  yearCountedBy,
} from '../../../scenario/index.js'
import { asNoDowntime, findGaps, type Gap, OF_REQUESTS } from '../../../solve/model/index.js'
import { countedOutageRate } from '../metrics/failovers.js'
import { measured } from '../metrics/metric-values.js'
import { servicesRequested } from '../metrics/reached.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { gapsOfEarlierTrials } from './earlier-trials.js'
import { firstLeaderGaps } from './first-leader.js'
import { probeGaps } from './probe-waits.js'
import { USUAL_LEVEL } from './run-doubt.js'
import { stalledOperationGaps } from './stalled-operations.js'
import { type GapOfWorkload, shareStruck, unstatedOfRequests } from './unstated-requests.js'

export function gapsOfRun(study: StudyTrials, measure: Measure): Gap[] {
  const gaps = [
    ...gapsOfRequests(study, measure).map(asNoDowntime),
    ...probeGaps(study),
    ...stalledOperationGaps(study),
    ...gapsOfEarlierTrials(study),
    ...failuresBesideTime(study, measure).map(asNoDowntime),
    ...firstLeaderGaps(study, measure),
  ]
  return findGaps(study.plan.scenario, measure, { gaps, countedRate: s => countedOutageRate(study, s) })
}

/** Requests that no target counts must fail no more than the budget of their service allows, so their gaps touch that too. */
function gapsOfRequests(study: StudyTrials, measure: Measure): Gap[] {
  const { scenario } = study.plan
  const { workloads, services } = scenario
  const uncounted = hasUncountedFailures(scenario)
  const isAsked = (one: Workload): boolean =>
    isOfWorkload(measure)
      ? one.id === measure.subject
      : isAbout(measure.metric, 'uptime') && services[one.service].id === measure.subject && uncounted(one)
  const found = workloads.filter(isAsked).flatMap(first => {
    const reached = servicesRequested(scenario, first.id)
    return workloads.flatMap((workload, w) => {
      if (workload !== first && !reached.has(workload.caller ?? -1)) return []
      const callsPerRequest = Math.max(1, workload.rate / first.rate || 1)
      return [...unstatedOfRequests(study, w), ...parallelRetries(study, workload)].map(
        ({ share, ...gap }): Gap => ({
          service: first.service,
          families: [...OF_REQUESTS, 'uptime'],
          ...gap,
          ...(share !== undefined && { share: share * callsPerRequest }),
        }),
      )
    })
  })
  return [...new Map(found.map(gap => [`${gap.id} ${gap.families}`, gap])).values()]
}

/**
 * By Little's law, the mean number of retries under way is their rate times their work. From a mean of one on, Envoy's
 * limit of three would refuse 6% of them (Erlang's B). During a fault, the attempts of one member are taken to fail.
 */
function parallelRetries({ plan }: StudyTrials, workload: Workload): GapOfWorkload[] {
  const service = plan.scenario.services[workload.service]
  const { id, balancer, members, errors = [] } = service
  if (workload.retries === 0 || workload.retryBudget !== undefined) return []
  if (balancer === null || 'policy' in balancer.config || balancer.config.name !== 'envoy') return []
  const hasFaults = plan.sources.some(({ services }) => services.includes(workload.service))
  const erring = total(errors, share => share) / members.length
  const failing = Number(hasFaults) / memberCountOf(service) + erring
  if (workload.rate * failing * slowestWork(plan.scenario, workload) < SECOND) return []
  return [
    {
      id: `${id} max_retries`,
      share: erring + shareStruck(plan, workload.service, () => true),
      why: `Envoy makes at most 3 retries to ${id} at once by default (max_retries), which is not modelled`,
      remedy: `${linesToWrite(plan.scenario, { path: [...pathOfRequests(plan.scenario, workload), 'retry-budget'], value: '20%' })}, which replaces that limit`,
    },
  ]
}

/** The smallest share of time that the targets of a service allow it to be down; null if it has none. */
function budgetOf(scenario: Scenario, s: number): number | null {
  const own = scenario.expectations.filter(({ subject }) => subject === scenario.services[s].id)
  const budgets = own.flatMap(target => unavailabilityAllowedBy(target, yearCountedBy(scenario, target)) ?? [])
  return budgets.length === 0 ? null : Math.min(...budgets)
}

/**
 * A service is up while enough members are, and its requests may fail all the same. If no target counts them, they are
 * held to the budget of their service. If that has none, they are held to those of the services before and behind it.
 */
function failuresBesideTime(study: StudyTrials, measure: Measure): Gap[] {
  const { plan, trials } = study
  const { scenario } = plan
  const { services, workloads } = scenario
  const s = services.findIndex(({ id }) => id === measure.subject)
  if (!isAbout(measure.metric, 'uptime') || s < 0 || workloads.length === 0) return []
  const uncounted = hasUncountedFailures(scenario)
  const isRelated = (other: number): boolean =>
    budgetOf(scenario, other) === null &&
    (servicesReached(scenario, other).has(s) || servicesReached(scenario, s).has(other))
  return workloads.flatMap((workload, w): Gap[] => {
    const { id, caller, service } = workload
    if (caller !== undefined || !uncounted(workload) || !(service === s || isRelated(service))) return []
    const failed = total(trials, trial => trial.workloads[w]?.failed ?? 0)
    if (failed === 0) return []
    const question = { quantile: 0, level: USUAL_LEVEL }
    const share = measured(study, { ...question, metric: 'request-availability', subject: id })?.value ?? 0
    // Trials may be down for longer than the formula that decided, and their requests then fail with them.
    const down =
      total(trials, trial => trial.services[service].downtime) /
      total(trials, trial => trial.services[service].measured)
    // A count of n chance events has the standard deviation √n.
    if (!(share * (1 - 2 / Math.sqrt(failed)) > Math.max(budgetOf(scenario, s) ?? 1, down))) return []
    return [
      {
        id: `${id} failures`,
        service: s,
        families: ['uptime'],
        why: `${services[s].id} counts as up, but ${inPercent(share, 2)}% of the requests of ${id} fail, which is more than its error budget`,
        remedy: linesToWrite(scenario, ...linesForRequests(scenario, service)),
      },
    ]
  })
}

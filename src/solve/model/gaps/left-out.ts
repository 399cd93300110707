/** Facts that the file states, and that its figures lack. */
import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { inPercent } from '../../../base/units/index.js'
import {
  callsThatTimeCannotCount,
  countServing,
  detectionTime,
  faultsThatCannotAct,
  hasUncountedFailures,
  leaderAnswersAlone,
  lengthOfRepair,
  offeredLoad,
  type Scenario,
  type Service,
  scalesWithLoad,
  timetablesOf,
  type Workload,
} from '../../../scenario/index.js'
import { rateOfStrikesOn } from '../structure/strikes.js'
import { type Gap, OF_FAILURES, OF_SERVICES, OF_TIME } from './gap.js'

export function leftOutGaps(scenario: Scenario): Gap[] {
  const { services, doubts = [] } = scenario
  const listed = services.flatMap(({ id, notModelled = [] }, service) =>
    notModelled.map(
      (entry): Gap => ({
        id: `${id} not-modelled ${entry}`,
        service,
        families: OF_SERVICES,
        why: `${id} has the entry "${entry}" under \`not-modelled\``,
        remedy: 'model it or judge it harmless, and then remove the entry',
      }),
    ),
  )
  const warned = doubts.flatMap(({ code, why, families = OF_SERVICES, services: ids }) =>
    (ids?.map(id => services.findIndex(one => one.id === id)) ?? [null]).map(
      (service): Gap => ({ id: `${code} ${ids ?? ''}`, service, families, why }),
    ),
  )
  const idle = faultsThatCannotAct(scenario).map(
    ({ fault, services: [service], why }): Gap => ({
      id: `${services[service].id} ${fault}`,
      service,
      families: OF_FAILURES,
      why,
    }),
  )
  const calls = callsThatTimeCannotCount(scenario).map(
    ({ service, why }): Gap => ({
      id: `${services[service].id} call`,
      service,
      families: ['uptime', 'outages', 'first-outage'],
      why,
    }),
  )
  const late = timetablesOf(scenario)
    .filter(({ times, recurs }) => recurs === undefined && times.some(time => time >= scenario.horizon))
    .map(
      ({ id }): Gap => ({
        id: `${id} late`,
        service: null,
        families: OF_SERVICES,
        why: `the operation ${id} begins after the horizon`,
        remedy: 'write a longer `horizon`',
      }),
    )
  return [...listed, ...warned, ...idle, ...calls, ...late]
}

/**
 * A service is up while enough members are, and its requests may fail all the same. Simulated requests show that. These
 * are the failures that are known without them, unless a target counts the failures of every request to the service.
 */
export function gapsWithoutRequests(scenario: Scenario, simulatesRequests: boolean): Gap[] {
  const { services, workloads } = scenario
  const uncounted = hasUncountedFailures(scenario)
  const ofServices = services.flatMap((service, s): Gap[] => {
    const callers = workloads.filter(one => one.service === s)
    const isAsked = callers.length > 0 && !(service.balancer !== null && leaderAnswersAlone(service))
    const isSeen = simulatesRequests || !callers.some(uncounted)
    const remedy =
      callers.length > 0 && !isSeen
        ? 'add a target on `request-availability`, which `nines run` checks'
        : 'give it a `workload`, and a target on `request-availability`'
    const found = [
      ...(callers.length > 0 && isSeen ? [] : [findErrorGap(service, callers), findOverloadGap(scenario, s, callers)]),
      ...(isAsked && isSeen ? [] : [undetectedIn(scenario, s, isAsked ? callers : [])]),
    ]
    return found.flatMap(one => (one === null ? [] : [{ service: s, families: OF_TIME, remedy, ...one }]))
  })
  return simulatesRequests || !workloads.some(uncounted) ? ofServices : [...ofServices, ...faultsOfRequests(scenario)]
}

type Found = Pick<Gap, 'id' | 'why' | 'share'> & Partial<Gap>

/** Each attempt fails by itself. A budget may refuse every retry. */
function findErrorGap({ id, errors }: Service, callers: readonly Workload[]): Found | null {
  if (errors === undefined) return null
  const ofAttempt = sum([...errors]) / errors.length
  const retries = Math.min(...callers.map(({ retries, retryBudget }) => (retryBudget === undefined ? retries : 0)))
  let share = ofAttempt
  for (let retry = 0; callers.length > 0 && retry < retries; retry++) share *= Math.max(...errors)
  const why = `${id} answers ${inPercent(ofAttempt, 2)}% of its attempts with an error, which is no downtime`
  return { id: `${id} errors`, families: ['uptime', 'periods', 'minutes'], share, why }
}

/** Caches, clients that wait, and autoscalers all change the load or the capacity. */
function findOverloadGap(scenario: Scenario, s: number, callers: readonly Workload[]): Found | null {
  const { services, workloads } = scenario
  const { id, members, concurrency, slots = [] } = services[s]
  if (callers.length === 0 || members.length === 0 || scalesWithLoad(scenario)) return null
  if (services.some(({ cache }) => cache) || workloads.some(({ arrivals }) => arrivals?.kind === 'clients')) return null
  const share = 1 - (Math.max(concurrency, ...slots) * countServing(services[s])) / offeredLoad(scenario, s)
  const why = `${id} gets more requests than its \`concurrency\` allows, which is no downtime`
  return share > 0 ? { id: `${id} overload`, families: ['uptime', 'periods', 'minutes'], share, why } : null
}

/** A member that is down gets its share of the requests until a health check finds it. A retry may save them. */
function undetectedIn(scenario: Scenario, s: number, callers: readonly Workload[]): Found | null {
  const service = scenario.services[s]
  const { id, members, balancer, pods, checkTime = balancer && detectionTime(balancer) } = service
  if (checkTime === null || members.length < 2 || callers.some(({ retries }) => retries > 0)) return null
  const families: Gap['families'] = [
    'uptime',
    'periods',
    'minutes',
    ...(leaderAnswersAlone(service) ? ['requests' as const] : []),
  ]
  if (checkTime > 0) {
    const share = rateOfStrikesOn(scenario, s) * checkTime
    const why = `the time until the health check of ${id} finds a failure is no downtime`
    return {
      id: `${id} health-check`,
      families,
      share,
      why,
      ...(leaderAnswersAlone(service) && { remedy: 'write it as `clients-learn`, in place of the `balancer`' }),
    }
  }
  // The policies of products, and Kubernetes, may avoid a dead member by themselves.
  if (callers.length === 0 || pods !== undefined || !('policy' in balancer!.config)) return null
  const downShares = members.flatMap(n =>
    scenario.nodes[n].failures
      .filter(({ effect }) => effect !== 'slow')
      .map(({ lifetime, repair }) => 1 / (1 + mean(lifetime) / mean(lengthOfRepair(repair)))),
  )
  const why = `${id} has no health check, so its dead members get requests, which is no downtime`
  return { id: `${id} health-check`, families, share: sum(downShares) / members.length, why }
}

/** Faults that act only on requests. */
function faultsOfRequests(scenario: Scenario): Gap[] {
  const listed = new Set(faultsThatCannotAct(scenario).map(({ fault }) => fault))
  return faultsThatCannotAct({ ...scenario, workloads: [] })
    .filter(({ fault }) => !listed.has(fault))
    .map(({ fault, services: [service] }) => ({
      id: `${scenario.services[service].id} ${fault}`,
      service,
      families: ['uptime', 'periods', 'minutes'],
      why: `${fault} acts only on the requests of ${scenario.services[service].id}, which are left out here`,
      remedy: 'add a target on `request-availability`, which `nines run` checks',
    }))
}

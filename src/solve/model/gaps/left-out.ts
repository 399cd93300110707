/** Facts that the file states, and that its figures lack. */

import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { inPercent, printDuration } from '../../../base/units/index.js'
import {
  callsThatOutlast,
  callsThatTimeCannotCount,
  countServing,
  detectionTime,
  faultsThatCannotAct,
  hasUncountedFailures,
  isWritten,
  leaderAnswersAlone,
  lengthOfRepair,
  linesForHorizon,
  linesForRequests,
  linesToWrite,
  offeredLoad,
  type Scenario,
  type Service,
  scalesWithLoad,
  shareOfTimeouts,
  timetablesOf,
  type Workload,
} from '../../../scenario/index.js'
import { rateOfStrikesOn } from '../structure/strikes.js'
import { asOutages } from './as-outages.js'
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
        remedy: `model it or judge it harmless, and then ${linesToWrite(scenario, { path: ['not-modelled', id], value: null })}`,
      }),
    ),
  )
  const warned = doubts.flatMap(({ code, why, families = OF_SERVICES, services: ids, lines, isTried, outages }) =>
    (ids?.map(id => services.findIndex(one => one.id === id)) ?? [null]).flatMap((service): Gap[] => {
      const remedy = lines && { remedy: linesToWrite(scenario, ...lines), ...(isTried && { tries: [lines] }) }
      const gap = { id: `${code} ${ids ?? ''}`, service, families, why, ...remedy }
      if (outages === undefined || service === null) return [gap]
      // An outage bounds what a fact does to time and requests, but not what it does to data.
      const { waits } = asOutages(scenario, [service], outages)
      return [
        { ...gap, families: families.filter(one => OF_FAILURES.includes(one)), waits },
        { ...gap, families: families.filter(one => !OF_FAILURES.includes(one)) },
      ]
    }),
  )
  const idle = faultsThatCannotAct(scenario).map(
    ({ fault, services: struck, why, lines, otherwise, time }): Gap => ({
      id: `${services[struck[0]].id} ${fault}`,
      service: struck[0],
      families: OF_FAILURES,
      why,
      remedy: [linesToWrite(scenario, ...lines), otherwise].filter(Boolean).join(' '),
      ...asOutages(scenario, struck, time),
      boundFor: needed =>
        asOutages(
          scenario,
          struck.filter(s => needed.has(s)),
          time,
        ),
    }),
  )
  const calls = callsThatTimeCannotCount(scenario).map(
    (call): Gap => ({ ...ofCall(scenario, call), id: `${services[call.service].id} call` }),
  )
  const late = timetablesOf(scenario)
    .filter(({ times, recurs }) => recurs === undefined && times.some(time => time >= scenario.horizon))
    .map(
      ({ id, times }): Gap => ({
        id: `${id} late`,
        service: null,
        families: OF_SERVICES,
        why: `the operation ${id} begins after the horizon`,
        remedy: linesToWrite(scenario, ...linesForHorizon(2 * Math.max(...times))),
      }),
    )
  return [...listed, ...warned, ...idle, ...calls, ...late]
}

function ofCall(scenario: Scenario, call: ReturnType<typeof callsThatTimeCannotCount>[number]): Omit<Gap, 'id'> {
  const { service, why, lines, purpose, atWorst } = call
  const remedy = [
    lines.length === 0 ? 'put the target on `request-availability`' : linesToWrite(scenario, ...lines),
    purpose,
  ]
  const families = ['uptime', 'outages', 'first-outage'] as const
  return { service, families, why, remedy: remedy.filter(Boolean).join(', '), ...(atWorst && { tries: [atWorst] }) }
}

const askForRequests = (scenario: Scenario, s: number): string =>
  `${linesToWrite(scenario, ...linesForRequests(scenario, s))}, which \`nines run\` checks`

const OF_UPTIME: Gap['families'] = ['uptime', 'periods', 'minutes']

/**
 * A service is up while enough members are, and its requests may fail all the same. Simulated requests show that. These
 * are the failures that are known without them, unless a target counts the failures of every request to the service.
 */
export function gapsWithoutRequests(scenario: Scenario, simulatesRequests: boolean): Gap[] {
  const { services, workloads } = scenario
  const uncounted = hasUncountedFailures(scenario)
  const outlasting = simulatesRequests ? [] : callsThatOutlast(scenario)
  const withUsefulRetries = (one: Workload): Workload =>
    outlasting.some(({ call }) => call === one) ? { ...one, retries: 0 } : one
  const ofServices = services.flatMap((service, s): Gap[] => {
    const callers = workloads.filter(one => one.service === s)
    const isAsked = callers.length > 0 && !(service.balancer !== null && leaderAnswersAlone(service))
    const isSeen = simulatesRequests || !callers.some(uncounted)
    const found = [
      ...(callers.length > 0 && isSeen ? [] : [findErrorGap(service, callers), findOverloadGap(scenario, s, callers)]),
      ...(isSeen ? [] : callers.filter(uncounted).map(one => findTimeoutGap(scenario, one))),
      ...(isAsked && isSeen ? [] : [undetectedIn(scenario, s, isAsked ? callers.map(withUsefulRetries) : [])]),
    ]
    return found.flatMap(one =>
      one === null ? [] : [{ service: s, families: OF_TIME, remedy: askForRequests(scenario, s), ...one }],
    )
  })
  if (simulatesRequests || !workloads.some(uncounted)) return ofServices
  const ofCalls = outlasting
    .filter(({ call, mustEnd }) => mustEnd && uncounted(call))
    .map(({ call, shorter }): Gap => {
      const [caller, callee] = [call.caller!, call.service].map(s => services[s].id)
      return {
        id: `${call.id} outlasts`,
        service: call.caller!,
        families: OF_UPTIME,
        why: `a request to ${caller} fails while ${callee} is silent, because the call outlasts its caller`,
        remedy: linesToWrite(scenario, shorter),
        tries: [[{ path: ['services', caller, 'depends-on', callee], value: 'hard' }, shorter]],
      }
    })
  return [...ofServices, ...ofCalls, ...faultsOfRequests(scenario)]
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
  return { id: `${id} errors`, families: OF_UPTIME, share, why }
}

function findTimeoutGap(scenario: Scenario, workload: Workload): Found | null {
  const share = shareOfTimeouts(scenario, workload)
  const why = `${inPercent(share, 2)}% of the requests of ${workload.id} take longer than they may, which is no downtime`
  return share > 0 ? { id: `${workload.id} timeouts`, families: OF_UPTIME, share, why } : null
}

/** Caches, clients that wait, and autoscalers all change the load or the capacity. */
function findOverloadGap(scenario: Scenario, s: number, callers: readonly Workload[]): Found | null {
  const { services, workloads } = scenario
  const { id, members, concurrency, slots = [] } = services[s]
  if (callers.length === 0 || members.length === 0 || scalesWithLoad(scenario)) return null
  if (services.some(({ cache }) => cache) || workloads.some(({ arrivals }) => arrivals?.kind === 'clients')) return null
  const share = 1 - (Math.max(concurrency, ...slots) * countServing(services[s])) / offeredLoad(scenario, s)
  const why = `${id} gets more requests than its \`concurrency\` allows, which is no downtime`
  return share > 0 ? { id: `${id} overload`, families: OF_UPTIME, share, why } : null
}

/** A member that is down gets its share of the requests until a health check finds it. A retry may save them. */
function undetectedIn(scenario: Scenario, s: number, callers: readonly Workload[]): Found | null {
  const service = scenario.services[s]
  const { id, members, balancer, pods, checkTime = balancer && detectionTime(balancer) } = service
  if (checkTime === null || members.length < 2 || callers.some(({ retries }) => retries > 0)) return null
  const families = leaderAnswersAlone(service) ? [...OF_UPTIME, 'requests' as const] : OF_UPTIME
  if (checkTime > 0) {
    const share = rateOfStrikesOn(scenario, s) * checkTime
    const why = `the time until the health check of ${id} finds a failure is no downtime`
    const instead = leaderAnswersAlone(service) && { remedy: inPlaceOfBalancer(scenario, service, checkTime) }
    return { id: `${id} health-check`, families, share, why, ...instead }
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

/** Requests go to the primary, whatever a balancer finds. The time of its check is the time that clients need to learn. */
function inPlaceOfBalancer(scenario: Scenario, { id, redundancy }: Service, time: number): string {
  const removal = { path: ['services', id, 'balancer'], value: null }
  const learns = { path: ['services', id, 'standby', 'clients-learn'], value: printDuration(Math.ceil(time)) }
  if (redundancy.kind === 'standby' && isWritten(scenario, learns.path.slice(0, -1)))
    return linesToWrite(scenario, removal, learns)
  return `${linesToWrite(scenario, removal)}, and add its ${learns.value} to a timeout of the \`protocol\``
}

/** Faults that act only on requests. */
function faultsOfRequests(scenario: Scenario): Gap[] {
  const listed = new Set(faultsThatCannotAct(scenario).map(({ fault }) => fault))
  return faultsThatCannotAct({ ...scenario, workloads: [] })
    .filter(({ fault }) => !listed.has(fault))
    .map(({ fault, services: struck, time }) => ({
      id: `${scenario.services[struck[0]].id} ${fault}`,
      service: struck[0],
      families: OF_UPTIME,
      why: `${fault} acts only on the requests of ${scenario.services[struck[0]].id}, which are left out here`,
      remedy: askForRequests(scenario, struck[0]),
      ...asOutages(scenario, struck, time),
    }))
}

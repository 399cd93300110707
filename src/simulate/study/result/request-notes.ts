/**
 * Warnings about settings that shape the figures of requests: a balancer without a health check (R530), and `keys` that
 * nothing uses (R531).
 *
 * R530 rests on a rough estimate of the share of attempts that go to dead members. It selects a warning, and changes no
 * figure or verdict:
 *
 *   wasted share = min(share of time in which an average member is down but another is up, share of attempts that fail)
 *
 * `shareSentToDead` explains the two terms, and `uncheckedServices` says from which share on the warning is given.
 */

import { mean } from '../../../base/distributions/index.js'
import { isAbout, type Note, needsRequests } from '../../../results/index.js'
import {
  balancerInUse,
  dividesKeys,
  findOwnPolicy,
  isProtocol,
  keepsKeys,
  type Measure,
  namedPolicy,
  type Scenario,
  silencesMember,
  usualProcess,
} from '../../../scenario/index.js'
import { type Plan, seesClosedPorts } from '../../cluster/index.js'
import { aroundTheClock } from '../../tallies/index.js'
import { servicesRequested } from '../metrics/reached.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/** Dead members decide the number of failed requests if they explain at least this share of them. */
const MOST_OF_FAILURES = 0.5
/** A smaller share of wasted attempts hardly moves a metric without a quantile, such as the imbalance. */
export const NOTICEABLE = 0.01

/**
 * The ids of the services whose dead members decide a measure, because no health check takes them out. The share of
 * wasted attempts must reach a threshold that depends on the measure:
 *
 * - For a quantile p of latency it is 1 - p, since so many requests fill the tail. For p99 that is 1%.
 * - For the mean latency and the imbalance it is `NOTICEABLE`.
 * - For other measures it is `MOST_OF_FAILURES` times the share of requests that fail. So many must also be charged to
 *   what can leave a dead member in use, because a retry may have saved all wasted attempts.
 *
 * @param scenario with its balancers, which the plan of sampled traffic lacks
 */
export function uncheckedServices(
  study: StudyTrials,
  scenario: Scenario,
  measure: Pick<Measure, 'metric' | 'subject' | 'quantile'>,
): string[] {
  const w = scenario.workloads.findIndex(({ id }) => id === measure.subject)
  const workloadTallies = study.trials.flatMap(({ workloads }) => workloads[w] ?? [])
  const failedShare = total(workloadTallies, one => one.failed) / total(workloadTallies, one => one.requests) || 0
  const charges = workloadTallies.flatMap(one => one.charges ?? [])
  const decides = (wastedShare: number, causes: readonly number[]): boolean => {
    if (isAbout(measure.metric, 'balance')) return wastedShare >= NOTICEABLE
    if (isAbout(measure.metric, 'latency'))
      return wastedShare >= (measure.quantile > 0 ? 1 - measure.quantile : NOTICEABLE)
    const charged = total(charges, ({ cause, count }) => (causes.includes(cause) ? count : 0))
    const isCharged = charged >= MOST_OF_FAILURES * total(charges, ({ count }) => count)
    return failedShare > 0 && wastedShare >= MOST_OF_FAILURES * failedShare && isCharged
  }
  return [...servicesRequested(scenario, measure.subject)].flatMap(s => {
    const causes = causesOfDeadMembers(study.plan, s)
    const wastedShare = causes.length === 0 ? 0 : shareSentToDead(study, scenario, s, failedShare)
    return wastedShare > 0 && decides(wastedShare, causes) ? [scenario.services[s].id] : []
  })
}

/** The faults of the members of service `s`, and the restarts of which its balancer is not told. */
function causesOfDeadMembers({ scenario, sources, firstCause }: Plan, s: number): number[] {
  const { services, restarts = [] } = scenario
  const isMember = (n: number): boolean => services[s].members.includes(n)
  const unannounced = restarts.flatMap(({ service, members, drain }, r) => {
    const isTold = service === s && drain !== false
    return !isTold && members.some(m => isMember(services[service].members[m])) ? [firstCause.controllers + r] : []
  })
  return [...[...sources.keys()].filter(cause => sources[cause].nodes.some(isMember)), ...unannounced]
}

/** The mean time in a trial for which the members of service `s` together are down in restarts, after they were drained. */
function drainedDowntime({ restarts = [], services, nodes }: Scenario, s: number): number {
  const drained = restarts.filter(({ service, drain }) => service === s && drain !== false)
  const stopAndStart = (m: number): number => {
    const { start, shutdown, grace } = nodes[services[s].members[m]].process ?? usualProcess
    return Math.min(mean(shutdown), grace) + mean(start)
  }
  return total(drained, ({ times, members, down }) => times.length * total(members, m => mean(down) + stopAndStart(m)))
}

/**
 * Roughly the share of attempts to service `s` that a health check would have saved. It is the smaller of two shares.
 *
 * The first is what a balancer wastes if it spreads attempts evenly: the mean downtime of a member that was not
 * drained, divided by the measured time.
 * If one member is enough, or if the service has a protocol, the downtime of the service is subtracted
 * first, because a health check saves nothing then. For example, of two members each is down 3% of the time, and both
 * together 1%. If either is enough, the share is 2%. Downtime by a fault that strikes no member, as that of a
 * dependency, is independent of theirs. So it is not subtracted, but removes its share of the wasted attempts.
 *
 * The second is the share of attempts that failed, since a policy may avoid a dead member by itself.
 *
 * @param failedShare the share of requests that fail. It replaces the second share for sampled traffic, which counts no
 *   attempts.
 */
function shareSentToDead(
  { trials, plan }: StudyTrials,
  { services }: Scenario,
  s: number,
  failedShare: number,
): number {
  const { members, pods, redundancy } = services[s]
  const balancer = balancerInUse(services[s])
  // Nothing is saved without a balancer, with a check already, or with a single member. Pods need no check, because
  // Kubernetes takes dead ones out of the endpoints.
  if (balancer === null || (balancer.monitor ?? balancer.check ?? pods) !== undefined || members.length < 2) return 0
  // Some policies avoid a member whose port is closed. That replaces a check, unless a fault leaves a member of this
  // service without any answer, as a pause or a partition does.
  const leavesNoSilentMember = ({ effect, services: struck }: Plan['sources'][number]): boolean =>
    !struck.includes(s) || !silencesMember(effect.kind)
  if (seesClosedPorts(services[s]) && plan.sources.every(leavesNoSilentMember)) return 0
  const measuredTime = total(trials, one => one.measured)
  const drained = (drainedDowntime(plan.scenario, s) * measuredTime) / plan.scenario.horizon
  const meanMemberDowntime =
    (total(trials, one => total(members, n => one.nodes[n].downtime)) - drained) / members.length
  const needsOne = isProtocol(redundancy) || redundancy.needs === 1
  const sparesMembers = (cause: number): boolean => plan.sources[cause]?.nodes.every(n => !members.includes(n)) ?? false
  const otherDowntime = total(trials, one =>
    total(one.services[s].causes, ({ cause, downtime }) => (sparesMembers(cause) ? downtime : 0)),
  )
  const ownDowntime = needsOne ? total(trials, one => aroundTheClock(one.services[s]).downtime) - otherDowntime : 0
  const memberTallies = talliesOf(trials, s).flatMap(tally => tally.members)
  const attemptsSent = total(memberTallies, one => one.sent)
  return Math.min(
    ((meanMemberDowntime - ownDowntime) / measuredTime) * (1 - otherDowntime / measuredTime),
    attemptsSent === 0 ? failedShare : total(memberTallies, one => one.failed) / attemptsSent,
  )
}

/** @param where text such as ` in round-robin` that names the variants concerned, or an empty text */
export const uncheckedNote = ({ services, workloads }: Scenario, id: string, where: string): Note => ({
  code: 'R530',
  severity: 'warning',
  message: `${id} has no health check${where}, so its dead members keep getting requests${workloads.some(({ service, retries }) => retries > 0 && services[service].id === id) ? ', retries too' : ''}, and that decides these figures; ${remedyFor(services.find(service => service.id === id)!)}`,
})

/** The free edition of nginx has no health checks. It bans a server once a connection to it has failed. */
function remedyFor(service: Scenario['services'][number]): string {
  const balancer = balancerInUse(service)
  return balancer !== null && namedPolicy(balancer).name === 'nginx'
    ? 'shorten `connect-timeout`, which is `proxy_connect_timeout` in nginx'
    : 'give its `balancer` a `health-check`'
}

/**
 * R530 and R531 for a run. R530 considers the targets that need requests. A file without any target is checked by the
 * failed requests of each workload of clients.
 */
export function requestNotes(study: StudyTrials, scenario: Scenario): Note[] {
  const { expectations, workloads, services } = scenario
  const clients = workloads.filter(({ caller }) => caller === undefined)
  const measures =
    expectations.length > 0
      ? expectations.filter(needsRequests)
      : clients.map(({ id }) => ({ metric: 'request-availability', subject: id, quantile: 0 }))
  const [unchecked] = measures.flatMap(measure => uncheckedServices(study, scenario, measure))
  const notes = unchecked === undefined ? [] : [uncheckedNote(scenario, unchecked, '')]
  // Another variant of the file may use the keys.
  if ((scenario.variants ?? scenario.variant) !== undefined) return notes
  // If a workload has `connections`, the balancer that it reaches first hashes the clients, and not the keys.
  const areKeysUsed = ({ service: first, connections }: Scenario['workloads'][number]): boolean =>
    services.some(
      (service, s) =>
        keepsKeys(service) ||
        ((dividesKeys(service) || findOwnPolicy(service) !== null) && (s !== first || connections === undefined)),
    )
  const keyed = workloads.find(workload => workload.keys !== undefined && !areKeysUsed(workload))
  if (keyed === undefined) return notes
  const message = `the \`keys\` of ${keyed.id} have no effect: no service has a \`cache\`, and no balancer hashes them`
  return [...notes, { code: 'R531', severity: 'warning', message }]
}

/** Keys that a file lacks, where the lack shapes the figures of its requests. */

import { isAbout, type Note, needsRequests } from '../../../results/index.js'
import {
  balancerInUse,
  hashesKeys,
  isProtocol,
  keepsKeys,
  type Measure,
  type Scenario,
  type Service,
  silencesMember,
} from '../../../scenario/index.js'
import { type Plan, seesClosedPorts } from '../../cluster/index.js'
import { aroundTheClock } from '../../tallies/index.js'
import { talliesOf } from '../metrics/traffic.js'
import { type StudyTrials, total } from '../run/study-trials.js'

/** A cause of this share of the failed requests decides their number. */
const MOST_OF_FAILURES = 0.5
/** For a metric without a quantile, such as the imbalance: fewer wasted attempts hardly move it. */
export const NOTICEABLE = 0.01

/** The services that the requests of a measure reach. Its subject is a workload or a service. */
export function servicesReached({ services, workloads }: Scenario, subject: string): Set<number> {
  const first = workloads.filter(({ id, service }) => id === subject || services[service].id === subject)
  const reached = new Set(first.map(({ service }) => service))
  for (const s of reached) for (const { caller, service } of workloads) if (caller === s) reached.add(service)
  return reached
}

/**
 * The ids of the services whose dead members decide a measure, because no health check takes them out.
 *
 * @param scenario with its balancers, which the plan of sampled traffic lacks
 */
export function uncheckedServices(
  study: StudyTrials,
  scenario: Scenario,
  measure: Pick<Measure, 'metric' | 'subject' | 'quantile'>,
): string[] {
  const w = scenario.workloads.findIndex(({ id }) => id === measure.subject)
  const loads = study.trials.flatMap(({ workloads }) => workloads[w] ?? [])
  const failed = total(loads, one => one.failed) / total(loads, one => one.requests) || 0
  const decides = (wasted: number): boolean => {
    if (isAbout(measure.metric, 'balance')) return wasted >= NOTICEABLE
    if (isAbout(measure.metric, 'latency')) return wasted >= (measure.quantile > 0 ? 1 - measure.quantile : NOTICEABLE)
    return failed > 0 && wasted >= MOST_OF_FAILURES * failed
  }
  return [...servicesReached(scenario, measure.subject)].flatMap(s => {
    const wasted = shareSentToDead(study, scenario, s, failed)
    return wasted > 0 && decides(wasted) ? [scenario.services[s].id] : []
  })
}

/**
 * Roughly the share of attempts that a health check would have saved. It is neither above the share of members that are
 * down while another is up, nor above the share of attempts that fail, since a policy may avoid a dead member by itself.
 *
 * @param failed the share of requests that fail, for sampled traffic, which counts no attempts
 */
function shareSentToDead({ trials, plan }: StudyTrials, { services }: Scenario, s: number, failed: number): number {
  const { members, pods, redundancy } = services[s]
  const balancer = balancerInUse(services[s])
  // Kubernetes takes dead pods out of the endpoints.
  if (balancer === null || (balancer.monitor ?? balancer.check ?? pods) !== undefined || members.length < 2) return 0
  const isNoticed = ({ effect, services: struck }: Plan['sources'][number]): boolean =>
    !struck.includes(s) || !silencesMember(effect.kind)
  if (seesClosedPorts(services[s]) && plan.sources.every(isNoticed)) return 0
  const measured = total(trials, one => one.measured)
  const down = total(trials, one => total(members, n => one.nodes[n].downtime)) / members.length
  const needsOne = isProtocol(redundancy) || redundancy.needs === 1
  const allDown = needsOne ? total(trials, one => aroundTheClock(one.services[s]).downtime) : 0
  const attempts = talliesOf(trials, s).flatMap(tally => tally.members)
  const sent = total(attempts, one => one.sent)
  return Math.min((down - allDown) / measured, sent === 0 ? failed : total(attempts, one => one.failed) / sent)
}

/** @param where the variants that it concerns, or an empty text */
export const uncheckedNote = ({ services, workloads }: Scenario, id: string, where: string): Note => ({
  code: 'R530',
  severity: 'warning',
  message: `${id} has no health check${where}, so its dead members keep getting requests${workloads.some(({ service, retries }) => retries > 0 && services[service].id === id) ? ', retries too' : ''}, and that decides these figures; give its \`balancer\` a \`health-check\``,
})

/** For a run. Without targets it reports the failed requests of each workload. */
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
  const keyed = workloads.find(({ keys }) => keys !== undefined)
  // A balancer of connections hashes their clients.
  const isHashed = (service: Service, s: number): boolean =>
    hashesKeys(service) && (s !== keyed?.service || keyed.connections === undefined)
  if (keyed === undefined || services.some((service, s) => isHashed(service, s) || keepsKeys(service))) return notes
  const message = `the \`keys\` of ${keyed.id} have no effect: no service has a \`cache\`, and no balancer hashes them`
  return [...notes, { code: 'R531', severity: 'warning', message }]
}

import { sum } from '../../../base/numerics/index.js'
import type { CallResult, ServiceResult, TrafficResult, WorkloadResult } from '../../index.js'
import type { Fact, Table } from '../document/blocks.js'
import { quantileText } from '../format/durations.js'
import { availabilityInterval, duration, threeDigits, withInterval } from '../format/numbers.js'
import { percent } from '../format/percent-text.js'
import { firstOf, LIST_COLUMNS } from './brief.js'
import { connectionFacts, connectionsText, hasConnections, isOnPods } from './connection-facts.js'
import type { CountPeriod } from './request-counts.js'

/** Number of members printed in text. The other formats have all of them. */
const MOST_SHOWN = 3
/** Latencies within this factor count as equal. */
const ALIKE = 1.1

/** Goodput, and the share of each class of requests that was answered in time. */
export function goodputFacts({ goodput, classes }: WorkloadResult, period: CountPeriod): Fact[] {
  const facts: Fact[] = []
  if (goodput !== undefined) {
    const [value, low, high] = [goodput.value, goodput.low, goodput.high].map(threeDigits)
    facts.push({
      label: 'goodput',
      value: low === high ? `${value}/s` : withInterval(`${value}/s`, low, high, goodput.level),
    })
  }
  for (const { id, requests, failed, unavailability: u, latency } of classes ?? []) {
    const share = u.value === 0 ? 'all in time' : `${availabilityInterval(u)} in time`
    const count =
      failed === 0 ? period.counted(requests, 'request') : `${period.mean(failed)} of ${period.mean(requests)} failed`
    const aside = latency === null ? {} : { aside: quantileText(latency) }
    facts.push({ label: 'class', value: `${id}: ${share} · ${count} in ${period.text}`, ...aside })
  }
  return facts
}

/** Requests of one service to another that the caller cancelled. */
export function callFacts({ cancelled, requests }: CallResult, period: CountPeriod): Fact[] {
  if (cancelled === 0) return []
  return [
    {
      label: 'cancelled',
      value: `${period.mean(cancelled)} of ${period.mean(requests + cancelled)} in ${period.text}`,
    },
  ]
}

/** The work of the busiest member divided by the mean; null without two members and an attempt. */
export function imbalanceOf(service: ServiceResult | undefined): number | null {
  const traffic = service?.traffic
  return traffic !== undefined && traffic.attempts > 0 && traffic.members.length > 1 ? traffic.imbalance.work : null
}

/** The attempts, waits and imbalance of a service's balancer. */
export function trafficFacts(service: ServiceResult, period: CountPeriod): Fact[] {
  const { traffic } = service
  if (traffic === undefined || traffic.attempts === 0) return []
  const { attempts, refused, repeated, waits, latency, members } = traffic
  const failed = members.reduce((all, member) => all + member.failed, 0)
  const parts = [
    `${period.counted(attempts, 'attempt')} in ${period.text}`,
    ...(failed > 0 ? [`${period.mean(failed)} failed`] : []),
    ...(refused > 0 ? [`${period.mean(refused)} refused`] : []),
    ...(repeated > 0 ? [`${period.mean(repeated)} retried`] : []),
  ]
  const facts: Fact[] = [{ label: 'balancer', value: parts.join(' · ') }]
  if (latency !== undefined && latency !== null) facts.push({ label: 'answered in', value: quantileText(latency) })
  if (waits !== null) facts.push({ label: 'queued for', value: quantileText(waits) })
  if (imbalanceOf(service) !== null) facts.push(...imbalanceFacts(service, traffic))
  return [...facts, ...connectionFacts(service), ...keyFacts(traffic, period)]
}

export function slowestFacts(service: ServiceResult): Fact[] {
  const { traffic } = service
  if (traffic === undefined || traffic.attempts === 0) return []
  const ofMembers = slowest(traffic).map(({ id, attempts, utilization, latency }) => {
    const quantiles = latency === null ? 'no response' : `p50 ${duration(latency.p50)} · p99 ${duration(latency.p99)}`
    const value = `${id}: ${percent(attempts, traffic.attempts)} of attempts · ${percent(utilization, 1)} busy · ${quantiles}`
    return { label: 'slowest', value }
  })
  return [...listGroups(traffic), ...ofMembers]
}

/** The share of each group of nodes, where a service has several and one has several members. Its members are numbered. */
function listGroups({ members, attempts }: TrafficResult): Fact[] {
  const groups = [...Map.groupBy(members, ({ id }) => id.replace(/-\d+$/, ''))]
  if (groups.length < 2 || groups.length === members.length) return []
  const shares = groups.map(([name, own]) => `${name} ${percent(sum(own.map(one => one.attempts)), attempts)}`)
  return [{ label: 'by group', value: `${firstOf(shares, LIST_COLUMNS)} of attempts` }]
}

function imbalanceFacts(service: ServiceResult, { imbalance, members }: TrafficResult): Fact[] {
  const { attempts, work, interval } = imbalance
  const [value, low, high] = [work, interval?.low ?? work, interval?.high ?? work].map(ratio => ratio.toFixed(2))
  const ratio = interval === undefined || low === high ? value : withInterval(value, low, high, interval.level)
  // With connections, the busiest may be another one in each trial. The attempts of a pod count by its time.
  const ofTrial = hasConnections(service) ? 'the busiest member of a trial' : null
  const busiest = ofTrial ?? idOfHighest(members, ({ utilization }) => utilization)
  const asked = ofTrial ?? (isOnPods(service) ? 'one pod' : idOfHighest(members, member => member.attempts))
  const works = work < EVEN ? 'all members work equally' : `${busiest} works ${aboveMean(work)}`
  const facts = [{ label: 'imbalance', value: `${ratio}: ${works}` }]
  const isShown = ofTrial !== null && Math.abs(attempts - work) < EVEN - 1
  return attempts < EVEN || isShown
    ? facts
    : [...facts, { label: 'most attempts', value: `${asked}, ${aboveMean(attempts)}` }]
}

/** Below this ratio to the mean, no member is named. */
const EVEN = 1.015

const aboveMean = (ratio: number): string =>
  ratio < 2 ? `${percent(ratio - 1, 1)} more than the mean` : `${threeDigits(ratio)} times the mean`

/** The first member with the highest value. */
function idOfHighest(
  members: TrafficResult['members'],
  of: (member: TrafficResult['members'][number]) => number,
): string {
  return members.reduce((most, member) => (of(member) > of(most) ? member : most)).id
}

/** How often the caches of members had the key of a request. */
function keyFacts({ members }: TrafficResult, period: CountPeriod): Fact[] {
  const lookUps = sum(members.map(({ keys }) => keys?.lookUps ?? 0))
  const hits = sum(members.map(({ keys }) => keys?.hits ?? 0))
  if (lookUps === 0) return []
  const missed = `${period.mean(lookUps - hits)} of ${period.counted(lookUps, 'look-up')} in ${period.text}`
  const moved = sum(members.map(({ keys }) => keys?.moved ?? 0))
  const elsewhere = moved > 0 ? `; another member held the key of ${period.mean(moved)}` : ''
  return [{ label: 'cache misses', value: `${percent(lookUps - hits, lookUps)}, ${missed}${elsewhere}` }]
}

/** The members with the slowest answers in the tail, and those without answers. */
function slowest({ members }: TrafficResult): TrafficResult['members'] {
  const tail = ({ latency }: TrafficResult['members'][number]): number => latency?.p99 ?? Number.POSITIVE_INFINITY
  const ranked = members
    .filter(({ attempts }) => attempts > 0)
    .sort((a, b) => (tail(a) === tail(b) ? 0 : tail(b) - tail(a)))
  // Among members that are as fast as each other, chance decides which is the slowest. So one stands for them.
  const areAlike = ranked.length > 1 && tail(ranked[0]) < ALIKE * tail(ranked.at(-1)!)
  return ranked.slice(0, areAlike ? 1 : MOST_SHOWN)
}

export function memberTable(service: ServiceResult): Table {
  const { traffic } = service
  const isConnected = hasConnections(service)
  const titles = [
    'member',
    'attempts',
    'failed',
    'busy',
    'p50',
    'p99',
    ...(isConnected ? ['connections at the end'] : []),
  ]
  if (traffic === undefined || traffic.attempts === 0) return { titles, rows: [] }
  const rows = traffic.members.map(({ id, attempts, failed, utilization, latency }, m) => [
    id,
    percent(attempts, traffic.attempts),
    percent(failed, Math.max(1, attempts)),
    percent(utilization, 1),
    latency === null ? '' : duration(latency.p50),
    latency === null ? '' : duration(latency.p99),
    ...(isConnected ? [connectionsText(traffic.members[m])] : []),
  ])
  return { titles, rows }
}

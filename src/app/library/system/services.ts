import { canonicalPolicy } from '../../../algorithms/balancers/index.js'
import { inPlural } from '../../../base/diagnostics/index.js'
import { mean } from '../../../base/distributions/index.js'
import { formatRounded, printAvailability, printRatio } from '../../../base/units/index.js'
import { promisesAvailability, type SystemLink, type SystemService } from '../../../results/index.js'
import { kindText } from '../../../results/report/index.js'
import {
  alertNamesOf,
  describeService,
  handOverOf,
  isProtocol,
  leaderAnswersAlone,
  type Pager,
  partialDependencies,
  preventionOf,
  providerOf,
  type Scenario,
  type Service,
  type Sharding,
  silenceUntilSuspicion,
} from '../../../scenario/index.js'
import { type MapTree, policyWritten } from '../../../scenario/variants/index.js'
import { singlePointsOfFailure } from '../../../solve/model/index.js'
import { podDetailsOf } from './pods.js'
import { queueDetailsOf } from './queues.js'
import { replicationDetailsOf } from './replication.js'

export function serviceOf(scenario: Scenario, s: number, written?: MapTree): SystemService {
  const service = scenario.services[s]
  const { id, members, pods, of, redundancy } = service
  const sets = (pods && scenario.kubernetes!.sets.filter(({ slots }) => slots.some(n => members.includes(n)))) ?? []
  const targets = scenario.expectations.filter(target => target.subject === id && promisesAvailability(target))
  return {
    id,
    rule: kindText(describeService(service), pods === undefined ? 'node' : 'pod'),
    details: [
      ...new Set(sets.flatMap(set => podDetailsOf(scenario, set))),
      service.provider && `SLA ${printAvailability(service.provider.unavailability)}`,
      service.sharding && placementText(service.sharding),
      balancerOf(service, written),
      ...failoverOf(service),
      ...standbyOf(scenario, service),
      ...replicationDetailsOf(service),
      reactionText(scenario, service),
      ...queueDetailsOf(scenario, s),
      errorsOf(service),
      ...partialDependencies(service).map(
        ({ service, share }) => `${printRatio(share)} need ${scenario.services[service].id}`,
      ),
      ...(scenario.pagers ?? []).flatMap(pager => (pager.service === s ? [pagerText(pager)] : [])),
      ...risksOf(scenario, s),
    ].filter(text => text !== undefined),
    target: targets.length === 0 ? null : Math.min(...targets.map(({ threshold }) => threshold)),
    nodes: sets[0]?.hosts ?? [...new Set(members.map(n => scenario.nodes[n].pod?.home ?? n))],
    ...(sets.length > 0 && { podSets: sets.map(set => set.id) }),
    ...(service.provider && { isProvider: true }),
    ...(of && !isProtocol(redundancy) && { spareMembers: of.length - redundancy.needs }),
    ...(hasFixedPrimary(service) &&
      service.replication &&
      members.length === 2 && { copies: [members[0], members[1]] }),
    links: linksOf(scenario, service),
    singlePoints: singlePointsOfFailure(scenario, id),
  }
}

/** With a standby, the first member serves at the start. Other protocols elect one. */
const hasFixedPrimary = ({ redundancy, pods }: Service): boolean => redundancy.kind === 'standby' && pods === undefined

/** The roles of nodes at the start, by their indices. A node of several services has that in the first. */
export function rolesOf({ services }: Scenario): Map<number, string> {
  return new Map(
    services
      .filter(hasFixedPrimary)
      .toReversed()
      .flatMap(({ members, replication }) =>
        members.map((n, m) => [n, m === 0 ? 'primary' : replication ? 'replica' : 'standby'] as const),
      ),
  )
}

function reactionText(scenario: Scenario, service: Service): string | undefined {
  const reaction = preventionOf(scenario, service)
  if (reaction !== 'hand-over') return reaction === null ? undefined : 'drains warned nodes'
  const time = handOverOf(service)
  const length = time === null ? 0 : mean(time)
  return `hands over${length > 0 && length < Infinity ? ` in ${formatRounded(length)}` : ''} if warned`
}

function pagerText(pager: Pager): string {
  const { length } = alertNamesOf(pager)
  return `${pager.id}: ${length} paging ${length === 1 ? 'alert' : 'alerts'}`
}

/** `10% of attempts fail`. The text names attempts, because the service stays up. */
function errorsOf({ errors }: Service): string | undefined {
  if (errors === undefined) return undefined
  const most = errors.reduce((a, b) => Math.max(a, b))
  return `${errors.every(share => share === most) ? '' : 'up to '}${printRatio(most)} of attempts fail`
}

function failoverOf({ standby }: Service): string[] {
  if (standby === undefined) return []
  const promotion = mean(standby.promotion)
  return [
    `detected within ${formatRounded(silenceUntilSuspicion(standby.monitor))}`,
    ...(promotion > 0 && promotion < Infinity ? [`promoted in ${formatRounded(promotion)}`] : []),
    ...(standby.failback ? ['with failback'] : []),
  ]
}

const ELECTED = { newest: 'the newest data', oldest: 'the oldest member', random: 'a random member' } as const

/** The keys that a standby between nodes and one between services have in common. */
function standbyOf(
  { crews = [] }: Scenario,
  { dormancy, manual, standby, redundancy }: Service,
): (string | undefined)[] {
  const elect = redundancy.kind === 'standby' ? redundancy.config.elect : standby?.elect
  const length = manual && mean(manual.time) < Infinity ? ` in ${formatRounded(mean(manual.time))}` : ''
  const who = manual?.crew === undefined ? 'hand' : crews[manual.crew].id
  return [
    dormancy === undefined
      ? undefined
      : dormancy === 0
        ? 'cold standby'
        : `warm standby, ages at ${printRatio(dormancy)}`,
    manual && manual.fails < 1 ? `${printRatio(manual.fails)} of failovers fail` : undefined,
    manual && `${manual.fails < 1 ? 'then' : 'failover'} by ${who}${length}`,
    elect && `promotes ${ELECTED[elect]}`,
  ]
}

const placementText = ({ copysets, spread }: Sharding): string =>
  (copysets === undefined ? 'placed at random' : 'in fixed groups') +
  (spread === undefined ? '' : `, across ${inPlural(spread.kind)}`)
/** A card has room for this many risks. */
const MOST_RISKS = 5

/** The faults that fail requests of a service, in the order of the file. */
function risksOf(scenario: Scenario, s: number): string[] {
  const written = scenario.faults.filter(fault => providerOf(scenario, fault) === null)
  const all = written.flatMap(({ id, effect }) =>
    effect.kind === 'errors' && effect.service === s ? `${id}: ${printRatio(effect.share)} errors` : [],
  )
  return all.length <= MOST_RISKS ? all : [...all.slice(0, MOST_RISKS - 1), `${all.length - MOST_RISKS + 1} more risks`]
}

/** The policy, and for a product its method: `round-robin`, `envoy least-request`. */
function balancerOf(service: Service, written?: MapTree): string | undefined {
  const { members, nearest } = service
  if (leaderAnswersAlone(service)) return undefined
  const { balancer } = service
  if (nearest) return 'to the nearest member'
  if (balancer === null || members.length === 1) return undefined
  const use = balancer.config
  // The file may have another name for a policy, such as `power-of-two` for `least-request`.
  const given = written && policyWritten(written, service.id)
  const named = (policy: string): string => (given && canonicalPolicy(given) === policy ? given : policy)
  if ('policy' in use) return named(use.policy)
  const { policy, method, balance } = use.config
  const own = method ?? ((policy ?? balance) as { readonly by?: string } | undefined)?.by
  return typeof own === 'string' ? `${use.name} ${own}` : named(use.name)
}

/** One link for each service. A hard dependency says more than a call, and a call more than a soft dependency. A fallback is shown even where it is a dependency too. */
function linksOf({ workloads }: Scenario, { dependsOn, calls, of = [] }: Service): SystemLink[] {
  const links = new Map<number, SystemLink>(
    dependsOn
      .filter(({ ofCall }) => !ofCall)
      .map(({ service: to, kind, share }) => [to, share === undefined ? { to, kind } : { to, kind: 'partial', share }]),
  )
  for (const { workload, optional, isFallback } of calls?.stages.flat() ?? []) {
    const to = workloads[workload].service
    if (isFallback && links.get(to)?.kind !== 'call') links.set(to, { to, kind: 'fallback' })
    else if (!['hard', 'partial', 'call'].includes(links.get(to)?.kind ?? ''))
      links.set(to, { to, kind: optional ? 'optional call' : 'call' })
  }
  const others = [...links.values()]
  const members = of.filter(to => links.get(to)?.kind !== 'hard').map(to => ({ to, kind: 'member' as const }))
  return [...members, ...others.filter(({ to }) => members.every(member => member.to !== to))]
}

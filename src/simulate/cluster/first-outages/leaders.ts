/**
 * Whether the future of a system depends on which member of a service leads. Members count as equal only if all their
 * settings are, apart from those listed here, so a new setting tells them apart by itself.
 */
import { byText } from '../../../base/numerics/index.js'
import { hasLeader, longestOf, mayLead, servicesNeeded, standbyOf, warningsOf } from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import { affects, type LinkFault } from '../network/link-faults.js'
import { classBetween } from '../network/links.js'
import type { NodeIndex, ServiceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'

/** The fields that only name a part, or refer to other parts. What they refer to is compared in their place. */
const NAMES_AND_PLACES = {
  node: ['id', 'group', 'domain', 'failures'],
  service: ['id', 'members', 'of', 'dependsOn', 'storage'],
  source: ['id', 'label', 'failure', 'node', 'domain', 'nodes', 'services', 'link', 'effect'],
  effect: ['nodes', 'groups', 'from', 'to', 'domain', 'domains', 'service'],
  link: ['name'],
}

const settingsOf = (kind: keyof typeof NAMES_AND_PLACES, part: object): unknown[] =>
  Object.entries(part).filter(([key]) => !NAMES_AND_PLACES[kind].includes(key))

/** A member that may lead. If it is a service, `services` has it first, and then those that it needs. */
interface Leader {
  readonly member: number
  readonly nodes: readonly NodeIndex[]
  readonly services: readonly ServiceIndex[]
}

/** The first of these services for which it matters who leads. */
export function serviceWhoseLeaderMatters(
  plan: Plan,
  needed: readonly ServiceIndex[],
  sources: readonly Source[],
): ServiceIndex | undefined {
  const leaders = new Map(needed.map(s => [s, leadersOf(plan, s)]))
  const withChoice = needed.filter(s => leaders.get(s)!.length > 1)
  const isInside = (s: ServiceIndex, outer: ServiceIndex): boolean =>
    leaders.get(outer)!.some(({ services }) => services.includes(s))
  // Two services fail over together or one by one, depending on whether their leaders share a fault.
  for (const source of withChoice.length > 1 ? sources : []) {
    const split = withChoice.filter(s => mayStrikeUnevenly(source, leaders.get(s)!))
    const tied = split.find(a => split.some(b => a !== b && !isInside(a, b) && !isInside(b, a)))
    if (tied !== undefined) return tied
  }
  return withChoice.find(s => {
    const around = needed.filter(other => !isInside(other, s))
    return !areEqual(plan, s, leaders.get(s)!, around, sources)
  })
}

/** Whether a service keeps its leader until that fails, and the members that may lead differ. */
export function hasUnlikeLeaders(plan: Plan, s: ServiceIndex): boolean {
  const leaders = leadersOf(plan, s)
  return leaders.length > 1 && !areEqual(plan, s, leaders, [], plan.sources)
}

/** None if the first member always takes the lead back. */
function leadersOf({ scenario: { services } }: Plan, s: ServiceIndex): Leader[] {
  const service = services[s]
  const { standby, of = [], members } = service
  if (standbyOf(service)?.failback) return []
  if (standby === undefined) {
    return hasLeader(service)
      ? members.flatMap((n, member) => (mayLead(service, member) ? [{ member, nodes: [n], services: [] }] : []))
      : []
  }
  return of.map((first, member) => {
    const found = new Set([first])
    for (const one of found) for (const next of servicesNeeded(services[one])) found.add(next)
    return { member, nodes: [...found].flatMap(one => services[one].members), services: [...found] }
  })
}

const strikes = ({ nodes, services }: Source, leader: Leader): boolean =>
  leader.services.length > 0 ? services.some(s => leader.services.includes(s)) : nodes.includes(leader.nodes[0])

/** A fault of links lists the nodes of all its sides, although it may cost only one side the lead. */
function mayStrikeUnevenly(source: Source, leaders: readonly Leader[]): boolean {
  const struck = leaders.filter(leader => strikes(source, leader)).length
  return struck > 0 && (struck < leaders.length || source.hits !== undefined || source.link !== null)
}

const inAnyOrder = (items: readonly unknown[]): string[] => items.map(item => JSON.stringify(item)).sort(byText)

/** @param around the needed services that are not part of a leader */
function areEqual(
  plan: Plan,
  s: ServiceIndex,
  leaders: readonly Leader[],
  around: readonly ServiceIndex[],
  sources: readonly Source[],
): boolean {
  const { services, nodes } = plan.scenario
  const { members, redundancy, work, errors, replication } = services[s]
  const peers = new Set([...members, ...leaders.flatMap(leader => leader.nodes)])
  const groups = [peers, ...around.map(other => new Set(services[other].members))]
  const descriptions = leaders.map(leader =>
    JSON.stringify([
      roleIn(redundancy, leader.member),
      [work?.[leader.member], errors?.[leader.member], replication && leader.member < replication.copies],
      leader.nodes.map(n => [settingsOf('node', nodes[n]), warningsOf(nodes[n])]),
      structureOf(plan, leader),
      linksOf(plan, s, leader, peers),
      inAnyOrder(sources.filter(source => strikes(source, leader)).map(source => harmOf(source, leader, groups))),
    ]),
  )
  return new Set(descriptions).size === 1
}

/** The lists of numbers in the settings of a protocol name members, except for these, which rank them. */
const RANKINGS = ['weights', 'priorities', 'preferred']

function roleIn(settings: unknown, member: number, key = ''): unknown {
  if (typeof settings !== 'object' || settings === null) return null
  if (!Array.isArray(settings) || typeof settings[0] !== 'number')
    return Object.entries(settings).map(([inner, value]) => roleIn(value, member, inner))
  if (!RANKINGS.includes(key)) return settings.includes(member)
  return settings.length > 1 && new Set(settings).size === 1 ? null : member
}

function structureOf({ scenario }: Plan, { services }: Leader): unknown[] {
  return services.map(s => {
    const service = scenario.services[s]
    return [
      settingsOf('service', service),
      service.members.length,
      service.of?.map(member => services.indexOf(member)),
      service.dependsOn.map(dependency => ({ ...dependency, service: services.indexOf(dependency.service) })),
    ]
  })
}

/** A link without loss cannot cost a member the lead if it needs less than this share of `Plan.settle`, which is ten timeouts. */
const FAST_LINK = 0.002

function linksOf(plan: Plan, s: ServiceIndex, leader: Leader, peers: ReadonlySet<NodeIndex>): string[] {
  const counts = plan.scenario.network.classes.map(() => 0)
  for (const from of leader.nodes) for (const to of peers) if (from !== to) counts[classBetween(plan, from, to)]++
  return inAnyOrder(
    plan.scenario.network.classes.flatMap((link, c) =>
      counts[c] > 0 && (link.loss > 0 || longestOf(link.latency) > FAST_LINK * plan.settle[s])
        ? [[counts[c], settingsOf('link', link)]]
        : [],
    ),
  )
}

/** Equal for faults that are alike, and strike the same parts of a leader and as many nodes of each group. */
function harmOf(source: Source, leader: Leader, groups: readonly ReadonlySet<NodeIndex>[]): unknown {
  const { effect, nodes, services, link } = source
  return [
    settingsOf('source', source),
    settingsOf('effect', effect),
    inAnyOrder(nodes.map(n => leader.nodes.indexOf(n)).filter(place => place >= 0)),
    leader.services.map(s => services.includes(s)),
    groups.map(group => nodes.filter(n => group.has(n)).length),
    link && leader.nodes.map(n => groups.map(group => linksLost(link, n, group))),
  ]
}

/** A fault of links lists the nodes of all its sides. They differ in how many peers they lose, and in the clients. */
function linksLost(link: LinkFault, node: NodeIndex, group: ReadonlySet<NodeIndex>): unknown {
  const peers = [...group].filter(n => n !== node)
  const sent = peers.filter(n => affects(link, node, n)).length
  const received = peers.filter(n => affects(link, n, node)).length
  return [sent, received, affects(link, node, -1), affects(link, -1, node)]
}

/** Whether a system that is all up again has the same future as a new one. What these rules do not cover has not. */
import { byText } from '../../../base/numerics/index.js'
import { hasLeader, mayLead, processFaultsOn, servicesNeeded } from '../../../scenario/index.js'
import type { Source } from '../faults/source.js'
import { affects, type LinkFault } from '../network/link-faults.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'

/** With fewer shards, the outage rates of the placements of two trials may differ noticeably. */
const MANY_SHARDS = 20

/**
 * What the system remembers, as a clause; null for nothing.
 *
 * @param isPlaced whether all trials are known to have the same placement
 */
export function memoryOf(
  plan: Plan,
  needed: readonly ServiceIndex[],
  sources: readonly SourceIndex[],
  isPlaced = false,
): string | null {
  const { scenario } = plan
  const { services, nodes, operations = [], restarts = [], crews = [] } = scenario
  const own = sources.map(f => plan.sources[f])
  for (const { label, lifetime, begins } of own) {
    if (lifetime === null || begins !== undefined) return `${label} follows the calendar`
    if (lifetime.kind !== 'exponential') return `the lifetimes of ${label} are not exponential`
  }
  const operation = [...operations, ...restarts].find(({ service }) => needed.includes(service))
  if (operation !== undefined) return `${operation.id} follows the calendar`
  const crew = crews.find(({ hours, onCall }) => (hours ?? onCall) !== undefined)
  if (crew !== undefined) return `the crew ${crew.id} has hours`
  for (const s of needed) {
    const { id, members, pods, replacement, sharding } = services[s]
    if (pods !== undefined || replacement !== undefined) return `members of ${id} move`
    if (processFaultsOn(scenario, members).length > 0 && members.some(n => nodes[n].process?.supervisor))
      return `supervisors of ${id} count restarts`
    if (!isPlaced && sharding !== undefined && sharding.copysets === undefined && sharding.shards < MANY_SHARDS)
      return `each trial has its own placement of the shards of ${id}`
    if (new Set(leadersOf(plan, s).map(leader => failuresOf(plan, leader, needed, own))).size > 1)
      return `it matters which member of ${id} leads`
  }
  return null
}

/** The nodes of a member that may lead, and its services if it is one. */
interface Leader {
  readonly nodes: readonly number[]
  readonly services: readonly ServiceIndex[]
}

/** None if the first member always takes the lead back. */
function leadersOf({ scenario: { services } }: Plan, s: ServiceIndex): Leader[] {
  const service = services[s]
  const { redundancy, standby, of = [], members } = service
  if (standby?.failback || (redundancy.kind === 'standby' && redundancy.config.failback)) return []
  if (standby === undefined)
    return hasLeader(service)
      ? members.flatMap((n, m) => (mayLead(service, m) ? [{ nodes: [n], services: [] }] : []))
      : []
  return of.map(member => {
    const found = new Set([member])
    for (const one of found) for (const next of servicesNeeded(services[one])) found.add(next)
    return { nodes: [...found].flatMap(one => services[one].members), services: [...found] }
  })
}

/** The fields of an effect that only say where it strikes. */
const PLACES = new Set(['nodes', 'groups', 'from', 'to', 'domain', 'domains', 'service'])

/** A fault of links lists the nodes of all its sides. They differ in how many members they lose, and in the clients. */
function linksLost(link: LinkFault, node: number, members: ReadonlySet<number>): string {
  const peers = [...members].filter(n => n !== node)
  const sent = peers.filter(n => affects(link, node, n)).length
  const received = peers.filter(n => affects(link, n, node)).length
  return `${sent} ${received} ${affects(link, node, -1)} ${affects(link, -1, node)}`
}

/** Equal for leaders that fail equally often, in the same way, and together with as many others. */
function failuresOf(
  { scenario }: Plan,
  leader: Leader,
  needed: readonly ServiceIndex[],
  all: readonly Source[],
): string {
  const inside = new Set(leader.nodes)
  const members = new Set(needed.flatMap(s => scenario.services[s].members))
  const texts = all.flatMap(({ lifetime, repair, effect, probability, hits, nodes, services, link }) => {
    const struck = nodes.filter(n => inside.has(n)).length
    if (struck === 0 && !services.some(s => leader.services.includes(s))) return []
    const how = Object.entries(effect).filter(([key]) => !PLACES.has(key))
    const links = link && leader.nodes.map(n => linksLost(link, n, members)).sort(byText)
    const together = nodes.filter(n => members.has(n)).length
    return [JSON.stringify([lifetime, repair, how, probability, hits, struck, together, links])]
  })
  return texts.sort(byText).join()
}

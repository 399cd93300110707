/** Whether a system that is all up again has the same future as a new one. What these rules do not cover has not. */
import { processFaultsOn } from '../../../scenario/index.js'
import type { ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'
import { serviceWhoseLeaderMatters } from './leaders.js'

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
  }
  const uneven = serviceWhoseLeaderMatters(plan, needed, own)
  return uneven === undefined ? null : `it matters which member of ${services[uneven].id} leads`
}

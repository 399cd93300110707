import { yearLength } from '../../../base/units/index.js'
import { arraysOf, type StoredData, storedDataOf } from '../../../scenario/index.js'
import { memoryOf } from '../first-outages/memory.js'
import type { NodeIndex, ServiceIndex, SourceIndex } from '../world/indices.js'
import type { Plan } from '../world/plan.js'

declare module '../world/plan.js' {
  interface Plan {
    /** The services of which something can erase a holder. */
    readonly dataStores: readonly StorePlan[]
  }
}

export interface StorePlan extends StoredData {
  readonly service: ServiceIndex
  /** The place of each node among the holders. */
  readonly places: ReadonlyMap<NodeIndex, number>
  /** The holders that are rebuilt from each other; empty if none has unreadable sectors. */
  readonly arrays: readonly (readonly number[])[]
  /** Whether all trials have the same placement. */
  readonly isPlaced: boolean
  /** The sources that erase a holder. */
  readonly erasers: readonly SourceIndex[]
  /** The sources that must be without a fault for a further year to begin; null if none begins. */
  readonly renewing: ReadonlySet<SourceIndex> | null
  /** Whether a trial has all erasures of the first year, even if it is shorter. */
  readonly isComplete: boolean
}

export function storesOf(plan: Plan): StorePlan[] {
  const { services, nodes, crews, spares, horizon, calendar, start } = plan.scenario
  const year = yearLength(calendar)
  return services.flatMap((definition, service): StorePlan[] => {
    const data = storedDataOf(definition)
    if (data === null) return []
    const places = new Map(data.members.map((n, m) => [n, m]))
    const all = [...plan.sources.keys()]
    const strikes = ({ effect, nodes: struck }: Plan['sources'][number]): boolean =>
      effect.kind === 'errors' ? effect.service === service : struck.some(n => places.has(n))
    const erasers = all.filter(s => plan.sources[s].erases && strikes(plan.sources[s]))
    if (erasers.length === 0) return []
    const isPlaced = data.sharding.copysets !== undefined || data.sharding.replicas === data.members.length
    // Any fault may occupy a crew. Spares on order are memory.
    const own = all.filter(s => crews !== undefined || plan.sources[s].services.includes(service))
    const renews =
      (horizon >= 2 * year || start === 'steady') && spares === undefined && !memoryOf(plan, [service], own, isPlaced)
    const isOver = ({ lifetime, recurs, times }: Plan['sources'][number]): boolean =>
      lifetime === null && recurs === undefined && times.every(time => time < horizon || time >= year)
    const isComplete = erasers.every(s => isOver(plan.sources[s]))
    const arrays = data.members.some(n => nodes[n].unreadable !== undefined) ? arraysOf(data)! : []
    const renewing = renews ? new Set(own) : null
    return [{ ...data, service, places, arrays, isPlaced, erasers, renewing, isComplete }]
  })
}

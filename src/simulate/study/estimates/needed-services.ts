/** Facts about services with all that they need, found in one pass over the graph and not once for each service. */
import { servicesNeeded } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'

type Source = Plan['sources'][number]

const sourcesOfServices = new WeakMap<Plan, readonly (readonly number[])[]>()

/** The fault sources that reach a service itself, ascending. */
export function sourcesOn(plan: Plan, s: number): readonly number[] {
  if (!sourcesOfServices.has(plan)) {
    const found = plan.scenario.services.map((): number[] => [])
    for (const [cause, { services }] of plan.sources.entries()) for (const one of services) found[one].push(cause)
    sourcesOfServices.set(plan, found)
  }
  return sourcesOfServices.get(plan)![s]
}

/**
 * Returns a function for the greatest value of the sources that reach a service, its members or its hard dependencies
 * at any level. Without a source it is −∞.
 */
export function greatestAmongSources(
  measure: (source: Source, cause: number, plan: Plan) => number,
): (plan: Plan, s: number) => number {
  const known = new WeakMap<Plan, readonly number[]>()
  return (plan, s) => {
    if (!known.has(plan)) {
      const { services } = plan.scenario
      const found = services.map(() => -Infinity)
      for (const [cause, source] of plan.sources.entries()) {
        const value = measure(source, cause, plan)
        for (const one of source.services) found[one] = Math.max(found[one], value)
      }
      for (const one of plan.serviceOrder)
        for (const below of servicesNeeded(services[one])) found[one] = Math.max(found[one], found[below])
      known.set(plan, found)
    }
    return known.get(plan)![s]
  }
}

/** The same for whether any of these sources has a property. */
export function anyAmongSources(
  holds: (source: Source, cause: number, plan: Plan) => boolean,
): (plan: Plan, s: number) => boolean {
  const greatest = greatestAmongSources((source, cause, plan) => Number(holds(source, cause, plan)))
  return (plan, s) => greatest(plan, s) > 0
}

/** The name of the failure mode of a node or domain. */
export const modeOf = ({ failure, label }: Source): string => failure ?? label

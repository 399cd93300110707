import type { Scenario } from '../scenario.js'
import { readIdOf } from './reads.js'

/**
 * Index of the main service: the first that an expectation names, or else the first service of services that is not a
 * member, or else the first of all; -1 if there is none.
 */
export function leadService({ services, expectations }: Scenario): number {
  for (const { subject } of expectations) {
    const s = services.findIndex(service => service.id === (readIdOf(subject) ?? subject))
    if (s >= 0) return s
  }
  const members = new Set(services.flatMap(({ of = [] }) => of))
  const outermost = services.findIndex(({ of }, s) => of !== undefined && !members.has(s))
  return services.length === 0 ? -1 : Math.max(0, outermost)
}

import type { Scenario } from '../scenario.js'
import { machinesRunning } from '../services/needed-links.js'
import type { DoubtScope } from '../shape/reading.js'

/**
 * The targets that depend on some nodes. A scope can name only services, so a target on a node or a domain makes it the
 * whole file.
 *
 * @param others the indices of services that are concerned whatever they run on
 */
export function scopeOfNodes(scenario: Scenario, nodes: readonly number[], others: readonly number[] = []): DoubtScope {
  const parts = new Set([...scenario.nodes, ...scenario.domains].map(({ id }) => id))
  for (const { id } of scenario.services) parts.delete(id)
  if (nodes.length > 0 && scenario.expectations.some(({ subject }) => parts.has(subject))) return {}
  const among = new Set(nodes)
  const isConcerned = (s: number): boolean => others.includes(s) || machinesRunning(scenario, s).some(n => among.has(n))
  return { services: scenario.services.flatMap(({ id }, s) => (isConcerned(s) ? [id] : [])) }
}

import type { LinkClass } from '../../../scenario/index.js'
import type { Plan } from '../world/plan.js'
import { classBetween } from './links.js'

/** Returns the classes of the links between different nodes of a list, each once. */
export function linksAmong(plan: Pick<Plan, 'scenario' | 'domainsOfNode'>, nodes: readonly number[]): LinkClass[] {
  const used = new Set<number>()
  for (const from of nodes) for (const to of nodes) if (from !== to) used.add(classBetween(plan, from, to))
  return plan.scenario.network.classes.filter((_, c) => used.has(c))
}

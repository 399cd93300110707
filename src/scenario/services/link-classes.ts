import { mean } from '../../base/distributions/index.js'
import { sum } from '../../base/numerics/index.js'
import type { Scenario } from '../scenario.js'
import { nodesByMember } from './standby.js'

type Places = Pick<Scenario, 'network' | 'domains'>

/**
 * The index of the link class between two innermost domains, each -1 for none. The smallest pair of `links` decides, or
 * else the innermost domain that contains both.
 */
export function classOfDomains({ network, domains }: Places, a: number, b: number): number {
  const contains = (outer: number, inner: number): boolean =>
    inner >= 0 && (inner === outer || contains(outer, domains[inner].parent))
  for (const {
    between: [x, y],
    linkClass,
  } of network.links ?? [])
    if ((contains(x, a) && contains(y, b)) || (contains(y, a) && contains(x, b))) return linkClass
  for (let outer = a; outer >= 0; outer = domains[outer].parent) if (contains(outer, b)) return domains[outer].linkClass
  return network.between
}

/**
 * The members of service `s` in groups of equal mean latency, the nearest first.
 *
 * @param from the domain of the caller: -1 for a node in none, and null for clients outside the cluster
 */
export function nearestFirst(scenario: Scenario, s: number, from: number | null): number[][] {
  const { network, nodes, services } = scenario
  const latencyTo = (n?: number): number => {
    const to = n === undefined ? -1 : nodes[nodes[n].pod?.home ?? n].domain
    return mean(network.classes[from === null ? network.clients : classOfDomains(scenario, from, to)].latency)
  }
  const latencies = nodesByMember(services, s).map(own =>
    Math.round(own.length === 0 ? latencyTo() : sum(own.map(latencyTo)) / own.length),
  )
  const levels = [...new Set(latencies)].sort((a, b) => a - b)
  return levels.map(level => [...latencies.keys()].filter(m => latencies[m] === level))
}

import type { Scenario } from '../scenario.js'

/** For each domain, the nodes in it and in its inner domains, ascending. */
export function nodesInside({ domains, nodes }: Pick<Scenario, 'domains' | 'nodes'>): number[][] {
  const inside = domains.map((): number[] => [])
  nodes.forEach((node, n) => {
    for (let at = node.domain; at >= 0; at = domains[at].parent) inside[at].push(n)
  })
  return inside
}

import type { Scenario } from '../../../scenario/index.js'

/** The places of nodes: the domains of each node, innermost first, and the nodes of each domain. */
export interface Layout {
  readonly domainsOfNode: readonly (readonly number[])[]
  readonly nodesOfDomain: readonly (readonly number[])[]
  /** The enclosing domains of each domain, without itself. */
  readonly domainsAround: readonly (readonly number[])[]
}

const known = new WeakMap<Scenario['nodes'], { readonly domains: Scenario['domains']; readonly layout: Layout }>()

export function layoutOf({ nodes, domains }: Pick<Scenario, 'nodes' | 'domains'>): Layout {
  if (known.get(nodes)?.domains !== domains) known.set(nodes, { domains, layout: placed(nodes, domains) })
  return known.get(nodes)!.layout
}

function placed(nodes: Scenario['nodes'], domains: Scenario['domains']): Layout {
  const domainsAround: number[][] = []
  for (const { parent } of domains) domainsAround.push(parent < 0 ? [] : [parent, ...domainsAround[parent]])
  const domainsOfNode = nodes.map(({ domain }) => (domain < 0 ? [] : [domain, ...domainsAround[domain]]))
  const nodesOfDomain: number[][] = domains.map(() => [])
  for (const [n, around] of domainsOfNode.entries()) for (const d of around) nodesOfDomain[d].push(n)
  return { domainsOfNode, nodesOfDomain, domainsAround }
}

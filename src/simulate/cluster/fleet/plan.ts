import type { Scenario } from '../../../scenario/index.js'
import type { DomainIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import { invert } from '../world/invert.js'

declare module '../world/plan.js' {
  interface Plan extends Placement {}
}

/** The placement of nodes, domains and services. */
interface Placement {
  /** The domains that contain a node or a domain, innermost first. A domain does not contain itself here. */
  readonly domainsOfNode: readonly (readonly DomainIndex[])[]
  readonly domainsOfDomain: readonly (readonly DomainIndex[])[]
  /** For each domain, the domain itself and all domains inside it. */
  readonly domainsInside: readonly (readonly DomainIndex[])[]
  readonly nodesOfDomain: readonly (readonly NodeIndex[])[]
  /** For each node, the services that have a member on it. */
  readonly servicesOfNode: readonly (readonly ServiceIndex[])[]
}

export function placementOf({ nodes, domains, services }: Scenario): Placement {
  const domainsOfDomain: number[][] = []
  for (const { parent } of domains) domainsOfDomain.push(parent < 0 ? [] : [parent, ...domainsOfDomain[parent]])
  const domainsOfNode = nodes.map(n => (n.domain < 0 ? [] : [n.domain, ...domainsOfDomain[n.domain]]))
  return {
    domainsOfNode,
    domainsOfDomain,
    domainsInside: invert(
      domainsOfDomain.map((outer, d) => [d, ...outer]),
      domains.length,
    ),
    nodesOfDomain: invert(domainsOfNode, domains.length),
    servicesOfNode: invert(
      services.map(s => s.members),
      nodes.length,
    ),
  }
}

import type { SystemService, SystemView } from '../../index.js'
import { counted } from '../format/numbers.js'
import { kindOf } from './columns.js'
import { sum } from './geometry.js'
import { domainTitle, type Marks } from './marks.js'

/** A service as the main service sees it. */
export interface ServiceFacts {
  readonly service: SystemService
  /** The shortest path from the main service, which ends with this one. Empty if the main service does not need it. */
  readonly path: readonly SystemService[]
  /** The share of the main service's downtime that it and its nodes cause, without the services that it needs. */
  readonly share: number
  /** Whether it is a provider that is a single point of failure, or runs on a node that is one. */
  readonly isSinglePoint: boolean
  /** `needs 2 of 3 nodes, in 3 zones`, or the SLA of a provider. */
  readonly placement: string
}

/** All services, the largest share first. */
export function serviceFactsOf(system: SystemView, marks: Marks): ServiceFacts[] {
  const paths = pathsFrom(system, marks)
  const hosted = system.nodes.map((): SystemService[] => [])
  for (const service of system.services) for (const n of service.nodes) hosted[n].push(service)
  // The needed services on a node get equal parts of its share, so that no downtime counts twice.
  const shareOfNode = (n: number, service: SystemService): number => {
    const needed = hosted[n].filter(other => paths.has(other))
    const blamed = needed.length > 0 ? needed : hosted[n]
    return blamed.includes(service) ? marks.of([system.nodes[n]]).share / blamed.length : 0
  }
  const isOnSinglePoint = ({ nodes }: SystemService): boolean => marks.of(nodes.map(n => system.nodes[n])).isSinglePoint
  const facts = system.services.map(service => ({
    service,
    path: paths.get(service) ?? [],
    share: (marks.ofService.get(service.id) ?? 0) + sum(service.nodes.map(n => shareOfNode(n, service))),
    isSinglePoint: (paths.has(service) && isOnSinglePoint(service)) || marks.singlePointProviders.has(service),
    placement: placementOf(service, system),
  }))
  return facts.sort((a, b) => b.share - a.share)
}

function pathsFrom({ services, subject }: SystemView, marks: Marks): Map<SystemService, SystemService[]> {
  // The reads of a service have no box of their own.
  const main = services.find(({ id }) => id === marks.subject) ?? services.find(({ id }) => id === subject)
  const paths = new Map(main && [[main, [main]]])
  for (const [{ links }, path] of paths) {
    for (const { to, kind } of links) {
      if (kind !== 'soft' && kind !== 'optional call' && !paths.has(services[to]))
        paths.set(services[to], [...path, services[to]])
    }
  }
  return paths
}

function placementOf({ rule, details, isProvider, nodes: own }: SystemService, { nodes, domains }: SystemView): string {
  if (isProvider) return details[0]
  const places = [...new Set(own.map(n => nodes[n].domain))].filter(d => d >= 0).map(d => domains[d])
  if (places.length === 0) return rule
  const kind = places.every(place => kindOf(place) === kindOf(places[0])) ? kindOf(places[0]) : 'domain'
  return `${rule}, in ${places.length === 1 ? domainTitle(places[0]) : counted(places.length, kind)}`
}

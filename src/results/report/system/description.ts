import type { SystemView } from '../../index.js'
import { counted } from '../format/numbers.js'
import { kindOf } from './columns.js'
import { groupedBy } from './geometry.js'
import { domainName, type Marks } from './marks.js'

const MOST_LISTED = 12

/** `4 services on 9 nodes in 2 zones`. A zone without nodes is not counted. */
export function summaryOf({ services, nodes, domains: all }: SystemView): string {
  const places = new Set(nodes.map(({ domain }) => domain))
  for (const d of places) places.add(all[d]?.parent ?? -1)
  const domains = all.filter((_, d) => places.has(d))
  if (nodes.length === 0 && services.length > 0) return `${counted(services.length, 'service')} without nodes`
  const kinds = groupedBy(domains, kindOf).map(some => counted(some.length, kindOf(some[0])))
  const where =
    kinds.length === 0 ? '' : ` in ${[kinds.slice(0, -1).join(', '), kinds.at(-1)].filter(Boolean).join(' and ')}`
  return `${services.length === 0 ? '' : `${counted(services.length, 'service')} on `}${counted(nodes.length, 'node')}${where}`
}

/** Counts only what a service uses. A variant in one region may leave the services of a second region in its file. */
export function captionOf(system: SystemView, subject: string): string {
  const used = new Set(system.services.filter(({ id }) => id === subject))
  for (const { links } of used) for (const { to } of links) used.add(system.services[to])
  const unused = system.services.length - used.size
  if (used.size === 0 || unused === 0) return summaryOf(system)
  const nodes = [...new Set([...used].flatMap(service => service.nodes))].map(n => system.nodes[n])
  const own = summaryOf({ ...system, services: [...used], nodes })
  return `${own}, and ${counted(unused, 'more service')} that ${subject} does not use`
}

const listed = (names: readonly string[]): string =>
  names.slice(0, MOST_LISTED).join(', ') + (names.length > MOST_LISTED ? ` and ${names.length - MOST_LISTED} more` : '')

/** The picture in sentences, for readers who do not see it. */
export function descriptionOf({ services, nodes, domains }: SystemView, marks: Marks): string {
  const sentences = services.slice(0, MOST_LISTED).map(({ id, rule, nodes: own, links }) => {
    const groups = listed([...new Set(own.map(n => nodes[n].group))])
    const needs = links.length === 0 ? '' : `; uses ${listed(links.map(({ to }) => services[to].id))}`
    return `${id}${groups && ` on ${groups}`}: ${rule}${needs}.`
  })
  const singlePoints = [
    ...nodes.filter(node => marks.of([node]).isSinglePoint).map(({ id }) => id),
    ...domains.filter(domain => marks.of([domain]).isSinglePoint).map(domainName),
  ]
  if (singlePoints.length > 0) sentences.push(`Single points of failure of ${marks.subject}: ${listed(singlePoints)}.`)
  return sentences.join(' ')
}

import type { SystemView, Timeline } from '../../index.js'
import { type Content, html } from '../drawing/markup.js'
import { groupedBy } from './geometry.js'
import { fitToPhone, systemPicture } from './picture.js'

/** More services would not fit above the lanes. */
const MOST_SERVICES = 5

/** For each service with a timeline, the picture in which the viewer shows the state at its cursor. */
export function systemTemplates(system: SystemView, timelines: readonly Timeline[]): Content {
  return groupedBy(timelines, ({ service }) => service).map(some => {
    const [{ service }] = some
    const view = reducedTo(system, servicesToShow(some))
    // The reads of a service have no box of their own.
    if (view.services.length === 0) return null
    const draw = (isNarrow: boolean): ReturnType<typeof systemPicture> =>
      systemPicture(view, undefined, { hasLegend: false, margin: 9, scale: 1, isNarrow })
    const small = fitToPhone(draw)
    const pictures = html`<div data-for="screen">${draw(false).svg}</div><div data-for="phone" class="${small.fits && 'fitted'}">${small.svg}</div>`
    return html`<template data-system-of="${service}"><div class="system-state"><div class="scroll" tabindex="0">${pictures}</div><p class="aside"></p></div></template>`
  })
}

/** The services with lanes. Of many, the main one and those whose members cause the outage. */
function servicesToShow(timelines: readonly Timeline[]): Set<string> {
  const all = new Set(
    timelines.flatMap(({ lanes }) => lanes.filter(({ kind }) => kind === 'service').map(({ name }) => name)),
  )
  if (all.size <= MOST_SERVICES) return all
  const blamed = timelines.flatMap(({ lanes }) =>
    lanes.filter(({ kind, culprit }) => kind !== 'service' && culprit).map(({ parent = 0 }) => lanes[parent].name),
  )
  return new Set([timelines[0].service, ...blamed])
}

/** These services and their nodes, without the marks that would be mistaken for a state. Pods move, and are left out. */
function reducedTo(system: SystemView, ids: ReadonlySet<string>): SystemView {
  const placesOf = (kept: readonly number[]): Map<number, number> => new Map(kept.map((old, i) => [old, i]))
  const services = placesOf([...system.services.keys()].filter(s => ids.has(system.services[s].id)))
  const nodes = placesOf(
    [...new Set([...services.keys()].flatMap(s => system.services[s].nodes))].sort((a, b) => a - b),
  )
  const used = new Set([...nodes.keys()].map(n => system.nodes[n].domain))
  for (const d of used) used.add(system.domains[d]?.parent ?? -1)
  const domains = placesOf([...system.domains.keys()].filter(d => used.has(d)))
  return {
    ...system,
    workloads: [],
    faults: [],
    domains: [...domains.keys()].map(d => ({
      ...system.domains[d],
      parent: domains.get(system.domains[d].parent) ?? -1,
    })),
    nodes: [...nodes.keys()].map(n => ({
      ...system.nodes[n],
      domain: domains.get(system.nodes[n].domain) ?? -1,
      note: undefined,
      pods: [],
    })),
    services: [...services.keys()].map(s => {
      const { id, rule, nodes: own } = system.services[s]
      // A hard dependency passes through the services that are left out.
      const needed = new Set([s])
      for (const from of needed) {
        if (from === s || !services.has(from))
          for (const { to, kind } of system.services[from].links) if (kind === 'hard') needed.add(to)
      }
      const others = system.services[s].links.filter(({ to }) => !needed.has(to))
      const links = [...[...needed].slice(1).map(to => ({ to, kind: 'hard' as const })), ...others]
      return {
        id,
        rule,
        details: [],
        target: null,
        singlePoints: [],
        nodes: own.map(n => nodes.get(n)!),
        links: links.filter(({ to }) => services.has(to)).map(link => ({ ...link, to: services.get(link.to)! })),
      }
    }),
  }
}

/** Marks the parts in which one system differs from another. */
import type { SystemService, SystemView } from '../../index.js'
import { type Content, html } from '../drawing/markup.js'
import type { Palette } from '../drawing/palette.js'
import type { Diagram } from './diagram.js'
import type { Box } from './geometry.js'

/** Ids. Nodes include pods. */
export interface ChangedParts {
  readonly domains: ReadonlySet<string>
  readonly nodes: ReadonlySet<string>
  readonly services: ReadonlySet<string>
}

const nodesOf = ({ nodes }: SystemView) => nodes.flatMap(node => [node, ...node.pods])

/**
 * The parts that are new, that a changed key names, or that a changed fault strikes.
 *
 * @param paths such as `nodes.db.mttr`
 */
export function changedParts(
  system: SystemView,
  reference: SystemView | undefined,
  paths: readonly string[],
): ChangedParts {
  // A larger count adds nodes, and leaves the others as they are.
  const keys = paths.filter(path => !path.endsWith('.count'))
  const isNamed = (section: string, id: string): boolean =>
    keys.some(path => `${path}.`.startsWith(`${section}.${id}.`))
  const faults = system.faults.filter(({ id }) =>
    isNamed('faults', id.startsWith('faults/') ? id.slice('faults/'.length) : id),
  )
  const changed = <T extends { readonly id: string }>(
    partsOf: (view: SystemView) => readonly T[],
    isChanged: (part: T) => boolean,
  ): Set<string> => {
    const old = new Set(partsOf(reference ?? system).map(({ id }) => id))
    return new Set(partsOf(system).flatMap(part => (!old.has(part.id) || isChanged(part) ? [part.id] : [])))
  }
  return {
    domains: changed(
      view => view.domains,
      ({ id, kind }) => isNamed(`${kind}s`, id) || faults.some(({ domains }) => domains.includes(id)),
    ),
    nodes: changed(
      nodesOf,
      ({ id, group }) =>
        isNamed('nodes', group) ||
        ['deployments', 'replica-sets', 'stateful-sets'].some(kind => isNamed(`kubernetes.${kind}`, group)) ||
        faults.some(({ nodes }) => nodes.includes(id)),
    ),
    services: changed(
      view => view.services,
      ({ id }) =>
        isNamed('services', id) ||
        isNamed('providers', id) ||
        faults.some(({ service, leaderOf }) => (service ?? leaderOf) === id),
    ),
  }
}

/** Whether the keys of a service differ, or its own nodes or pods. The machines below pods belong to many services. */
export function isChangedService({ nodes }: SystemView, service: SystemService, changed: ChangedParts): boolean {
  if (changed.services.has(service.id)) return true
  const own = service.nodes.map(n => nodes[n])
  const pods = own.flatMap(node => node.pods).filter(({ group }) => service.podSets?.includes(group))
  return (service.podSets === undefined ? own : pods).some(({ id }) => changed.nodes.has(id))
}

/** A ring around each box with a changed part. */
export function changeShapes({ domains, nodes, cards }: Diagram, changed: ChangedParts, colour: Palette): Content {
  const boxes: Box[] = [
    ...domains.filter(({ parts }) => parts.some(({ id }) => changed.domains.has(id))),
    ...nodes.filter(({ parts }) => parts.some(({ id }) => changed.nodes.has(id))),
    ...cards.filter(({ services }) => services.some(({ id }) => changed.services.has(id))),
  ]
  return boxes.map(
    ({ x, y, width, height }) =>
      html`<rect class="changed" x="${x - 2}" y="${y - 2}" width="${width + 4}" height="${height + 4}" rx="7" fill="none" stroke="${colour('part-4')}" stroke-width="2.5"/>`,
  )
}

import type { Scenario } from '../../../scenario/index.js'
import type { Component } from '../component.js'

/** Kinds of parts. Parts with equal failures and repairs are of one kind. */
export interface PartKinds {
  /** `zone a: power` for a single part, `zone: power` for several. */
  readonly labels: readonly string[]
  /** The kind of each component. */
  readonly ofComponent: readonly number[]
  /** The kind by the id of the simulator's causes. */
  readonly ofCause: ReadonlyMap<string, number>
}

export function partKindsOf({ nodes, domains }: Scenario, components: readonly Component[]): PartKinds {
  const places = new Map<string, number>()
  const labels: string[] = []
  const known: { readonly id: string; readonly family: string }[] = []
  const ofCause = new Map<string, number>()
  const ofComponent = components.map(component => {
    const failing = component.rate > 0 ? component : (origin(components, component) ?? component)
    const { part, family, meanUp, meanDown, id, label } = failing
    const [owner, failure] = [family.slice(0, family.lastIndexOf(': ')), family.slice(family.lastIndexOf(': ') + 2)]
    const modes = part.kind === 'fault' ? [] : (part.kind === 'node' ? nodes : domains)[part.index].failures
    const mode = modes.find(({ name }) => name === failure)
    const key = [
      part.kind,
      part.kind === 'node' ? '' : part.kind === 'fault' ? family : owner,
      failure,
      meanUp,
      meanDown,
      mode?.crew,
      mode?.spares,
    ].join('\n')
    const kind = places.get(key) ?? labels.length
    if (kind === labels.length) {
      places.set(key, kind)
      labels.push(label)
      known.push({ id, family })
    } else if (id !== known[kind].id) {
      if (labels[kind] !== `node: ${failure}`)
        labels[kind] = family === known[kind].family ? family : `node: ${failure}`
    }
    ofCause.set(id, kind)
    return kind
  })
  return { labels, ofComponent, ofCause }
}

/** The failure that precedes a boot. */
const origin = (components: readonly Component[], { set, family }: Component): Component | undefined =>
  components.find(other => other.set === set && other.family === family && other.rate > 0)

import { type Scenario, servicesBehind, writtenIndex } from '../../../scenario/index.js'
import { type Component, errorsOf } from './component.js'

/** Indices of components, ascending. */
interface ComponentsByNode {
  /** For each node, those that stop it; a hole if there are none. */
  readonly stops: readonly (readonly number[] | undefined)[]
  readonly cuts: readonly number[]
}

const known = new WeakMap<readonly Component[], ComponentsByNode>()

export function componentsByNode(components: readonly Component[]): ComponentsByNode {
  if (known.has(components)) return known.get(components)!
  const stops = [] as number[][]
  const cuts = [] as number[]
  for (const [c, { effect }] of components.entries()) {
    if (effect.kind === 'cut') {
      cuts.push(c)
    } else {
      for (const n of effect.nodes) {
        stops[n] ??= []
        stops[n].push(c)
      }
    }
  }
  known.set(components, { stops, cuts })
  return { stops, cuts }
}

/** The components that stop one of these nodes, and all cuts, ascending. */
export function componentsNear(components: readonly Component[], nodes: readonly number[]): number[] {
  const { stops, cuts } = componentsByNode(components)
  return [...new Set([...cuts, ...nodes.flatMap(n => stops[n] ?? [])])].sort((a, b) => a - b)
}

/** The components that can strike service `s` or a service that it needs, and all cuts. */
export function componentsBehind(scenario: Scenario, components: readonly Component[], s: number): Component[] {
  const needed = servicesBehind(scenario.services, [s]).map(n => writtenIndex(scenario, n))
  const nodes = needed.flatMap(n => scenario.services[n].members)
  const near = new Set(componentsNear(components, nodes))
  return components.filter((one, c) => near.has(c) || needed.includes(errorsOf(one)?.service ?? -1))
}

import type { Component } from './component.js'

/** Indices of components, ascending. */
interface ComponentsByNode {
  /** For each node, those that stop it; a hole if there are none. */
  readonly stops: readonly (readonly number[] | undefined)[]
  readonly cuts: readonly number[]
}

const known = new WeakMap<readonly Component[], ComponentsByNode>()

export function componentsByNode(components: readonly Component[]): ComponentsByNode {
  if (known.has(components)) return known.get(components)!
  const [stops, cuts] = [[] as number[][], [] as number[]]
  for (const [c, { effect }] of components.entries()) {
    if (effect.kind === 'cut') cuts.push(c)
    else
      for (const n of effect.nodes) {
        stops[n] ??= []
        stops[n].push(c)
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

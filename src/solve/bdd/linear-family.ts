import { UNIT, type ZbddStore } from './zbdd-store.js'

/**
 * A family of sets as plain arrays without a manager. Nodes 0 and 1 are the empty family and the family of the empty
 * set. Children come before parents, and the last node is the root. So a pass up or down is a loop.
 */
export interface LinearFamily {
  /** Number of elements, which is also the element of nodes 0 and 1. */
  readonly elements: number
  readonly element: Int32Array
  readonly high: Int32Array
  readonly low: Int32Array
  readonly root: number
  /** The literal of each element: +(v+1) is "variable v is true", -(v+1) is "variable v is false". */
  readonly literals: Int32Array
}

/** A family's nodes, children first. Without `literals`, element i is literal i + 1. */
export function linearFamily(store: ZbddStore, root: number, literals?: Int32Array): LinearFamily {
  const nodes = familiesBelow(store, [root])
  const numberOf = new Int32Array(store.table.end)
  numberOf[UNIT] = UNIT
  const count = nodes.length + 2
  const element = new Int32Array(count).fill(store.elements)
  const high = new Int32Array(count)
  const low = new Int32Array(count)
  for (let i = 2; i < count; i++) {
    const node = nodes[i - 2]
    numberOf[node] = i
    element[i] = store.elementOf(node)
    high[i] = numberOf[store.highOf(node)]
    low[i] = numberOf[store.lowOf(node)]
  }
  const byElement = literals ?? Int32Array.from({ length: store.elements }, (_, i) => i + 1)
  return { elements: store.elements, element, high, low, root: numberOf[root], literals: byElement }
}

/** The nodes of some families without the two constants, each after its children. */
export function familiesBelow(store: ZbddStore, roots: readonly number[]): Int32Array {
  const seen = new Uint8Array(store.table.end)
  const found: number[] = []
  // A negative entry marks a node whose children are already queued.
  const waiting: number[] = []
  for (const root of roots) {
    waiting.push(root)
    for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
      if (node < 0) {
        found.push(-node)
      } else if (node > UNIT && seen[node] === 0) {
        seen[node] = 1
        waiting.push(-node, store.lowOf(node), store.highOf(node))
      }
    }
  }
  return Int32Array.from(found)
}

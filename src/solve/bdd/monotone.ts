import { and } from './apply.js'
import type { BddStore } from './bdd-store.js'
import { FALSE } from './edge.js'

/** Whether f never becomes false when a variable becomes true: at every reachable node, low must imply high. */
export function isMonotone(store: BddStore, f: number): boolean {
  const seen = new Set<number>()
  const waiting = [f]
  for (let edge = waiting.pop(); edge !== undefined; edge = waiting.pop()) {
    if (edge <= FALSE || seen.has(edge)) continue
    seen.add(edge)
    const [high, low] = [store.highOf(edge), store.lowOf(edge)]
    if (and(store, low, high ^ 1) !== FALSE) return false
    waiting.push(high, low)
  }
  return true
}

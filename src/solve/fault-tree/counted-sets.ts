import type { LinearFamily } from '../bdd/index.js'
import { tooManyNodes } from '../bdd/index.js'
import type { CountedGate } from './counted-gate.js'

/** Above this size, building and counting the diagram of sets takes too long. */
const MOST_NODES = 4_000_000

/** The leaves of a gate whose arguments share none, argument by argument. */
export const leavesInOrder = ({ all }: CountedGate): number[] => all.own.flat()

/** Whether arguments share leaves, so that a set may have fewer than k. */
export const sharesLeaves = ({ all }: CountedGate): boolean => all.inner.length > 0 || all.common.length > 0

/**
 * The minimal solutions of "at least k" of arguments without shared leaves: one leaf of each of k arguments. A node
 * represents a leaf and the number of arguments still needed.
 *
 * @throws {AnalysisLimitError} if there are too many
 */
export function countedSolutions(gate: CountedGate): LinearFamily {
  const { k, all } = gate
  const order = leavesInOrder(gate)
  const args = all.own
  const count = args.reduce((sum, leaves, i) => sum + leaves.length * Math.max(0, most(i) - least(i) + 1), 2)
  if (count > MOST_NODES) throw tooManyNodes(MOST_NODES)
  const element = new Int32Array(count).fill(order.length)
  const high = new Int32Array(count)
  const low = new Int32Array(count)
  let next = 2
  let first = order.length
  /** For each number still needed, the family of sets that the arguments from here on contribute. */
  let families = new Int32Array(k + 1)
  families[0] = 1
  for (let i = args.length - 1; i >= 0; i--) {
    const from = new Int32Array(k + 1)
    from[0] = 1
    first -= args[i].length
    for (let left = least(i); left <= most(i); left++) {
      let family = families[left]
      for (let leaf = args[i].length - 1; leaf >= 0; leaf--) {
        element[next] = first + leaf
        high[next] = families[left - 1]
        low[next] = family
        family = next++
      }
      from[left] = family
    }
    families = from
  }
  return { elements: order.length, element, high, low, root: families[k], literals: Int32Array.from(order, v => v + 1) }

  /** The minimum and the maximum number still needed before argument i. */
  function least(i: number): number {
    return Math.max(1, k - i)
  }
  function most(i: number): number {
    return Math.min(k, args.length - i)
  }
}

import { annealedOrder } from './annealed-order.js'
import type { TreeSection } from './section.js'
import type { SimplifiedTree } from './structure.js'

/** An order of the leaves of a section, from the root of its diagram down. */
export type Ordering = (structure: SimplifiedTree, section: TreeSection) => number[]

/**
 * Orderings to try, the most promising first. None is best for all trees. Visiting small parts first keeps early
 * decisions near the root. The order in a file often groups related events. If neither helps, the last one moves the
 * arguments of each gate together.
 */
export const ORDERINGS: readonly Ordering[] = [
  smallPartsFirst,
  (structure, section) => byGravity(structure, section, asListed(structure, section)),
  asListed,
  byWeight,
  (structure, section) => byGravity(structure, section, byWeight(structure, section)),
]

/** Depth first, in the order in which the file lists the arguments (Fujita, Fujisawa and Kawato 1988). */
function asListed(_: SimplifiedTree, { leaves }: TreeSection): number[] {
  return [...leaves]
}

/** Depth first, with events before gates and small gates before large ones. */
export function smallPartsFirst(structure: SimplifiedTree, section: TreeSection): number[] {
  const size = sizesOf(structure, section)
  return depthFirst(structure, section, node => size.get(node) ?? 0)
}

/** Depth first, with large gates before small ones and events last. */
export function largePartsFirst(structure: SimplifiedTree, section: TreeSection): number[] {
  const size = sizesOf(structure, section)
  return depthFirst(structure, section, node => -(size.get(node) ?? 0))
}

/** For each gate, the number of nodes that it would have without sharing. */
function sizesOf(structure: SimplifiedTree, section: TreeSection): Map<number, number> {
  const size = new Map<number, number>()
  for (const node of section.gates) {
    let sum = 1
    for (const arg of argsOf(structure, node)) sum += size.get(arg) ?? 1
    size.set(node, Math.min(sum, 1e15))
  }
  return size
}

/**
 * Weight 1 at the top is divided evenly among the arguments on each path down (Minato, Ishiura and Yajima 1990, without
 * the reassignment). The heaviest leaf comes first, followed by its neighbours.
 */
function byWeight(structure: SimplifiedTree, section: TreeSection): number[] {
  const weight = weightsOf(structure, section, new Set())
  return depthFirst(structure, section, node => -weight.get(node)!)
}

/** Maximum number of visits of nodes for all reassignments. Beyond it, several leaves are placed at once. */
const MOST_VISITS = 1_000_000

/** The same with the reassignment: the heaviest leaf is removed, and the weight is divided again among the rest. */
export function byReassignedWeight(structure: SimplifiedTree, section: TreeSection): number[] {
  const { gates, leaves } = section
  const atOnce = Math.ceil((leaves.length * (gates.length + leaves.length)) / MOST_VISITS)
  const removed = new Set<number>()
  const order: number[] = []
  while (order.length < leaves.length) {
    const weight = weightsOf(structure, section, removed)
    const rest = leaves.filter(leaf => !removed.has(leaf)).sort((a, b) => weight.get(b)! - weight.get(a)!)
    for (const leaf of rest.slice(0, atOnce)) {
      order.push(leaf)
      removed.add(leaf)
    }
    for (const node of gates) if (argsOf(structure, node).every(arg => removed.has(arg))) removed.add(node)
  }
  return order
}

function weightsOf(structure: SimplifiedTree, section: TreeSection, removed: ReadonlySet<number>): Map<number, number> {
  const weight = new Map<number, number>([[section.module, 1]])
  for (let i = section.gates.length - 1; i >= 0; i--) {
    const node = section.gates[i]
    if (removed.has(node)) continue
    const args = argsOf(structure, node).filter(arg => !removed.has(arg))
    const share = weight.get(node)! / args.length
    for (const arg of args) weight.set(arg, (weight.get(arg) ?? 0) + share)
  }
  return weight
}

/** Annealing gives a line without a direction. Diagrams were mostly smaller with the heavy end last. */
export function byAnnealing(sweeps: number): Ordering {
  return (structure, section) => {
    const order = annealedOrder(structure, section, largePartsFirst(structure, section), sweeps)
    const weight = weightsOf(structure, section, new Set())
    const centre = order.reduce((sum, leaf, level) => sum + level * weight.get(leaf)!, 0)
    return 2 * centre < order.length - 1 ? order.reverse() : order
  }
}

/** Depth first, with arguments of smaller `rank` first and equal ones in the given order. */
function depthFirst(
  structure: SimplifiedTree,
  { module, gates, leaves }: TreeSection,
  rank: (node: number) => number,
): number[] {
  const inside = new Set(gates)
  const isLeaf = new Set(leaves)
  const found: number[] = []
  const waiting = [module]
  for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
    if (isLeaf.delete(node)) {
      found.push(node)
    } else if (inside.delete(node)) {
      const args = argsOf(structure, node)
      const sorted = args.map((arg, i) => ({ arg, i, rank: rank(arg) })).sort((a, b) => b.rank - a.rank || b.i - a.i)
      for (const { arg } of sorted) waiting.push(arg)
    }
  }
  return found
}

const ROUNDS = 60

/**
 * FORCE (Aloul, Markov and Sakallah 2003). Alternately, each gate is placed in the middle of its arguments and of the
 * gates that use it, and each leaf in the middle of its gates. The order in which the gates span the fewest leaves is
 * kept. The result depends on the initial order.
 */
function byGravity(structure: SimplifiedTree, section: TreeSection, leaves: readonly number[]): number[] {
  const { gates } = section
  const edges = gates.map(node => argsOf(structure, node))
  const position = new Map<number, number>()
  leaves.forEach((leaf, i) => {
    position.set(leaf, i)
  })
  for (const node of gates) position.set(node, mean(argsOf(structure, node), position))
  let best = [...leaves]
  let bestSpan = Number.POSITIVE_INFINITY
  for (let round = 0; round < ROUNDS; round++) {
    const sums = new Map<number, { sum: number; count: number }>()
    gates.forEach((node, i) => {
      const members = [node, ...edges[i]]
      const centre = mean(members, position)
      for (const member of members) {
        const entry = sums.get(member)
        if (entry === undefined) {
          sums.set(member, { sum: centre, count: 1 })
        } else {
          entry.sum += centre
          entry.count++
        }
      }
    })
    const placed = [...gates, ...leaves]
      .map((node, i) => ({ node, i, at: sums.get(node)!.sum / sums.get(node)!.count }))
      .sort((a, b) => a.at - b.at || a.i - b.i)
    placed.forEach(({ node }, i) => {
      position.set(node, i)
    })
    const span = edges.reduce((total, args, i) => total + spanOf([gates[i], ...args], position), 0)
    if (span >= bestSpan) continue
    bestSpan = span
    const isLeaf = new Set(leaves)
    best = placed.map(({ node }) => node).filter(node => isLeaf.has(node))
  }
  return best
}

function mean(nodes: readonly number[], position: ReadonlyMap<number, number>): number {
  let sum = 0
  for (const node of nodes) sum += position.get(node)!
  return sum / nodes.length
}

function spanOf(nodes: readonly number[], position: ReadonlyMap<number, number>): number {
  let low = Number.POSITIVE_INFINITY
  let high = 0
  for (const node of nodes) {
    const at = position.get(node)!
    if (at < low) low = at
    if (at > high) high = at
  }
  return high - low
}

function argsOf({ events, gates }: SimplifiedTree, node: number): number[] {
  return gates[node - events]!.args.map(arg => Math.abs(arg) - 1)
}

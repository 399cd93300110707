import { type Arguments, argumentsOf } from './counted-gate.js'
import type { FaultTree } from './fault-tree.js'
import type { TreeSection } from './section.js'
import type { SimplifiedTree } from './structure.js'

/** A gate "at least k of these" with the minimum number of nodes that its section needs as a diagram. */
export interface LargeGate {
  readonly node: number
  readonly leastNodes: number
}

/**
 * The gate of a section that makes its diagram largest; null if no gate has two arguments. Counting k of n arguments
 * takes k (n - k + 1) nodes for any order of variables.
 */
export function largestGate(structure: SimplifiedTree, section: TreeSection): LargeGate | null {
  let largest: LargeGate | null = null
  for (const node of section.gates) {
    const { op, k, args } = structure.gates[node - structure.events]!
    const most = k * (args.length - k + 1)
    if (op !== 'atleast' || most <= (largest?.leastNodes ?? 0)) continue
    const below = argumentsOf(structure, section, node)
    const free = below === null ? 0 : independent(below)
    const leastNodes = Math.min(k, free) * Math.max(1, free - k + 1)
    if (leastNodes > (largest?.leastNodes ?? 0)) largest = { node, leastNodes }
  }
  return largest
}

/** Number of arguments with a leaf that no other argument has. */
function independent({ args, uses }: Arguments): number {
  return args.filter(leaves => leaves.some(leaf => uses[leaf] === 1)).length
}

/** With more shared leaves, they are not tried one by one. */
const MOST_SHARED = 24

/**
 * The event by which to split a section with a large gate. Events that the gate shares with the rest of the section
 * come first, because the gate is a module of its own once they are known. Events that its arguments share come next.
 * Of each kind, the event that most arguments have is chosen. Null if there is none, or if there are too many.
 */
export function pivotOf(structure: SimplifiedTree, section: TreeSection, { node }: LargeGate): number | null {
  const below = argumentsOf(structure, section, node)
  if (below === null) return null
  const inGate = below.uses
  const outsideGate = new Uint8Array(inGate.length)
  const placeOf = new Map(section.leaves.map((leaf, place) => [leaf, place]))
  const seen = new Set([node])
  const waiting = [section.module]
  for (let at = waiting.pop(); at !== undefined; at = waiting.pop()) {
    if (seen.has(at)) continue
    seen.add(at)
    for (const arg of structure.gates[at - structure.events]!.args) {
      const place = placeOf.get(Math.abs(arg) - 1)
      if (place === undefined) waiting.push(Math.abs(arg) - 1)
      else outsideGate[place] = 1
    }
  }
  const places = [...inGate.keys()]
  const ways = [
    places.filter(place => inGate[place] > 0 && outsideGate[place] === 1),
    places.filter(place => inGate[place] > 1 && below.entangled[place] === 1),
    places.filter(place => inGate[place] > 1),
  ]
  const shared = ways.find(found => found.length > 0) ?? []
  const events = shared.filter(place => section.leaves[place] < structure.events)
  if (events.length === 0 || shared.length > MOST_SHARED) return null
  return section.leaves[events.reduce((most, place) => (inGate[place] > inGate[most] ? place : most))]
}

/** The tree with a known value of an event. Events keep their numbers. */
export function withKnown(tree: FaultTree, event: number, happened: boolean): FaultTree {
  const sure = tree.events.length + tree.gates.length + 1
  const known = (literal: number): number =>
    Math.abs(literal) - 1 === event ? (literal > 0 === happened ? sure : -sure) : literal
  return {
    events: tree.events,
    gates: [
      ...tree.gates.map(gate => ({ ...gate, args: gate.args.map(known) })),
      { id: `${tree.events[event].id} is known`, op: 'true', k: 0, args: [] },
    ],
    top: known(tree.top),
  }
}

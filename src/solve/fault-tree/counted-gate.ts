import type { TreeSection } from './section.js'
import type { SimplifiedTree } from './structure.js'

/**
 * A gate "at least k of these" whose arguments have shared leaves and leaves of their own that can be separated. The
 * number of true arguments then has a distribution that needs no diagram. Leaves are indices into those of the section.
 */
export interface CountedGate {
  readonly k: number
  readonly all: ArgumentGroup
}

/** Arguments that share some leaves, like the servers of a rack that share its power. */
export interface ArgumentGroup {
  /** Leaves that each make all arguments in the group true. */
  readonly common: readonly number[]
  /** For each argument, the leaves that each make it true, and no other argument. */
  readonly own: readonly (readonly number[])[]
  readonly inner: readonly ArgumentGroup[]
  /** Number of arguments, including those of inner groups. */
  readonly size: number
}

/** Null if the section is another gate, or if shared leaves overlap without nesting. */
export function countedGate(structure: SimplifiedTree, section: TreeSection): CountedGate | null {
  const below = argumentsOf(structure, section, section.module)
  const all = below === null || below.entangled.includes(1) ? null : groupOf(below)
  return all === null ? null : { k: structure.gates[section.module - structure.events]!.k, all }
}

/** The leaves of a gate's arguments. */
export interface Arguments {
  /** The leaves of each argument. */
  readonly args: readonly (readonly number[])[]
  /** For each leaf, the number of arguments that have it. */
  readonly uses: Int32Array
  /** For each leaf, 1 if it does not by itself make every argument true that has it. */
  readonly entangled: Uint8Array
}

/** Maximum number of gates to visit below the arguments of one gate. */
const MOST_VISITS = 3_000_000

/** Null if the gate is not "at least k", or if there are too many gates below it. */
export function argumentsOf(structure: SimplifiedTree, section: TreeSection, node: number): Arguments | null {
  const { op, args } = structure.gates[node - structure.events]!
  if (op !== 'atleast') return null
  const placeOf = new Map(section.leaves.map((leaf, place) => [leaf, place]))
  const uses = new Int32Array(section.leaves.length)
  const entangled = new Uint8Array(section.leaves.length)
  let visits = 0
  const found = args.map(top => {
    const leaves = new Set<number>()
    const seen = new Set<number>()
    const waiting = [{ literal: top, plain: true }]
    for (let next = waiting.pop(); next !== undefined && visits < MOST_VISITS; next = waiting.pop()) {
      const { literal } = next
      const child = Math.abs(literal) - 1
      const place = placeOf.get(child)
      const plain = next.plain && literal > 0
      visits++
      if (place !== undefined) {
        leaves.add(place)
        if (!plain) entangled[place] = 1
      } else if (!seen.has(plain ? child : ~child)) {
        seen.add(plain ? child : ~child)
        const gate = structure.gates[child - structure.events]!
        for (const arg of gate.args) waiting.push({ literal: arg, plain: plain && gate.op === 'or' })
      }
    }
    for (const leaf of leaves) uses[leaf]++
    return [...leaves]
  })
  return visits < MOST_VISITS ? { args: found, uses, entangled } : null
}

interface Growing {
  readonly common: number[]
  readonly own: number[][]
  readonly inner: Growing[]
  size: number
}

/** Groups are nested by the number of arguments that share a leaf, so that each argument is in one place. */
function groupOf({ args, uses }: Arguments): ArgumentGroup | null {
  const all: Growing = { common: [], own: [], inner: [], size: 0 }
  const groups = new Map<number, { readonly group: Growing; readonly around: Growing }>()
  for (const arg of args) {
    const shared = arg.filter(leaf => uses[leaf] > 1).sort((a, b) => uses[b] - uses[a] || a - b)
    let around = all
    around.size++
    for (const leaf of shared) {
      const known = groups.get(leaf)
      if (known !== undefined && known.around !== around) return null
      const group = known?.group ?? { common: [leaf], own: [], inner: [], size: 0 }
      if (known === undefined) {
        groups.set(leaf, { group, around })
        around.inner.push(group)
      }
      group.size++
      around = group
    }
    if (shared.length > MOST_NESTED) return null
    around.own.push(arg.filter(leaf => uses[leaf] === 1))
  }
  return together(all)
}

/** Maximum depth of nested groups. */
const MOST_NESTED = 200

/** Merges the leaves that the same arguments share into one group. */
function together({ common, own, inner, size }: ArgumentGroup): ArgumentGroup {
  const [only] = inner
  if (own.length === 0 && inner.length === 1 && only.size === size) {
    return together({ ...only, common: [...common, ...only.common] })
  }
  return { common, own, inner: inner.map(together), size }
}

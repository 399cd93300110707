import type { SimplifiedTree } from './structure.js'

/** A module with its gates, and the events and modules below them. */
export interface TreeSection {
  /** The node of the module. */
  readonly module: number
  /** Nodes of its gates, each after those it depends on. The module itself is last. */
  readonly gates: readonly number[]
  /** Nodes that are variables here, in order of first occurrence. */
  readonly leaves: readonly number[]
}

/** The sections of a structure, each after those inside it. The last one is the whole tree. */
export function sectionsOf(structure: SimplifiedTree, isModule: Uint8Array): TreeSection[] {
  const { events, order } = structure
  return order.filter(node => isModule[node] === 1).map(module => section(structure, isModule, module, events))
}

function section({ gates }: SimplifiedTree, isModule: Uint8Array, module: number, events: number): TreeSection {
  const inside: number[] = []
  const leaves: number[] = []
  const met = new Set<number>([module])
  const path = [{ node: module, next: 0 }]
  while (path.length > 0) {
    const step = path[path.length - 1]
    const { args } = gates[step.node - events]!
    if (step.next === args.length) {
      inside.push(step.node)
      path.pop()
      continue
    }
    const node = Math.abs(args[step.next++]) - 1
    if (met.has(node)) continue
    met.add(node)
    if (node < events || isModule[node] === 1) leaves.push(node)
    else path.push({ node, next: 0 })
  }
  return { module, gates: inside, leaves }
}

/** For each gate of a section, in their order, the gates that are not needed after it. */
export function lastUses({ events, gates }: SimplifiedTree, section: TreeSection): number[][] {
  const unmet = new Set(section.gates)
  return [...section.gates]
    .reverse()
    .map(node => gates[node - events]!.args.map(arg => Math.abs(arg) - 1).filter(child => unmet.delete(child)))
    .reverse()
}

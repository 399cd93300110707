import type { BddManager, LinearDiagram } from '../bdd/index.js'
import { tooManyNodes } from '../bdd/index.js'
import { type CountedGate, countedGate } from './counted-gate.js'
import type { FaultTree } from './fault-tree.js'
import { type LargeGate, largestGate, pivotOf, withKnown } from './large-gate.js'
import { findModules } from './modules.js'
import { quickDiagram, searchedDiagram } from './order-search.js'
import { rewritten } from './rewrite.js'
import { sectionsOf, type TreeSection } from './section.js'
import { type SimplifiedTree, structureOf } from './structure.js'

/** Limits of an analysis. Beyond them it throws an `AnalysisLimitError`. */
export interface AnalysisLimits {
  /** Maximum number of diagram nodes of all modules together; by default 16 million, about 400 MB. */
  readonly maxNodes?: number
  /** A lower limit for the last attempt, which reorders variables and is slow. By default there is none. */
  readonly maxSiftedNodes?: number
  /** Whether further orders of variables are searched if the usual ones fail; true by default. */
  readonly searchesOrder?: boolean
  /** Whether modules are solved separately; true by default. */
  readonly modules?: boolean
  /**
   * A gate "at least k" whose diagram would have more nodes is solved by the number of its true arguments; 5,000 by
   * default. Cut sets need the diagram.
   */
  readonly countedFrom?: number
}

/** A module with the modules inside it as variables. */
export type CompiledModule = DiagramModule | CountedModule

interface Module {
  /** For each variable its event, or ~i for module i of the diagram. */
  readonly variables: readonly number[]
}

export interface DiagramModule extends Module {
  readonly manager: BddManager
  /** Edge of the module in its manager. */
  readonly root: number
  readonly linear: LinearDiagram
}

/** A gate whose true arguments are counted, because its diagram would be large. */
export interface CountedModule extends Module {
  readonly counted: CountedGate
}

/** A tree as decision diagrams. Each module comes after the modules inside it. */
export interface Diagram {
  readonly tree: FaultTree
  readonly modules: readonly CompiledModule[]
  /**
   * A literal over events and modules: +(i+1) or -(i+1) for event i, with modules numbered after events. It is a
   * Boolean if the top is constant.
   */
  readonly top: number | boolean
  /** Present if the tree is solved separately with an event and without it. There are no modules in that case. */
  readonly split?: { readonly event: number; readonly ifTrue: Diagram; readonly ifFalse: Diagram }
  /** Number of diagram nodes of all modules. */
  readonly nodes: number
  /** Whether the tree is coherent, as far as the gates show: further failures never repair the system. */
  readonly coherent: boolean
}

export const DEFAULT_MAX_NODES = 16_000_000
const COUNTED_FROM = 5_000
/** If counting requires a split by a shared event, a diagram of up to this many times the size is faster. */
const SPLIT_FROM = 10
/** Maximum number of splits of a tree. Each may double the work. */
const MOST_SPLITS = 100

/**
 * Compiles a tree. Modules are found and solved separately. If one has no small diagram, the tree is rewritten and
 * several orders of variables are tried.
 *
 * @throws {AnalysisLimitError} if the limit is too low for every order
 * @throws {RangeError} if the tree is not well formed
 */
export function compileDiagram(tree: FaultTree, limits: AnalysisLimits = {}): Diagram {
  return compileTree(tree, { modules: true, countedFrom: COUNTED_FROM, ...limits }, { left: MOST_SPLITS })
}

function compileTree(tree: FaultTree, limits: AnalysisLimits, splits: { left: number }): Diagram {
  const structure = structureOf(tree)
  const diagram =
    compileStructure(tree, structure, limits, splits, quickDiagram) ??
    (limits.searchesOrder === false
      ? null
      : compileStructure(tree, rewritten(tree, structure), limits, splits, searchedDiagram))
  if (diagram === null) throw tooManyNodes(limits.maxNodes ?? DEFAULT_MAX_NODES)
  return diagram
}

/** Null if `diagramOf` finds no diagram for some section. */
function compileStructure(
  tree: FaultTree,
  structure: SimplifiedTree,
  limits: AnalysisLimits,
  splits: { left: number },
  diagramOf: typeof searchedDiagram,
): Diagram | null {
  const { top, events, coherent } = structure
  if (typeof top === 'boolean' || Math.abs(top) <= events) return { tree, modules: [], top, nodes: 0, coherent }
  const sections = sectionsOf(structure, limits.modules ? findModules(structure) : wholeOnly(structure))
  const sized = sections.map(section => sizedSection(structure, section, limits))
  const pivot = pivotAmong(structure, sized, SPLIT_FROM * (limits.countedFrom ?? COUNTED_FROM))
  if (pivot !== null && splits.left-- > 0) {
    const [ifTrue, ifFalse] = [true, false].map(happened =>
      compileTree(withKnown(tree, pivot, happened), limits, splits),
    )
    return {
      tree,
      modules: [],
      split: { event: pivot, ifTrue, ifFalse },
      top,
      nodes: ifTrue.nodes + ifFalse.nodes,
      coherent,
    }
  }
  const numberOf = new Map(sections.map((section, i) => [section.module, i]))
  let left = limits.maxNodes ?? DEFAULT_MAX_NODES
  const modules: CompiledModule[] = []
  for (const { section, largest, counted } of sized) {
    if (counted !== null) {
      modules.push({ variables: variablesOf(structure, section.leaves, numberOf), counted })
    } else {
      const built = diagramOf(structure, section, largest?.leastNodes ?? 0, left, limits.maxSiftedNodes)
      if (built === null) return null
      const { leaves, manager, root } = built
      modules.push({ variables: variablesOf(structure, leaves, numberOf), manager, root, linear: manager.linear(root) })
    }
    left -= nodesOf(modules[modules.length - 1])
  }
  const node = events + modules.length
  const nodes = modules.reduce((total, module) => total + nodesOf(module), 0)
  return { tree, modules, top: top > 0 ? node : -node, nodes, coherent }
}

const nodesOf = (module: CompiledModule): number => ('counted' in module ? 1 : module.linear.variable.length)

/** A section with its estimated size. */
interface SizedSection {
  readonly section: TreeSection
  readonly largest: LargeGate | null
  readonly counted: CountedGate | null
}

export function sizedSection(
  structure: SimplifiedTree,
  section: TreeSection,
  { countedFrom = COUNTED_FROM }: AnalysisLimits,
): SizedSection {
  const largest = largestGate(structure, section)
  const isLarge = largest !== null && largest.leastNodes > countedFrom
  return { section, largest, counted: isLarge ? countedGate(structure, section) : null }
}

/** The event to split by, for the first large gate that cannot be counted yet. */
function pivotAmong(structure: SimplifiedTree, sections: readonly SizedSection[], from: number): number | null {
  for (const { section, largest, counted } of sections) {
    if (counted !== null || largest === null || largest.leastNodes <= from) continue
    const pivot = pivotOf(structure, section, largest)
    if (pivot !== null) return pivot
  }
  return null
}

function wholeOnly({ events, gates, top }: SimplifiedTree): Uint8Array {
  const isModule = new Uint8Array(events + gates.length)
  isModule[Math.abs(Number(top)) - 1] = 1
  return isModule
}

function variablesOf(
  { events }: SimplifiedTree,
  leaves: readonly number[],
  numberOf: ReadonlyMap<number, number>,
): readonly number[] {
  return leaves.map(leaf => (leaf < events ? leaf : ~numberOf.get(leaf)!))
}

import { AnalysisLimitError, tooManyNodes } from '../bdd/index.js'
import {
  ANY_CHANCE,
  type ChanceRange,
  closeness,
  diagramRange,
  intersection,
  type ProbabilityPair,
} from './chance-range.js'
import { DEFAULT_MAX_NODES, sizedSection } from './compile.js'
import { countedChance } from './counted-chances.js'
import type { CountedGate } from './counted-gate.js'
import type { FaultTree } from './fault-tree.js'
import { findModules } from './modules.js'
import { quickDiagram } from './order-search.js'
import { rewritten } from './rewrite.js'
import { sectionsOf, type TreeSection } from './section.js'
import { type SimplifiedTree, structureOf } from './structure.js'
import { truncatedSection } from './truncated-section.js'
import { byAnnealing, byReassignedWeight, smallPartsFirst } from './variable-order.js'

/** Higher limits give closer bounds. They apply to each module. */
export interface BoundLimits {
  /** Maximum number of diagram nodes at any time; 16 million by default. */
  readonly maxNodes?: number
  /** Maximum number of visits of pairs of nodes; 30 million by default. */
  readonly maxSteps?: number
}

/** The probability of the top event is between `lower` and `upper`. Both are rounded outwards to six digits. */
export interface ProbabilityBounds {
  readonly lower: number
  readonly upper: number
  /** Number of nodes of the diagrams that gave the bounds. */
  readonly nodes: number
  readonly coherent: boolean
}

const DEFAULT_MAX_STEPS = 30_000_000
/** Share of the steps with which each order is tried. The best order gets the rest. */
const PROBE_SHARE = 0.08
const FIRST_CUTOFF = 1e-3
/** The cutoff falls by this factor in a round. The factor grows while the effort does not. */
const CUTOFF_FACTOR = 5
const DIGITS = 6
const CLOSE_ENOUGH = 1 - 1e-6
/** Covers the rounding errors of sums of positive products, a few units in the last place for each level. */
const MARGIN = 1e-9

/**
 * Bounds of the probability of a tree that is too large for `compileDiagram`. They are the probabilities of a function
 * that implies the top event, and of one that it implies. So they also hold for trees that are not coherent.
 *
 * @throws {AnalysisLimitError} if a gate "at least k" alone needs more nodes than allowed
 * @throws {RangeError} if the tree is not well formed
 */
export function probabilityBounds(tree: FaultTree, limits: BoundLimits = {}): ProbabilityBounds {
  const { maxNodes = DEFAULT_MAX_NODES, maxSteps = DEFAULT_MAX_STEPS } = limits
  const structure = rewritten(tree, structureOf(tree))
  const { top, coherent } = structure
  if (typeof top === 'boolean') return { lower: Number(top), upper: Number(top), nodes: 0, coherent }
  const ranges = tree.events.map(({ probability }): ChanceRange => {
    const chance = { yes: probability, no: 1 - probability }
    return { lower: chance, upper: chance }
  })
  let nodes = 0
  for (const section of sectionsOf(structure, findModules(structure))) {
    const found = sectionRange({ structure, section, ranges, maxNodes }, maxSteps)
    ranges[section.module] = found.range
    nodes += found.nodes
  }
  const { lower, upper } = ranges[Math.abs(top) - 1]
  const [least, most] = top > 0 ? [lower.yes, upper.yes] : [upper.no, lower.no]
  return { lower: rounded(least, -1), upper: Math.min(1, rounded(most, 1)), nodes, coherent }
}

interface Task {
  readonly structure: SimplifiedTree
  readonly section: TreeSection
  /** By node, for events and finished modules. */
  readonly ranges: readonly ChanceRange[]
  readonly maxNodes: number
}

interface Bounded {
  readonly range: ChanceRange
  readonly nodes: number
}

/** Bounds from one order of leaves, and the cutoff of the next round. */
interface Refinement extends Bounded {
  readonly leaves: readonly number[]
  readonly cutoff: number
}

function sectionRange(task: Task, maxSteps: number): Bounded {
  const { structure, section, ranges, maxNodes } = task
  const { counted, largest } = sizedSection(structure, section, {})
  if (counted !== null) {
    return {
      range: countedRange(
        counted,
        section.leaves.map(leaf => ranges[leaf]),
      ),
      nodes: 1,
    }
  }
  if (largest !== null && largest.leastNodes > maxNodes) throw tooManyNodes(maxNodes)
  const exact = quickDiagram(structure, section, 0, maxNodes)
  if (exact !== null) {
    const linear = exact.manager.linear(exact.root)
    return {
      range: diagramRange(
        linear,
        exact.leaves.map(leaf => ranges[leaf]),
      ),
      nodes: linear.variable.length,
    }
  }
  const probes = [byReassignedWeight, byAnnealing(3000), smallPartsFirst]
    .map(ordering => ({ leaves: ordering(structure, section), cutoff: FIRST_CUTOFF, range: ANY_CHANCE, nodes: 0 }))
    .map(start => refined(task, start, PROBE_SHARE * maxSteps))
    .sort((a, b) => closeness(b.range) - closeness(a.range) || a.cutoff - b.cutoff)
  const range = probes.map(probe => probe.range).reduce(intersection)
  return refined(task, { ...probes[0], range }, (1 - probes.length * PROBE_SHARE) * maxSteps)
}

/** A counted gate is monotone in its leaves. */
function countedRange(gate: CountedGate, leaves: readonly ChanceRange[]): ChanceRange {
  const at = (side: keyof ChanceRange): ProbabilityPair =>
    countedChance(gate, {
      yes: Float64Array.from(leaves, leaf => leaf[side].yes),
      no: Float64Array.from(leaves, leaf => leaf[side].no),
    })
  return { lower: at('lower'), upper: at('upper') }
}

/** Lowers the cutoff round by round, until the bounds meet or a limit is reached. */
function refined({ structure, section, ranges, maxNodes }: Task, start: Refinement, maxSteps: number): Refinement {
  const { leaves } = start
  const variables = leaves.map(leaf => ranges[leaf])
  const probabilities = Float64Array.from(variables, ({ lower, upper }) => (lower.yes + upper.yes) / 2)
  let { range, nodes, cutoff } = start
  let left = maxSteps
  let before = 0
  let factor = CUTOFF_FACTOR
  try {
    while (cutoff > 0 && left > before && closeness(range) < CLOSE_ENOUGH) {
      const { linear, steps } = truncatedSection(structure, section, {
        leaves,
        probabilities,
        cutoff,
        maxNodes,
        maxSteps: left,
      })
      range = intersection(range, diagramRange(linear, variables))
      nodes = linear.variable.length
      factor = steps < 1.2 * before ? CUTOFF_FACTOR * factor : CUTOFF_FACTOR
      cutoff = linear.roots[0] === linear.roots[1] ? 0 : cutoff / factor
      left -= steps
      before = steps
    }
  } catch (error) {
    if (!(error instanceof AnalysisLimitError)) throw error
  }
  return { leaves, range, nodes, cutoff }
}

/** Rounds down for a direction of -1, and up for 1. */
function rounded(value: number, direction: -1 | 1): number {
  const [mantissa, exponent] = (value * (1 + direction * MARGIN)).toExponential().split('e')
  const digits = direction * Math.ceil(direction * Number(`${mantissa}e${DIGITS - 1}`))
  return Number(`${digits}e${Number(exponent) - DIGITS + 1}`)
}

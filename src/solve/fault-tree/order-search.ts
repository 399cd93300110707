import { tooManyNodes } from '../bdd/index.js'
import type { TreeSection } from './section.js'
import { type SectionDiagram, sectionDiagram, type Unfinished } from './section-diagram.js'
import type { SimplifiedTree } from './structure.js'
import {
  byAnnealing,
  byReassignedWeight,
  largePartsFirst,
  ORDERINGS,
  type Ordering,
  smallPartsFirst,
} from './variable-order.js'

/** Limits of nodes for attempts. */
const SMALL = 20_000
const PROBE = 150_000
const MEDIUM = 500_000
const VOTING = 1_500_000
const LARGE = 2_000_000

/** A gate "at least k" of this many nodes explains a large diagram, and rewriting does not change such a gate. */
const VOTING_FROM = 50
/** Sections with fewer leaves are often small in any order. */
const FEW_LEAVES = 64

/**
 * The diagram of a section if it takes little effort, or null.
 *
 * @param least the number of nodes that the section needs in any order
 * @throws {AnalysisLimitError} if that is more than `maxNodes`
 */
export function quickDiagram(
  structure: SimplifiedTree,
  section: TreeSection,
  least: number,
  maxNodes: number,
): SectionDiagram | null {
  if (least > maxNodes) throw tooManyNodes(maxNodes)
  const voting = least >= VOTING_FROM
  for (const budget of voting ? [SMALL, VOTING].filter(most => most >= least) : [SMALL]) {
    for (const ordering of voting ? ORDERINGS : [smallPartsFirst]) {
      const built = sectionDiagram(structure, section, ordering(structure, section), Math.min(budget, maxNodes))
      if ('root' in built) return built
    }
  }
  return null
}

const PROBED: readonly Ordering[] = [byReassignedWeight, largePartsFirst, byAnnealing(3000), ...ORDERINGS]

/**
 * The diagram of a section, or null if no order fits the limit. No ordering is best for all trees, and sizes differ by
 * factors of ten and more. So all are tried with rising limits, first those that finished the most gates before.
 */
export function searchedDiagram(
  structure: SimplifiedTree,
  section: TreeSection,
  least: number,
  maxNodes: number,
  maxSifted: number = maxNodes,
): SectionDiagram | null {
  if (least > maxNodes) throw tooManyNodes(maxNodes)
  let failed: Unfinished[] = []
  const firstOf = (orderings: readonly Ordering[], budget: number): SectionDiagram | null => {
    failed = []
    for (const ordering of orderings) {
      const built = sectionDiagram(structure, section, ordering(structure, section), Math.min(budget, maxNodes))
      if ('root' in built) return built
      failed.push(built)
    }
    failed.sort((a, b) => b.gatesDone - a.gatesDone)
    return null
  }
  const leading = (count: number): Ordering[] =>
    failed.slice(0, count).map(({ leaves }) => () => [...leaves])
  const found =
    (section.leaves.length < FEW_LEAVES || section.gates.length === 1 ? firstOf([smallPartsFirst], SMALL) : null) ??
    firstOf([byAnnealing(400)], MEDIUM) ??
    firstOf(PROBED, PROBE) ??
    firstOf(leading(PROBED.length / 2), LARGE) ??
    firstOf(leading(1), maxNodes)
  if (found !== null) return found
  // Sifting finds the smallest diagrams, but takes the most time for a node.
  const sifted = sectionDiagram(structure, section, failed[0].leaves, Math.min(maxSifted, maxNodes), {
    maxVariables: 30,
  })
  return 'root' in sifted ? sifted : null
}

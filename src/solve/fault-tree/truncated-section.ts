import { BddManager, FALSE, type LinearDiagram, TRUE, Truncation } from '../bdd/index.js'
import type { Gate } from './fault-tree.js'
import { gateInfluence } from './gate-influence.js'
import { lastUses, type TreeSection } from './section.js'
import type { SimplifiedTree } from './structure.js'

/** Two functions: the first implies a gate, and the gate implies the second. */
type Between = readonly [lower: number, upper: number]

export interface Truncating {
  /** The leaves from the root down, and their probabilities. */
  readonly leaves: readonly number[]
  readonly probabilities: Float64Array
  /** Branches that change the probability of the last gate by less are left out. Gates of less influence lose more. */
  readonly cutoff: number
  readonly maxNodes: number
  readonly maxSteps: number
}

/**
 * A diagram with two roots, a lower and an upper bound of a section, and the steps that it took.
 *
 * @throws {AnalysisLimitError} if there are too many steps or nodes
 */
export function truncatedSection(
  structure: SimplifiedTree,
  section: TreeSection,
  { leaves, probabilities, cutoff, maxNodes, maxSteps }: Truncating,
): { readonly linear: LinearDiagram; readonly steps: number } {
  const manager = new BddManager({ variables: leaves.length, maxNodes })
  const truncation = new Truncation(manager.store, probabilities, maxSteps)
  const influence = gateInfluence(structure, section, leaves, probabilities)
  const boundsOf = new Map<number, Between>()
  leaves.forEach((leaf, variable) => {
    const edge = manager.protect(truncation.var(variable))
    boundsOf.set(leaf, [edge, edge])
  })
  const level = ([, upper]: Between): number => manager.store.variableOf(upper)
  const finished = lastUses(structure, section)
  section.gates.forEach((node, i) => {
    const gate = structure.gates[node - structure.events]!
    const args = gate.args.map(arg => (arg > 0 ? boundsOf.get(arg - 1)! : not(boundsOf.get(-arg - 1)!)))
    args.sort((a, b) => level(b) - level(a))
    // The square root keeps a margin, because shared events make many gates matter more than estimated.
    truncation.cutoff = cutoff / Math.sqrt(influence.get(node)!)
    const [lower, upper] = gateBounds(truncation, gate, args)
    boundsOf.set(node, [manager.protect(lower), manager.protect(upper)])
    for (const child of finished[i]) for (const edge of boundsOf.get(child)!) manager.release(edge)
    manager.tidy()
  })
  return { linear: manager.linear(...boundsOf.get(section.module)!), steps: truncation.steps }
}

const not = ([lower, upper]: Between): Between => [upper ^ 1, lower ^ 1]

function gateBounds(truncation: Truncation, { op, k }: Gate, args: readonly Between[]): Between {
  const and = (f: Between, g: Between): Between => [
    truncation.and(f[0], g[0], 'lower'),
    truncation.and(f[1], g[1], 'upper'),
  ]
  const or = (f: Between, g: Between): Between => not(and(not(f), not(g)))
  switch (op) {
    case 'true':
    case 'and':
      return args.reduce(and, [TRUE, TRUE])
    case 'or':
      return args.reduce(or, [FALSE, FALSE])
    case 'xor':
      return args.reduce((f, g) => or(and(f, not(g)), and(not(f), g)), [FALSE, FALSE])
    case 'atleast': {
      // `reached[j]` is "at least j of the arguments so far". It is needed only if the rest can bring j to k.
      const reached = new Array<Between>(k + 1).fill([FALSE, FALSE])
      reached[0] = [TRUE, TRUE]
      args.forEach((arg, i) => {
        for (let j = k; j >= 1 && j > k - (args.length - i); j--) reached[j] = or(reached[j], and(arg, reached[j - 1]))
      })
      return reached[k]
    }
  }
}

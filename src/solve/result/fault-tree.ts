import { nearly } from '../../base/numerics/index.js'
import { SeedTree } from '../../base/random/index.js'
import type {
  EventImportance,
  FaultTreeResult,
  RankedSet,
  SolvedCutSets,
  SolvedTop,
  SolvedUncertainty,
} from '../../results/index.js'
import { version } from '../../results/index.js'
import { AnalysisLimitError } from '../bdd/index.js'
import {
  type CutSet,
  type CutSets,
  compileDiagram,
  type Diagram,
  type FaultTree,
  importance,
  minCutUpperBound,
  minimalCutSets,
  mostProbable,
  primeImplicants,
  probabilityBounds,
  rareEvent,
  topProbability,
  uncertainty,
} from '../fault-tree/index.js'
import type { CutSetsAsked } from '../model/index.js'
import { type CutOut, type OpenPsaModel, sampler, treeOf } from '../open-psa/index.js'

export interface FaultTreeOptions {
  readonly files: readonly string[]
  /** Id of the gate to solve; by default every gate without a parent. */
  readonly top?: string
  /** Null for no cut sets. */
  readonly cutSets: CutSetsAsked | null
  /** Whether to compute prime implicants instead of minimal cut sets, for a tree that is not coherent. */
  readonly primeImplicants: boolean
  /** Number of draws of uncertain probabilities; null for none. */
  readonly trials: number | null
  readonly seed: string
  /** Maximum number of diagram nodes for the probability; 16 million by default. */
  readonly maxNodes?: number
  readonly reproduce: string
}

/**
 * Solves fault trees. The probability of each top event is computed by diagrams, and cut sets only on request. A tree
 * that is too large for an exact diagram gets bounds.
 *
 * @throws {AnalysisLimitError} if a diagram grows too large for cut sets, for trials or even for bounds
 * @throws {RangeError} if there is no such gate
 */
export function solveFaultTrees(model: OpenPsaModel, options: FaultTreeOptions): FaultTreeResult {
  const tops = topsOf(model, options.top).map(({ tree, gate }) => solvedTop(model, tree, gate, options))
  return { format: 'nines.fault-tree/1', version, files: options.files, tops, reproduce: options.reproduce }
}

function topsOf({ faultTrees }: OpenPsaModel, top: string | undefined): { tree: string; gate: string }[] {
  if (top !== undefined) return [{ tree: '', gate: top }]
  return faultTrees.flatMap(({ name, tops }) => tops.map(gate => ({ tree: name, gate })))
}

/** Beyond this many nodes, bounds are found sooner than a better order of variables. */
const MOST_SIFTED = 2_000_000

function solvedTop(model: OpenPsaModel, name: string, gate: string, options: FaultTreeOptions): SolvedTop {
  const cut = treeOf(model, gate)
  const { tree } = cut
  const boundsSuffice = options.cutSets === null && options.trials === null
  let diagram: Diagram
  try {
    diagram = compileDiagram(tree, {
      maxNodes: options.maxNodes,
      maxSiftedNodes: boundsSuffice ? MOST_SIFTED : undefined,
    })
  } catch (error) {
    if (!(error instanceof AnalysisLimitError) || !boundsSuffice) throw error
    return boundedTop(tree, name, gate, options)
  }
  return {
    tree: name,
    gate,
    probability: inRange(topProbability(diagram)),
    coherent: diagram.coherent,
    events: tree.events.length,
    gates: tree.gates.length,
    diagramNodes: diagram.nodes,
    cutSets: options.cutSets === null ? null : solvedCutSets(diagram, options.cutSets, options.primeImplicants),
    importance: importances(diagram),
    uncertainty: options.trials === null ? null : solvedUncertainty(model, cut, diagram, options),
  }
}

function boundedTop(tree: FaultTree, name: string, gate: string, { maxNodes }: FaultTreeOptions): SolvedTop {
  const { lower, upper, coherent, nodes } = probabilityBounds(tree, { maxNodes })
  return {
    tree: name,
    gate,
    probability: upper,
    bounds: { lower, upper },
    coherent,
    events: tree.events.length,
    gates: tree.gates.length,
    diagramNodes: nodes,
    cutSets: null,
    importance: [],
    uncertainty: null,
  }
}

/** Sums of products may exceed 1 by a unit in the last place. */
const inRange = (probability: number): number => Math.min(1, probability)

function importances(diagram: Diagram): EventImportance[] {
  const { events } = diagram.tree
  return importance(diagram)
    .map((of, i) => ({
      id: events[i].id,
      label: events[i].label,
      probability: events[i].probability,
      birnbaum: of.birnbaum,
      criticality: of.criticality,
      diagnostic: inRange(of.diagnostic),
      raw: Number.isFinite(of.riskAchievement) ? of.riskAchievement : null,
      rrw: Number.isFinite(of.riskReduction) ? of.riskReduction : null,
    }))
    .sort((a, b) => nearly(b.criticality) - nearly(a.criticality) || (a.id < b.id ? -1 : 1))
}

function solvedCutSets(diagram: Diagram, { most, maxOrder }: CutSetsAsked, implicants: boolean): SolvedCutSets {
  const { tree } = diagram
  const limits = { maxOrder: maxOrder ?? undefined }
  const signed = implicants && !diagram.coherent
  const sets = signed ? primeImplicants(diagram, limits) : minimalCutSets(diagram, limits)
  const probabilities = tree.events.map(event => event.probability)
  const byOrder = sets.countByOrder.flatMap((count, order) => (count > 0n ? [{ order, count: String(count) }] : []))
  return {
    kind: signed ? 'prime implicants' : 'minimal cut sets',
    maxOrder,
    count: String(sets.count),
    byOrder,
    rareEvent: rareEvent(sets, probabilities),
    upperBound: signed ? null : upperBound(sets, probabilities),
    sets: [...ranked(sets, probabilities, most)].map(set => named(tree, set)),
  }
}

function upperBound(sets: CutSets, probabilities: readonly number[]): number | null {
  try {
    return inRange(minCutUpperBound(sets, probabilities))
  } catch (error) {
    if (error instanceof AnalysisLimitError) return null
    throw error
  }
}

function* ranked(sets: CutSets, probabilities: readonly number[], most: number): Generator<CutSet> {
  let count = 0
  if (most === 0) return
  for (const set of mostProbable(sets, probabilities)) {
    yield set
    if (++count >= most) return
  }
}

function named({ events }: CutOut['tree'], { literals, probability }: CutSet): RankedSet {
  const words = literals.map(literal => (literal > 0 ? events[literal - 1].id : `not ${events[-literal - 1].id}`))
  return { events: words, probability: inRange(probability) }
}

function solvedUncertainty(
  model: OpenPsaModel,
  cut: CutOut,
  diagram: Diagram,
  { trials, seed }: FaultTreeOptions,
): SolvedUncertainty | null {
  const draws = sampler(model, cut, new SeedTree(seed))
  if (trials === null || !draws.uncertain) return null
  const found = uncertainty(diagram, into => draws.draw(into), trials)
  const quantiles = found.quantiles.map(({ level, value }) => ({ level, value: inRange(value) }))
  return { ...found, seed, mean: inRange(found.mean), quantiles }
}

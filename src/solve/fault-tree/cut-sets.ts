import {
  countSetsByOrder,
  EMPTY,
  LikelySets,
  type LinearFamily,
  minimalSolutions,
  primeImplicants as primeImplicantsOf,
  type SolutionOptions,
  sumOfSets,
  UNIT,
  ZbddManager,
} from '../bdd/index.js'
import { type CompiledModule, compileDiagram, type Diagram, type DiagramModule } from './compile.js'
import { countedSolutions, leavesInOrder, sharesLeaves } from './counted-sets.js'

/** A cut set or implicant as literals over events, ascending by event, and the product of their probabilities. */
export interface CutSet {
  readonly literals: readonly number[]
  readonly probability: number
}

/** A family of sets of events, stored as a diagram. It is counted exactly, and listed only on request. */
export interface CutSets {
  /** Its literals are over the events of the tree. */
  readonly family: LinearFamily
  readonly count: bigint
  /** [i] is the number of sets with i elements. */
  readonly countByOrder: readonly bigint[]
}

/**
 * The minimal cut sets: the minimal sets of events that cause the top event if no other event happens. In a tree that
 * is not coherent, these leave out the events that must *not* happen; see `primeImplicants`.
 *
 * @throws {AnalysisLimitError} if the diagram of sets, or of the tree without its modules, needs more nodes than
 * allowed
 */
export function minimalCutSets(diagram: Diagram, options: SolutionOptions = {}): CutSets {
  // The minimal solutions of modules can be combined only if every module without failures is false.
  const whole = diagram.coherent ? withSets(diagram, options) : asSingleDiagram(diagram, options)
  return counted(simple(whole) ?? alone(whole) ?? expand(whole, options))
}

/**
 * The prime implicants: the minimal sets of events that happen, and events that do not happen, which cause the top
 * event whatever the others do. For a coherent tree they are its minimal cut sets.
 *
 * @throws {AnalysisLimitError} like `minimalCutSets`
 */
export function primeImplicants(diagram: Diagram, options: SolutionOptions = {}): CutSets {
  if (diagram.coherent) return minimalCutSets(diagram, options)
  const whole = asSingleDiagram(diagram, options)
  const module = whole.modules.at(-1) as DiagramModule | undefined
  if (module === undefined) return counted(literalAlone(whole) ?? simple(whole)!)
  const root = Number(whole.top) > 0 ? module.root : module.root ^ 1
  return counted(overEvents(primeImplicantsOf(module.manager, root, options), module))
}

/** With more nodes, the conversion to sets takes too long. */
const MOST_NODES = 2_000_000

/** Compiles the tree as a single diagram. */
const asSingleDiagram = ({ tree }: Diagram, { maxNodes }: SolutionOptions): Diagram =>
  compileDiagram(tree, { maxNodes, modules: false, countedFrom: Infinity })

/**
 * Compiles a diagram whose parts all have minimal solutions. Splits, and counted gates with shared leaves, have none.
 */
function withSets(diagram: Diagram, { maxNodes = MOST_NODES }: SolutionOptions): Diagram {
  const none = diagram.modules.some(module => 'counted' in module && sharesLeaves(module.counted))
  return none || diagram.split !== undefined
    ? compileDiagram(diagram.tree, { maxNodes, countedFrom: Infinity })
    : diagram
}

function counted(family: LinearFamily): CutSets {
  const countByOrder = countSetsByOrder(family)
  return { family, count: countByOrder.reduce((sum, count) => sum + count, 0n), countByOrder }
}

/** The sets of a single counted gate, which need no other diagram. */
function alone({ modules }: Diagram): LinearFamily | null {
  const [module] = modules
  if (modules.length > 1 || !('counted' in module)) return null
  return overEvents(countedSolutions(module.counted), module)
}

/** Tops that are constant or a single literal have no diagram. */
function simple({ top, modules, tree }: Diagram): LinearFamily | null {
  if (modules.length > 0) return null
  const zbdd = new ZbddManager({ elements: Math.max(1, tree.events.length) })
  if (typeof top === 'boolean') return zbdd.linear(top ? UNIT : EMPTY)
  // A negated event is true without any failure, so its only cut set is the empty set.
  return zbdd.linear(top > 0 ? zbdd.single(top - 1) : UNIT)
}

/** A top that is a negated event. */
function literalAlone({ top }: Diagram): LinearFamily | null {
  if (typeof top === 'boolean' || top > 0) return null
  const zbdd = new ZbddManager({ elements: 1 })
  return zbdd.linear(zbdd.single(0), Int32Array.of(top))
}

/** Converts a family over the variables of a module to one over events. */
function overEvents(family: LinearFamily, { variables }: CompiledModule): LinearFamily {
  const moved = (literal: number) => (literal > 0 ? variables[literal - 1] + 1 : -(variables[-literal - 1] + 1))
  return { ...family, literals: family.literals.map(moved) }
}

/** Solves each module, and replaces it by its sets in the enclosing modules. */
function expand(diagram: Diagram, options: SolutionOptions): LinearFamily {
  const { modules, top } = diagram
  const last = modules.length - 1
  const order = leafOrder(modules)
  const elementOf = new Map(order.map((event, element) => [event, element]))
  const zbdd = new ZbddManager({ elements: order.length, maxNodes: options.maxNodes })
  const families: number[] = []
  modules.forEach((module, i) => {
    const { variables } = module
    const solutions = solutionsOf(module, i === last && Number(top) < 0, options)
    families.push(zbdd.protect(place(zbdd, solutions, variables, elementOf, families, options.maxOrder)))
    for (const variable of variables) if (variable < 0) zbdd.release(families[~variable])
    zbdd.gc()
  })
  return zbdd.linear(
    families[last],
    Int32Array.from(order, event => event + 1),
  )
}

function solutionsOf(module: CompiledModule, negated: boolean, options: SolutionOptions): LinearFamily {
  if ('counted' in module) return countedSolutions(module.counted)
  return minimalSolutions(module.manager, negated ? module.root ^ 1 : module.root, options)
}

/** All events from the root down. Those of a module are together, at its place in the enclosing module. */
function leafOrder(modules: readonly CompiledModule[]): number[] {
  const orders: number[][] = []
  for (const module of modules) {
    const { variables } = module
    const order = 'counted' in module ? leavesInOrder(module.counted) : module.manager.order
    orders.push(order.flatMap(v => (variables[v] >= 0 ? [variables[v]] : orders[~variables[v]])))
  }
  return orders[orders.length - 1]
}

function place(
  zbdd: ZbddManager,
  { element, high, low, root, literals }: LinearFamily,
  variables: readonly number[],
  elementOf: ReadonlyMap<number, number>,
  families: readonly number[],
  maxOrder: number | undefined,
): number {
  const of = new Int32Array(element.length)
  of[1] = UNIT
  for (let node = 2; node < of.length; node++) {
    const leaf = variables[literals[element[node]] - 1]
    if (leaf >= 0) {
      of[node] = zbdd.store.family(elementOf.get(leaf)!, of[high[node]], of[low[node]])
      continue
    }
    const having = zbdd.product(families[~leaf], of[high[node]])
    of[node] = zbdd.union(maxOrder === undefined ? having : zbdd.truncate(having, maxOrder), of[low[node]])
  }
  return maxOrder === undefined ? of[root] : zbdd.truncate(of[root], maxOrder)
}

/** The sets in descending order of probability, as long as the caller iterates. */
export function* mostProbable({ family }: CutSets, probabilities: ArrayLike<number>): Generator<CutSet, void, void> {
  const sets = new LikelySets(family, probabilities)
  for (let set = sets.next(); set !== undefined; set = sets.next()) {
    yield { literals: [...set.literals].sort((a, b) => Math.abs(a) - Math.abs(b)), probability: set.probability }
  }
}

/** The rare-event approximation: the sum over all sets. It is an upper bound, and may exceed 1. */
export function rareEvent({ family }: CutSets, probabilities: ArrayLike<number>): number {
  return sumOfSets(family, probabilities)
}

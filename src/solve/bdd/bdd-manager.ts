import { and, atLeast, isMonotone, ite, xor } from './apply.js'
import { type BddOptions, BddStore } from './bdd-store.js'
import { FALSE, isConstant, TRUE } from './edge.js'
import { collectGarbage } from './garbage.js'
import { type LinearDiagram, linearDiagram, nodesBelow } from './linear-diagram.js'
import { edgeProbabilities, variableChances } from './probability.js'
import { restrict } from './restrict.js'
import { type SiftOptions, sift } from './sifting.js'

/** With fewer nodes, tidying is not worth the time. */
const FEW_NODES = 1 << 15
/** A collection also empties the cache. So it waits for this many nodes, unless the limit is near. */
const CHEAP_NODES = 1 << 19

/**
 * Boolean functions as reduced ordered binary decision diagrams with complement edges (Bryant 1986; Brace, Rudell and
 * Bryant 1990). A function is a number, its edge, and equal functions are equal numbers. TRUE is 0, FALSE is 1, and the
 * negation of an edge is `edge ^ 1`.
 *
 * Edges stay valid until `gc`, `reorder` or `tidy`, and protected edges stay valid after these too. Every operation may
 * throw AnalysisLimitError ('nodes'); all edges are still valid after that.
 */
export class BddManager {
  /** The store on which the algorithms of this folder work. */
  readonly store: BddStore
  #nodesCollected = 0
  #nodesSifted = 0

  constructor(options: BddOptions) {
    this.store = new BddStore(options)
  }

  get variables(): number {
    return this.store.variables
  }

  /** Number of nodes in the table, including the constant and uncollected garbage. */
  get nodes(): number {
    return this.store.table.count
  }

  /** The variables from the root down. */
  get order(): number[] {
    return [...this.store.variableAt]
  }

  constant(value: boolean): number {
    return value ? TRUE : FALSE
  }

  /** The function that is variable `variable`, counted from 0. */
  var(variable: number): number {
    if (!(variable >= 0 && variable < this.variables)) throw new RangeError(`there is no variable ${variable}`)
    return this.store.edge(variable, TRUE, FALSE)
  }

  not(f: number): number {
    return f ^ 1
  }

  and(f: number, g: number): number {
    return and(this.store, f, g)
  }

  or(f: number, g: number): number {
    return and(this.store, f ^ 1, g ^ 1) ^ 1
  }

  xor(f: number, g: number): number {
    return xor(this.store, f, g)
  }

  /** If f then g else h. */
  ite(f: number, g: number, h: number): number {
    return ite(this.store, f, g, h)
  }

  /** "At least k of these". An edge that is listed twice counts twice. */
  atLeast(edges: readonly number[], k: number): number {
    return atLeast(this.store, edges, k)
  }

  /** Whether every solution of f is a solution of g. */
  implies(f: number, g: number): boolean {
    return this.and(f, g ^ 1) === FALSE
  }

  /**
   * Whether f never becomes false when a variable becomes true. Such a function is a coherent structure function,
   * except for variables that it does not depend on. The test creates nodes, and visits each node of f once.
   */
  isMonotone(f: number): boolean {
    return isMonotone(this.store, f)
  }

  /** The cofactor: f with a fixed value of the variable. */
  restrict(f: number, variable: number, value: boolean): number {
    return restrict(this.store, f, variable, value)
  }

  /** The value of f for the variables `values`. */
  evaluate(f: number, values: ArrayLike<boolean | number>): boolean {
    while (!isConstant(f)) f = values[this.store.variableOf(f)] ? this.store.highOf(f) : this.store.lowOf(f)
    return f === TRUE
  }

  /** The variables that f depends on, in ascending order. */
  support(f: number): number[] {
    const inside = new Set<number>()
    for (const node of nodesBelow(this.store, [f])) inside.add(this.store.variableOf(node << 1))
    return [...inside].sort((a, b) => a - b)
  }

  /** Number of nodes that these functions have together, including the constant. */
  size(...edges: number[]): number {
    return nodesBelow(this.store, edges).length + 1
  }

  /** Plain arrays for many evaluations; see `edgeProbabilities`. */
  linear(...edges: number[]): LinearDiagram {
    return linearDiagram(this.store, edges)
  }

  /** The probability that f is true if variable i is independently true with probability `probabilities[i]`. */
  probability(f: number, probabilities: ArrayLike<number>): number {
    const diagram = this.linear(f)
    return edgeProbabilities(diagram, variableChances(probabilities))[diagram.roots[0]]
  }

  /** Keeps f valid over collections until it has been released as often as protected. Returns f. */
  protect(f: number): number {
    const { roots } = this.store
    if (!isConstant(f)) roots.set(f >> 1, (roots.get(f >> 1) ?? 0) + 1)
    return f
  }

  release(f: number): void {
    if (isConstant(f)) return
    const { roots } = this.store
    const times = roots.get(f >> 1)
    if (times === undefined) throw new RangeError(`edge ${f} is not protected`)
    if (times === 1) roots.delete(f >> 1)
    else roots.set(f >> 1, times - 1)
  }

  /** Frees the nodes that no protected function needs. Returns their number. */
  gc(): number {
    const freed = collectGarbage(this.store)
    this.#nodesCollected = this.nodes
    return freed
  }

  /** Searches for a better order of variables for the protected functions, by sifting. All other functions are lost. */
  reorder(options?: SiftOptions): void {
    sift(this.store, options)
    this.#nodesCollected = this.nodes
    this.#nodesSifted = this.nodes
  }

  /**
   * Call this between operations while a large function is built. It collects garbage when half of the nodes may be
   * garbage. If asked to, it also reorders the variables when the protected functions have doubled in size since the
   * last time.
   */
  tidy(options: { readonly reorder?: SiftOptions } = {}): void {
    if (this.nodes < Math.max(FEW_NODES, 2 * this.#nodesCollected)) return
    if (!options.reorder && this.nodes < Math.min(CHEAP_NODES, this.store.table.maxNodes / 2)) return
    this.gc()
    if (options.reorder && this.nodes > Math.max(FEW_NODES / 4, 2 * this.#nodesSifted)) this.reorder(options.reorder)
  }
}

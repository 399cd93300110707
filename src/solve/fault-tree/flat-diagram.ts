import { LevelSums, type LinearDiagram } from '../bdd/index.js'
import { withinModule } from './conditionals.js'
import type { Overrides } from './overrides.js'
import { type Chances, computeModule, type LinearModule } from './probability.js'

/** One diagram without modules. Event i is at level i, and nodes are numbered from the last level up. */
export class FlatDiagram {
  readonly #module: LinearModule
  /** The nodes of level i are those from `ends[i + 1]` up to, but without, `ends[i]`. */
  readonly #ends: Int32Array

  constructor(linear: LinearDiagram, ends: Int32Array) {
    this.#module = { linear, variables: linear.order }
    this.#ends = ends
  }

  get nodes(): number {
    return this.#module.linear.variable.length
  }

  probability(probabilities: Float64Array): number {
    return this.#passUp(probabilities).edges[this.#module.linear.roots[0]]
  }

  /** The probabilities if each event is true, and if it is false. */
  conditionals(probabilities: Float64Array): Record<'topIfTrue' | 'topIfFalse', Float64Array> {
    const chances = this.#passUp(probabilities)
    const { rootIfTrue, rootIfFalse } = withinModule(this.#module, 0, chances, chances.edges)
    return { topIfTrue: rootIfTrue, topIfFalse: rootIfFalse }
  }

  /**
   * The probability for each of many overrides. Each costs only the nodes between its first and its last level: a path
   * from the root enters these levels or skips them, and nothing changes above or below. No digit is lost, because
   * nothing is subtracted.
   */
  probabilitiesWith(probabilities: Float64Array, all: readonly Overrides[]): number[] {
    const { variable, high, low, roots } = this.#module.linear
    const ends = this.#ends
    const { edges } = this.#passUp(probabilities)
    const found = all.map(() => edges[roots[0]])
    const startingAt: number[][] = []
    for (const [i, overrides] of all.entries()) {
      if (overrides.length === 0) continue
      const first = overrides.reduce((least, [event]) => Math.min(least, event), Infinity)
      startingAt[first] ??= []
      startingAt[first].push(i)
    }
    // Both contain the edges that leave the levels which the sweep has passed.
    const reach = new Float64Array(edges.length)
    const skipping = new LevelSums(probabilities.length)
    const follow = (edge: number, mass: number): void => {
      reach[edge] += mass
      if (mass > 0) skipping.add(0, variable[edge >> 1], mass * edges[edge])
    }
    const yes = probabilities.slice()
    const changed = edges.slice()
    const probabilityWith = (overrides: Overrides, first: number): number => {
      const last = overrides.reduce((most, [event]) => Math.max(most, event), 0)
      const from = 2 * ends[last + 1]
      const to = 2 * ends[first]
      for (const [event, probability] of overrides) yes[event] = probability
      let sum = skipping.at(last)
      for (let edge = from; edge < to; edge++) {
        const p = yes[variable[edge >> 1]]
        changed[edge] = p * changed[high[edge >> 1] ^ (edge & 1)] + (1 - p) * changed[low[edge >> 1] ^ (edge & 1)]
        sum += reach[edge] * changed[edge]
      }
      for (let edge = from; edge < to; edge++) changed[edge] = edges[edge]
      for (const [event] of overrides) yes[event] = probabilities[event]
      return sum
    }
    follow(roots[0], 1)
    for (let level = 0; level < startingAt.length; level++) {
      for (const i of startingAt[level] ?? []) found[i] = probabilityWith(all[i], level)
      for (let edge = 2 * ends[level + 1]; edge < 2 * ends[level]; edge++) {
        follow(high[edge >> 1] ^ (edge & 1), reach[edge] * yes[level])
        follow(low[edge >> 1] ^ (edge & 1), reach[edge] * (1 - yes[level]))
      }
    }
    return found
  }

  #passUp(yes: Float64Array): Chances & { readonly edges: Float64Array } {
    const no = new Float64Array(yes.length)
    for (let i = 0; i < no.length; i++) no[i] = 1 - yes[i]
    const edges = new Float64Array(2 * this.nodes)
    computeModule(this.#module, 0, yes, no, edges)
    return { yes, no, edges }
  }
}

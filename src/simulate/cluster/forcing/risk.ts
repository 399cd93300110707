/** A rough probability that the top event is down, if some units are out for certain and all others by chance. */

import type { ForcingPlan, SourceClass } from './plan.js'
import { takesNodes } from './top-event.js'

/** So many of each unit are out. */
export type Counts = readonly number[]

interface Inputs {
  readonly fatal: number
  readonly nodes: readonly { readonly unit: number; readonly count: number }[]
  readonly gates: readonly number[]
  readonly errors: readonly number[]
}

const LIKELIEST = 0.5

export class Risk {
  readonly #forcing: ForcingPlan
  readonly #gates: readonly Inputs[]
  /** For each unit, the classes that add to it; of nodes those of one node. */
  readonly #classes: readonly (readonly SourceClass[])[]
  /** For each unit of nodes, the faults with several nodes that strike it. */
  readonly #shared: readonly (readonly number[])[]
  /** The units that several nodes depend on, and how many of them are tried together. */
  readonly #common: readonly number[]
  readonly #depth: number

  constructor(forcing: ForcingPlan) {
    const { units, gates, unitOfNode, classes, classOf, plan, topEvent } = forcing
    const ofKind = (kind: string): number[] => [...units.keys()].filter(u => units[u].kind === kind)
    const places = new Map(gates.map((gate, g) => [gate, g]))
    this.#forcing = forcing
    this.#gates = gates.map(({ fatal, nodes, gates: inputs, errors }) => ({
      fatal,
      nodes: [...new Set(nodes.map(n => unitOfNode[n]))].map(unit => ({ unit, count: units[unit].size })),
      gates: inputs.map(input => places.get(input)!),
      errors: errors.map(s => classes[classOf[s]].unit),
    }))
    this.#classes = units.map((_, u) => classes.filter(({ unit, stock }) => unit === u || stock === u))
    const faults = ofKind('fault')
    this.#shared = units.map(({ node = -1 }) =>
      faults.filter(u => {
        const source = plan.sources[units[u].source!]
        return takesNodes(topEvent, source) && source.nodes.includes(node)
      }),
    )
    this.#common = [...ofKind('stock'), ...faults]
    this.#depth = this.#common.length <= 4 ? 3 : this.#common.length <= 8 ? 2 : 1
  }

  /** The mean number of further faults or orders of a unit that are under way. */
  load(counts: Counts, u: number): number {
    const { kind, size } = this.#forcing.units[u]
    return kind === 'stock' ? this.#orders(u) : (size - counts[u]) * this.#chance(counts, u)
  }

  /** The probability that a stock is empty. Its open orders are a Poisson count. */
  empty(counts: Counts, u: number): number {
    let chance = 1
    for (let more = 1; more <= this.#forcing.units[u].size - counts[u]; more++) chance *= this.#orders(u) / more
    return Math.min(1, chance)
  }

  of(counts: Counts): number {
    return this.#withCommon([...counts], 0, this.#depth)
  }

  #orders(u: number): number {
    return this.#classes[u].reduce((all, { sources, rate, slow }) => all + sources.length * rate * slow.mean, 0)
  }

  /** The probability that one node, or a fault, is out. */
  #chance(counts: Counts, u: number): number {
    const { units } = this.#forcing
    let chance = 0
    for (const { sources, rate, stock, quick, slow } of this.#classes[u])
      chance += sources.length * rate * (stock >= 0 && counts[stock] >= units[stock].size ? slow : quick).mean
    return Math.min(LIKELIEST, chance / units[u].size)
  }

  /** Adds what each common unit contributes by taking its nodes together. */
  #withCommon(counts: number[], first: number, depth: number): number {
    const alone = this.#ofIndependent(counts)
    let risk = alone
    for (let i = first; i < this.#common.length && depth > 0 && alone < 1; i++) {
      const u = this.#common[i]
      const { kind, size } = this.#forcing.units[u]
      const before = counts[u]
      if (before >= size) continue
      const chance = kind === 'stock' ? this.empty(counts, u) : this.#chance(counts, u)
      counts[u] = size
      risk += chance * Math.max(0, this.#withCommon(counts, i + 1, depth - 1) - alone)
      counts[u] = before
    }
    return Math.min(1, risk)
  }

  #ofIndependent(counts: Counts): number {
    const chances = counts.map((count, u) => {
      const { kind } = this.#forcing.units[u]
      return kind === 'fault' && count > 0 ? 1 : kind === 'nodes' || kind === 'fault' ? this.#chance(counts, u) : 0
    })
    const down: number[] = []
    for (const { fatal, nodes, gates, errors } of this.#gates) {
      // The probability of each number of inputs that are down. The last is that of `fatal` or more.
      const spread = [1, ...new Array<number>(Math.max(1, fatal)).fill(0)]
      for (const g of gates) addInputs(spread, 1, down[g])
      for (const { unit, count } of nodes) {
        const chance = this.#shared[unit].reduce((all, u) => all + chances[u], chances[unit])
        addInputs(spread, counts[unit], 1)
        addInputs(spread, count - counts[unit], Math.min(1, chance))
      }
      const own = spread[spread.length - 1]
      down.push(errors.reduce((all, u) => Math.min(1, all + chances[u]), own))
    }
    return down[down.length - 1]
  }
}

function addInputs(spread: number[], count: number, chance: number): void {
  const last = spread.length - 1
  for (let i = 0; i < count; i++) {
    spread[last] += spread[last - 1] * chance
    for (let k = last - 1; k > 0; k--) spread[k] = spread[k] * (1 - chance) + spread[k - 1] * chance
    spread[0] *= 1 - chance
  }
}

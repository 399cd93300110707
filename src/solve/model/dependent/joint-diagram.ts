/** A structure function whose components depend on each other within groups. */
import { sum } from '../../../base/numerics/index.js'
import { AnalysisLimitError } from '../../bdd/index.js'
import type { FaultTree } from '../../fault-tree/index.js'
import type { Component } from '../components/component.js'
import type { DownAndUp } from '../shocks/weighted-states.js'
import type { DownTogether } from './group-data.js'
import { type CountMove, factorsOf, type Layer, type Layers, layersOf } from './layers.js'

/** For each thing that the chain says of a part, the chance that no event happens, and that of each event. */
type Chances = readonly (readonly number[])[]

/** One value for each function and count of a layer. */
type Cells = Float64Array

/** Whether a question has two parts of one group. One part alone is an independent component. */
export function hasJointParts(components: readonly (Component | undefined)[]): boolean {
  const all = components.flatMap(component => component?.dependence ?? [])
  return new Set(all.map(({ part }) => part)).size > new Set(all.map(({ group }) => group)).size
}

/**
 * Probabilities other than those of the chain leave the chain as it is. A lower one hides some of a part's failures,
 * and a higher one adds independent failures.
 */
export class JointDiagram {
  readonly #layers: Layers
  readonly #components: readonly (Component | undefined)[]

  private constructor(layers: Layers, components: readonly (Component | undefined)[]) {
    this.#layers = layers
    this.#components = components
  }

  /**
   * Null if it is too large.
   *
   * @param components that of each event of the tree; undefined for a chance
   */
  static of(tree: FaultTree, components: readonly (Component | undefined)[]): JointDiagram | null {
    try {
      return new JointDiagram(layersOf(tree, components), components)
    } catch (error) {
      if (error instanceof AnalysisLimitError) return null
      throw error
    }
  }

  get cells(): number {
    return this.#layers.cells
  }

  probability(probabilities: Float64Array): number {
    const { layers, ends } = this.#layers
    const values = layers.reduceRight((after, layer) => before(layer, this.#chances(layer, probabilities), after), ends)
    return Math.min(1, values[0])
  }

  /** By event. For a part of a group, `down` and `up` hold at the times at which its chain has it down. */
  eachDownAndUp(probabilities: Float64Array): DownAndUp[] {
    const { layers, ends } = this.#layers
    const chances = layers.map(layer => this.#chances(layer, probabilities))
    const values: Cells[] = [...layers.map(() => ends), ends]
    for (let t = layers.length - 1; t >= 0; t--) values[t] = before(layers[t], chances[t], values[t + 1])
    const reached: Cells[] = [Float64Array.of(1)]
    for (const [t, layer] of layers.entries()) reached.push(after(layer, chances[t], reached[t], values[t + 1].length))
    const passes = new Map<string, readonly Cells[]>()
    /** The values with other weights on the counts of the group that layer `end` closes. */
    const weighted = (name: string, end: number, of: (count: DownTogether) => number): readonly Cells[] => {
      if (!passes.has(name)) {
        const { moves, closes } = layers[end]
        const last = { ...layers[end], moves: [{ to: moves[0].to, factors: factorsOf(closes!, of) }] }
        const own = values.with(end, before(last, chances[end], values[end + 1]))
        for (let t = end - 1; t > 0; t--) own[t] = before(layers[t], chances[t], own[t + 1])
        passes.set(name, own)
      }
      return passes.get(name)!
    }
    const lastLayers = new Map(layers.map(({ closes }, t) => [closes?.counter.group, t]))
    const each: DownAndUp[] = []
    for (const [t, layer] of layers.entries()) {
      const given = (says: number, happens: number, within: readonly Cells[] = values): number =>
        through(layer, layer.moves[says], layer.next[happens], reached[t], within[t + 1])
      for (const [m, event] of layer.events.entries()) {
        if (event < 0) continue
        const dependence = this.#components[event]?.dependence
        if (dependence === undefined || dependence.probability === 0) {
          each[event] = { down: nearOne(given(0, 1)), up: given(0, 0) }
          continue
        }
        const { group, kind } = dependence
        const end = lastLayers.get(group)!
        const perPart = (of: (count: DownTogether) => number): number =>
          sum(group.solved.counts.map(of)) / group.group.sizes[group.group.kinds[kind].of]
        const share = perPart(({ share, down }) => share * down[kind])
        const effect = (of: 'entries' | 'waiting', whole: number): number => {
          const own = weighted(
            `${of} ${end} ${kind}`,
            end,
            count => count[of][kind] && count[of][kind] / count.down[kind],
          )
          return whole && (given(m + 1, m + 1, own) - given(m + 1, 0, own)) / whole
        }
        const without = this.#chances(layer, probabilities, event)
        each[event] = {
          down: share && nearOne(given(m + 1, m + 1) / share),
          up: share && given(m + 1, 0) / share,
          never: sum(
            without.flatMap((row, says) => row.map((chance, happens) => chance && chance * given(says, happens))),
          ),
          get atStart() {
            return effect(
              'entries',
              perPart(({ entries }) => entries[kind]),
            )
          },
          get whileWaiting() {
            return effect('waiting', share)
          },
        }
      }
    }
    return each
  }

  /** An earlier event of a part takes down all that a later one does, so only the first counts. */
  #chances({ events, moves }: Layer, probabilities: Float64Array, without = -1): Chances {
    return moves.map((_, says) => {
      let left = 1
      const own = events.map((event, m) => {
        if (event < 0 || event === without) return 0
        const asked = probabilities[event]
        const usual = this.#components[event]?.dependence?.probability ?? 0
        const chance = says === m + 1 ? ratioOf(asked, usual) : Math.max(0, asked - usual) / (1 - usual) || 0
        const first = left * chance
        left *= 1 - chance
        return first
      })
      return [left, ...own]
    })
  }
}

const ratioOf = (asked: number, usual: number): number => (asked >= usual ? Number(asked > 0) : asked / usual)

const ROUNDING = 1e-12

/** Weights sum to 1 only up to rounding, and a single point of failure is known by exactly 1. */
const nearOne = (probability: number): number => (probability > 1 - ROUNDING ? 1 : probability)

const countsAfter = ({ widthAfter }: Layer, cells: number): number => cells / widthAfter

/** The probability of the top event from each cell of a layer, given that from each cell of the next. */
function before(layer: Layer, chances: Chances, values: Cells): Cells {
  const { width, counts } = layer
  const found = new Float64Array(width * counts)
  const stride = countsAfter(layer, values.length)
  for (const [says, { to, factors }] of layer.moves.entries()) {
    for (const [happens, next] of layer.next.entries()) {
      const chance = chances[says][happens]
      for (let f = 0; f < width && chance > 0; f++) {
        const here = f * counts
        const there = next[f] * stride
        for (let i = 0; i < counts; i++) if (to[i] >= 0) found[here + i] += chance * factors[i] * values[there + to[i]]
      }
    }
  }
  return found
}

/** The weight with which each cell of the next layer is reached. */
function after(layer: Layer, chances: Chances, reached: Cells, cells: number): Cells {
  const { width, counts } = layer
  const found = new Float64Array(cells)
  const stride = countsAfter(layer, cells)
  for (const [says, { to, factors }] of layer.moves.entries()) {
    for (const [happens, next] of layer.next.entries()) {
      const chance = chances[says][happens]
      for (let f = 0; f < width && chance > 0; f++) {
        const here = f * counts
        const there = next[f] * stride
        for (let i = 0; i < counts; i++) if (to[i] >= 0) found[there + to[i]] += chance * factors[i] * reached[here + i]
      }
    }
  }
  return found
}

/** The probability of the top event on the paths that take one way through a layer. */
function through(layer: Layer, { to, factors }: CountMove, next: Int32Array, reached: Cells, values: Cells): number {
  const { width, counts } = layer
  const stride = countsAfter(layer, values.length)
  let found = 0
  for (let f = 0; f < width; f++) {
    const here = f * counts
    const there = next[f] * stride
    for (let i = 0; i < counts; i++) if (to[i] >= 0) found += reached[here + i] * factors[i] * values[there + to[i]]
  }
  return found
}

import type { RankedSet, SolvedCutSets } from '../../results/index.js'
import {
  type AnalysisLimits,
  compileDiagram,
  conditionals,
  type Diagram,
  minimalCutSets,
  mostProbable,
  topProbability,
} from '../fault-tree/index.js'
import { type Component, errorsOf } from './component.js'
import { hasJointParts, JointDiagram } from './dependent/joint-diagram.js'
import { togetherFactor } from './dependent/together.js'
import { isOfShards, ShardedTree } from './shards/sharded-tree.js'
import { mergedRanks, shareOfSet } from './shocks/cut-sets.js'
import { ShockMixture } from './shocks/mixture.js'
import type { DownAndUp, Independent } from './shocks/weighted-states.js'
import type { Structure } from './structure.js'

/** A compiled formula of a structure. It can be evaluated for different probabilities. */
export class CompiledTopEvent {
  readonly #solved: Diagram | ShardedTree
  readonly #place: Int32Array
  /** The components that it depends on, ascending. */
  readonly components: readonly number[]
  /** The probabilities of the events that are not components, and the number of the first. */
  readonly #chances: readonly number[]
  readonly #first: number
  /** The same with partial outages in full, which gives the number and the lengths of outages. */
  readonly onClock: CompiledTopEvent
  /** Null if it depends on no victim of a shock. */
  readonly shocks: ShockMixture | null
  /** Its literal in the structure. */
  readonly top: number
  /** Null if its components are independent, or are taken to be because of shards or its size. */
  readonly #joint: JointDiagram | null
  /** True if components that depend on each other are taken to be independent. */
  readonly ignoresGroups: boolean
  readonly #evaluated: Omit<Independent, 'size'>

  /** @throws {AnalysisLimitError} if its diagram grows too large */
  constructor(
    structure: Structure,
    components: readonly Component[],
    top: number,
    limits: AnalysisLimits = {},
    compile = (other: number): CompiledTopEvent => new CompiledTopEvent(structure, components, other, limits),
  ) {
    const events = components.map(({ id, label, probability }) => ({ id, label, probability }))
    this.#chances = structure.requests.chances
    this.#first = components.length
    events.push(...this.#chances.map((probability, i) => ({ id: `chance ${i}`, label: '', probability })))
    const { tree, eventOf } = structure.builder.tree(top, events)
    this.#solved = tree.gates.some(isOfShards) ? new ShardedTree(tree, limits) : compileDiagram(tree, limits)
    this.#place = Int32Array.from(eventOf)
    this.top = top
    const own = eventOf.map(c => components[c])
    const isJoint = hasJointParts(own)
    this.#joint = isJoint && !this.hasShards ? JointDiagram.of(tree, own) : null
    this.ignoresGroups = isJoint && this.#joint === null
    const plain = this.#independent(eventOf.filter(c => c < components.length).sort((a, b) => a - b))
    const hasVictims = plain.components.some(c => components[c].isVictim)
    this.shocks = hasVictims ? new ShockMixture(structure.scenario, components, plain) : null
    this.#evaluated = this.shocks ?? plain
    this.components = this.#evaluated.components
    const whole = structure.onClock(top)
    this.onClock = whole === top ? this : compile(whole)
  }

  #independent(components: readonly number[]): Independent {
    const [solved, joint] = [this.#solved, this.#joint]
    const at = new Map(Array.from(this.#place, (c, i) => [c, i]))
    const places = components.map(c => at.get(c) as number)
    return {
      components,
      size: this.work,
      probability: probabilities => {
        const own = this.#ofEvents(probabilities)
        if (joint !== null) return joint.probability(own)
        return solved instanceof ShardedTree ? solved.chance(own).value : topProbability(solved, own)
      },
      margins: probabilities =>
        solved instanceof ShardedTree ? solved.margins(this.#ofEvents(probabilities)) : [0, 0],
      eachDownAndUp: probabilities => {
        const own = this.#ofEvents(probabilities)
        const each = joint?.eachDownAndUp(own)
        if (each !== undefined) return places.map(i => each[i])
        const { topIfTrue, topIfFalse } =
          solved instanceof ShardedTree ? solved.conditionals(own) : conditionals(solved, own)
        return places.map(i => ({ down: topIfTrue[i], up: topIfFalse[i] }))
      },
    }
  }

  #ofEvents(probabilities: ArrayLike<number>): Float64Array {
    const own = new Float64Array(this.#place.length)
    for (let i = 0; i < own.length; i++) {
      const c = this.#place[i]
      own[i] = c < this.#first ? probabilities[c] : this.#chances[c - this.#first]
    }
    return own
  }

  /** Number of nodes of the diagrams. */
  get size(): number {
    return this.#solved.nodes
  }

  /** About the number of diagram nodes that take as long as one probability. */
  get work(): number {
    return this.size + (this.#joint?.cells ?? 0)
  }

  get hasShards(): boolean {
    return this.#solved instanceof ShardedTree
  }

  /** Equal for components that may be exchanged, where that saves work. In the order of `components`. */
  get classes(): readonly number[] {
    if (!(this.#solved instanceof ShardedTree) || this.shocks !== null) return this.components
    const { classes } = this.#solved
    const of = new Map(Array.from(this.#place, (c, i) => [c, classes[i]]))
    return this.components.map(c => of.get(c) as number)
  }

  /** The probability if component i is down with probability `probabilities[i]`. */
  probability(probabilities: ArrayLike<number>): number {
    return this.#evaluated.probability(probabilities)
  }

  /** How much lower and higher than `probability` the truth may be. Only shards and shocks are not always exact. */
  margins(probabilities: ArrayLike<number>): readonly [less: number, more: number] {
    return this.#evaluated.margins(probabilities)
  }

  /**
   * The probabilities if each component is down and if it is up, with everything else unchanged. One pass computes them
   * in the order of `components`.
   */
  eachDownAndUp(probabilities: ArrayLike<number>): DownAndUp[] {
    return this.#evaluated.eachDownAndUp(probabilities)
  }

  /** The numbers of minimal cut sets by size, and the most probable ones. */
  cutSets(components: readonly Component[], { most, maxOrder }: CutSetsAsked): CutSetsFound {
    if (this.onClock !== this) return this.onClock.cutSets(components, { most, maxOrder })
    const sets = minimalCutSets(this.#solved instanceof ShardedTree ? this.#solved.forCutSets() : this.#solved, {
      maxOrder: maxOrder ?? undefined,
    })
    const shareOf = (c: number): number => components[c].unavailability * (errorsOf(components[c])?.share ?? 1)
    const likeliest = (weightOf: (c: number) => number): RankedSet[] => {
      const found: RankedSet[] = []
      for (const { literals, probability } of mostProbable(sets, Array.from(this.#place, weightOf))) {
        if (found.length >= most) break
        const set = literals.map(literal => this.#place[literal - 1])
        const events = set.map(c => components[c].label)
        const apart = this.shocks === null ? probability : shareOfSet(components, set, shareOf)
        found.push({ events, probability: apart * togetherFactor(set.map(c => components[c])) })
      }
      return found
    }
    // Victims that are down together are far more probable than the product of their shares.
    const ofVictims = (): RankedSet[] => likeliest(c => (components[c].isVictim ? 0.5 : shareOf(c)))
    const ranked =
      this.shocks === null && this.#joint === null
        ? likeliest(shareOf)
        : mergedRanks([...likeliest(shareOf), ...(this.shocks === null ? [] : ofVictims())], most)
    const byOrder = sets.countByOrder.flatMap((count, order) => (count > 0n ? [{ order, count: String(count) }] : []))
    return { maxOrder, count: String(sets.count), byOrder, sets: ranked }
  }
}

/** The number of most probable sets to list, and the maximum number of components in one; null for no maximum. */
export interface CutSetsAsked {
  readonly most: number
  readonly maxOrder: number | null
}

type CutSetsFound = Pick<SolvedCutSets, 'maxOrder' | 'count' | 'byOrder' | 'sets'>

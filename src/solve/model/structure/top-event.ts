import {
  type AnalysisLimits,
  type BasicEvent,
  compileDiagram,
  conditionals,
  type Diagram,
  type FaultTree,
  FlatDiagram,
  minimalCutSets,
  type Overrides,
  probabilitiesWith,
  topProbability,
} from '../../fault-tree/index.js'
import type { Component } from '../components/component.js'
import { hasJointParts, JointDiagram } from '../dependent/joint-diagram.js'
import { remembering } from '../remembering.js'
import { isOfShards, ShardedTree } from '../shards/sharded-tree.js'
import { ShockMixture } from '../shocks/mixture.js'
import type { DownAndUp, Independent } from '../shocks/weighted-states.js'
import type { Structure } from './structure.js'

/** A compiled formula of a structure. It can be evaluated for different probabilities. */
export class CompiledTopEvent {
  readonly #solved: Diagram | ShardedTree | FlatDiagram
  /** The component or chance of each event of the diagram. */
  readonly #place: readonly number[]
  /** The event of each component that it depends on, in their order. */
  readonly #events: readonly number[]
  /** Compiles it apart from other top events, as cut sets need it. */
  readonly #apart: () => OwnDiagram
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
  /** By event, whether it belongs to a group. */
  readonly #isDependent: readonly boolean[]
  readonly #evaluated: Omit<Independent, 'size'>

  /** @throws {AnalysisLimitError} if its diagram grows too large */
  constructor(
    structure: Structure,
    components: readonly Component[],
    top: number,
    limits: AnalysisLimits = {},
    compile = (other: number): CompiledTopEvent => new CompiledTopEvent(structure, components, other, limits),
  ) {
    this.#chances = structure.requests.chances
    this.#first = components.length
    const eventAt = (c: number): BasicEvent =>
      components[c] ?? { id: `chance ${c}`, label: '', probability: this.#chances[c - this.#first] }

    // A diagram of its own. Shards, and parts that depend on each other, cannot use the one that services share.
    this.#apart = () => {
      const { tree, eventOf } = structure.builder.tree(top, eventAt)
      const jointOf = (rest: FaultTree, ofShards: ReadonlySet<number>) =>
        jointBeside(
          rest,
          ofShards,
          eventOf.map(c => components[c]),
        )
      const diagram = tree.gates.some(isOfShards)
        ? new ShardedTree(tree, limits, jointOf)
        : compileDiagram(tree, limits)
      return { tree, diagram, eventOf }
    }
    const shared = structure.isShared ? structure.builder.sharedDiagram(top, limits.maxNodes) : null
    const compiled = shared === null || hasJointParts(shared.eventOf.map(c => components[c])) ? this.#apart() : shared
    const { diagram, eventOf } = compiled
    this.#solved = diagram
    this.#place = eventOf
    this.top = top

    // Dependent parts are evaluated together, by their counts.
    const own = eventOf.map(c => components[c])
    const isJoint = 'tree' in compiled && hasJointParts(own)
    this.#joint = isJoint && !this.hasShards ? JointDiagram.of(compiled.tree as FaultTree, own) : null
    this.ignoresGroups = isJoint && (diagram instanceof ShardedTree ? diagram.joint : this.#joint) === null
    this.#isDependent = own.map(component => component?.dependence !== undefined)

    // Shocks are a mixture of such evaluations.
    this.#events = ascending(eventOf, components.length)
    const plain = this.#independent(this.#events.map(i => eventOf[i]))
    const hasVictims = plain.components.some(c => components[c].isVictim)
    this.shocks = hasVictims ? new ShockMixture(structure.scenario, components, plain) : null
    this.#evaluated = remembering(this.shocks ?? plain)
    this.components = this.#evaluated.components
    const whole = structure.onClock(top)
    this.onClock = whole === top ? this : compile(whole)
  }

  #independent(components: readonly number[]): Independent {
    const solved = this.#solved
    const joint = this.#joint
    const places = this.#events
    return {
      components,
      size: this.work,
      isDear: solved instanceof ShardedTree,
      probability: probabilities => {
        const own = this.#ofEvents(probabilities)
        return joint === null ? this.#ofIndependentEvents(own) : joint.probability(own)
      },
      margins: probabilities =>
        solved instanceof ShardedTree ? solved.margins(this.#ofEvents(probabilities)) : [0, 0],
      eachDownAndUp: (probabilities, isUnwanted) => {
        const own = this.#ofEvents(probabilities)
        const each = joint?.eachDownAndUp(own)
        if (each !== undefined) return places.map(i => each[i])
        const isSkipped = (event: number): boolean =>
          this.#place[event] < this.#first && isUnwanted?.(this.#place[event]) === true
        const { topIfTrue, topIfFalse } =
          solved instanceof ShardedTree
            ? solved.conditionals(own, isSkipped)
            : 'conditionals' in solved
              ? solved.conditionals(own)
              : conditionals(solved, own)
        const ofGroups = solved instanceof ShardedTree ? solved.jointDownAndUp(own) : null
        const isJoint = (i: number): boolean => ofGroups !== null && this.#isDependent[i]
        return places.map(i => (isJoint(i) ? ofGroups![i] : { down: topIfTrue[i], up: topIfFalse[i] }))
      },
    }
  }

  #ofIndependentEvents(own: Float64Array): number {
    const solved = this.#solved
    if (solved instanceof FlatDiagram) return solved.probability(own)
    return solved instanceof ShardedTree ? solved.chance(own).value : topProbability(solved, own)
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
    return this.size + ((this.#solved instanceof ShardedTree ? this.#solved.joint : this.#joint)?.cells ?? 0)
  }

  /** Whether it is a copy from diagrams that all services share, which takes little work. */
  get isShared(): boolean {
    return this.#solved instanceof FlatDiagram
  }

  get hasShards(): boolean {
    return this.#solved instanceof ShardedTree
  }

  /** Whether it has shards that share failures with other services. */
  get hasCasesOfShards(): boolean {
    return this.#solved instanceof ShardedTree && this.#solved.hasCases
  }

  /** Equal for components that may be exchanged, where that saves work. In the order of `components`. */
  get classes(): readonly number[] {
    if (!(this.#solved instanceof ShardedTree) || this.shocks !== null) return this.components
    const { classes } = this.#solved
    return this.#events.map(i => classes[i])
  }

  /** The probability if component i is down with probability `probabilities[i]`. */
  probability(probabilities: ArrayLike<number>): number {
    return this.#evaluated.probability(probabilities)
  }

  /** The probability for each of many overrides of the probabilities of components. */
  probabilitiesWith(probabilities: Float64Array, all: readonly Overrides[]): number[] {
    const solved = this.#solved
    if (solved instanceof ShardedTree || this.shocks !== null || this.#joint !== null)
      return this.#eachWith(probabilities, all)
    const eventOf = new Map(this.#place.map((c, i) => [c, i]))
    const own = all.map(overrides =>
      overrides.filter(([c]) => eventOf.has(c)).map(([c, p]) => [eventOf.get(c)!, p] as const),
    )
    const usual = this.#ofEvents(probabilities)
    return solved instanceof FlatDiagram ? solved.probabilitiesWith(usual, own) : probabilitiesWith(solved, usual, own)
  }

  /** The same with a whole evaluation for each. */
  #eachWith(probabilities: Float64Array, all: readonly Overrides[]): number[] {
    return all.map(overrides => {
      if (overrides.length === 0) return this.#evaluated.probability(probabilities)
      const trial = probabilities.slice()
      for (const [c, probability] of overrides) trial[c] = probability
      return this.#evaluated.probability(trial)
    })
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

  /** The components whose overlaps the calendar knows. */
  get timedComponents(): readonly number[] {
    return []
  }

  /** How many times as often as by chance the calendar has these components down together. */
  calendarFactor(_set: readonly number[], _components: readonly Component[]): number {
    return 1
  }

  /** The share of requests that fail while exactly these components are down. */
  failingShare(set: readonly number[]): number {
    const down = new Float64Array(this.#first)
    for (const c of set) down[c] = 1
    return this.#ofIndependentEvents(this.#ofEvents(down))
  }

  /** Its minimal cut sets, and the component of each of their events. */
  minimalSets(maxOrder: number | null): { sets: ReturnType<typeof minimalCutSets>; eventOf: readonly number[] } {
    const { diagram, eventOf } =
      this.#solved instanceof FlatDiagram ? this.#apart() : { diagram: this.#solved, eventOf: this.#place }
    const sets = minimalCutSets(diagram instanceof ShardedTree ? diagram.forCutSets() : diagram, {
      maxOrder: maxOrder ?? undefined,
    })
    return { sets, eventOf }
  }
}

/** Shards count independent nodes. If none of theirs is in a group, the groups of other services keep their chains. */
function jointBeside(
  rest: FaultTree,
  ofShards: ReadonlySet<number>,
  components: readonly Component[],
): JointDiagram | null {
  const isApart = [...ofShards].every(event => components[event]?.dependence === undefined)
  return isApart && hasJointParts(components) ? JointDiagram.of(rest, components) : null
}

interface OwnDiagram {
  readonly tree: FaultTree
  readonly diagram: Diagram | ShardedTree
  readonly eventOf: readonly number[]
}

/** The indices of the values below a limit, in the order of the values. Numbers in a typed array sort fastest. */
function ascending(values: readonly number[], limit: number): number[] {
  const { length } = values
  const keys = Float64Array.from(values, (value, i) => value * length + i).sort()
  const found: number[] = []
  for (const key of keys) if (key < limit * length) found.push(key % length)
  return found
}

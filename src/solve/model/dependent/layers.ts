/**
 * A decision diagram with a counter. Each layer decides one part, and knows how many parts of each kind have been down
 * so far. Equal parts are exchangeable: if a of the first i are down, the last of them is with the chance a / i. So the
 * chain of a group is needed only after its last part, as the weight of the counts.
 */
import { AnalysisLimitError, BddManager, TRUE } from '../../bdd/index.js'
import { compileDiagram, type DiagramModule, type FaultTree } from '../../fault-tree/index.js'
import type { Component } from '../components/component.js'
import type { DependentGroup, Part } from './group-data.js'

/** Where each count of a layer goes, or -1, and the factor on the way. */
export interface CountMove {
  readonly to: Int32Array
  readonly factors: Float64Array
}

export interface Layer {
  /** The numbers of functions and of counts before it. */
  readonly width: number
  readonly counts: number
  readonly widthAfter: number
  /** The events of its part, in the order of the modes; -1 for one that the tree lacks. */
  readonly events: readonly number[]
  /** The next function of each function: if no event happens, and then for each event. */
  readonly next: readonly Int32Array[]
  /** What the chain says of the part: that it is up, and then each mode. Only the first without a group. */
  readonly moves: readonly CountMove[]
  /** Present if it applies the weights of a group. `vectors` has the group's counts for each count of the layer. */
  readonly closes?: { readonly counter: Counter; readonly vectors: Int32Array }
}

export interface Layers {
  readonly layers: readonly Layer[]
  /** The value of each function after the last layer. */
  readonly ends: Float64Array
  readonly cells: number
}

/** The most functions times counts of all layers together. Each takes 16 bytes in a pass. */
const MOST_CELLS = 5_000_000
const MOST_NODES = 500_000

/** Numbers the counts of those kinds of a group that a question has. */
export class Counter {
  readonly group: DependentGroup
  readonly vectors: number[][]
  readonly #numbers = new Map<string, number>()
  readonly #classes: ReadonlySet<number>
  readonly #depth: number
  readonly #after: number[][] = []

  constructor(group: DependentGroup, classes: ReadonlySet<number>) {
    this.group = group
    this.#classes = classes
    this.vectors = []
    this.numberOf(group.group.kinds.map(() => 0))
    this.#depth = group.solved.counts.reduce((most, { down }) => Math.max(most, totalOf(down)), 0)
  }

  numberOf(down: readonly number[]): number {
    const vector = down.map((count, k) => (this.#classes.has(this.group.group.kinds[k].of) ? count : 0))
    const key = vector.join()
    if (!this.#numbers.has(key)) this.#numbers.set(key, this.vectors.push(vector) - 1)
    return this.#numbers.get(key)!
  }

  /** The counts with one more of a kind; -1 if the chain never has so many. */
  after(number: number, kind: number): number {
    const vector = this.vectors[number]
    this.#after[number] ??= []
    return (this.#after[number][kind] ??=
      totalOf(vector) >= this.#depth ? -1 : this.numberOf(vector.with(kind, vector[kind] + 1)))
  }

  /** The sum of a figure of the chain for each count. */
  weights(of: (count: DependentGroup['solved']['counts'][number]) => number): number[] {
    const weights: number[] = []
    for (const count of this.group.solved.counts) {
      const number = this.numberOf(count.down)
      weights[number] = (weights[number] ?? 0) + of(count)
    }
    return weights
  }
}

const totalOf = (counts: readonly number[]): number => counts.reduce((all, count) => all + count, 0)

/** One layer: an independent event, a part of a group, or the end of a group. */
interface Decision {
  readonly events: readonly number[]
  readonly counter?: Counter
  /** The kinds of the part, and its place among the parts of its class from 1. Absent at the end of a group. */
  readonly part?: { readonly kinds: readonly number[]; readonly place: number }
}

/**
 * @param components that of each event of the tree; undefined for a chance
 * @throws {AnalysisLimitError} if the layers grow too large
 */
export function layersOf(tree: FaultTree, components: readonly (Component | undefined)[]): Layers {
  const { manager, root, variables } = wholeDiagram(tree)
  const variableOf = new Map(variables.map((event, variable) => [event, variable]))
  const order = [...new Set([...manager.order.map(variable => variables[variable]), ...tree.events.keys()])]

  // A layer has the functions that are left of the diagram after the decisions so far, and the counts of failed parts.
  let functions = [root]
  let counts = new Counts()
  let cells = 0
  const layers = decisionsOf(order, components).map((decision): Layer => {
    const { events } = decision

    // Each outcome of the decision restricts every function. Outcome −1 is that none of its events occurs.
    const numbers = new Map<number, number>()
    const next = [-1, ...events.keys()].map(occurring =>
      Int32Array.from(functions, before => {
        const after = events.reduce(
          (f, event, i) => (variableOf.has(event) ? manager.restrict(f, variableOf.get(event)!, i === occurring) : f),
          before,
        )
        return numbers.get(after) ?? numbers.set(after, numbers.size).size - 1
      }),
    )

    const width = functions.length
    const before = counts
    cells += width * before.tuples.length
    if (cells > MOST_CELLS) throw new AnalysisLimitError('size', MOST_CELLS, 'the diagram with counts is too large')
    const { after, ...counting } = before.decide(decision)
    functions = [...numbers.keys()]
    counts = after
    return { width, widthAfter: numbers.size, counts: before.tuples.length, events, next, ...counting }
  })
  return { layers, ends: Float64Array.from(functions, f => Number(f === TRUE)), cells }
}

/** The diagram of a gate with more nodes than this is large in every order, so a search takes seconds in vain. */
const LARGE_GATE = 5000

/** One diagram for a whole tree, because a group ties its modules together. */
function wholeDiagram(tree: FaultTree): Pick<DiagramModule, 'manager' | 'root' | 'variables'> {
  const searchesOrder = tree.gates.every(({ k, args }) => k * (args.length - k + 1) <= LARGE_GATE)
  const limits = { modules: false, countedFrom: Infinity, maxNodes: MOST_NODES, searchesOrder }
  const { modules, top } = compileDiagram(tree, limits)
  const manager = new BddManager({ variables: 1 })
  if (typeof top === 'boolean') return { manager, root: manager.constant(top), variables: [0] }
  const whole = (modules[0] as DiagramModule) ?? { manager, root: manager.var(0), variables: [Math.abs(top) - 1] }
  return { ...whole, root: top > 0 ? whole.root : manager.not(whole.root) }
}

/** The events in their order. Equal parts that the tree lacks come before the first part of their group. */
function decisionsOf(order: readonly number[], components: readonly (Component | undefined)[]): Decision[] {
  const eventOf = new Map(components.map((component, event) => [component?.id, event]))
  const asked = new Set(components.flatMap(component => component?.dependence?.part ?? []))
  const open = new Map<DependentGroup, { counter: Counter; left: number; places: number[] }>()
  const decisions: Decision[] = []
  const addPart = (group: DependentGroup, part: Part, of: number): void => {
    const { counter, places } = open.get(group)!
    const kinds = [...group.group.kinds.keys()].filter(k => group.group.kinds[k].of === of)
    const events = part.modes.map(({ id }) => eventOf.get(id) ?? -1)
    decisions.push({ events, counter, part: { kinds, place: ++places[of] } })
  }

  // A group opens its counter at its first part, and closes it after the last one that the tree has.
  const done = new Set<Part>()
  for (const event of order) {
    const dependence = components[event]?.dependence
    if (dependence === undefined) decisions.push({ events: [event] })
    if (dependence === undefined || done.has(dependence.part)) continue
    const { group, part, kind } = dependence
    if (!open.has(group)) {
      const classes = [...group.classes.keys()].filter(of => group.classes[of].some(one => asked.has(one)))
      const left = group.classes.flat().filter(one => asked.has(one)).length
      open.set(group, { counter: new Counter(group, new Set(classes)), left, places: group.classes.map(() => 0) })
      for (const of of classes) for (const other of group.classes[of]) if (!asked.has(other)) addPart(group, other, of)
    }
    done.add(part)
    addPart(group, part, group.group.kinds[kind].of)
    const state = open.get(group)!
    if (--state.left === 0) decisions.push({ events: [], counter: state.counter })
  }
  return decisions
}

/** The counts that can occur between two layers. Each is a tuple with the number of a vector for each open group. */
class Counts {
  readonly open: readonly Counter[]
  readonly tuples: (readonly number[])[] = []
  readonly #numbers = new Map<string | number, number>()

  constructor(open: readonly Counter[] = []) {
    this.open = open
    if (open.length === 0) this.#numberOf([])
  }

  #numberOf(tuple: readonly number[]): number {
    const key = tuple.length === 1 ? tuple[0] : tuple.join()
    if (!this.#numbers.has(key)) this.#numbers.set(key, this.tuples.push(tuple) - 1)
    return this.#numbers.get(key)!
  }

  decide({ counter, part }: Decision): Pick<Layer, 'moves' | 'closes'> & { readonly after: Counts } {
    const { tuples } = this
    if (counter === undefined) {
      return {
        after: this,
        moves: [{ to: Int32Array.from(tuples.keys()), factors: new Float64Array(tuples.length).fill(1) }],
      }
    }

    // Without a part, the decision closes the counter, and weighs its counts by the chain.
    const open = this.open.includes(counter) ? this.open : [...this.open, counter]
    const g = open.indexOf(counter)
    const vectors = Int32Array.from(tuples, tuple => tuple[g] ?? 0)
    const after = new Counts(part === undefined ? open.toSpliced(g, 1) : open)
    if (part === undefined) {
      const to = Int32Array.from(tuples, tuple => after.#numberOf(tuple.toSpliced(g, 1)))
      const closes = { counter, vectors }
      return { after, closes, moves: [{ to, factors: factorsOf(closes, ({ share }) => share) }] }
    }

    // Equal parts are exchangeable. So with k failed among the first n, the nth is one of them with the chance k / n.
    const { kinds, place } = part
    const moves = [null, ...kinds].map(kind => ({
      to: vectors.map((vector, i) => {
        const next = kind === null ? vector : counter.after(vector, kind)
        return next < 0 ? -1 : after.#numberOf(tuples[i].toSpliced(g, 1, next))
      }),
      factors: Float64Array.from(vectors, number => {
        const down = counter.vectors[number]
        return (kind === null ? place - totalOf(kinds.map(k => down[k])) : down[kind] + 1) / place
      }),
    }))
    return { after, moves }
  }
}

/** The factors of the layer that ends a group, from a figure of its chain. */
export function factorsOf(
  { counter, vectors }: NonNullable<Layer['closes']>,
  of: Parameters<Counter['weights']>[0],
): Float64Array {
  const weights = counter.weights(of)
  return Float64Array.from(vectors, number => weights[number] ?? 0)
}

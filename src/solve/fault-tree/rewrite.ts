import type { FaultTree, Gate } from './fault-tree.js'
import { findModules } from './modules.js'
import { gatesBelow, type SimplifiedTree, structureOf } from './structure.js'

type Junction = 'and' | 'or'

/** Factoring stops at this depth of recursion, and after this many visits of arguments. */
const MOST_DEPTH = 100
const MOST_VISITS = 5_000_000
/** Simplifying a factored tree shows further common arguments. */
const ROUNDS = 2

/**
 * The same function of the same events, with gates that are cheaper to build as diagrams. Equal gates are merged,
 * common arguments are factored out, and arguments that always occur together get a gate of their own.
 */
export function rewritten(tree: FaultTree, structure: SimplifiedTree): SimplifiedTree {
  let simpler = structure
  for (let round = 0; round < ROUNDS && simpler.order.length > 0; round++)
    simpler = structureOf(factored(tree, simpler))
  return grouped(tree, simpler)
}

function factored(tree: FaultTree, { events, gates, order, top }: SimplifiedTree): FaultTree {
  const table = new GateTable(events)
  const literalOf = Int32Array.from({ length: events + gates.length }, (_, node) => node + 1)
  const moved = (literal: number): number => (literal > 0 ? literalOf[literal - 1] : -literalOf[-literal - 1])
  for (const node of order) {
    const { op, k, args } = gates[node - events]!
    literalOf[node] =
      op === 'and' || op === 'or' ? table.junction(op, args.map(moved), 0) : table.add(op, k, args.map(moved))
  }
  return { events: tree.events, gates: table.gates, top: moved(Number(top)) }
}

/** Gates of which no two are equal. Its methods return literals. */
class GateTable {
  readonly gates: Gate[] = []
  readonly #events: number
  readonly #literals = new Map<string, number>()
  #visits = 0

  constructor(events: number) {
    this.#events = events
  }

  add(op: Gate['op'], k: number, args: readonly number[]): number {
    const key = `${op} ${k} ${Float64Array.from(args).sort().join()}`
    if (!this.#literals.has(key)) this.#literals.set(key, this.#events + this.gates.push({ id: '', op, k, args }))
    return this.#literals.get(key)!
  }

  /** Applies the distributive law: `(a and b) or (a and c)` becomes `a and (b or c)`, and likewise for the dual. */
  junction(op: Junction, given: readonly number[], depth: number): number {
    const dual = op === 'and' ? 'or' : 'and'
    let args = [...new Set(given)]
    while (depth < MOST_DEPTH && this.#visits < MOST_VISITS) {
      const sharing = this.#mostSharing(args, dual)
      if (sharing.length < 2) break
      const terms = sharing.map(arg => new Set(this.#argsOf(arg, dual)))
      const common = new Set([...terms[0]].filter(arg => terms.every(term => term.has(arg))))
      const rests = terms.map(term =>
        this.#plain(
          dual,
          [...term].filter(arg => !common.has(arg)),
        ),
      )
      const joint = this.#plain(dual, [...common, this.junction(op, rests, depth + 1)])
      const replaced = new Set(sharing)
      args = [...new Set(args.map(arg => (replaced.has(arg) ? joint : arg)))]
    }
    return this.#plain(op, args)
  }

  #plain(op: Junction, args: readonly number[]): number {
    const distinct = [...new Set(args)]
    return distinct.length === 1 ? distinct[0] : this.add(op, 0, distinct)
  }

  /** The arguments of a literal as a gate `op`. Any other literal is its own single argument. */
  #argsOf(literal: number, op: Junction): readonly number[] {
    const gate = literal > this.#events ? this.gates[literal - 1 - this.#events] : null
    return gate?.op === op ? gate.args : [literal]
  }

  /** The largest subset of these gates `op` that has a common argument. */
  #mostSharing(literals: readonly number[], op: Junction): readonly number[] {
    const having = new Map<number, number[]>()
    let most: readonly number[] = []
    for (const literal of literals) {
      for (const arg of this.#argsOf(literal, op)) {
        const list = append(having, arg, literal)
        if (list.length > most.length) most = list
        this.#visits++
      }
    }
    return most
  }
}

/** Gives a gate to arguments that have the same parents, all `and` or all `or`. Such a group of events is a module. */
function grouped(tree: FaultTree, structure: SimplifiedTree): SimplifiedTree {
  const { events, order, top } = structure
  if (order.length === 0) return structure
  const gates = [...structure.gates] as Gate[]
  const parentsOf = new Map<number, number[]>()
  for (const node of order) for (const arg of gates[node - events].args) append(parentsOf, arg, node - events)
  const isModule = findModules(structure)
  const groups = new Map<string, number[]>()
  for (const [arg, parents] of parentsOf) {
    const { op } = gates[parents[0]]
    if ((op !== 'and' && op !== 'or') || parents.some(parent => gates[parent].op !== op)) continue
    const independent = (Math.abs(arg) <= events || isModule[Math.abs(arg) - 1] === 1) && !parentsOf.has(-arg)
    if (independent || parents.length > 1) append(groups, `${independent} ${parents.join()}`, arg)
  }
  const groupOf = new Map<number, number>()
  for (const args of groups.values()) {
    const parents = parentsOf.get(args[0])!
    const first = gates[parents[0]]
    if (args.length === 1 || (parents.length === 1 && args.length === first.args.length)) continue
    const group = events + gates.push({ id: '', op: first.op, k: 0, args })
    for (const arg of args) groupOf.set(arg, group)
  }
  for (const node of order) {
    const gate = gates[node - events]
    if (!gate.args.some(arg => groupOf.has(arg))) continue
    gates[node - events] = { ...gate, args: [...new Set(gate.args.map(arg => groupOf.get(arg) ?? arg))] }
  }
  return { ...structure, gates, order: gatesBelow({ events: tree.events, gates, top: Number(top) }) }
}

function append<Key>(lists: Map<Key, number[]>, key: Key, value: number): number[] {
  const list = lists.get(key) ?? []
  if (list.push(value) === 1) lists.set(key, list)
  return list
}

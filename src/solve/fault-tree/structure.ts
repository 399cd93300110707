import { AnalysisLimitError } from '../bdd/index.js'
import type { FaultTree, Gate, GateOp } from './fault-tree.js'
import { FALSE, flatten, putKnownValues, TRUE } from './known-values.js'
import { isCoherent, pushNegations } from './negations.js'

/**
 * A simplified tree. It has no constants, gates with one argument or duplicate arguments, as far as local rules find
 * them, and its negations are near the events. Nodes have the numbers of the original tree.
 */
export interface SimplifiedTree {
  readonly events: number
  /** Gates by node number minus `events`; null for gates that are not needed or were replaced by something simpler. */
  readonly gates: readonly (Gate | null)[]
  /** A literal, or a Boolean if the top is constant. */
  readonly top: number | boolean
  /** Nodes of the needed gates, each after those it depends on. */
  readonly order: readonly number[]
  /** Whether the tree is coherent, as far as its gates show: further failures never repair the system. */
  readonly coherent: boolean
}

/** Maximum number of rounds of simplification. Most trees are done after two or three. */
const MOST_ROUNDS = 10

/**
 * Checks and simplifies a tree.
 *
 * @throws {RangeError} for literals of missing nodes, a k that is not a whole number from 0 to the number of arguments,
 * circular gates, duplicate ids of events, and probabilities outside [0, 1]
 */
export function structureOf(tree: FaultTree): SimplifiedTree {
  checkEvents(tree)
  const events = tree.events.length
  const order = gatesBelow(tree)
  const gates: (Gate | null)[] = new Array(tree.gates.length).fill(null)
  for (const node of order) gates[node - events] = tree.gates[node - events]
  let top = tree.top
  let needed: readonly number[] = order
  for (let round = 1; ; round++) {
    top = reduce(gates, needed, events, top)
    if (top === TRUE || top === FALSE) return { events, gates, top: top === TRUE, order: [], coherent: true }
    needed = neededGates(gates, needed, events, top)
    top = pushNegations(gates, needed, events, top)
    flatten(gates, needed, events)
    needed = neededGates(gates, needed, events, top)
    if (needed.length === 0 || round === MOST_ROUNDS || !putKnownValues(gates, needed, events, top)) break
  }
  return { events, gates, top, order: needed, coherent: isCoherent(gates, needed, events, top) }
}

/**
 * Simplifies the gates in place. A gate that equals a literal or constant becomes null. Returns the value of the top.
 */
function reduce(gates: (Gate | null)[], order: readonly number[], events: number, top: number): number {
  // The value of each node: itself, another literal, or a constant.
  const equivalent = Float64Array.from({ length: events + gates.length }, (_, node) => node + 1)
  for (const node of order) {
    const gate = gates[node - events]!
    const simple = simplify({ ...gate, args: gate.args.map(arg => resolved(equivalent, arg)) })
    if (typeof simple === 'number') equivalent[node] = simple
    gates[node - events] = typeof simple === 'number' ? null : simple
  }
  return resolved(equivalent, top)
}

/** The gates of the order that the top still needs after constants were removed. */
function neededGates(gates: readonly (Gate | null)[], order: readonly number[], events: number, top: number): number[] {
  const needed = new Uint8Array(events + gates.length)
  needed[Math.abs(top) - 1] = 1
  for (let i = order.length - 1; i >= 0; i--) {
    if (needed[order[i]] === 0) continue
    for (const arg of gates[order[i] - events]!.args) needed[Math.abs(arg) - 1] = 1
  }
  return order.filter(node => needed[node] === 1)
}

function checkEvents({ events }: FaultTree): void {
  const ids = new Set<string>()
  for (const { id, probability } of events) {
    if (ids.has(id)) throw new RangeError(`the id ${id} belongs to two events`)
    ids.add(id)
    if (!(probability >= 0 && probability <= 1))
      throw new RangeError(`the probability of ${id} must be between 0 and 1, not ${probability}`)
  }
}

function resolved(equivalent: Float64Array, literal: number): number {
  if (literal === TRUE || literal === FALSE) return literal
  const value = equivalent[Math.abs(literal) - 1]
  return literal > 0 ? value : negated(value)
}

function negated(value: number): number {
  return value === TRUE ? FALSE : value === FALSE ? TRUE : -value
}

/** The gates that the top needs, each after those it depends on. */
export function gatesBelow(tree: FaultTree): number[] {
  const events = tree.events.length
  const order: number[] = []
  const state = new Uint8Array(tree.gates.length)
  const next = new Int32Array(tree.gates.length)
  const path: number[] = []
  const visit = (literal: number) => {
    const node = Math.abs(literal) - 1
    if (!(Number.isInteger(node) && node >= 0 && node < events + tree.gates.length)) {
      throw new RangeError(`literal ${literal} refers to no node`)
    }
    const gate = node - events
    if (gate < 0 || state[gate] === 2) return
    if (state[gate] === 1) throw new RangeError(`gate ${tree.gates[gate].id} depends on itself`)
    checkGate(tree.gates[gate])
    state[gate] = 1
    path.push(gate)
  }
  visit(tree.top)
  while (path.length > 0) {
    const gate = path[path.length - 1]
    const { args } = tree.gates[gate]
    if (next[gate] < args.length) {
      visit(args[next[gate]++])
    } else {
      state[gate] = 2
      order.push(gate + events)
      path.pop()
    }
  }
  return order
}

function checkGate({ id, op, k, args }: Gate): void {
  if (args.length > 1_000_000)
    throw new AnalysisLimitError('size', 1_000_000, `gate ${id} has ${args.length} arguments`)
  if (op === 'atleast' && !(Number.isInteger(k) && k >= 0 && k <= args.length)) {
    throw new RangeError(`gate ${id} needs ${k} of ${args.length} arguments, which is impossible`)
  }
}

/** A simplified gate, or the literal or constant that it equals. */
function simplify(gate: Gate): Gate | number {
  switch (gate.op) {
    case 'true':
      return TRUE
    case 'and':
      return junction(gate, FALSE, TRUE)
    case 'or':
      return junction(gate, TRUE, FALSE)
    case 'xor':
      return parity(gate)
    case 'atleast':
      return threshold(gate)
  }
}

/** @param deciding the constant that determines the gate's value; @param idle the constant that has no effect */
function junction(gate: Gate, deciding: number, idle: number): Gate | number {
  const met = new Set<number>()
  for (const arg of gate.args) {
    if (arg === idle) continue
    if (arg === deciding || met.has(-arg)) return deciding
    met.add(arg)
  }
  return rest(gate, [...met], idle)
}

function rest(gate: Gate, args: readonly number[], idle: number): Gate | number {
  if (args.length === 0) return idle
  return args.length === 1 ? args[0] : { ...gate, args }
}

function parity(gate: Gate): Gate | number {
  const met = new Map<number, true>()
  let odd = false
  for (const arg of gate.args) {
    if (arg === FALSE) continue
    if (arg === TRUE) {
      odd = !odd
      continue
    }
    if (arg < 0) odd = !odd
    if (!met.delete(Math.abs(arg))) met.set(Math.abs(arg), true)
  }
  const args = [...met.keys()]
  if (args.length === 0) return odd ? TRUE : FALSE
  if (args.length === 1) return odd ? -args[0] : args[0]
  // The negation of a parity is moved into one argument, so that the gate keeps its sign.
  return { ...gate, args: odd ? [-args[0], ...args.slice(1)] : args }
}

function threshold(gate: Gate): Gate | number {
  const kept: number[] = []
  let k = gate.k
  for (const arg of gate.args) {
    if (arg === TRUE) k--
    else if (arg !== FALSE) kept.push(arg)
  }
  if (k <= 0) return TRUE
  if (k > kept.length) return FALSE
  if (k === 1) return simplify({ ...gate, op: 'or' satisfies GateOp, k: 0, args: kept })
  if (k === kept.length) return simplify({ ...gate, op: 'and' satisfies GateOp, k: 0, args: kept })
  return { ...gate, k, args: kept }
}

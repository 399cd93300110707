import type { Gate } from './fault-tree.js'

/** Constants among literals. Literals are never 0 or infinite. */
export const TRUE = 0
export const FALSE = Number.NEGATIVE_INFINITY

const UNMET = 0
const KNOWN_TRUE = 1
const KNOWN_FALSE = 2
const UNKNOWN = 3

/** Maximum number of visits of gates in one round. */
const MOST_VISITS = 30_000_000

/**
 * Replaces a shared node by a constant wherever its value is known. Below `x and h`, x may be assumed true within h,
 * because h does not matter otherwise. Below `x or h` it may be assumed false. A gate knows the value if it is known on
 * all paths to the gate. Nodes are replaced one after the other, each in the tree that the previous replacement left.
 * Otherwise two nodes could each justify the removal of the other.
 *
 * @param order nodes of the needed gates, each after those it depends on
 * @returns whether some gate has a constant argument now
 */
export function putKnownValues(gates: (Gate | null)[], order: readonly number[], events: number, top: number): boolean {
  const parents = Array.from({ length: events + gates.length }, (): number[] => [])
  /** For each node, whether it is an argument beside a gate, below which its value may be known. */
  const tells = new Uint8Array(parents.length)
  for (const node of order) {
    const { op, args } = gates[node - events]!
    const besideGate = (op === 'and' || op === 'or') && args.some(arg => Math.abs(arg) > events)
    for (const arg of args) {
      parents[Math.abs(arg) - 1].push(node)
      if (besideGate) tells[Math.abs(arg) - 1] = 1
    }
  }
  const known = new Uint8Array(gates.length)
  let changed = false
  let visits = 0
  for (let x = 0; x < parents.length; x++) {
    if (parents[x].length < 2 || tells[x] === 0) continue
    if ((visits += order.length) > MOST_VISITS) break
    if (isNeverKnown(parents, x, Math.abs(top) - 1)) continue
    known.fill(UNMET)
    known[Math.abs(top) - 1 - events] = UNKNOWN
    for (let i = order.length - 1; i >= 0; i--) changed = visit(gates, order[i] - events, events, x, known) || changed
    parents[x] = parents[x].filter(node => gates[node - events]!.args.some(arg => Math.abs(arg) === x + 1))
  }
  return changed
}

/**
 * Whether each parent of x has a path to the top that meets no other parent of x. Only one path is tried for each,
 * which saves the pass through all gates for most nodes.
 */
function isNeverKnown(parents: readonly (readonly number[])[], x: number, top: number): boolean {
  const own = new Set(parents[x])
  const reachesTop = new Set([top])
  for (const parent of own) {
    for (let node: number | undefined = parent; !reachesTop.has(node);) {
      reachesTop.add(node)
      node = parents[node].find(above => !own.has(above))
      if (node === undefined) return false
    }
  }
  return true
}

/** Passes the known value of x to the gates below, and replaces x in this gate if its value is known. */
function visit(gates: (Gate | null)[], at: number, events: number, x: number, known: Uint8Array): boolean {
  const gate = gates[at]!
  const here = known[at]
  if (here === UNMET) return false
  const direct = gate.args.find(arg => arg === x + 1 || arg === -(x + 1))
  const below = here !== UNKNOWN || direct === undefined ? here : implied(gate, direct)
  for (const arg of gate.args) {
    const child = Math.abs(arg) - 1
    if (child < events || child === x || arg === FALSE || arg === TRUE) continue
    const before = known[child - events]
    known[child - events] = before === UNMET || before === below ? below : UNKNOWN
  }
  if (x >= events && direct !== undefined && here === UNKNOWN) known[x - events] = UNKNOWN
  if (here === UNKNOWN || direct === undefined) return false
  const value = (arg: number) => (arg > 0 === (here === KNOWN_TRUE) ? TRUE : FALSE)
  gates[at] = { ...gate, args: gate.args.map(arg => (Math.abs(arg) - 1 === x && arg !== TRUE ? value(arg) : arg)) }
  return true
}

/** The value of x that may be assumed in the other arguments of the gate. */
function implied({ op }: Gate, literal: number): number {
  if (op === 'and') return literal > 0 ? KNOWN_TRUE : KNOWN_FALSE
  if (op === 'or') return literal > 0 ? KNOWN_FALSE : KNOWN_TRUE
  return UNKNOWN
}

/** Merges an `and` inside an `and`, or an `or` inside an `or`, into the outer gate if it has no other parent. */
export function flatten(gates: (Gate | null)[], order: readonly number[], events: number): void {
  const uses = new Int32Array(gates.length)
  for (const node of order) {
    for (const arg of gates[node - events]!.args) if (Math.abs(arg) > events) uses[Math.abs(arg) - 1 - events]++
  }
  // From the top down, so that a chain of gates is merged once and not at each of its links.
  const isMerged = new Uint8Array(gates.length)
  for (let i = order.length - 1; i >= 0; i--) {
    const at = order[i] - events
    const gate = gates[at]!
    if (isMerged[at] === 1 || (gate.op !== 'and' && gate.op !== 'or')) continue
    const merges = (arg: number): boolean =>
      arg > events && uses[arg - 1 - events] === 1 && gates[arg - 1 - events]?.op === gate.op
    if (!gate.args.some(merges)) continue
    const args: number[] = []
    const waiting = gate.args.toReversed()
    for (let arg = waiting.pop(); arg !== undefined; arg = waiting.pop()) {
      if (!merges(arg)) {
        args.push(arg)
      } else {
        isMerged[arg - 1 - events] = 1
        for (const inner of gates[arg - 1 - events]!.args.toReversed()) waiting.push(inner)
      }
    }
    gates[at] = { ...gate, args }
  }
}

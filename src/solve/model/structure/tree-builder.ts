import type { Service } from '../../../scenario/index.js'
import {
  type BasicEvent,
  type Below,
  type FaultTree,
  type Gate,
  type GateOp,
  SharedDiagrams,
} from '../../fault-tree/index.js'
import type { ShardMeasure } from '../shards/shard-gate.js'
import { type GateOfShards, isOfShards } from '../shards/sharded-tree.js'

/**
 * Builds a formula. Equal gates are created once. Literals are positive for events (index + 1) and gates, and negative
 * for complements. `never` and `always` are the constants.
 */
export class TreeBuilder {
  readonly #gates: Gate[] = []
  readonly #known = new Map<string, number>()
  readonly #events: number
  /** For each node, the last traversal that met it. */
  #met = new Int32Array(0)
  #traversals = 0
  #shared: SharedDiagrams | undefined

  /** @param events maximum number of basic events */
  constructor(events: number) {
    this.#events = events
  }

  event(index: number): number {
    return index + 1
  }

  or(literals: readonly number[]): number {
    if (literals.includes(always)) return always
    const args = distinct(this.#strongest(literals.filter(literal => literal !== never)))
    return args.length === 0 ? never : args.length === 1 ? args[0] : this.#gate('or', 0, args)
  }

  /**
   * "At least 3 of these" is redundant beside "at least 2 of these", for example for two services on the same nodes.
   */
  #strongest(literals: readonly number[]): readonly number[] {
    const isLarge = (literal: number): boolean => this.#gateOf(literal)?.op === 'atleast'
    const inner = (literal: number): readonly number[] => {
      const gate = this.#gateOf(literal)
      return gate?.op === 'or' ? gate.args : [literal]
    }
    if (!literals.some(isLarge)) return literals

    // Of the gates with the same arguments, the one with the lowest threshold is kept.
    const flat = literals.flatMap(inner)
    const least = new Map<string, number>()
    let repeated = false
    for (const literal of flat.filter(isLarge)) {
      const { k, args } = this.#gateOf(literal) as Gate
      const key = args.join()
      const known = least.get(key)
      repeated ||= known !== undefined && known !== literal
      if (known === undefined || k < (this.#gateOf(known) as Gate).k) least.set(key, literal)
    }
    if (!repeated) return literals
    const kept = new Set(least.values())
    return flat.filter(literal => !isLarge(literal) || kept.has(literal))
  }

  #gateOf(literal: number): Gate | undefined {
    return this.#gates[literal - 1 - this.#events]
  }

  and(literals: readonly number[]): number {
    if (literals.includes(never)) return never
    const args = distinct(literals.filter(literal => literal !== always))
    return args.length === 0 ? always : args.length === 1 ? args[0] : this.#gate('and', 0, args)
  }

  /** At least k of the literals. Duplicates count separately. */
  atLeast(k: number, literals: readonly number[]): number {
    const sure = literals.filter(literal => literal === always).length
    const args = literals.filter(literal => literal !== always && literal !== never).sort((a, b) => a - b)
    const needed = k - sure
    if (needed <= 0) return always
    if (needed > args.length) return never
    if (needed === 1) return this.or(args)
    if (needed === args.length) return this.and(args)
    return this.#gate('atleast', needed, args)
  }

  /** The shards of a service, whose members are down by these literals. */
  shards(service: Service, measure: ShardMeasure, literals: readonly number[]): number {
    const members = [...literals.keys()].filter(m => literals[m] !== never)
    if (members.length === 0) return never
    const gate: GateOfShards = {
      id: `g${this.#gates.length + 1}`,
      op: 'true',
      k: 0,
      args: members.map(m => literals[m]),
      shards: { service, measure, members },
    }
    const key = `${measure} of ${service.id}`
    if (!this.#known.has(key)) this.#known.set(key, this.#events + this.#gates.push(gate))
    return this.#known.get(key)!
  }

  not(literal: number): number {
    if (literal === never) return always
    return literal === always ? never : -literal
  }

  /**
   * The diagram of a literal among those of all others, and the builder's number of each event. Null if it needs a
   * compilation of its own. The gates at the first call decide the order of variables.
   */
  sharedDiagram(top: number, maxNodes?: number): ReturnType<SharedDiagrams['diagramOf']> {
    const below = this.#below(top)
    if (below.gates.length === 0 || below.gates.some(g => isOfShards(this.#gates[g]))) return null
    this.#shared ??= new SharedDiagrams(this.#events, this.#gates)
    return this.#shared.diagramOf(top, below, maxNodes)
  }

  /** The tree below a literal, with its events renumbered. `eventOf` has the builder's number of each event. */
  tree(
    top: number,
    eventAt: (event: number) => BasicEvent,
  ): { readonly tree: FaultTree; readonly eventOf: readonly number[] } {
    const { eventOf, gates } = this.#below(top)
    const place = new Map<number, number>()
    for (const [i, event] of eventOf.entries()) place.set(event, i)
    for (const [i, gate] of gates.entries()) place.set(this.#events + gate, eventOf.length + i)
    const renamed = (literal: number): number => {
      const node = place.get(Math.abs(literal) - 1) as number
      return literal > 0 ? node + 1 : -(node + 1)
    }
    const kept = gates.map(g => ({ ...this.#gates[g], args: this.#gates[g].args.map(renamed) }))
    const constant: Gate = { id: 'true', op: 'true', k: 0, args: [] }
    if (top === always || top === never) {
      return { tree: { events: [], gates: [constant], top: top === always ? 1 : -1 }, eventOf: [] }
    }
    return { tree: { events: eventOf.map(eventAt), gates: kept, top: renamed(top) }, eventOf }
  }

  /** Events in the order in which a traversal from the top meets them, so that related events are adjacent. */
  #below(top: number): Below {
    const eventOf: number[] = []
    const gates: number[] = []
    const nodes = this.#events + this.#gates.length
    if (this.#met.length < nodes) this.#met = new Int32Array(2 * nodes)
    const met = this.#met
    const traversal = ++this.#traversals

    // A depth-first search with a stack of its own, because a tree may be deeper than that of the machine.
    const waiting = [Math.abs(top) - 1]
    for (let node = waiting.pop(); node !== undefined; node = waiting.pop()) {
      if (top === always || top === never || met[node] === traversal) continue
      met[node] = traversal
      if (node < this.#events) {
        eventOf.push(node)
        continue
      }
      gates.push(node - this.#events)
      const { args } = this.#gates[node - this.#events]
      for (let i = args.length - 1; i >= 0; i--) waiting.push(Math.abs(args[i]) - 1)
    }
    return { eventOf, gates }
  }

  #gate(op: GateOp, k: number, args: readonly number[]): number {
    const key = `${op}${k}:${args.join(',')}`
    const known = this.#known.get(key)
    if (known !== undefined) return known
    const literal = this.#events + this.#gates.length + 1
    this.#gates.push({ id: `g${this.#gates.length + 1}`, op, k, args })
    this.#known.set(key, literal)
    return literal
  }
}

/** Literals of the constants, which no node has. */
export const never = 0
export const always = Number.MAX_SAFE_INTEGER

function distinct(literals: readonly number[]): number[] {
  return [...new Set(literals)].sort((a, b) => a - b)
}

/**
 * A fault tree as plain data. It is a directed acyclic graph over basic events. Block diagrams, scenarios, expressions
 * and Open-PSA files are all converted to it.
 *
 * Nodes are numbered: first basic events, then gates in any order. A literal is +(i+1) for node i and -(i+1) for its
 * complement, so that no literal is 0.
 */
export interface FaultTree {
  /** Nodes 0 to events.length - 1. */
  readonly events: readonly BasicEvent[]
  /** Nodes events.length and up. */
  readonly gates: readonly Gate[]
  /** A literal. */
  readonly top: number
}

export interface BasicEvent {
  /** Unique in the tree. */
  readonly id: string
  /** Readable name; the id if there is no other. */
  readonly label: string
  /** Probability of failure, in [0, 1]. */
  readonly probability: number
}

/**
 * `atleast` is true if at least k of its arguments are true, and `xor` if an odd number is. `true` has no arguments.
 */
export type GateOp = 'and' | 'or' | 'atleast' | 'xor' | 'true'

export interface Gate {
  readonly id: string
  readonly op: GateOp
  /** The k of `atleast`; 0 for the others. */
  readonly k: number
  /** Literals. An `and` without arguments is true, an `or` or `xor` without arguments is false. */
  readonly args: readonly number[]
}

/**
 * The tree of an expression. A named node is the same part wherever it occurs, so the same object may have several
 * parents. A node without a name has one parent, and `copies` creates independent ones of it.
 */
export type Expression = PartExpression | GroupExpression | Copies | KOfNExpression | FailoverExpression

interface Node {
  readonly name: string | null
  /** Its place in the text, as UTF-16 offsets. */
  readonly at: { readonly start: number; readonly end: number }
}

/** A part that is up or down. */
export interface PartExpression extends Node {
  readonly kind: 'part'
  /** The text of the part without its name. */
  readonly text: string
  readonly value: PartValue
}

/** An unavailability, or a mean up time and a mean outage in microseconds; `null` for a `?`. */
export type PartValue =
  { readonly unavailability: number | null } | { readonly meanUp: number | null; readonly meanDown: number | null }

/** Up if all its parts are up (series), or if one is (parallel). */
export interface GroupExpression extends Node {
  readonly kind: 'series' | 'parallel'
  readonly parts: readonly Expression[]
}

/** Up if k of n copies are up. */
export interface Copies extends Node {
  readonly kind: 'copies'
  readonly k: number
  readonly n: number
  readonly of: Expression
}

/** Up if k of the listed parts are up. */
export interface KOfNExpression extends Node {
  readonly kind: 'choice'
  readonly k: number
  readonly parts: readonly Expression[]
}

/** A standby that takes over when the primary fails. */
export interface FailoverExpression extends Node {
  readonly kind: 'failover'
  readonly primary: Expression
  readonly standby: Expression
  /** Microseconds until the standby serves; null for a `?`. */
  readonly takes: number | null
  /** The share of failovers that fail. */
  readonly fails: number
  /** Mean time in microseconds from one failure of the primary to the next; null if it follows from its parts. */
  readonly every: number | null
}

/** The meaning of `?`, which is the same for all in an expression. */
export type Unknown = 'availability' | 'mtbf' | 'mttr' | 'takes'

/** The direct parts of a node. */
export function childrenOf(node: Expression): readonly Expression[] {
  switch (node.kind) {
    case 'part':
      return []
    case 'series':
    case 'parallel':
    case 'choice':
      return node.parts
    case 'copies':
      return [node.of]
    case 'failover':
      return [node.primary, node.standby]
  }
}

import type { Action, Operation } from '../operation.js'
import type { Value } from '../value.js'

/** The result of a step that is not allowed. */
export const REFUSED = -1

/** How far a search has come. */
export interface Position {
  /** 1 for each operation that is in the order. */
  readonly placed: Uint8Array
  /** The earliest return of an operation that is not in the order. */
  now: number
}

/** A model, compiled for a list of operations. States are integers, and operations are indexes in that list. */
export interface Machine {
  readonly initial: number
  /** The next state. The operation is already marked as placed. */
  step(state: number, op: number, position: Position): number
  /** The value of a key as text. Only machines without shortcuts know it. */
  show(state: number, key: string): string
  /** An estimate of the memory that states take. */
  bytes(): number
  /** True if the operations are known to have no order. `blockedAt` is the time of a return that shows it. */
  readonly impossible?: boolean
  readonly blockedAt?: number
  /** Whether an optional operation can be left out of every order. */
  useless?(op: number): boolean
  /** Whether the next state is the same from every state. */
  overwrites?(op: number): boolean
  /** Whether an allowed step can be taken without trying others. */
  safe?(state: number, op: number, position: Position): boolean
}

export interface Setting {
  readonly initial: (key: string) => Value
  readonly strings: boolean
  /**
   * Lets a machine merge states that no read distinguishes, and refuse steps that a later read rules out. This keeps the
   * verdict, but a search can end before it reaches the operation at fault.
   */
  readonly shortcuts: boolean
}

/** An action with the index and the interval of its operation. */
export interface Use extends Action {
  readonly op: number
  readonly start: number
  readonly end: number
}

export const usesOf = (operations: readonly Operation[]): Use[][] =>
  operations.map(({ actions, start, end }, op) =>
    actions.map(({ verb, key, value }) => ({ verb, key, value, op, start, end })),
  )

export const byEnd = (a: { readonly end: number }, b: { readonly end: number }): number =>
  a.end === b.end ? 0 : a.end - b.end

/** The number of leading items for which `before` holds, by bisection. */
export function countWhile<T>(sorted: readonly T[], before: (item: T) => boolean): number {
  let low = 0
  let high = sorted.length
  while (low < high) {
    const middle = (low + high) >> 1
    if (before(sorted[middle])) low = middle + 1
    else high = middle
  }
  return low
}

/** Whether `test` holds for one of the next `most` uses that are not placed. The uses are sorted by their ends. */
export function someAhead<T extends Use>(
  uses: readonly T[],
  { placed, now }: Position,
  most: number,
  test: (use: T) => boolean,
): boolean {
  // The same as `countWhile`, without a call for each comparison.
  let first = 0
  for (let high = uses.length; first < high;) {
    const middle = (first + high) >> 1
    if (uses[middle].end < now) first = middle + 1
    else high = middle
  }
  for (let i = first, left = most; i < uses.length && left > 0; i++) {
    if (placed[uses[i].op] === 1) continue
    if (test(uses[i])) return true
    left--
  }
  return false
}

import type { Exchange } from './reading/exchanges.js'
import type { Value } from './value.js'

/** One step of an operation on one key. `discard` is a dequeue whose result is not known. */
export interface Action {
  readonly verb: 'read' | 'write' | 'append' | 'add' | 'remove' | 'enqueue' | 'dequeue' | 'discard'
  /** Empty in a history without keys. */
  readonly key: string
  readonly value: Value
}

/** Actions that take effect together, at one moment between `start` and `end`. */
export interface Operation {
  readonly start: number
  /** Infinite if the operation may take effect at any later time, or never. */
  readonly end: number
  readonly actions: readonly Action[]
  readonly exchange: Exchange
}

export const isRequired = ({ end }: Operation): boolean => end !== Infinity

export const observes = ({ verb }: Action): boolean => verb === 'read' || verb === 'dequeue'

export const isReadOnly = ({ actions }: Operation): boolean =>
  actions.every(({ verb, value }) => verb === 'read' || (verb === 'dequeue' && value === null))

export function keysOf(operations: readonly Operation[]): string[] {
  const keys = new Set<string>()
  for (const { actions } of operations) for (let i = 0; i < actions.length; i++) keys.add(actions[i].key)
  return [...keys]
}

/** The history up to a moment. Operations that are open then become optional, and optional reads are dropped. */
export function until(operations: readonly Operation[], moment: number): Operation[] {
  return operations
    .filter(operation => operation.start < moment && (operation.end <= moment || !isReadOnly(operation)))
    .map(operation => (operation.end <= moment ? operation : { ...operation, end: Infinity }))
}

/** Groups of operations that share no key. A history is linearizable exactly if each group is. */
export function independentParts(operations: readonly Operation[]): Operation[][] {
  const groups = new Map(keysOf(operations).map(key => [key, [key]]))
  for (const { actions } of operations) {
    for (let i = 1; i < actions.length; i++) {
      const a = groups.get(actions[0].key)!
      const b = groups.get(actions[i].key)!
      if (a === b) continue
      const [small, large] = a.length < b.length ? [a, b] : [b, a]
      for (const moved of small) {
        large.push(moved)
        groups.set(moved, large)
      }
    }
  }
  return [...Map.groupBy(operations, ({ actions }) => groups.get(actions[0].key)).values()]
}

/**
 * The shape of a table that has an entry for every key of a type, and of all types inside it. The compiler derives it
 * from the type, so neither a new key nor a new inner type can be left out.
 */
import type { Span } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import type { Pager } from '../monitoring/pagers.js'
import type { ProtocolRedundancy } from '../services/service-shape.js'
import type { BreachFinder } from './rules.js'

/** What finds the assumptions that a key breaks; null if it breaks none. */
export type Entry = readonly BreachFinder[] | null

/** A key that holds objects has a table of their keys. The entry `$` there is for its mere presence. */
export type KeyTable<T> =
  IsPlain<ObjectsIn<T>> extends true
    ? Entry
    : { readonly $?: Entry } & {
        readonly [K in KeysIn<ObjectsIn<T>>]: KeyTable<ValueAt<ObjectsIn<T>, K>> | SimulatedOnly
      }

/** The types of objects in a value, through lists and unions. Distributions and places in a file count as values. */
type ObjectsIn<T> = T extends readonly (infer Item)[]
  ? ObjectsIn<Item>
  : T extends Distribution | Span
    ? never
    : T extends object
      ? T
      : never

type KeysIn<T> = T extends unknown ? keyof T : never
type ValueAt<T, K extends PropertyKey> = T extends unknown ? (K extends keyof T ? T[K] : never) : never
type IsSame<A, B> = [A] extends [B] ? ([B] extends [A] ? true : false) : false

/**
 * Three kinds of objects get one entry for all their keys. The settings of protocols have their table beside their
 * formulas, in `solve/model/failover/protocol-keys.ts`. A PromQL expression contains itself, and only a pager reads it.
 * Labels and the options of policies have no fixed keys.
 */
type IsPlain<T> = [T] extends [never]
  ? true
  : string extends KeysIn<T>
    ? true
    : true extends IsSame<T, ProtocolRedundancy['config']> | IsSame<T, Expression>
      ? true
      : false

type Expression = Pager['config']['rules'][number]['expression']

/**
 * The entry for a key that only the simulation knows. Wherever a scenario has a value for it, formulas, sampling and all shortcuts
 * decline, and no bound on unseen faults is trusted. So the resolved scenario must leave it out where the file does.
 */
export const simulatedOnly = 'simulated only'
type SimulatedOnly = typeof simulatedOnly

/** Entries for keys that every method implements, or that break no assumption beyond those of the keys around them. */
export const knownToAll = <K extends string>(...keys: readonly K[]): Record<K, null> =>
  Object.fromEntries(keys.map(key => [key, null])) as Record<K, null>

/** All finders in a table, each once, in the order of their first entries. */
export function findersIn(table: object | SimulatedOnly | null): BreachFinder[] {
  if (table === simulatedOnly) return []
  if (table === null || Array.isArray(table)) return table ?? []
  return [...new Set(Object.values(table).flatMap(findersIn))]
}

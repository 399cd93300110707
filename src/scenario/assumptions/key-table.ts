/**
 * The shape of a table that has an entry for every key of a type, and of all types inside it. The compiler derives it
 * from the type, so neither a new key nor a new inner type can be left out.
 */
import type { BuiltInConfig, BuiltInKind } from '../../algorithms/protocols/index.js'
import type { Span } from '../../base/diagnostics/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import type { Pager } from '../monitoring/pagers.js'
import type { BreachFinder } from './rules.js'

/** What finds the assumptions that a key breaks; null if it breaks none. */
export type Entry = readonly BreachFinder[] | null

/** A key that holds objects has a table of their keys. The entry `$` there is for its mere presence. */
export type KeyTable<T> =
  IsPlain<ObjectsIn<T>> extends true ? Entry : { readonly $?: Entry } & TableOfObjects<ObjectsIn<T>>

/** Each kind of a union has its own table, so that its new key cannot hide behind the entry of another kind. */
type TableOfObjects<T> = [true, T] extends [IsUnion<T>, { readonly kind: infer Kind extends string }]
  ? { readonly byKind: { readonly [K in Kind]: Entries<WithKind<T, K>, Exclude<KeysIn<WithKind<T, K>>, 'kind'>> } }
  : Entries<T, KeysIn<T>>

type Entries<T, Keys extends PropertyKey> = { readonly [K in Keys]: KeyTable<ValueAt<T, K>> | SimulatedOnly }
type IsUnion<T, All = T> = T extends unknown ? ([All] extends [T] ? never : true) : never
type WithKind<T, K> = T extends { readonly kind: infer Kind } ? (K extends Kind ? T : never) : never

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
    : true extends IsProtocolConfig<T> | IsSame<T, Expression>
      ? true
      : false

type IsProtocolConfig<T> = { [K in BuiltInKind]: IsSame<T, BuiltInConfig<K>> }[BuiltInKind]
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

/** One table for several kinds of a union. */
export const forKinds = <K extends string, Table>(kinds: readonly K[], table: Table): Record<K, Table> =>
  Object.fromEntries(kinds.map(kind => [kind, table])) as Record<K, Table>

/** All finders in a table, each once, in the order of their first entries. */
export function findersIn(table: object | SimulatedOnly | null): BreachFinder[] {
  if (table === simulatedOnly) return []
  if (table === null || Array.isArray(table)) return table ?? []
  return [...new Set(Object.values(table).flatMap(findersIn))]
}

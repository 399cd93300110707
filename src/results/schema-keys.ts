import type { z } from 'zod'

/** The variant of a union, as a prefix. Without it a key of one variant would hide its absence from another. */
type VariantOf<T> = T extends { readonly kind: infer Kind extends string }
  ? string extends Kind
    ? ''
    : `(${Kind})`
  : ''

/** The paths of all keys at every depth, optional ones too: `services.outages.count`. */
type Paths<T> = T extends readonly (infer Item)[]
  ? Paths<Item>
  : T extends object
    ? `${VariantOf<T>}${{ [Key in keyof T & string]: Key | `${Key}.${Paths<T[Key]>}` }[keyof T & string]}`
    : never

type Lacks<Label extends string, Missing> = [Missing] extends [never] ? unknown : Record<Label, Missing>

/**
 * `schema satisfies SameKeys<typeof schema, T>` compiles only if the schema and the type have the same keys. The error
 * names the others. `z.ZodType<T>` alone accepts a schema without an optional key, and a strict schema then throws when
 * a result has that key.
 */
export type SameKeys<Schema extends z.ZodType, T> = Lacks<'schemaLacks', Exclude<Paths<T>, Paths<z.output<Schema>>>> &
  Lacks<'typeLacks', Exclude<Paths<z.output<Schema>>, Paths<T>>>

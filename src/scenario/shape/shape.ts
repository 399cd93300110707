import { say, words } from '../../base/diagnostics/index.js'
import { isNull, type Place, spanOf, type Tree } from '../text/tree.js'
import { inWhere, type Reading, report } from './reading.js'

/** The parts of JSON Schema draft 7 that are used. */
export type JsonSchema = { readonly [key: string]: unknown }

/** Named schemas, for those that are used often or are recursive. */
export interface Schemas {
  readonly definitions: Map<string, JsonSchema>
}

/**
 * One type of value of the scenario language. The same description is used to read it, to fill in its defaults, and for
 * the schema of editors.
 */
export interface Shape<T> {
  /** The expected value, for messages: `a duration such as `30s``. */
  readonly expected: string
  /** Always returns a value, so that reading can continue. If `problems` grew, parts of it are placeholders. */
  read(tree: Tree, reading: Reading): T
  fallback(): T
  /** The tree in its long form with all defaults. It must have been read without errors. */
  complete(tree: Tree): Tree
  schema(schemas: Schemas): JsonSchema
}

/** A value with its place in the file. */
export interface Located<T> {
  readonly value: T
  readonly place: Place
}

export function located<T>(shape: Shape<T>): Shape<Located<T>> {
  const made = (): Place => ({ source: { file: '', text: '', lineStarts: [0] }, start: 0, end: 0, byDefault: true })
  return {
    ...shape,
    read: (tree, reading) => ({ value: shape.read(tree, reading), place: tree.place }),
    fallback: () => ({ value: shape.fallback(), place: made() }),
  }
}

/** A shape that is recursive, or whose schema has a name. */
export function named<T>(name: string, make: () => Shape<T>): Shape<T> {
  let made: Shape<T> | null = null
  const get = () => (made ??= make())
  return {
    get expected() {
      return get().expected
    },
    read: (tree, reading) => get().read(tree, reading),
    fallback: () => get().fallback(),
    complete: tree => get().complete(tree),
    schema(schemas) {
      if (!schemas.definitions.has(name)) {
        schemas.definitions.set(name, {})
        schemas.definitions.set(name, get().schema(schemas))
      }
      return { $ref: `#/definitions/${name}` }
    },
  }
}

/** Adds a schema to the definitions, and returns a reference to it. */
export function defined(name: string, schema: JsonSchema, { definitions }: Schemas): JsonSchema {
  definitions.set(name, schema)
  return { $ref: `#/definitions/${name}` }
}

/** What an editor says of a wrong value, in place of a regular expression or a type. It shows no Markdown there. */
export const saying = (expected: string): JsonSchema => ({
  errorMessage: `Expected ${expected.replaceAll('`', '')}.`,
})

export function rejectType<T>(shape: Shape<T>, tree: Tree, reading: Reading): T {
  reportMismatch(shape.expected, tree, reading)
  return shape.fallback()
}

/** Reports a list whose first item would be right by itself, and returns whether it is one. */
export function reportListOfValues(
  expected: string,
  fits: (text: string) => boolean,
  tree: Tree,
  reading: Reading,
): boolean {
  const first = tree.kind === 'list' ? tree.items.at(0) : undefined
  if (first?.kind !== 'scalar' || isNull(first) || !fits(first.text)) return false
  const help = [say`only one can stand here; write it without brackets, such as ${first.text}`]
  report(reading, 'S103', tree.place, say`expected ${words(expected)}, found a list${inWhere(reading)}`, { help })
  return true
}

/** @param meant the value to write instead */
export function reportMismatch(expected: string, tree: Tree, reading: Reading, meant: string | null = null): void {
  if (isNull(tree)) {
    const help = [words(`expected ${expected}; leave out the key to use the default`)]
    report(reading, 'S103', tree.place, say`a value is missing here${inWhere(reading)}`, { help })
    return
  }
  const message = [...words(`expected ${expected}, found `), ...found(tree), ...inWhere(reading)]
  const edits = [{ span: spanOf(tree.place), replacement: meant ?? '' }]
  report(reading, 'S103', tree.place, message, {
    suggestion: meant === null ? null : { text: say`write ${meant}`, edits },
  })
}

function found(tree: Tree) {
  if (tree.kind === 'map') return words('a map')
  if (tree.kind === 'list') return words('a list')
  return say`${tree.text}`
}

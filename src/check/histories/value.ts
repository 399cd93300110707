import { byText } from '../../base/numerics/index.js'

/** A value of EDN or JSON. Lists and vectors are both arrays. */
export type Value = null | boolean | number | string | readonly Value[] | Atom | Collection

/** A keyword, symbol or character, or a number that a double cannot hold. */
export interface Atom {
  readonly kind: 'atom'
  readonly text: string
}

export interface Collection {
  readonly kind: 'set' | 'map'
  /** In a map, keys and values alternate. */
  readonly items: readonly Value[]
  /** Offset of the opening bracket. */
  readonly at: number
}

export const isList = (value: Value): value is readonly Value[] => Array.isArray(value)

export const isPair = (value: Value): value is readonly [Value, Value] => isList(value) && value.length === 2

const isTagged = (value: Value): value is Atom | Collection =>
  typeof value === 'object' && value !== null && !isList(value)

export const isMap = (value: Value): value is Collection & { kind: 'map' } => isTagged(value) && value.kind === 'map'

/** The elements of a list or set; null for other values. */
export function elementsOf(value: Value): readonly Value[] | null {
  if (isList(value)) return value
  return isTagged(value) && value.kind === 'set' ? value.items : null
}

export function entriesOf({ items }: Collection): [Value, Value][] {
  const entries: [Value, Value][] = []
  for (let i = 0; i < items.length; i += 2) entries.push([items[i], items[i + 1]])
  return entries
}

/** A value as a name. `:read`, `"read"` and `":read"` are the same, because converters to JSON write all three. */
export function nameOf(value: Value): string {
  const text = typeof value === 'string' ? value : print(value)
  return text.startsWith(':') ? text.slice(1) : text
}

/** One line of EDN. Two values are equal exactly if their lines are. */
export function print(value: Value): string {
  if (value === null) return 'nil'
  if (typeof value === 'string') return JSON.stringify(value)
  if (typeof value !== 'object') return String(value)
  if (isList(value)) return `[${value.map(print).join(' ')}]`
  if (value.kind === 'atom') return value.text
  if (value.kind === 'set') return printSet(value.items.map(print))
  const entries = entriesOf(value).map(entry => entry.map(print).join(' '))
  return `{${entries.sort(byText).join(', ')}}`
}

/** Shorter elements come first, so that whole numbers are in order. */
export function printSet(elements: readonly string[]): string {
  return `#{${elements.toSorted((a, b) => a.length - b.length || byText(a, b)).join(' ')}}`
}

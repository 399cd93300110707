import { type SourceText, type Span, spanIn } from '../../base/diagnostics/index.js'

/** The place of a value in the file. For a default it is that of the object without the key. */
export interface Place {
  readonly source: SourceText
  readonly start: number
  readonly end: number
  readonly byDefault: boolean
  /** Present for a part of `values` that stands in for a `$name`: the name, and where the file has it. */
  readonly use?: { readonly name: string; readonly place: Place }
  /** Present for the value of a placeholder, or the middle of a range: what the file has in its place. */
  readonly guess?: Tree
}

/** A YAML document without YAML syntax: anchors are resolved, keys are unique, and every part has a place. */
export type Tree = MapTree | ListTree | ScalarTree

export interface MapEntry {
  readonly key: string
  readonly keyPlace: Place
  readonly value: Tree
}

export interface MapTree {
  readonly kind: 'map'
  readonly place: Place
  readonly entries: readonly MapEntry[]
}

export interface ListTree {
  readonly kind: 'list'
  readonly place: Place
  readonly items: readonly Tree[]
}

export interface ScalarTree {
  readonly kind: 'scalar'
  readonly place: Place
  /** The text as written, without quotes. Decimals are not rounded before their unit is read. */
  readonly text: string
  readonly type: 'text' | 'number' | 'boolean' | 'null'
  /** The offset of `text` from `place.start` if the file contains it literally; otherwise null. */
  readonly offset: number | null
}

/** The notation of defaults: the language itself, as plain data. */
export type PlainYaml = string | number | boolean | readonly PlainYaml[] | { readonly [key: string]: PlainYaml }

export function spanOf(place: Place): Span {
  return spanIn(place.source, place.start, place.end)
}

/**
 * The place of `length` characters of a scalar from `at` on, or the whole scalar if escapes or folding prevent this.
 */
export function partOf(tree: ScalarTree, at: number, length: number): Place {
  if (tree.offset === null) return tree.place
  const start = tree.place.start + tree.offset + Math.min(at, tree.text.length)
  return { ...tree.place, start, end: Math.min(start + length, tree.place.end) }
}

export function entryOf(tree: Tree, key: string): MapEntry | undefined {
  return tree.kind === 'map' ? tree.entries.find(e => e.key === key) : undefined
}

export function isNull(tree: Tree): boolean {
  return tree.kind === 'scalar' && tree.type === 'null'
}

/** A default as a tree, with the place of `owner`. */
export function treeOf(plain: PlainYaml, owner: Place): Tree {
  const place: Place = { ...owner, byDefault: true }
  if (Array.isArray(plain)) return { kind: 'list', place, items: plain.map(item => treeOf(item, owner)) }
  if (typeof plain === 'object') {
    const entries = Object.entries(plain).map(([key, value]) => ({ key, keyPlace: place, value: treeOf(value, owner) }))
    return { kind: 'map', place, entries }
  }
  const type = typeof plain === 'string' ? 'text' : typeof plain === 'number' ? 'number' : 'boolean'
  return { kind: 'scalar', place, text: String(plain), type, offset: null }
}

/** A map with a single entry, with the place of its value. */
export function treeWith(key: string, value: Tree): MapTree {
  return { kind: 'map', place: value.place, entries: [{ key, keyPlace: value.place, value }] }
}

/** Replaces or adds an entry of a tree. */
export function withEntry(tree: MapTree, key: string, value: Tree): MapTree {
  const entry = { key, keyPlace: value.place, value }
  const at = tree.entries.findIndex(e => e.key === key)
  if (at < 0) return { ...tree, entries: [...tree.entries, entry] }
  return { ...tree, entries: tree.entries.map((e, i) => (i === at ? { ...entry, keyPlace: e.keyPlace } : e)) }
}

/** A scalar with another text, at the same place. */
export function withText({ place }: Tree, text: string): ScalarTree {
  return { kind: 'scalar', place, text, type: /^[\d.e-]+$/.test(text) ? 'number' : 'text', offset: null }
}

/** The keys from the top of a file to a value. Items of lists count from 1. */
export type Path = readonly string[]

/** Copies a tree from the top down. `change` returns the replacement of a part, or null to continue inside it. */
export function mapTree<T extends Tree>(tree: T, change: (part: Tree, path: Path) => Tree | null, path: Path = []): T {
  const changed = change(tree, path)
  if (changed !== null) return changed as T
  if (tree.kind === 'scalar') return tree
  // An unchanged part stays the same object, so that it need not be read again.
  if (tree.kind === 'list') {
    const items = tree.items.map((item, i) => mapTree(item, change, [...path, `${i + 1}`]))
    return items.every((item, i) => item === tree.items[i]) ? tree : { ...tree, items }
  }
  const entries = tree.entries.map(entry => {
    const value = mapTree(entry.value, change, [...path, entry.key])
    return value === entry.value ? entry : { ...entry, value }
  })
  return entries.every((entry, i) => entry === tree.entries[i]) ? tree : { ...tree, entries }
}

export function withoutKeys(tree: MapTree, keys: readonly string[]): MapTree {
  return { ...tree, entries: tree.entries.filter(({ key }) => !keys.includes(key)) }
}

/** `balancer: random` is short for a map, into which a variant or an extending file may add other keys. */
export const inLongForm = (key: string, value: Tree): Tree =>
  key === 'balancer' && value.kind === 'scalar' && !isNull(value) ? treeWith('policy', value) : value

import { lineAt } from '../../base/diagnostics/index.js'
import type { MapTree, Place, Tree } from './tree.js'

const comments = 48
const width = 100

type Annotate = (line: string, place: Place) => string

/** A tree as a YAML file. */
export function printTree(tree: MapTree, annotate: Annotate = line => line): string {
  return tree.entries.flatMap(({ key, value }) => printEntry(key, value, '', annotate)).join('\n') + '\n'
}

function printEntry(key: string, value: Tree, indent: string, annotate: Annotate): string[] {
  const name = indent + printText(key)
  const inline = flow(value, annotate === withOrigin)
  if (inline !== null && name.length + inline.length + 2 <= width) return [annotate(`${name}: ${inline}`, value.place)]
  if (value.kind === 'map') {
    return [`${name}:`, ...value.entries.flatMap(entry => printEntry(entry.key, entry.value, `${indent}  `, annotate))]
  }
  if (value.kind === 'list')
    return [`${name}:`, ...value.items.flatMap(item => printItem(item, `${indent}  `, annotate))]
  return [annotate(`${name}: ${printScalar(value.text, value.type)}`, value.place)]
}

function printItem(item: Tree, indent: string, annotate: Annotate): string[] {
  return [annotate(`${indent}- ${flowOf(item)}`, item.place)]
}

/** The tree on one line; null if it is too deep, or has several origins that must be shown. */
function flow(tree: Tree, byOrigin: boolean): string | null {
  if (tree.kind === 'scalar') return printScalar(tree.text, tree.type)
  if (byOrigin && !oneOrigin(tree, origin(tree.place))) return null
  if (tree.kind === 'map' && tree.entries.some(entry => entry.value.kind === 'map' && depth(entry.value) > 1))
    return null
  return flowOf(tree)
}

/** A tree on one line. */
export function flowOf(tree: Tree): string {
  if (tree.kind === 'scalar') return printScalar(tree.text, tree.type)
  if (tree.kind === 'list') return `[${tree.items.map(flowOf).join(', ')}]`
  if (tree.entries.length === 0) return '{}'
  return `{ ${tree.entries.map(({ key, value }) => `${printText(key)}: ${flowOf(value)}`).join(', ')} }`
}

function depth(tree: Tree): number {
  if (tree.kind === 'scalar') return 0
  const parts = tree.kind === 'map' ? tree.entries.map(entry => entry.value) : tree.items
  return 1 + parts.reduce((deepest, part) => Math.max(deepest, depth(part)), 0)
}

function oneOrigin(tree: Tree, expected: string): boolean {
  if (origin(tree.place) !== expected) return false
  if (tree.kind === 'map') return tree.entries.every(entry => oneOrigin(entry.value, expected))
  return tree.kind === 'scalar' || tree.items.every(item => oneOrigin(item, expected))
}

function origin(place: Place): string {
  const { source, start, byDefault, use } = place
  if (byDefault) return 'default'
  const line = source.text === '' ? source.file : `${source.file}:${lineAt(source, start) + 1}`
  return use === undefined ? line : `${line}, $${use.name}`
}

/** Adds the origin of a value as a comment: `default`, `file:line`, or `file:line, $name`. */
export function withOrigin(line: string, place: Place): string {
  return `${line.padEnd(comments)} # ${origin(place)}`
}

function printScalar(text: string, type: 'text' | 'number' | 'boolean' | 'null'): string {
  return type === 'text' ? printText(text) : type === 'null' ? 'null' : text
}

/** Without quotes if YAML reads the same text back, otherwise in double quotes, whose escapes are those of JSON. */
export function printText(text: string): string {
  const bare =
    /^(?:\$(?=\p{L}[\p{L}\p{N}_.-]*$))?[\p{L}\p{N}](?:[\p{L}\p{N} ._/()<>=%+-]*[\p{L}\p{N}._/()%+-])?$/u.test(text)
  const other = /^(true|false|null|yes|no|[-+]?(\d[\d_]*\.?\d*([eE][-+]?\d+)?|0x[\da-fA-F]+|0o[0-7]+))$/i.test(text)
  return bare && !other ? text : JSON.stringify(text)
}

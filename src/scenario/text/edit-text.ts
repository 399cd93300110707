import {
  isCollection,
  isMap,
  isNode,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
  type Scalar,
  type YAMLMap,
} from 'yaml'
import { makeSource } from '../../base/diagnostics/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import { valueAt, withEdit } from './edit-tree.js'
import { parseTree } from './parse.js'
import { flowOf, printText } from './print-tree.js'
import { isNull, type MapTree, type Path, type Tree } from './tree.js'

/** Each pass parses the text, and fixes one value. */
const MOST_PASSES = 1000

/**
 * The text of a file with edits. Comments and layout stay. A changed anchor also changes its aliases, so the text is
 * fixed until it reads as the edited tree does.
 *
 * @throws Error if the text or a value is not YAML
 */
export function editedText(text: string, edits: readonly ScenarioEdit[]): string {
  const wanted = edits.reduce((tree, edit) => {
    const own = valueAt(tree, edit.path)
    const isInherited = valueAt(tree, ['extends']) !== undefined && (own === undefined || isNull(own))
    // A key of an extended file is removed by a null.
    return withEdit(tree, edit.value === null && isInherited ? { ...edit, value: 'null' } : edit)
  }, treeIn(text))
  let edited = text
  for (let pass = 0; pass < MOST_PASSES; pass++) {
    const path = firstDifference(treeIn(edited), wanted)
    if (path === null) return edited
    edited = corrected(edited, parseDocument(edited).contents as Node, wanted, path)
  }
  throw new Error('the change concerns too many places in the file')
}

function treeIn(text: string): MapTree {
  const tree = parseTree(makeSource('', text), [])
  if (tree === null) throw new Error('the file is not YAML')
  return tree
}

const keysOf = (tree: Tree): string[] =>
  tree.kind === 'map'
    ? tree.entries.map(({ key }) => key)
    : tree.kind === 'list'
      ? tree.items.map((_, i) => `${i + 1}`)
      : []

/** Keys that are missing come before those to remove, so that no map is empty on the way. */
function firstDifference(actual: Tree | undefined, wanted: Tree | undefined): Path | null {
  if (actual === undefined || wanted === undefined || actual.kind !== wanted.kind) return []
  if (actual.kind === 'scalar') return flowOf(actual) === flowOf(wanted) ? null : []
  if (actual.kind === 'list' && keysOf(actual).length !== keysOf(wanted).length) return []
  for (const key of new Set([...keysOf(wanted), ...keysOf(actual)])) {
    const inner = firstDifference(valueAt(actual, [key]), valueAt(wanted, [key]))
    if (inner !== null) return [key, ...inner]
  }
  return null
}

type Entry = Pair<Scalar, Node | null>

/** The text in which `node` has the value of `wanted` at a path. An alias on the way is written out. */
function corrected(text: string, node: Node, wanted: Tree, [key, ...inner]: Path): string {
  const part = key === undefined ? undefined : valueAt(wanted, [key])
  if (isSeq<Node>(node) && part !== undefined) return corrected(text, node.items[Number(key) - 1], part, inner)
  if (isMap<Scalar, Node | null>(node) && key !== undefined && node.items.length > 0) {
    const entry = node.items.find(item => item.key.source === key)
    if (entry === undefined && part !== undefined) return withKey(text, node, `${printText(key)}: ${flowOf(part)}`)
    // A block without its last key would read as null, so it is replaced as a whole.
    const staysMap = node.flow === true || node.items.length > 1
    if (entry !== undefined && part === undefined && staysMap) return withoutKey(text, node, entry)
    if (entry?.value && part !== undefined) return corrected(text, entry.value, part, inner)
  }
  // A block list may begin in the column of its key, where no other value may.
  const indent = isCollection(node) && !node.flow ? '  ' : ''
  // An empty value may begin right after its colon.
  const gap = text[startOf(node) - 1] === ':' ? ' ' : ''
  return spliced(text, startOf(node), endOf(text, node), gap + indent + flowOf(wanted))
}

function withKey(text: string, map: YAMLMap<Scalar, Node | null>, entry: string): string {
  const end = endOfEntry(text, map.items[map.items.length - 1])
  if (map.flow) return spliced(text, end, end, `, ${entry}`)
  const start = startOf(map.items[0].key)
  const at = endOfLine(text, end)
  return spliced(text, at, at, `\n${' '.repeat(start - startOfLine(text, start))}${entry}`)
}

function withoutKey(text: string, { flow, items }: YAMLMap<Scalar, Node | null>, entry: Entry): string {
  const start = startOf(entry.key)
  const end = endOfEntry(text, entry)
  if (!flow) return spliced(text, startOfLine(text, start) - 1, endOfLine(text, end), '')
  const i = items.indexOf(entry)
  if (i + 1 < items.length) return spliced(text, start, startOf(items[i + 1].key), '')
  return spliced(text, i === 0 ? start : endOfEntry(text, items[i - 1]), end, '')
}

const spliced = (text: string, from: number, to: number, insert: string): string =>
  text.slice(0, from) + insert + text.slice(to)

const startOf = (node: Node): number => node.range![0]

/** The range of a block includes the end of its last line. */
const endOf = (text: string, node: Node): number => text.slice(0, node.range![1]).trimEnd().length

const endOfEntry = (text: string, { key, value }: Entry): number => endOf(text, isNode(value) ? value : key)

const startOfLine = (text: string, at: number): number => text.lastIndexOf('\n', at - 1) + 1

const endOfLine = (text: string, at: number): number => at + text.slice(at).search(/\r?\n|$/)

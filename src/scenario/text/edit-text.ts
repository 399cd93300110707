import {
  type Alias,
  type Document,
  isCollection,
  isMap,
  isNode,
  isSeq,
  type Node,
  type Pair,
  parseDocument,
  type Scalar,
  visit,
  type YAMLMap,
} from 'yaml'
import { makeSource } from '../../base/diagnostics/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import type { ReadFile } from '../shape/reading.js'
import { withLostComments } from './edit-comments.js'
import { withEditsOverBase } from './edit-extending.js'
import { valueAt } from './edit-tree.js'
import { parseTree } from './parse.js'
import { flowOf, printText } from './print-tree.js'
import { type MapTree, mapTree, type Path, type Tree } from './tree.js'

/** Each pass parses the text, and fixes one value. */
const MOST_PASSES = 1000

/** The name of a file that extends others, and the function that reads those. */
export interface EditedSource {
  readonly file: string
  readonly readFile: ReadFile
}

const ALONE: EditedSource = { file: '', readFile: () => ({ reason: 'no other files can be read here' }) }

/**
 * The text of a file with edits. Comments and layout stay. A changed anchor also changes its aliases, so the text is
 * fixed until it reads as the edited tree does.
 *
 * @throws Error if the text or a value is not YAML, or if an extended file cannot be read
 */
export function editedText(text: string, edits: readonly ScenarioEdit[], { file, readFile } = ALONE): string {
  const wanted = withEditsOverBase(treeIn(text, file), edits, readFile)
  let edited = text
  for (let pass = 0; pass < MOST_PASSES; pass++) {
    const tree = treeIn(edited)
    const path = firstDifference(tree, wanted)
    if (path === null) return edited
    const document = parseDocument(edited)
    const next = corrected(edited, document.contents as Node, wanted, path)
    edited = withAliasWrittenOut(edited, document, tree, next) ?? withLostComments(edited, next)
  }
  throw new Error('the change concerns too many places in the file')
}

function treeIn(text: string, file = ''): MapTree {
  const tree = parseTree(makeSource(file, text), [])
  if (tree === null) throw new Error('the file is not YAML')
  return tree
}

/** The text with the value in place of an alias whose anchor `next` has removed; null if there is none. */
function withAliasWrittenOut(text: string, document: Document, tree: MapTree, next: string): string | null {
  const anchors = new Set<string | undefined>()
  visit(parseDocument(next), { Value: (_, { anchor }) => void anchors.add(anchor) })
  const orphans: Alias[] = []
  visit(document, { Alias: (_, alias) => void (anchors.has(alias.source) || orphans.push(alias)) })
  if (orphans.length === 0) return null
  const start = startOf(orphans[0].resolve(document)!)
  let value = ''
  mapTree(tree, (part, path) => {
    if (path.length > 0 && part.place.start === start) value ||= flowOf(part)
    return null
  })
  return spliced(text, startOf(orphans[0]), endOf(text, orphans[0]), value)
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
    if (entry !== undefined && part === undefined && node.items.length > 1) return withoutKey(text, node, entry)
    if (entry?.value && part !== undefined) return corrected(text, entry.value, part, inner)
  }
  const colon = text.slice(0, startOf(node)).trimEnd().length
  const isBelowKey =
    isCollection(node) &&
    !node.flow &&
    text[colon - 1] === ':' &&
    !/#.*$/.test(text.slice(startOfLine(text, colon), colon))
  if (isBelowKey && keysOf(wanted).length === 0) return spliced(text, colon, endOf(text, node), ` ${flowOf(wanted)}`)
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
  // The first key of an item of a list shares its line with the dash.
  const hasOwnLine = !flow && text.slice(startOfLine(text, start), start).trim() === ''
  if (hasOwnLine) return spliced(text, startOfLine(text, start), text.indexOf('\n', end) + 1 || text.length, '')
  const i = items.indexOf(entry)
  if (i + 1 < items.length) return spliced(text, start, startOf(items[i + 1].key), '')
  return spliced(text, endOfEntry(text, items[i - 1]), end, '')
}

const spliced = (text: string, from: number, to: number, insert: string): string =>
  text.slice(0, from) + insert + text.slice(to)

const startOf = (node: Node): number => node.range![0]

/** The range of a block includes the end of its last line. */
const endOf = (text: string, node: Node): number => text.slice(0, node.range![1]).trimEnd().length

const endOfEntry = (text: string, { key, value }: Entry): number => endOf(text, isNode(value) ? value : key)

const startOfLine = (text: string, at: number): number => text.lastIndexOf('\n', at - 1) + 1

const endOfLine = (text: string, at: number): number => at + text.slice(at).search(/\r?\n|$/)

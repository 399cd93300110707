import {
  Composer,
  type CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  Parser,
  type Scalar,
  type YAMLError,
} from 'yaml'
import {
  commentInJson,
  hasInvalidBytes,
  lineAt,
  lineText,
  type Problem,
  problem,
  SAVE_AS_UTF8,
  type SourceText,
  say,
  spanIn,
  words,
} from '../../base/diagnostics/index.js'
import { full } from '../shape/reading.js'
import { isNull, type MapEntry, type MapTree, type Place, type ScalarTree, spanOf, type Tree } from './tree.js'
import { findUnclosed } from './unclosed.js'
import { unspacedPair } from './unspaced-colon.js'

/** Limits that normal files never reach. They keep the cost of hostile files low. */
const deepest = 64
const mostParts = 500_000
const mostExpanded = 100_000
const mostSyntaxErrors = 5

const MERGE = '<<'

interface Parsing {
  readonly source: SourceText
  readonly problems: Problem[]
  /** The values of anchors; null while a value is being read, so that circles are detected. */
  readonly anchors: Map<string, Measured | null>
  /** The number of entries that merge keys have offered so far. */
  merged: number
}

/** A tree with its size and height after aliases are expanded. */
interface Measured {
  readonly tree: Tree
  readonly size: number
  readonly height: number
  /** The items of a list, or the values of a map. */
  readonly parts: readonly Measured[]
}

/** An entry of a map, with its measured value. */
type Member = readonly [MapEntry, Measured]

/**
 * Parses YAML 1.2 (core schema, with merge keys) to a tree whose root is a map. Returns null if that fails; `problems` then has the
 * reason.
 */
export function parseTree(source: SourceText, problems: Problem[]): MapTree | null {
  const parsing: Parsing = { source, problems, anchors: new Map(), merged: 0 }
  const comment = commentInJson(source.text)
  if (comment !== null) {
    return refuse(
      parsing,
      'S100',
      comment.at,
      comment.at + 2,
      comment.why,
      'remove it, or begin it with `#` as in YAML',
    )
  }
  const document = compose(parsing, 'one')?.[0]
  if (document === undefined) return null
  const root = document.contents
  if (root === null || (isScalar(root) && root.value === null))
    return refuse(parsing, 'S115', 0, 0, 'the file is empty')
  const measured = toTree(root, parsing)
  if (measured === null) return null
  if (measured.size > mostExpanded && parsing.anchors.size > 0) {
    const [start] = root.range!
    return refuse(parsing, 'S112', start, start + 1, `the aliases expand to more than ${mostExpanded} values`)
  }
  if (measured.tree.kind !== 'map') {
    const { start, end } = measured.tree.place
    return refuse(parsing, 'S103', start, end, 'a scenario must be a map of keys to values')
  }
  return measured.tree
}

/** The documents of a file that may have several, without the empty ones. Null if one of them cannot be read. */
export function parseTrees(source: SourceText, problems: Problem[]): Tree[] | null {
  const parsing: Parsing = { source, problems, anchors: new Map(), merged: 0 }
  const documents = compose(parsing, 'several')
  if (documents === null) return null
  const trees: Tree[] = []
  let size = 0
  for (const { contents } of documents) {
    if (contents === null) continue
    const measured = toTree(contents, parsing)
    if (measured === null) return null
    size += measured.size
    if (size > mostExpanded) return refuseSize(parsing, contents.range[0], mostExpanded)
    if (!isNull(measured.tree)) trees.push(measured.tree)
  }
  return trees
}

function refuse(parsing: Parsing, code: string, start: number, end: number, message: string, help = ''): null {
  const span = spanIn(parsing.source, start, end)
  parsing.problems.push(problem(code, 'error', words(message), { span, help: help === '' ? [] : [words(help)] }))
  return null
}

function compose(parsing: Parsing, allowed: 'one' | 'several'): Document.Parsed[] | null {
  const tokens: CST.Token[] = []
  let documents = 0
  // A lone CR ends a line in YAML, but the library does not support that.
  for (const token of new Parser().parse(parsing.source.text.replace(/\r(?!\n)/g, '\n'))) {
    if (token.type === 'document' && ++documents === 2 && allowed === 'one') {
      return refuse(parsing, 'S116', token.offset, token.offset + 3, 'a second document begins here')
    }
    tokens.push(token)
    if (tokens.length > mostParts) return refuseSize(parsing, 0)
  }
  if (!shallow(tokens, parsing)) return null
  const composer = new Composer({ version: '1.2', schema: 'core', uniqueKeys: false, prettyErrors: false })
  const composed = [...composer.compose(tokens, true, parsing.source.text.length)] as Document.Parsed[]
  const errors = composed.flatMap(document => [...document.errors, ...document.warnings])
  const unclosed = errors.length === 0 ? null : findUnclosed(tokens, Math.min(...errors.map(({ pos }) => pos[0])))
  if (unclosed !== null) {
    const { offset, what, closing } = unclosed
    return refuse(
      parsing,
      'S100',
      offset,
      offset + 1,
      `this ${what} is not closed`,
      `end the value with \`${closing}\``,
    )
  }
  if (errors.length > 0) return syntaxErrors(errors, parsing)
  if (composed.some(({ directives }) => directives.yaml.explicit && directives.yaml.version !== '1.2')) {
    return refuse(parsing, 'S120', 0, 5, 'the file needs another version of YAML than 1.2', 'remove the directive')
  }
  return composed
}

/** Measures the depth and number of tokens without recursion, which deep nesting would break. */
function shallow(tokens: readonly CST.Token[], parsing: Parsing): boolean {
  const open: { token: CST.Token; depth: number }[] = tokens.map(token => ({ token, depth: 0 }))
  let parts = 0
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const { token, depth } = next
    if (depth > deepest) {
      refuse(parsing, 'S111', token.offset, token.offset + 1, `values are nested more than ${deepest} deep`)
      return false
    }
    if (token.type === 'document' && token.value !== undefined) open.push({ token: token.value, depth })
    if (!('items' in token)) continue
    for (const item of token.items) parts += 1 + item.start.length + (item.sep?.length ?? 0)
    if (parts > mostParts) {
      refuseSize(parsing, token.offset)
      return false
    }
    for (const item of token.items) {
      if (item.key) open.push({ token: item.key, depth: depth + 1 })
      if (item.value) open.push({ token: item.value, depth: depth + 1 })
    }
  }
  return true
}

function syntaxErrors(errors: readonly YAMLError[], parsing: Parsing): null {
  const lines = new Set<number>()
  for (const error of [...errors].sort((a, b) => a.pos[0] - b.pos[0])) {
    const line = lineAt(parsing.source, error.pos[0])
    if (lines.size >= mostSyntaxErrors) break
    if (lines.has(line)) continue
    lines.add(line)
    const span = spanIn(parsing.source, error.pos[0], error.pos[1])
    const tag = error.code === 'TAG_RESOLVE_FAILED'
    const written = lineText(parsing.source, line)
    const pair = unspacedPair(written)
    const message =
      pair === null ? error.message.split('\n')[0].replace(/\.$/, '') : 'a space is missing after the colon'
    const hint = pastedWith(written) ?? hints[error.code]
    const help = pair === null ? words(hint ?? '') : say`write ${`${pair.key}: ${pair.value}`}`
    parsing.problems.push(
      problem(tag ? 'S120' : 'S100', 'error', words(message.charAt(0).toLowerCase() + message.slice(1)), {
        span,
        help: help.length === 0 ? [] : [help],
      }),
    )
  }
  return null
}

/** Explains characters that were copied together with a line from a page or chat. */
function pastedWith(line: string): string | undefined {
  if (line.startsWith('```')) return 'remove the lines with backquotes, which are not part of the file'
  return line.includes('\u00a0') ? 'replace the no-break space in this line by a normal space' : undefined
}

const hints: { readonly [code: string]: string | undefined } = {
  TAB_AS_INDENT: 'indent with spaces',
  MISSING_CHAR: 'a bracket, brace, quote or comma is missing here or before',
  BAD_INDENT: 'the keys of a map must begin in the same column',
  BLOCK_AS_IMPLICIT_KEY: 'a value that contains `: ` needs quotes; a nested map begins on a new line',
}

function toTree(node: Node, parsing: Parsing): Measured | null {
  const place = placeOf(node, parsing.source)
  if (isAlias(node)) return aliasTree(node.source, place, parsing)
  const { anchor, tag } = node as { anchor?: string; tag?: string }
  if (tag) return refuse(parsing, 'S120', place.start, place.end, 'YAML tags are not supported', 'remove the tag')
  if (anchor) parsing.anchors.set(anchor, null)
  const measured = collect(node, place, parsing)
  if (anchor && measured !== null) parsing.anchors.set(anchor, measured)
  return measured
}

function collect(node: Node, place: Place, parsing: Parsing): Measured | null {
  if (isScalar(node) && hasInvalidBytes(place.source.text.slice(place.start, place.end)))
    return refuse(parsing, 'S113', place.start, place.end, 'this has a byte that is not valid UTF-8', SAVE_AS_UTF8)
  if (isScalar(node)) return { tree: scalarTree(node, place), size: 1, height: 0, parts: [] }
  if (isSeq<Node>(node)) return listTree(node.items, place, parsing)
  if (isMap<Node, Node | null>(node)) return mapTree(node.items, place, parsing)
  return refuse(parsing, 'S100', place.start, place.end, 'this cannot be read')
}

function placeOf(node: Node, source: SourceText): Place {
  const [start, end] = node.range!
  return { source, start, end, byDefault: false }
}

function scalarTree(node: Scalar, place: Place): ScalarTree {
  const { value } = node
  const quoted = node.type !== 'PLAIN'
  const type = quoted
    ? 'text'
    : value === null
      ? 'null'
      : typeof value === 'string'
        ? 'text'
        : (typeof value as 'number' | 'boolean')
  const text = node.source ?? ''
  const lead = node.type === 'QUOTE_DOUBLE' || node.type === 'QUOTE_SINGLE' ? 1 : 0
  const verbatim = place.source.text.startsWith(text, place.start + lead)
  return { kind: 'scalar', place, text, type, offset: verbatim ? lead : null }
}

function listTree(nodes: readonly Node[], place: Place, parsing: Parsing): Measured | null {
  const items = nodes.map(node => toTree(node, parsing))
  if (items.some(item => item === null)) return null
  return measure({ kind: 'list', place, items: items.map(item => item!.tree) }, items as Measured[], parsing)
}

function mapTree(pairs: readonly Pair<Node, Node | null>[], place: Place, parsing: Parsing): Measured | null {
  const members = new Map<string, Member>()
  const seen = new Map<string, Place>()
  for (const { key, value } of pairs) {
    const keyPlace = placeOf(key, parsing.source)
    if (!isScalar(key)) return refuse(parsing, 'S100', keyPlace.start, keyPlace.end, 'a key must be a plain word')
    const name = key.source ?? ''
    const first = seen.get(name)
    const measured = value === null ? nothing(keyPlace) : toTree(value, parsing)
    if (measured === null) return null
    if (first !== undefined) {
      reportDuplicate(name, keyPlace, first, parsing)
      continue
    }
    seen.set(name, keyPlace)
    if (name === MERGE && key.type === 'PLAIN') {
      const offered = mergedBy(keyPlace, measured, parsing)
      if (offered === null) return null
      for (const member of offered) if (!members.has(member[0].key)) members.set(member[0].key, member)
    } else {
      const tree = isNull(measured.tree) ? nothing(keyPlace).tree : measured.tree
      members.set(name, [{ key: name, keyPlace, value: tree }, measured])
    }
  }
  const entries = Array.from(members.values(), ([entry]) => entry)
  const parts = Array.from(members.values(), ([, part]) => part)
  return measure({ kind: 'map', place, entries }, parts, parsing)
}

/** The entries of the map or maps after `<<`, in order of precedence. They keep the places where they are written. */
function mergedBy({ start, end }: Place, value: Measured, parsing: Parsing): Member[] | null {
  const members: Member[] = []
  for (const { tree, parts } of value.tree.kind === 'list' ? value.parts : [value]) {
    if (tree.kind !== 'map') {
      const help = 'write `<<: *name` or `<<: [*one, *other]`, with anchors such as `&name` at maps above'
      return refuse(parsing, 'S103', start, end, '`<<` needs a map or a list of maps', help)
    }
    // Entries that lose do not count in the size of the tree, but they cost time.
    parsing.merged += 1 + tree.entries.length
    if (parsing.merged > mostExpanded)
      return refuse(parsing, 'S112', start, end, `the merge keys expand to more than ${mostExpanded} values`)
    for (const [i, entry] of tree.entries.entries()) members.push([entry, parts[i]])
  }
  return members
}

/** A missing value is reported at its key. */
function nothing(keyPlace: Place): Measured {
  return {
    tree: { kind: 'scalar', place: keyPlace, text: '', type: 'null', offset: null },
    size: 1,
    height: 0,
    parts: [],
  }
}

function reportDuplicate(name: string, again: Place, first: Place, parsing: Parsing): void {
  if (full(parsing)) return
  parsing.problems.push(
    problem('S104', 'error', say`duplicate key ${name}`, {
      span: spanOf(again),
      label: words('second value'),
      help: name === MERGE ? [words('merge several maps by `<<: [*one, *other]`')] : [],
      secondary: [{ span: spanOf(first), text: words('first value') }],
    }),
  )
}

function measure(tree: Tree, parts: readonly Measured[], parsing: Parsing): Measured | null {
  let size = 1
  let height = 0
  for (const part of parts) {
    size = Math.min(size + part.size, mostExpanded + 1)
    height = Math.max(height, part.height + 1)
  }
  if (height <= deepest) return { tree, size, height, parts }
  return refuse(parsing, 'S111', tree.place.start, tree.place.start + 1, `values are nested more than ${deepest} deep`)
}

function refuseSize(parsing: Parsing, at: number, most = mostParts): null {
  const help =
    'that is room for about 25,000 faults; write equal nodes once with `count`, and equal faults as one with the sum of their rates'
  return refuse(parsing, 'S112', at, at + 1, `the file has more than ${most} parts`, help)
}

function aliasTree(name: string, place: Place, parsing: Parsing): Measured | null {
  const found = parsing.anchors.get(name)
  if (found === undefined)
    return refuse(parsing, 'S112', place.start, place.end, 'there is no anchor with this name above')
  if (found === null) return refuse(parsing, 'S112', place.start, place.end, 'the alias is inside its own anchor')
  return found
}

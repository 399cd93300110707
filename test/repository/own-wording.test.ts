import * as ts from 'typescript/ast'
import { describe, expect, it } from 'vitest'
import { treeOf } from '../../scripts/syntax-tree.mjs'
import { lineOf, type SourceFile, sourcesUnder, visit } from '../support/sources.js'

// No decision reads a sentence of ours. Sentences contain the user's names, and a rewording would change the decision.
// So a reason has a kind, and becomes text at the edge.
//
// The syntax does not tell whose text a value is. So any code that searches a text for words is a finding, and so is any
// search in a value that is named like a sentence, unless its place is listed here.

/** The readers of text. All but the first two read what others wrote. An entry that is no longer needed fails the test. */
const ALLOWED: Readonly<Record<string, string>> = {
  'results/stored-text/': 'reads the labels of causes, and the events of traces and counterexamples',
  'stored/': 'reads the sentences of earlier releases, which have no kinds',
  'algorithms/balancers/haproxy/config-': 'reads the files of HAProxy',
  'algorithms/balancers/nginx/': 'reads the files and variables of nginx',
  'app/library/outputs/': 'reads any existing file, to tell whether an output may replace it',
  'app/testing/': 'reads the source, the calls and the packets of Node programs',
  'base/csv/': 'reads CSV files',
  'base/incidents/': 'reads records of outages',
  'base/modules/': "reads the names and the source of users' modules",
  'base/units/': 'reads quantities',
  'check/histories/reading/': 'reads histories',
  'scenario/guesses/of-': 'guesses what an unknown key means',
  'scenario/import/': 'reads the files of other products',
  'scenario/language/': 'reads the values of a scenario',
  'scenario/prometheus/': 'reads alert rules',
  'scenario/shape/': 'reads the values of a scenario',
  'scenario/text/': 'reads YAML, and the errors of its parser',
  'solve/calculator/expression/': 'reads expressions',
  'solve/open-psa/': 'reads fault trees',
}

/** Places with a few searches. Each has their number, so that a new one fails the test. */
const COUNTED: Readonly<Record<string, readonly [most: number, reason: string]>> = {
  'algorithms/alerts/': [6, 'PromQL; and one message gets the name of its rule'],
  'algorithms/protocols/presets/': [3, 'the messages that a timeline hides as routine'],
  'app/cli/': [46, 'arguments, files, the manual, HTTP and the errors of Node'],
  'app/studio/worker/named-settings.ts': [8, 'the keys of the file, and the ids of its domains'],
  'app/studio/': [9, 'the keys of the edited file; and two texts are shortened'],
  'base/diagnostics/': [8, 'JSON, the examples of codes, and the words that users look up'],
  'check/': [5, 'the names of models, and the errors and stacks of Node'],
  'scenario/traffic/balancer-times.ts': [3, 'the names of options'],
  'scenario/': [24, 'keys, targets and the labels of Prometheus'],
  'simulate/cluster/': [2, 'the states of replicas'],
  'simulate/compare/': [12, 'arguments, and the paths of keys'],
  'solve/model/causing-fault.ts': [1, "the user's name for a fault tells a release"],
  'solve/model/preset-limits.ts': [1, 'the ids of presets'],
  // These still reword a text of ours. No figure and no verdict depends on them.
  'results/report/': [28, 'typesetting: columns, capitals, line breaks and hedges'],
  'simulate/study/': [5, 'the wording of two methods and of one note'],
  'solve/advice/': [4, 'the wording of instructions'],
  'solve/model/outage-kinds/calendar.ts': [1, 'takes a mark out of a label'],
}

it('no code outside the listed places searches a text for words', () => {
  const sources = sourcesUnder('src')
  const kinds = kindsIn(sources)
  const places = [...Object.keys(ALLOWED), ...Object.keys(COUNTED)]
  const found = new Map<string, string[]>()
  for (const file of sources) {
    const place = places.find(path => file.path.startsWith(`src/${path}`)) ?? file.path
    const own = searchesIn(file, kinds).map(node => `${file.path}:${lineOf(file, node)} ${node.getText().slice(-80)}`)
    if (own.length > 0) found.set(place, [...(found.get(place) ?? []), ...own])
  }
  const tooMany = [...found].filter(([place, all]) => !(place in ALLOWED) && all.length > (COUNTED[place]?.[0] ?? 0))
  expect(tooMany.flatMap(([place, all]) => [`${place} has ${all.length}`, ...all])).toEqual([])
  expect(places.filter(place => !found.has(place))).toEqual([])
})

describe('the rule itself', () => {
  const count = (text: string): number => searchesIn({ path: 'x.ts', text, tree: treeOf(text) }).length

  it.each([
    '/too large|shards/.test(lack)',
    'const OF_ORDER = /leader/',
    'new RegExp(words).test(x)',
    "x.startsWith('failovers of ')",
    "x.includes('Excel')",
    "x.endsWith('serving')",
    "const FEW = 'too few'; x.includes(FEW)",
    "x === 'dormant members'",
    "switch (x) { case 'is over': }",
    "['is over', 'stops'].includes(x)",
    "x.lastIndexOf(': ')",
    'known.reason.includes(name)',
    "why === 'stale'",
    'label.slice(name.length)',
    'messageOf(problem).endsWith(key)',
  ])('sees %s', text => expect(count(text)).toBeGreaterThan(0))

  it.each([
    "kind === 'no-successor'",
    "kinds.includes('crash')",
    "op.startsWith('<')",
    "x.split('\\n')",
    '/^\\d+(\\.\\d+)?$/.test(x)',
    "x.replace(/[A-Z]\\s\\p{Letter}/gu, '')",
    "because === ''",
  ])('lets %s pass', text => expect(count(text)).toBe(0))
})

const SEARCHES = new Set(
  'includes startsWith endsWith indexOf lastIndexOf split replace replaceAll match matchAll search'.split(' '),
)
const EQUALITIES = [ts.SyntaxKind.EqualsEqualsEqualsToken, ts.SyntaxKind.ExclamationEqualsEqualsToken]

/** Names of values that hold a sentence or a part of one. */
const PROSE =
  /^(message(Of)?|reason|why|because|label|family|instruction|method|remark|title|description|help|note|lack)$/

/** Kinds, keys and ids have no spaces. */
const isWording = (text: string): boolean => /[a-z] | [a-z]|: /i.test(text)

/** A search for a part of a text. An id is taken apart at its `/` or `.`, and a list is searched for whole keys. */
const isWord = (text: string, search: string): boolean =>
  search === 'includes' ? /^[A-Z][a-z]+$/.test(text) : /^[a-z]{3,}$/i.test(text)

/** The members of unions of literals. They are kinds even with a space, because the compiler checks each comparison. */
function kindsIn(files: readonly SourceFile[]): Set<string> {
  const kinds = new Set<string>()
  for (const { tree } of files)
    visit(tree, node => {
      if (ts.isStringLiteral(node) && ts.isLiteralTypeNode(node.parent)) kinds.add(node.text)
    })
  return kinds
}

/** Whether a regular expression has a word, apart from its classes, escapes and flags. */
const hasWord = (literal: string): boolean =>
  /[a-z]{3}|[a-z] [a-z]| [a-z]{2}|[a-z]{2} /i.test(
    literal.replace(/\\[pPu]\{[^}]*\}|\\u\w{4}|\\.|\[(\\.|[^\]])*\]|\(\?<\w+>|\/[a-z]*$/g, '.'),
  )

function searchesIn({ tree }: SourceFile, kinds: ReadonlySet<string> = new Set()): ts.Node[] {
  const constants = new Map<string, ts.Expression>()
  visit(tree, node => {
    if (ts.isVariableDeclaration(node) && node.initializer && /^[A-Z_]+$/.test(node.name.getText()))
      constants.set(node.name.getText(), node.initializer)
  })
  /** The fixed texts of a literal, of a list of literals, or of a constant of this file. */
  const textsIn = (node: ts.Node | undefined): string[] => {
    if (node === undefined) return []
    if (ts.isIdentifier(node)) return textsIn(constants.get(node.text))
    if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap(textsIn)
    if (ts.isTemplateExpression(node))
      return [[node.head, ...node.templateSpans.map(({ literal }) => literal)].map(({ text }) => text).join('x')]
    return ts.isStringLiteralLikeNode(node) ? [node.text] : []
  }
  const hasWording = (node: ts.Node | undefined): boolean =>
    textsIn(node).some(text => isWording(text) && !kinds.has(text))
  // A named constant is the same on both sides, whatever it says.
  const comparesProse = (a: ts.Node, b: ts.Node): boolean =>
    !ts.isIdentifier(a) && (hasWording(a) || (isProse(b) && textsIn(a).some(text => text !== '' && !kinds.has(text))))
  const isSearch = (node: ts.Node): boolean => {
    if (ts.isRegularExpressionLiteral(node)) return hasWord(node.text)
    if (ts.isNewExpression(node)) return node.expression.getText() === 'RegExp'
    if (ts.isCaseClause(node)) return hasWording(node.expression)
    if (ts.isBinaryExpression(node) && EQUALITIES.includes(node.operatorToken.kind))
      return comparesProse(node.left, node.right) || comparesProse(node.right, node.left)
    if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return false
    const { name, expression: subject } = node.expression
    const [first] = node.arguments
    if (name.text === 'test' || name.text === 'exec') return first !== undefined && isProse(first)
    if (name.text === 'slice') return isProse(subject)
    if (!SEARCHES.has(name.text)) return false
    const hasWords = textsIn(first).some(text => isWording(text) || isWord(text, name.text))
    return (
      isProse(subject) ||
      /\bwhat$/.test(subject.getText()) ||
      hasWords ||
      (name.text === 'includes' && hasWording(subject))
    )
  }
  const found: ts.Node[] = []
  visit(tree, node => {
    if (isSearch(node)) found.push(node)
  })
  return found
}

function isProse(node: ts.Node): boolean {
  if (ts.isCallExpression(node) || ts.isNonNullExpression(node)) return isProse(node.expression)
  return PROSE.test(ts.isPropertyAccessExpression(node) ? node.name.text : ts.isIdentifier(node) ? node.text : '')
}

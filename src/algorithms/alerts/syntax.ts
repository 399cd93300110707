import { createRequire } from 'node:module'
import type { parser } from '@prometheus-io/lezer-promql'

/** A node of the syntax tree, without comments. */
export interface Syntax {
  readonly name: string
  readonly from: number
  readonly to: number
  readonly text: string
  readonly children: Syntax[]
}

/** A mistake for which Prometheus would not load the rule. Its message has none of the user's text. */
export class InvalidPromql extends Error {
  readonly at: Pick<Syntax, 'from' | 'to'>

  constructor(message: string, at: Pick<Syntax, 'from' | 'to'>) {
    super(message)
    this.at = at
  }
}

const LONGEST = 50_000
const DEEPEST = 150

const require = createRequire(import.meta.url)

/** A `#` within a string begins no comment. */
export const withoutComments = (source: string): string =>
  source.replace(/("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|`[^`]*`)|#[^\n]*/g, '$1')

/** Parses with the grammar of Prometheus, which is loaded with the first expression. */
export function syntaxOf(source: string): Syntax {
  if (source.trim() === '') throw new InvalidPromql('the expression is empty', { from: 0, to: 0 })
  if (source.length > LONGEST)
    throw new InvalidPromql(`the expression has over ${LONGEST} characters`, { from: 0, to: 1 })
  const grammar = require('@prometheus-io/lezer-promql') as { readonly parser: typeof parser }
  const open: Syntax[] = [{ name: '', from: 0, to: 0, text: '', children: [] }]
  grammar.parser.parse(source).iterate({
    enter({ name, from, to, type }) {
      if (type.isError) throw mistakeAt(source, from, to)
      if (open.length > DEEPEST) throw new InvalidPromql(`the expression is nested over ${DEEPEST} deep`, { from, to })
      if (name === 'LineComment') return false
      const node = { name, from, to, text: source.slice(from, to), children: [] }
      open.at(-1)!.children.push(node)
      open.push(node)
      return true
    },
    leave: () => void open.pop(),
  })
  return open[0].children[0].children[0]
}

function mistakeAt(source: string, from: number, to: number): InvalidPromql {
  const end = source.trimEnd().length
  if (from >= end) return new InvalidPromql('the expression ends too early', { from: end - 1, to: end })
  const word = /\w*$/.exec(source.slice(Math.max(0, from - 100), from))![0]
  if (source[from] === '(' && word !== '')
    return new InvalidPromql('Prometheus 3 has no such function', { from: from - word.length, to: from })
  return new InvalidPromql('this is not valid PromQL', { from, to: Math.max(to, from + 1) })
}

export const childOf = (node: Syntax | undefined, ...names: string[]): Syntax | undefined =>
  node?.children.find(({ name }) => names.includes(name))

/** The source with the text of each of these nodes in place of its span. The spans must not overlap. */
export const withReplaced = (source: string, nodes: readonly Syntax[]): string =>
  nodes
    .toSorted((a, b) => b.from - a.from)
    .reduce((all, { from, to, text }) => all.slice(0, from) + text + all.slice(to), source)

const ESCAPES: Readonly<Record<string, string>> = { a: '\x07', b: '\b', f: '\f', n: '\n', r: '\r', t: '\t', v: '\v' }

/** The value of a string, with the escapes of Go. */
export function stringOf(node: Syntax): string {
  const [quote] = node.text
  if (node.text.length < 2 || !node.text.endsWith(quote)) throw new InvalidPromql('a quote is missing', node)
  const inner = node.text.slice(1, -1)
  if (quote === '`') return inner
  return inner.replace(/\\(x[\da-fA-F]{2}|u[\da-fA-F]{4}|U000[\da-fA-F]{5}|[0-3][0-7]{2}|.|$)/gs, (_, code: string) => {
    if (code.length > 1) return String.fromCodePoint(Number(/^\d/.test(code) ? `0o${code}` : `0x${code.slice(1)}`))
    if (code === quote || code === '\\') return code
    if (code in ESCAPES) return ESCAPES[code]
    throw new InvalidPromql('a string has an unknown escape; write a backslash twice', node)
  })
}

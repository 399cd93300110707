import { MILLISECOND, SECOND } from '../../base/units/index.js'
import { RANKINGS, STATISTICS } from './aggregations.js'
import { parsePromDuration } from './duration.js'
import type { BinaryExpression, PromExpression, Selector } from './expression.js'
import { SIGNATURES, type Signature, type ValueType } from './functions.js'
import { type LabelMatcher, matcherOf, NAME } from './labels.js'
import { ARITHMETIC, COMPARISONS, SET_OPERATORS } from './operators.js'
import { compileRegex, RegexError } from './regex.js'
import { childOf, InvalidPromql, type Syntax, stringOf, syntaxOf, withoutComments } from './syntax.js'
import { Unsupported } from './vector.js'

export type ParsedPromql =
  | PromExpression
  /** Valid as far as it was read, but it cannot be evaluated here. */
  | { readonly kind: 'unsupported'; readonly reason: string }
  /** Prometheus would not load it. `from` and `to` are offsets in the text. */
  | { readonly kind: 'invalid'; readonly reason: string; readonly from: number; readonly to: number }

/** Functions that some version of Prometheus has. */
const NOT_IN_GRAMMAR = ['holt_winters', 'min_of', 'max_of']

/** Why Prometheus 3 would not take a query as the series in a rule; null if it would, as far as the query can be read. */
export function errorOfSeriesQuery(text: string): string | null {
  try {
    const syntax = syntaxOf(text)
    expectType(read(syntax), syntax, 'a rule', 'instant vector')
  } catch (error) {
    if (error instanceof InvalidPromql) return error.message
    if (!(error instanceof Unsupported)) throw error
  }
  return null
}

/** Reads the expression of a rule, and checks its types. */
export function parsePromql(text: string): ParsedPromql {
  try {
    const syntax = syntaxOf(text)
    const expression = read(syntax)
    expectType(expression, syntax, 'a rule', 'instant vector', 'scalar')
    return expression
  } catch (error) {
    if (error instanceof Unsupported) return { kind: 'unsupported', reason: error.message }
    if (!(error instanceof InvalidPromql)) throw error
    const { from, to } = error.at
    const word = text.slice(from, to)
    if (NOT_IN_GRAMMAR.includes(word)) return { kind: 'unsupported', reason: `it uses ${word}` }
    return { kind: 'invalid', reason: error.message, from, to }
  }
}

function typeOf(expression: PromExpression): ValueType {
  switch (expression.kind) {
    case 'number':
      return 'scalar'
    case 'string':
      return 'string'
    case 'range':
    case 'subquery':
      return 'range vector'
    case 'binary':
      return typeOf(expression.left) === 'scalar' ? typeOf(expression.right) : 'instant vector'
    default:
      return expression.kind === 'call' && expression.name === 'scalar' ? 'scalar' : 'instant vector'
  }
}

function expectType(expression: PromExpression, at: Syntax, user: string, ...types: ValueType[]): void {
  const found = typeOf(expression)
  if (types.includes(found)) return
  const one = (type: ValueType): string => `${type === 'instant vector' ? 'an' : 'a'} ${type}`
  const example = types[0] === 'range vector' ? ', such as `requests_total[5m]`' : ''
  throw new InvalidPromql(`${user} needs ${types.map(one).join(' or ')}${example}, not ${one(found)}`, at)
}

type Token =
  | { readonly kind: 'operand'; readonly node: Syntax; readonly suffixes: Syntax[] }
  | { readonly kind: 'sign'; readonly node: Syntax }
  | { readonly kind: 'operator'; readonly node: Syntax }

const SUFFIXES = ['OffsetExpr', 'MatrixSelector', 'SubqueryExpr', 'StepInvariantExpr', 'AnchoredExpr', 'SmoothedExpr']

/** The grammar is made for an editor, and gives `a + b offset 5m` the offset of the sum. So precedence is applied here. */
function tokensOf(node: Syntax): Token[] {
  const { name, children, text } = node
  if (name === 'BinaryExpr')
    return [...tokensOf(children[0]), { kind: 'operator', node }, ...tokensOf(children.at(-1)!)]
  if (name === 'UnaryExpr') return [{ kind: 'sign', node }, ...tokensOf(children[1])]
  if (name === 'NumberDurationLiteral' && /^[-+]/.test(text))
    return [{ kind: 'sign', node }, ...tokensOf({ ...node, text: text.slice(1).trim() })]
  if (!SUFFIXES.includes(name)) return [{ kind: 'operand', node, suffixes: [] }]
  const tokens = tokensOf(children[0])
  const last = tokens.at(-1)!
  if (last.kind === 'operand') last.suffixes.push(node)
  return tokens
}

const LEVELS = [['or'], ['and', 'unless'], Object.keys(COMPARISONS), ['+', '-'], ['*', '/', '%'], ['^']]
const POWER = LEVELS.length - 1

const operatorOf = (binary: Syntax): string => binary.children[1].text.toLowerCase()

function levelOf({ node }: Token): number {
  const level = LEVELS.findIndex(operators => operators.includes(operatorOf(node)))
  if (level < 0) throw new Unsupported(`it uses ${operatorOf(node)}`)
  return level
}

const read = (node: Syntax): PromExpression => readFrom(tokensOf(node), 0)

/** Takes the tokens of an expression whose operators have at least this level. */
function readFrom(tokens: Token[], least: number): PromExpression {
  const first = tokens.shift()!
  let left =
    first.kind === 'operand'
      ? first.suffixes.reduce(withSuffix, readOperand(first.node))
      : withSign(readFrom(tokens, POWER), first.node)
  while (tokens.length > 0 && levelOf(tokens[0]) >= least) {
    const operator = tokens.shift()!
    left = readBinary(operator.node, left, readFrom(tokens, Math.min(levelOf(operator) + 1, POWER)))
  }
  return left
}

function withSign(of: PromExpression, node: Syntax): PromExpression {
  expectType(of, node, 'a sign', 'instant vector', 'scalar')
  if (node.text.startsWith('+')) return of
  const left = { kind: 'number', text: '-1' } as const
  const matching = { keeps: false, labels: [] }
  return { kind: 'binary', operator: '*', left, right: of, isBool: false, matching, many: null }
}

const labelsIn = (list: Syntax | undefined): string[] =>
  list?.children.map(label => (label.name === 'LabelName' ? label.text : stringOf(label))) ?? []

function readBinary(node: Syntax, left: PromExpression, right: PromExpression): BinaryExpression {
  const operator = operatorOf(node)
  const at = node.children[1]
  if (childOf(node, 'FillModifier')) throw new Unsupported('it uses fill')
  const clause = childOf(node, 'MatchingModifierClause')
  const group = childOf(clause, 'GroupLeft', 'GroupRight')
  const isBool = childOf(node, 'BoolModifier') !== undefined
  const isSet = SET_OPERATORS.includes(operator)
  const matching = { keeps: childOf(clause, 'On') !== undefined, labels: labelsIn(clause?.children[1]) }
  const types: ValueType[] = isSet || matching.labels.length > 0 ? ['instant vector'] : ['instant vector', 'scalar']
  for (const side of [left, right]) expectType(side, at, `\`${operator}\``, ...types)
  if (isBool && (isSet || operator in ARITHMETIC)) throw new InvalidPromql('only a comparison takes `bool`', at)
  if (!isBool && operator in COMPARISONS && typeOf(left) === 'scalar' && typeOf(right) === 'scalar')
    throw new InvalidPromql('a comparison of two scalars needs `bool`', at)
  if (isSet && group !== undefined) throw new InvalidPromql(`\`${operator}\` takes no grouping`, group)
  const side = group?.name === 'GroupLeft' ? 'left' : 'right'
  const many = group === undefined ? null : ({ side, copied: labelsIn(clause?.children[3]) } as const)
  return { kind: 'binary', operator, left, right, isBool, matching, many }
}

/** A duration, or a number of seconds. */
function secondsOf(node: Syntax): number {
  const text = node.text.toLowerCase().replaceAll('_', '')
  if (!/^\d+[ywdhms]/.test(text)) return text === 'inf' ? Infinity : Number(text)
  const duration = parsePromDuration(text)
  if (duration === null) throw new InvalidPromql('the duration is too long', node)
  return duration / SECOND
}

function durationOf(node: Syntax, least: number): number {
  if (node.text.startsWith('-') && least === 0) throw new Unsupported('it looks into the future')
  if (node.children[0]?.name !== 'NumberDurationLiteralInDurationContext')
    throw new Unsupported('it computes a duration')
  const duration = Math.round(secondsOf(node.children[0]) * 1000) * MILLISECOND
  if (!Number.isSafeInteger(duration) || duration < least) throw new InvalidPromql('the duration is out of range', node)
  return duration
}

function withSuffix(of: PromExpression, node: Syntax): PromExpression {
  const [, first, second] = node.children
  if (node.name === 'MatrixSelector') {
    if (of.kind === 'selector' && of.offset === 0) return { kind: 'range', of, range: durationOf(first, 1) }
    throw new InvalidPromql('a range must follow a selector; a subquery is written `[5m:]`', first)
  }
  if (node.name === 'SubqueryExpr') {
    expectType(of, node, 'a subquery', 'instant vector')
    const step = second === undefined ? null : durationOf(second, 1)
    return { kind: 'subquery', of, range: durationOf(first, 1), step, offset: 0 }
  }
  if (node.name !== 'OffsetExpr') throw new Unsupported(`it uses ${first.text}`)
  const offset = durationOf(second, 0)
  if (of.kind === 'range' && of.of.offset === 0) return { ...of, of: { ...of.of, offset } }
  if ((of.kind === 'selector' || of.kind === 'subquery') && of.offset === 0) return { ...of, offset }
  throw new InvalidPromql('`offset` must follow a selector or a subquery, once', first)
}

function readOperand(node: Syntax): PromExpression {
  switch (node.name) {
    case 'ParenExpr':
      return read(node.children[0])
    case 'NumberDurationLiteral':
      return { kind: 'number', text: String(secondsOf(node)) }
    case 'StringLiteral':
      return { kind: 'string', text: stringOf(node) }
    case 'VectorSelector':
      return readSelector(node)
    case 'AggregateExpr':
      return readAggregate(node)
    default: {
      const name = node.children[0].text
      const signature = SIGNATURES.get(name)
      if (signature === undefined) throw new Unsupported(`it uses ${name}`)
      const args = readArguments(node, name, signature)
      const pattern = args[4]
      if (name === 'label_replace' && pattern.kind === 'string') checkRegex(pattern.text, node.children[1].children[4])
      return { kind: 'call', name, args }
    }
  }
}

function readArguments(call: Syntax, name: string, { args, last }: Signature): PromExpression[] {
  const nodes = childOf(call, 'FunctionCallBody')!.children
  const least = args.length - Number(last !== undefined)
  if (nodes.length < least || (nodes.length > args.length && last !== 'repeated'))
    throw new InvalidPromql(`\`${name}\` takes ${args.length} argument${args.length > 1 ? 's' : ''}`, call.children[0])
  return nodes.map((node, i) => {
    const arg = read(node)
    expectType(arg, node, `\`${name}\``, args[Math.min(i, args.length - 1)])
    return arg
  })
}

function readAggregate(node: Syntax): PromExpression {
  const name = node.children[0].text.toLowerCase()
  if (!(name in STATISTICS || name in RANKINGS)) throw new Unsupported(`it uses ${name}`)
  const hasParameter = name === 'quantile' || name in RANKINGS
  const args = readArguments(node, name, { args: hasParameter ? ['scalar', 'instant vector'] : ['instant vector'] })
  const modifier = childOf(node, 'AggregateModifier')
  const grouping = { keeps: childOf(modifier, 'Without') === undefined, labels: labelsIn(modifier?.children[1]) }
  return { kind: 'aggregate', name, grouping, parameter: hasParameter ? args[0] : null, of: args.at(-1)! }
}

function checkRegex(pattern: string, at: Syntax): void {
  try {
    compileRegex(pattern)
  } catch (error) {
    throw error instanceof RegexError ? new InvalidPromql(`invalid regular expression: ${error.message}`, at) : error
  }
}

function readSelector(node: Syntax): Selector {
  const name = childOf(node, 'Identifier')
  const matchers: LabelMatcher[] = name === undefined ? [] : [{ label: NAME, operator: '=', value: name.text }]
  for (const matcher of childOf(node, 'LabelMatchers')?.children ?? []) {
    const [label, operator, value] = matcher.children
    if (matcher.name === 'QuotedLabelName') {
      matchers.push({ label: NAME, operator: '=', value: stringOf(matcher) })
    } else {
      if (operator.text.endsWith('~')) checkRegex(stringOf(value), value)
      matchers.push({
        label: label.name === 'LabelName' ? label.text : stringOf(label),
        operator: operator.text as LabelMatcher['operator'],
        value: stringOf(value),
      })
    }
  }
  if (matcherOf(matchers)({})) throw new InvalidPromql('a selector needs a name, or a label that cannot be empty', node)
  return { kind: 'selector', text: withoutComments(node.text).replace(/\s*\n\s*/g, ' '), matchers, offset: 0 }
}

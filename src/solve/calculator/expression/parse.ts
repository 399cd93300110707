import {
  listing,
  makeSource,
  type Problem,
  type SourceText,
  say,
  spanIn,
  suggest,
  words,
} from '../../../base/diagnostics/index.js'
import { type Calendar, countIn, isNines } from '../../../base/units/index.js'
import { allOne, impossible, nothing, notJoined, power } from './errors.js'
import { childrenOf, type Expression, type FailoverExpression, type Unknown } from './expression.js'
import { readAvailability, readCycle, readDuration, readShare } from './quantities.js'
import { ExpressionError, Reader } from './reader.js'
import { type Token, tokensOf } from './tokens.js'

/** The result of parsing an expression. */
export type ParsedExpression =
  | {
      readonly ok: true
      readonly expression: Expression
      readonly unknown: Unknown | null
      readonly source: SourceText
    }
  | { readonly ok: false; readonly problem: Problem; readonly source: SourceText }

const LONGEST_TEXT = 1_000_000
const MOST_COPIES = 10_000
const MOST_CHOICES = 200
const KEYWORDS = ['and', 'or', 'of', 'mtbf', 'mttr', 'failover', 'takes', 'fails', 'every', 'nine', 'nines']
const NAME = /^[\p{L}_][\p{L}\p{N}_.-]*$/u

/**
 * Reads an expression such as `2 of 3 (99.9%) and 99.99% and (eu: 99.95% or us: 99.95%)`.
 *
 *     parallel:   series { "or" series }            `and` or `*` binds closer than `or` or `|`
 *     series:     term { "and" term }
 *     term:       [ name ":" ] plain
 *     plain:      availability | name | "mtbf" duration "mttr" duration | "(" parallel ")"
 *               | k "of" n term | k "of" [ n ] "(" parallel { "," parallel } ")"
 *               | "failover" "(" parallel "," parallel { "," option } ")"
 *     option:     "takes" duration | "fails" share | "every" duration
 *
 * A name stands for one thing wherever it is written. An availability is also a downtime (`4.38h/y`) or `4 nines`; a
 * `?` may stand for an availability or a duration. Never throws on account of the text.
 *
 * @param file what the text is called in messages
 */
export function parseExpression(text: string, calendar: Calendar = 'plain', file = 'expression'): ParsedExpression {
  const parsed = readExpression(text, calendar, file)
  if (parsed.ok || parsed.problem.suggestion === null) return parsed
  const whole = corrected(text, parsed.problem, calendar)
  if (whole === null) return parsed
  const edits = [{ span: spanIn(parsed.source, 0, text.length), replacement: whole }]
  return { ...parsed, problem: { ...parsed.problem, suggestion: { text: say`did you mean ${whole}?`, edits } } }
}

const MOST_MISTAKES = 8

/** The text with all mistakes corrected; null if there is only one mistake, or if one has no correction. */
function corrected(text: string, first: Problem, calendar: Calendar): string | null {
  let next = text
  let problem = first
  for (let mistakes = 1; mistakes <= MOST_MISTAKES; mistakes++) {
    if (problem.suggestion === null) return null
    const [{ span, replacement }] = problem.suggestion.edits
    next = next.slice(0, span.start) + replacement + next.slice(span.end)
    const parsed = readExpression(next, calendar, '')
    if (parsed.ok) return mistakes === 1 ? null : next
    problem = parsed.problem
  }
  return null
}

function readExpression(text: string, calendar: Calendar, file: string): ParsedExpression {
  const source = makeSource(file, text)
  try {
    const long = text.length > LONGEST_TEXT
    const reader = new Reader(source, tokensOf(long ? '' : text))
    if (long)
      throw reader.refuse('E108', { start: LONGEST_TEXT, end: text.length }, words('longer than a million characters'))
    const state: State = { reader, calendar, names: new Map(), open: new Set(), unknown: null, depths: new Map() }
    const expression = parallel(state)
    if (reader.peek().kind !== 'end') notJoined(reader, 'the end')
    return { ok: true, expression, unknown: state.unknown, source }
  } catch (error) {
    if (error instanceof ExpressionError) return { ok: false, problem: error.problem, source }
    throw error
  }
}

interface State {
  readonly reader: Reader
  readonly calendar: Calendar
  readonly names: Map<string, { readonly node: Expression; readonly at: Token }>
  /** Names whose definition is being parsed. */
  readonly open: Set<string>
  unknown: Unknown | null
  /** Depth of each node with parts. A name counts as deep as its definition, so short texts can be deep. */
  readonly depths: Map<Expression, number>
}

/** Deeper expressions are refused, because recursive functions on them could exhaust the stack. */
const DEEPEST = 400

function measured<N extends Expression>({ reader, depths }: State, node: N): N {
  let depth = 1
  for (const child of childrenOf(node)) depth = Math.max(depth, 1 + (depths.get(child) ?? 0))
  depths.set(node, depth)
  if (depth > DEEPEST)
    throw reader.refuse('E108', node.at, words(`the expression is nested more than ${DEEPEST} deep through names`))
  return node
}

function parallel(state: State): Expression {
  return joined(state, 'or', 'parallel', () => joined(state, 'and', 'series', () => term(state)))
}

/** Accepted signs for the two words. `*` means `and`, because availabilities in series are multiplied. */
const SIGNS = { and: ['*', '×', 'x', 'X', '·', '⋅', '&', '&&', '∧'], or: ['|', '||', '∨'] }

function joined(
  state: State,
  word: keyof typeof SIGNS,
  kind: 'series' | 'parallel',
  read: () => Expression,
): Expression {
  const { reader } = state
  const { start } = reader.peek()
  const parts = [read()]
  while (reader.at(word) || SIGNS[word].includes(reader.peek().text)) {
    reader.next()
    parts.push(read())
  }
  if (parts.length === 1) return parts[0]
  return measured(state, { kind, parts, name: null, at: { start, end: reader.peek(-1).end } })
}

function term(state: State): Expression {
  const { reader } = state
  const { start } = reader.peek()
  const node = namedTerm(state)
  if (reader.peek().text === '^' || reader.peek().text === '**') power(reader, start)
  return node
}

function namedTerm(state: State): Expression {
  const { reader } = state
  if (reader.peek().kind !== 'word' || reader.peek(1).kind !== ':') return plainTerm(state, null)
  const at = reader.next()
  reader.next()
  if (!NAME.test(at.text) || KEYWORDS.includes(at.text.toLowerCase())) {
    const help = words('a name must begin with a letter, and may have letters, digits, `-`, `_` and `.`')
    throw reader.refuse('E101', at, say`${at.text} cannot be a name`, { help: [help] })
  }
  const known = state.names.get(at.text)
  state.open.add(at.text)
  const node = reader.nested(() => plainTerm(state, at.text))
  state.open.delete(at.text)
  if (known === undefined) {
    state.names.set(at.text, { node, at })
    return node
  }
  if (isSame(known.node, node)) return known.node
  throw reader.refuse('E105', at, say`${at.text} is defined twice`, {
    secondary: [{ span: reader.span(known.at.start, known.at.end), text: words('first definition') }],
    help: [say`to refer to the same part again, write ${at.text} alone`],
  })
}

/** Whether two definitions are equal. A part with its own name is equal only to itself. */
function isSame(a: Expression, b: Expression, inside = false): boolean {
  if (a === b) return true
  if (a.kind !== b.kind || a.name !== b.name || (inside && a.name !== null)) return false
  const own = (node: Expression) => ({
    ...node,
    at: null,
    text: null,
    parts: null,
    of: null,
    primary: null,
    standby: null,
  })
  if (JSON.stringify(own(a)) !== JSON.stringify(own(b))) return false
  const others = childrenOf(b)
  const children = childrenOf(a)
  return children.length === others.length && children.every((child, i) => isSame(child, others[i], true))
}

function plainTerm(state: State, name: string | null): Expression {
  const { reader } = state
  const token = reader.peek()
  if (token.kind === '(') return inParentheses(state, name)
  if (token.kind === '?') return unknownPart(state, name)
  if (token.kind !== 'word') return nothing(reader)
  const next = reader.peek(1)
  if (next.kind === 'word' && next.text.toLowerCase() === 'of') return kOfN(state, name)
  if (/^[\d.+-]/.test(token.text) || (isNines(token.text) && !KEYWORDS.includes(token.text.toLowerCase()))) {
    const value = { unavailability: readAvailability(reader, state.calendar) }
    return { kind: 'part', name, value, ...written(state, token) }
  }
  if (reader.at('mtbf', 'mttr')) {
    const value = readCycle(reader)
    if ('meanUp' in value && value.meanUp === null) setUnknown(state, 'mtbf', token)
    if ('meanDown' in value && value.meanDown === null) setUnknown(state, 'mttr', token)
    return { kind: 'part', name, value, ...written(state, token) }
  }
  if (reader.at('failover')) return failover(state, name)
  return mention(state, name)
}

function written({ reader }: State, from: Token) {
  const { end } = reader.peek(-1)
  return { text: reader.source.text.slice(from.start, end).replace(/\s+/g, ' '), at: { start: from.start, end } }
}

function inParentheses(state: State, name: string | null): Expression {
  const { reader } = state
  const open = reader.next()
  const inner = reader.nested(() => parallel(state))
  close(state, open)
  return name === null ? inner : renamed(state, inner, name)
}

/** Gives a group a name. A part that already has a name is wrapped instead of renamed. */
function renamed(state: State, inner: Expression, name: string): Expression {
  if (inner.name !== null) return measured(state, { kind: 'series', parts: [inner], name, at: inner.at })
  return inner.kind === 'part' ? { ...inner, name } : measured(state, { ...inner, name })
}

function unknownPart(state: State, name: string | null): Expression {
  const token = state.reader.next()
  setUnknown(state, 'availability', token)
  return { kind: 'part', name, value: { unavailability: null }, ...written(state, token) }
}

const MEANINGS = {
  availability: 'an availability',
  mtbf: 'a mean up time',
  mttr: 'a mean outage',
  takes: 'a time to fail over',
}

function setUnknown(state: State, unknown: Unknown, at: Token): void {
  if (state.unknown !== null && state.unknown !== unknown) {
    const message = words(`\`?\` means ${MEANINGS[state.unknown]} before and ${MEANINGS[unknown]} here`)
    throw state.reader.refuse('E110', at, message, {
      help: [words('every `?` must stand for the same value; write numbers for the others')],
    })
  }
  state.unknown = unknown
}

function kOfN(state: State, name: string | null): Expression {
  const { reader } = state
  const start = reader.next()
  const k = count(state, start)
  reader.next()
  const size = reader.peek()
  const n = size.kind === 'word' ? count(state, reader.next()) : null
  const open = reader.peek()
  if (n === null && open.kind !== '(') throw reader.unexpected('the number of copies, as in `2 of 3 (99.9%)`, or `(`')
  const parts = open.kind === '(' ? reader.nested(() => list(state)) : [reader.nested(() => term(state))]
  const at = { start: start.start, end: reader.peek(-1).end }
  const many = n ?? parts.length
  if ((n !== null || parts.length > 1) && (k < 1 || k > many))
    impossible(reader, start, `${k} of ${many} is impossible`, `use 1 to ${many}`)
  if (parts.length === 1) {
    if (n === null) {
      impossible(
        reader,
        start,
        'the number of copies is missing',
        `write \`${k} of 3 (…)\`, or list them: \`${k} of (99.9%, 99.95%)\``,
      )
    }
    if (many > 1 && !hasOwnParts(parts[0])) allOne(reader, parts[0], k, many)
    return measured(state, { kind: 'copies', k, n: many, of: parts[0], name, at })
  }
  if (parts.length !== many) {
    impossible(
      reader,
      size,
      `the list has ${parts.length} parts, not ${n}`,
      `list all ${n}, or a single part for copies of it`,
    )
  }
  return measured(state, { kind: 'choice', k, parts, name, at })
}

function count({ reader }: State, token: Token): number {
  const digits = countIn(token.text) ?? token.text
  if (!/^\d+$/.test(digits)) {
    throw reader.refuse('E101', token, say`expected a whole number, found ${token.text}`, {
      help: [words('as in `2 of 3 (99.9%)`')],
    })
  }
  const value = Number(digits)
  if (value > MOST_COPIES) throw reader.refuse('E108', token, words(`more than ${MOST_COPIES} copies`))
  return value
}

function list(state: State): Expression[] {
  const { reader } = state
  const open = reader.next()
  const parts = [parallel(state)]
  while (reader.peek().kind === ',') {
    if (parts.length === MOST_CHOICES)
      throw reader.refuse('E108', reader.peek(), words(`a list of more than ${MOST_CHOICES} parts`))
    reader.next()
    parts.push(parallel(state))
  }
  close(state, open)
  return parts
}

/** Whether copies of the node would have parts of their own. A named part is the same in all copies. */
function hasOwnParts(node: Expression): boolean {
  if (node.name !== null) return false
  if (node.kind === 'part') return true
  if (node.kind === 'copies') return hasOwnParts(node.of)
  return node.kind === 'failover' || node.parts.some(hasOwnParts)
}

function failover(state: State, name: string | null): FailoverExpression {
  const { reader } = state
  const start = reader.next()
  if (reader.peek().kind !== '(')
    throw reader.unexpected('`(`', null, [words('as in `failover(99.9%, 99.9%, fails 1%)`')])
  const open = reader.next()
  const primary = reader.nested(() => parallel(state))
  if (reader.peek().kind !== ',') throw reader.unexpected('`,` and the standby')
  reader.next()
  const standby = reader.nested(() => parallel(state))
  const found: { takes: number | null; fails: number; every: number | null } = { takes: 0, fails: 0, every: null }
  const seen = new Set<string>()
  while (reader.peek().kind === ',') {
    reader.next()
    const option = reader.peek()
    const word = option.text.toLowerCase()
    if (!['takes', 'fails', 'every'].includes(word)) {
      throw reader.unexpected('`takes`, `fails` or `every`', suggest(word, ['takes', 'fails', 'every']))
    }
    if (seen.has(word)) throw reader.refuse('E101', option, say`${option.text} is given twice`)
    seen.add(word)
    reader.next()
    if (word === 'takes') found.takes = readDuration(reader)
    else if (word === 'fails') found.fails = readShare(reader)
    else found.every = everyOf(state)
    if (word === 'takes' && found.takes === null) setUnknown(state, 'takes', option)
  }
  close(state, open)
  const at = { start: start.start, end: reader.peek(-1).end }
  return measured(state, { kind: 'failover', primary, standby, ...found, name, at })
}

function everyOf({ reader }: State): number {
  const at = reader.peek()
  const every = readDuration(reader)
  if (every === null || every === 0)
    throw reader.refuse('E103', at, words('the time between failures of the primary must be above zero'))
  return every
}

function mention(state: State, name: string | null): Expression {
  const { reader } = state
  const token = reader.peek()
  const mentioned = state.names.get(token.text)
  if (mentioned !== undefined) {
    reader.next()
    return name === null ? mentioned.node : renamed(state, mentioned.node, name)
  }
  const word = token.text.toLowerCase()
  if (!NAME.test(token.text) || KEYWORDS.includes(word)) return nothing(reader)
  if (state.open.has(token.text)) throw reader.refuse('E104', token, say`${token.text} contains itself`)
  const names = [...state.names.keys()]
  const meant = suggest(token.text, [...names, 'mtbf', 'failover'])
  const message = say`${token.text} is not defined`
  if (meant !== null) throw reader.refuse('E104', token, message, { suggestion: reader.replacing(token, meant) })
  const known = names.length === 0 ? [] : [say`the names so far are ${listing(names.slice(0, 8), 'and')}`]
  const first = say`define it where it is first used, as in ${`${token.text}: 99.95%`}`
  throw reader.refuse('E104', token, message, { help: [first, ...known] })
}

function close(state: State, open: Token): void {
  const { reader } = state
  if (reader.peek().kind === ')') {
    reader.next()
    return
  }
  if (reader.peek().kind !== 'end') notJoined(reader, '`)`')
  throw reader.refuse('E102', open, words('this parenthesis is not closed'))
}

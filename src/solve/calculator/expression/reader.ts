import {
  type Details,
  type Phrase,
  type Problem,
  problem,
  type SourceText,
  type Span,
  say,
  spanIn,
  words,
} from '../../../base/diagnostics/index.js'
import type { Refusal } from '../../../base/units/index.js'
import type { Token } from './tokens.js'

/** Ends the parsing of an expression at its first mistake. */
export class ExpressionError extends Error {
  readonly problem: Problem

  constructor(found: Problem) {
    super('the expression has a mistake')
    this.problem = found
  }
}

/** Deeper nesting is refused, because it could exhaust the stack. */
const DEEPEST = 200

/** Reads the tokens of an expression and reports mistakes. */
export class Reader {
  readonly source: SourceText
  private readonly tokens: readonly Token[]
  private position = 0
  private depth = 0

  constructor(source: SourceText, tokens: readonly Token[]) {
    this.source = source
    this.tokens = tokens
  }

  /** The next token, or the one `ahead` tokens after it. Beyond the end it is the end token. */
  peek(ahead = 0): Token {
    return this.tokens[Math.max(0, Math.min(this.position + ahead, this.tokens.length - 1))]
  }

  next(): Token {
    const token = this.peek()
    this.position++
    return token
  }

  /** Whether the next token is one of these keywords, in upper or lower case. */
  at(...keywords: readonly string[]): boolean {
    const token = this.peek()
    return token.kind === 'word' && keywords.includes(token.text.toLowerCase())
  }

  /** Reads an expression that is nested one level deeper. */
  nested<T>(read: () => T): T {
    if (this.depth === DEEPEST) throw this.refuse('E108', this.peek(), words(`nested more than ${DEEPEST} deep`))
    this.depth++
    const value = read()
    this.depth--
    return value
  }

  span(start: number, end: number): Span {
    return spanIn(this.source, start, Math.max(end, start + 1))
  }

  /** Creates the error for a mistake at this place. The caller throws it. */
  refuse(code: string, at: Pick<Token, 'start' | 'end'>, message: Phrase, details: Details = {}): ExpressionError {
    return new ExpressionError(problem(code, 'error', message, { ...details, span: this.span(at.start, at.end) }))
  }

  /** Creates the error for a next token other than `expected`. `meant` is a word that was probably intended. */
  unexpected(expected: string, meant: string | null = null, help: readonly Phrase[] = []): ExpressionError {
    const token = this.peek()
    const found = token.kind === 'end' ? words('the end') : say`${token.text}`
    return this.refuse('E101', token, say`expected ${words(expected)}, found ${found}`, {
      help,
      suggestion: meant === null ? null : this.replacing(token, meant),
    })
  }

  /** Creates the error for a quantity that `base/units` refused. Its text begins at `start`. */
  unreadable(start: number, text: string, refusal: Refusal): ExpressionError {
    const from = start + Math.min(refusal.at ?? 0, text.length)
    const place = { start: from, end: from + (refusal.length ?? 1) }
    const { suggestion, example } = refusal
    return this.refuse('E103', place, words(refusal.reason), {
      help: example === undefined ? [] : [say`for example ${example}`],
      suggestion: suggestion === undefined ? null : this.replacing({ start, end: start + text.length }, suggestion),
    })
  }

  /** A suggestion to replace the text at this place. */
  replacing(at: Pick<Token, 'start' | 'end'>, replacement: string): Details['suggestion'] {
    const edits = [{ span: this.span(at.start, at.end), replacement }]
    return { text: say`did you mean ${replacement}?`, edits }
  }
}

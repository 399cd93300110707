import { NINES_IN_WORDS } from '../../../base/units/index.js'

/** A token of an expression. Unknown characters become symbols, so that messages can show them. */
export interface Token {
  readonly kind: 'word' | 'symbol' | '(' | ')' | ',' | ':' | '?' | 'end'
  readonly text: string
  readonly start: number
  readonly end: number
}

const TOKEN = new RegExp(
  String.raw`\s*(?:((?:${NINES_IN_WORDS})(?![\p{L}\p{N}_.\-])|[\p{L}\p{N}._/µ\-]+[%‰]?|[%‰])|([(),:?])|([&|]+|\*+|\S))`,
  'iuy',
)

/** The tokens of a text. The last one is its end. */
export function tokensOf(text: string): Token[] {
  const tokens: Token[] = []
  const end = text.trimEnd().length
  TOKEN.lastIndex = 0
  while (TOKEN.lastIndex < end) {
    const match = TOKEN.exec(text)
    if (match === null) break
    const [, word, mark, symbol] = match
    const whole = word ?? mark ?? symbol
    const start = TOKEN.lastIndex - whole.length
    // Splits off the sign in `99.9%x99.95%`, where no name can begin.
    const found = /^x[\d.]/i.test(whole) && text[start - 1] === '%' ? whole[0] : whole
    TOKEN.lastIndex = start + found.length
    const kind = word !== undefined ? 'word' : mark !== undefined ? (mark as Token['kind']) : 'symbol'
    tokens.push({ kind, text: found, start, end: TOKEN.lastIndex })
  }
  tokens.push({ kind: 'end', text: '', start: end, end })
  return tokens
}

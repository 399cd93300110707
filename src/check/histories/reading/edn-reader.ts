import { type Phrase, say } from '../../../base/diagnostics/index.js'
import { HistoryError } from '../history-error.js'
import type { Value } from '../value.js'

const MOST_DEPTH = 200
const TOKEN = { edn: /\\\W|[^\s,;"()[\]{}]+/y, json: /(?:(?!\/[/*])[^\s,:"()[\]{}])+/y }
const COMMENT = /[^\r\n]*/y
const NUMBER = /^[+-]?\d+(?:N|(\.\d*)?([eE][+-]?\d+)?M?)$/
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t', b: '\b', f: '\f' }
const CLOSERS: Readonly<Record<string, string>> = { '[': ']', '(': ')', '{': '}' }

/** Reads EDN or JSON. `JSON.parse` is not used, because it gives no positions and rounds large integers. */
export class EdnReader {
  /** Offset of the next character. */
  at: number
  private readonly text: string
  private readonly end: number
  private readonly syntax: 'edn' | 'json'

  constructor(text: string, syntax: 'edn' | 'json', start = 0, end = text.length) {
    this.text = text
    this.syntax = syntax
    this.at = start
    this.end = end
  }

  /** The next character after spaces, commas, comments and discarded values; empty at the end. */
  peek(depth = 0): string {
    const { text } = this
    while (this.at < this.end) {
      const c = text[this.at]
      if (c === ' ' || c === ',' || ((c < ' ' || c > '~') && /\s/.test(c))) {
        this.at++
      } else if (c === ';' || (c === '/' && text[this.at + 1] === '/')) {
        this.match(COMMENT)
      } else if (c === '/' && text[this.at + 1] === '*' && this.syntax === 'json') {
        this.skipBlockComment()
      } else if (c === '#' && text[this.at + 1] === '_') {
        this.at += 2
        this.value(depth + 1)
      } else {
        return c
      }
    }
    return ''
  }

  value(depth = 0): Value {
    if (depth > MOST_DEPTH) throw this.errorAt(say`values are nested too deeply`, `the maximum is ${MOST_DEPTH} levels`)
    const c = this.peek(depth)
    if (c === '') throw this.errorAt(say`a value is missing`, 'if the file was cut off, remove its last event')
    if (c === '"') return this.string()
    if (c === '[' || c === '(') return this.items(depth)
    if (c === '{') return this.map(depth)
    const { at } = this
    const token = this.match(TOKEN[this.syntax])
    if (token === '') throw this.errorAt(say`expected a value, found ${c}`, 'check the brackets and quotes before it')
    if (c !== '#' || token.startsWith('##') || this.syntax === 'json') return this.atom(token, at)
    if (token === '#' && this.text[this.at] === '{') return { kind: 'set', items: this.items(depth), at }
    // A tag such as `#jepsen.history.Op` only names the class of the next value.
    return this.value(depth + 1)
  }

  /** Whether the bracket at the offset `open` has another item. If not, its closing bracket is consumed. */
  continues(open: number, depth = 0): boolean {
    const closer = CLOSERS[this.text[open]]
    const c = this.peek(depth)
    if (c === closer) {
      this.at++
      return false
    }
    if (c !== '' && c !== ']' && c !== ')' && c !== '}') return true
    const help = `add \`${closer}\`; if the file was cut off, remove its last event`
    throw this.errorAt(say`this ${this.text[open]} is not closed`, help, open)
  }

  private skipBlockComment(): void {
    const close = this.text.indexOf('*/', this.at + 2)
    if (close < 0 || close + 2 > this.end) throw this.errorAt(say`this comment is not closed`, 'add `*/`')
    this.at = close + 2
  }

  private items(depth: number): Value[] {
    const open = this.at++
    const items: Value[] = []
    while (this.continues(open, depth)) items.push(this.value(depth + 1))
    return items
  }

  private map(depth: number): Value {
    const at = this.at++
    const items: Value[] = []
    while (this.continues(at, depth)) {
      items.push(this.value(depth + 1))
      if (this.syntax === 'edn' || items.length % 2 === 0) continue
      if (this.peek(depth) !== ':') throw this.errorAt(say`expected ${':'} after a key`, 'write {"key": value}')
      this.at++
    }
    if (items.length % 2 === 1) throw this.errorAt(say`this map has a key without a value`, 'add the value', at)
    return { kind: 'map', items, at }
  }

  private string(): string {
    const { text } = this
    let close = this.at + 1
    while (close < this.end && text[close] !== '"') close += text[close] === '\\' ? 2 : 1
    if (close >= this.end) throw this.errorAt(say`this string is not closed`, 'add the closing quote')
    const raw = text.slice(this.at + 1, close)
    this.at = close + 1
    if (!raw.includes('\\')) return raw
    return raw.replace(/\\(u[\da-fA-F]{4}|.)/g, (_, code: string) =>
      code.length > 1 ? String.fromCharCode(Number.parseInt(code.slice(1), 16)) : (ESCAPES[code] ?? code),
    )
  }

  private atom(text: string, at: number): Value {
    if (text[0] === ':') return { kind: 'atom', text }
    if (text === 'nil' || text === 'null') return null
    if (text === 'true' || text === 'false') return text === 'true'
    const parts = NUMBER.exec(text)
    if (parts === null) {
      if (this.syntax === 'edn' || /^(NaN|-?Infinity)$/.test(text)) return { kind: 'atom', text }
      throw this.errorAt(say`${text} is not a JSON value`, 'put text in double quotes', at)
    }
    const number = Number.parseFloat(text)
    const whole = parts[1] === undefined && parts[2] === undefined
    const fits = whole ? Number.isSafeInteger(number) : Number.isFinite(number)
    return fits ? number : { kind: 'atom', text: text.replace(/^\+|[NM]$/g, '') }
  }

  private match(pattern: RegExp): string {
    const start = this.at
    pattern.lastIndex = start
    if (pattern.test(this.text)) this.at = pattern.lastIndex
    return this.text.slice(start, this.at)
  }

  private errorAt(message: Phrase, help: string, at = this.at): HistoryError {
    return new HistoryError('H701', at, message, help)
  }
}

/** The one value in a text; undefined if the text is anything else. */
export function valueIn(text: string): Value | undefined {
  const reader = new EdnReader(text, /\{\s*"[^"]*":/.test(text) ? 'json' : 'edn')
  try {
    const value = reader.value()
    return reader.peek() === '' ? value : undefined
  } catch (error) {
    if (error instanceof HistoryError) return undefined
    throw error
  }
}

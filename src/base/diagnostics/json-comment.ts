/** A comment in a text that is otherwise JSON, and what to say about it. */
export interface JsonComment {
  /** The offset of its two first characters. */
  readonly at: number
  readonly line: number
  readonly why: string
}

const LITERAL = /-?\d[\d.eE+-]*|true|false|null/y
const COMMENTS_BEFORE = /(?:\s|\/\/.*[\r\n]|\/\*(?:[^*]|\*(?!\/))*\*\/)*/y
/** Only so much of a file is searched for its first bracket. */
const HEAD = 65_536

/**
 * The first `//` or `/*` outside strings, in a text that is JSON up to there; otherwise null. Parsers of JSON report
 * only an unexpected character, and YAML would read the comment as a part of a key or value.
 */
export function commentInJson(text: string): JsonComment | null {
  COMMENTS_BEFORE.lastIndex = 0
  COMMENTS_BEFORE.test(text.slice(0, HEAD))
  if (!/[[{]/.test(text[COMMENTS_BEFORE.lastIndex] ?? '')) return null
  let line = 1
  for (let at = 0; at < text.length; at++) {
    const c = text[at]
    if (c === '\n') {
      line++
    } else if (c === '"') {
      for (at++; at < text.length && text[at] !== '"'; ) at += text[at] === '\\' ? 2 : 1
    } else if (text.startsWith('//', at) || text.startsWith('/*', at)) {
      return { at, line, why: `\`${text.slice(at, at + 2)}\` begins a comment, which JSON does not allow` }
    } else if (!'{}[]:, \t\r\ufeff'.includes(c)) {
      LITERAL.lastIndex = at
      if (!LITERAL.test(text)) return null
      at = LITERAL.lastIndex - 1
    }
  }
  return null
}

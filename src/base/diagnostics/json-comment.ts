import { createScanner } from 'jsonc-parser'

/** A comment in a text that is otherwise JSON, and what to say about it. */
export interface JsonComment {
  /** The offset of its two first characters. */
  readonly at: number
  readonly line: number
  readonly why: string
}

/** Kinds of tokens. The package declares them as a `const enum`, which only the TypeScript compiler can read. */
const OPENING = [1, 3]
const COMMENT = [12, 13]
const SPACE = [14, 15]
const UNKNOWN_OR_END = [16, 17]

/**
 * The first comment in a text that is JSON up to there; otherwise null. Parsers of JSON report only an unexpected
 * character, and YAML would read the comment as a part of a key or value.
 */
export function commentInJson(text: string): JsonComment | null {
  const scanner = createScanner(text.replace(/^\ufeff/, ' '))
  let first: JsonComment | null = null
  let isJson = false
  for (let kind: number = scanner.scan(); !UNKNOWN_OR_END.includes(kind); kind = scanner.scan()) {
    const at = scanner.getTokenOffset()
    if (COMMENT.includes(kind)) {
      const why = `\`${text.slice(at, at + 2)}\` begins a comment, which JSON does not allow`
      first ??= { at, line: scanner.getTokenStartLine() + 1, why }
    } else if (!isJson && !SPACE.includes(kind)) {
      if (!OPENING.includes(kind)) return null
      isJson = true
    }
    if (isJson && first !== null) return first
  }
  return null
}

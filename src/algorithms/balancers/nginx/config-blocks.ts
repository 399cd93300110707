import { LineError } from '../at-line.js'

/** A directive of a configuration file, with the contents of its block; null without a block. */
export interface Directive {
  readonly words: readonly string[]
  readonly line: number
  readonly block: readonly Directive[] | null
}

const blanks = /(?:[ \t\r\n]|#[^\n]*)*/y
const quoted = /"((?:\\.|[^\\"])*)"|'((?:\\.|[^\\'])*)'/sy
const bare = /(?:\$\{|\\.|[^\\ \t\r\n;{])+/sy
const escaped: { readonly [character: string]: string } = { t: '\t', r: '\r', n: '\n' }

/**
 * Parses a configuration file as nginx does (`ngx_conf_read_token`, ngx_conf_file.c). Quotes and comments are special
 * only at the beginning of a word, and a brace after a dollar sign is part of a variable.
 */
export function directivesOf(text: string): readonly Directive[] {
  let at = 0
  let line = 1
  return blockFrom(false)

  function blockFrom(inside: boolean): Directive[] {
    const directives: Directive[] = []
    let words: string[] = []
    let began = line
    for (;;) {
      take(blanks)
      if (words.length === 0) began = line
      const next = text[at]
      if (next === undefined) {
        if (!inside && words.length === 0) return directives
        throw wrong('the text ends before ";" or "}"')
      }
      if (next === '}') {
        if (!inside || words.length > 0) throw wrong('unexpected "}"')
        at++
        return directives
      }
      if (next !== ';' && next !== '{') {
        words.push(word())
        continue
      }
      if (words.length === 0) throw wrong(`unexpected "${next}"`)
      at++
      const block = next === ';' ? null : words[0].endsWith('_lua_block') ? lua() : blockFrom(true)
      directives.push({ words, line: began, block })
      words = []
    }
  }

  function word(): string {
    const isQuoted = /["']/.test(text[at])
    const found = take(isQuoted ? quoted : bare)
    if (found === null) throw wrong(`${text[at]} is not closed`)
    if (isQuoted && !/[ \t\r\n;{)]/.test(text[at] ?? ' ')) throw wrong(`unexpected "${text[at]}"`)
    return (found[1] ?? found[2] ?? found[0]).replace(/\\(["'\\trn])/g, (_, one: string) => escaped[one] ?? one)
  }

  /** The block contains another language, whose braces are balanced. */
  function lua(): Directive[] {
    for (let depth = 1; depth > 0;) {
      const brace = take(/[^{}]*([{}])/y)
      if (brace === null) throw wrong('the text ends before "}"')
      depth += brace[1] === '{' ? 1 : -1
    }
    return []
  }

  function take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = at
    const found = pattern.exec(text)
    at += found?.[0].length ?? 0
    line += (found?.[0].match(/\n/g) ?? []).length
    return found
  }

  function wrong(message: string): Error {
    return new LineError(line, message)
  }
}

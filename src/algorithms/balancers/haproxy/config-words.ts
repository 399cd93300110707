import { atLine, VariableError } from '../at-line.js'

/** A line of a configuration file, split into words. */
export interface Line {
  readonly number: number
  readonly words: readonly string[]
}

export interface HaproxyVariables {
  readonly [name: string]: string
}

/** Marks the name of a variable without a value in a word. Configuration files do not contain this character. */
const unknown = '\0'

/**
 * Splits a configuration file into lines and words as HAProxy does (`parse_line`, tools.c): with quotes, escapes,
 * comments, and variables, which `global` may set. Empty lines are left out.
 */
export function linesOf(text: string, environment: HaproxyVariables = {}): Line[] {
  const variables = new Map(Object.entries(environment))
  const lines: Line[] = []
  for (const [i, line] of text.split('\n').entries()) {
    // A scope belongs to files of filters.
    if (/^\s*\[/.test(line)) continue
    const words = atLine(i + 1, () => wordsOf(line, variables))
    if (words.length === 0 || words[0] === '') continue
    set(variables, words)
    lines.push({ number: i + 1, words })
  }
  return lines
}

/** Throws if a word that is used contains a variable without a value. */
export function known(word: string | undefined): string {
  const [, name] = word?.split(unknown) ?? []
  if (name !== undefined) throw new Error(`the value of $${name} is not known: pass it in the environment`)
  return word ?? ''
}

function set(variables: Map<string, string>, [command, name = '', value = '']: readonly string[]): void {
  if (command === 'setenv' || (command === 'presetenv' && !variables.has(name))) variables.set(name, value)
  else if (command === 'unsetenv') variables.delete(name)
}

const escaped: { readonly [character: string]: string } = { t: '\t', n: '\n', r: '\r' }

function wordsOf(line: string, variables: ReadonlyMap<string, string>): string[] {
  const words: string[] = []
  let word: string | null = null
  let quote = ''
  const add = (text: string) => (word = (word ?? '') + text)
  const end = () => {
    if (word !== null) words.push(word)
    word = null
  }
  for (let i = 0; i < line.length; i++) {
    const one = line[i]
    if (one === '\r' || (one === '#' && quote === '')) break
    if ((one === '"' || one === "'") && (quote === '' || quote === one)) {
      quote = quote === '' ? one : ''
      add('')
    } else if (one === '\\' && quote !== "'") {
      const { length, value } = escapeAt(line.slice(i), quote)
      add(value)
      i += length - 1
    } else if (/\s/.test(one) && quote === '') {
      end()
    } else if (one === '$' && quote === '"') {
      const { length, values } = variableAt(line.slice(i), variables)
      for (const [n, value] of values.entries()) {
        if (n > 0) end()
        add(value)
      }
      i += length - 1
    } else {
      add(one)
    }
  }
  if (quote !== '') throw new Error(`${quote} is not closed`)
  end()
  return words
}

/** The character for which a backslash and what follows it stand. Any other backslash is an ordinary character. */
function escapeAt(text: string, quote: string): { length: number; value: string } {
  const next = text[1] ?? ''
  if (next === 'x') {
    const hex = /^\\x([\da-fA-F]{2})/.exec(text)
    if (hex === null) throw new Error('\\x needs two hexadecimal digits')
    return { length: hex[0].length, value: String.fromCharCode(Number.parseInt(hex[1], 16)) }
  }
  if (next in escaped) return { length: 2, value: escaped[next] }
  const isEscapable = /[ \\#'"]/.test(next) || (next === '$' && quote === '"')
  return isEscapable ? { length: 2, value: next } : { length: 1, value: '\\' }
}

/** `$NAME`, `${NAME}`, `${NAME-default}`, and `${NAME[*]}`, whose value is several words. */
function variableAt(text: string, variables: ReadonlyMap<string, string>): { length: number; values: string[] } {
  const found = /^\$(?:(\.?\w+)|\{(\.?\w+)(\[\*\])?(?:-([^}]*))?\})/.exec(text)
  const name = found?.[1] ?? found?.[2]
  if (found === null || name === undefined || /^\d/.test(name))
    throw new VariableError(`${text} does not begin with a variable`)
  const value = variables.get(name) ?? found[4] ?? unknown + name + unknown
  return { length: found[0].length, values: found[3] === undefined ? [value] : value.split(/\s+/) }
}

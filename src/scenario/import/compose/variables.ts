/** The variables of a project, and their use in its files. The rules are those of compose-spec, 12-interpolation.md. */

export type Variables = ReadonlyMap<string, string>

const LONGEST_VALUE = 4096

/** The lines of `.env` or an `env_file`. Their values may use `outer`, which wins over earlier lines. */
export function variablesIn(text: string, outer: Variables = new Map()): Map<string, string> {
  const variables = new Map<string, string>()
  const lines = /^[ \t]*(?:export +)?([\w.-]+)[ \t]*[=:][ \t]*(?:'([^']*)'|"((?:[^"\\]|\\.)*)"|(.*))/gm
  const lookUp = (name: string): string | undefined => outer.get(name) ?? variables.get(name)
  for (const [, name, literal, quoted, plain] of text.matchAll(lines)) {
    const value = literal ?? interpolated(quoted ?? plain.replace(/\s#.*/, '').trim(), { get: lookUp })
    variables.set(name, value.slice(0, LONGEST_VALUE))
  }
  return variables
}

/** The index of the brace that closes the one at `open`; -1 if there is none. */
function closingBrace(text: string, open: number): number {
  for (let at = open, depth = 0; at < text.length; at++) {
    depth += Number(text[at] === '{') - Number(text[at] === '}')
    if (depth === 0) return at
  }
  return -1
}

/** A deeper default stays as it is written, so that no text takes long. */
const DEEPEST = 20

/** Replaces variables. One without a value and without a default stays as it is written. */
export function interpolated(text: string, variables: Pick<Variables, 'get'>, depth = 0): string {
  const uses = /\$\$|\$(\w+)|\$\{(\w+)(?:(:?)([-+?])|(?=\}))/g
  let done = ''
  let from = 0
  for (let use = uses.exec(text); use !== null && depth < DEEPEST; use = uses.exec(text)) {
    const [start, bare, braced, colon, sign] = use
    const end = braced === undefined ? use.index + start.length : closingBrace(text, use.index + 1) + 1
    if (end === 0) break
    const found = variables.get(bare ?? braced)
    const value = colon === ':' && found === '' ? undefined : found
    const other = (): string => interpolated(text.slice(use.index + start.length, end - 1), variables, depth + 1)
    const ofUnset = (): string => (sign === '-' ? other() : text.slice(use.index, end))
    done += text.slice(from, use.index) + (sign === '+' ? (value === undefined ? '' : other()) : (value ?? ofUnset()))
    from = uses.lastIndex = end
  }
  return done + text.slice(from)
}

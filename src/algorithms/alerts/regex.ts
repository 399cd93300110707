/** A regular expression that RE2 rejects, or that is too large. */
export class RegexError extends Error {}

/** Matches a whole text. It returns the groups by number and by name, or null. */
export type Regex = (text: string) => ReadonlyMap<string, string> | null

/** Jumps are relative, so a piece of a program can be repeated. */
type Step =
  | { readonly kind: 'character'; readonly set: RegExp }
  | { readonly kind: 'assert'; readonly holds: (before: string, after: string) => boolean }
  /** Continues at each of the distances, in the order of preference. */
  | { readonly kind: 'jump'; readonly by: readonly number[] }
  | { readonly kind: 'save'; readonly slot: number }

interface Cursor {
  rest: string
  ignoresCase: boolean
  /** The names of the groups; empty for a group without one. */
  readonly groups: string[]
}

const MOST_STEPS = 20_000
const DEEPEST = 100
const MOST_REPEATS = 1000

const isWord = (character: string): boolean => /\w/.test(character)

const ASSERTIONS: readonly (readonly [RegExp, (before: string, after: string) => boolean])[] = [
  [/^(\^|\\A)/, before => before === ''],
  [/^(\$|\\z)/, (_, after) => after === ''],
  [/^\\b/, (before, after) => isWord(before) !== isWord(after)],
  [/^\\B/, (before, after) => isWord(before) === isWord(after)],
]

const POSIX_CLASSES = new Map(
  Object.entries({
    alnum: '0-9A-Za-z',
    alpha: 'A-Za-z',
    blank: '\\t ',
    digit: '0-9',
    lower: 'a-z',
    punct: '!-/:-@\\[-`{-~',
    space: '\\t-\\r ',
    upper: 'A-Z',
    word: '\\w',
    xdigit: '0-9A-Fa-f',
  }),
)

/**
 * Compiles the syntax of RE2, anchored at both ends as in Prometheus. The engine of JavaScript only tests single
 * characters, because it takes exponential time for patterns such as `(a+)+b`.
 */
export function compileRegex(pattern: string): Regex {
  const cursor: Cursor = { rest: pattern, ignoresCase: false, groups: [''] }
  const program = readAlternatives(cursor, 0)
  if (cursor.rest !== '') throw new RegexError('a `)` has no `(`')
  return text => {
    const characters = [...text]
    const saved = run(program, characters)
    if (saved === null) return null
    const groups = new Map<string, string>()
    cursor.groups.forEach((name, i) => {
      const part = i === 0 ? text : characters.slice(saved[2 * i] ?? 0, saved[2 * i + 1] ?? 0).join('')
      groups.set(String(i), part).set(name, part)
    })
    return groups
  }
}

/** Backtracks, but tries each step at each position only once. */
function run(program: readonly Step[], characters: readonly string[]): readonly number[] | null {
  const tried: Uint8Array[] = []
  const open: [number, number, readonly number[]][] = [[0, 0, []]]
  for (let next = open.pop(); next !== undefined; next = open.pop()) {
    const [index, at, saved] = next
    if (index === program.length && at === characters.length) return saved
    const triedHere = (tried[at] ??= new Uint8Array(program.length))
    if (index === program.length || triedHere[index] === 1) continue
    triedHere[index] = 1
    const step = program[index]
    if (step.kind === 'jump') {
      for (const by of step.by.toReversed()) open.push([index + by, at, saved])
    } else if (step.kind === 'save') {
      open.push([index + 1, at, Object.assign([...saved], { [step.slot]: at })])
    } else if (step.kind === 'assert') {
      if (step.holds(characters[at - 1] ?? '', characters[at] ?? '')) open.push([index + 1, at, saved])
    } else if (at < characters.length && step.set.test(characters[at])) {
      open.push([index + 1, at + 1, saved])
    }
  }
  return null
}

function take(cursor: Cursor, pattern: RegExp): RegExpExecArray | null {
  const found = pattern.exec(cursor.rest)
  if (found !== null) cursor.rest = cursor.rest.slice(found[0].length)
  return found
}

const jump = (...by: number[]): Step => ({ kind: 'jump', by })

function checkSize(steps: number): void {
  if (steps > MOST_STEPS) throw new RegexError('it is too large')
}

function readAlternatives(cursor: Cursor, depth: number): Step[] {
  if (depth > DEEPEST) throw new RegexError('it is nested too deeply')
  const branches: Step[][] = [[]]
  let size = 0
  while (cursor.rest !== '' && !cursor.rest.startsWith(')')) {
    if (take(cursor, /^\|/)) {
      branches.push([])
    } else {
      const piece = readRepeat(cursor, readAtom(cursor, depth))
      size += piece.length
      checkSize(size + branches.length)
      branches.at(-1)!.push(...piece)
    }
  }
  if (branches.length === 1) return branches[0]
  const starts = [1]
  for (const branch of branches) starts.push(starts.at(-1)! + branch.length + 1)
  const end = starts.pop()!
  return [
    { kind: 'jump', by: starts },
    ...branches.flatMap((branch, i) => [...branch, jump(end - starts[i] - branch.length)]),
  ]
}

function readRepeat(cursor: Cursor, atom: Step[]): Step[] {
  const found = take(cursor, /^(?:([*+?])|\{(\d+)(,(\d*))?\})(\??)/)
  if (found === null) return atom
  const [, sign, low, comma, high, lazy] = found
  const least = sign === undefined ? Number(low) : Number(sign === '+')
  const isOpen = sign === '*' || sign === '+' || high === ''
  const most = sign === '?' ? 1 : isOpen || comma === undefined ? least : Number(high)
  if (most > MOST_REPEATS || most < least) throw new RegexError('a count of repeats is out of range')
  checkSize(most * (atom.length + 1))
  const optional = (skip: number): Step => (lazy === '' ? jump(1, skip) : jump(skip, 1))
  const times = (count: number, steps: Step[]): Step[] => Array.from({ length: count }, () => steps).flat()
  const more = isOpen
    ? [optional(atom.length + 2), ...atom, jump(-atom.length - 1)]
    : times(most - least, [optional(atom.length + 1), ...atom])
  return [...times(least, atom), ...more]
}

function readAtom(cursor: Cursor, depth: number): Step[] {
  if (/^([*+?]|\{\d+(,\d*)?\})/.test(cursor.rest)) throw new RegexError('there is nothing to repeat; `.*` is any text')
  if (cursor.rest.startsWith('(')) return readGroup(cursor, depth)
  for (const [pattern, holds] of ASSERTIONS) if (take(cursor, pattern)) return [{ kind: 'assert', holds }]
  const quoted = take(cursor, /^\\Q(.*?)(\\E|$)/s)
  if (quoted !== null) return [...quoted[1]].map(character => setOf(cursor, literal(character)))
  if (take(cursor, /^\./)) return [setOf(cursor, '\\s\\S')]
  const opening = take(cursor, /^\[(\^?)/)
  if (opening === null) return [setOf(cursor, readMember(cursor))]
  let members = opening[1]
  do {
    if (cursor.rest === '') throw new RegexError('a `]` is missing')
    const posix = take(cursor, /^\[:(\w+):\]/)
    if (posix !== null && !POSIX_CLASSES.has(posix[1])) throw new RegexError('a class of characters is unknown')
    const member = posix === null ? readMember(cursor) : POSIX_CLASSES.get(posix[1])!
    members += member
    if (member.startsWith('\\u') && take(cursor, /^-(?=[^\]])/)) members += `-${readMember(cursor)}`
  } while (!take(cursor, /^\]/))
  return [setOf(cursor, members)]
}

function readGroup(cursor: Cursor, depth: number): Step[] {
  const outside = cursor.ignoresCase
  const flags = take(cursor, /^\(\?([is]*)(?:-(i))?([:)])/)
  if (flags !== null) cursor.ignoresCase = flags[2] === undefined && (outside || flags[1].includes('i'))
  if (flags?.[3] === ')') return []
  const opening = flags ?? take(cursor, /^\((?:\?P?<(\w+)>|(?!\?))/)
  if (opening === null) throw new RegexError('look-around and flags other than `i` and `s` are not supported')
  const group = flags === null ? cursor.groups.push(opening[1] ?? '') - 1 : null
  const inner = readAlternatives(cursor, depth + 1)
  if (!take(cursor, /^\)/)) throw new RegexError('a `)` is missing')
  cursor.ignoresCase = outside
  return group === null ? inner : [{ kind: 'save', slot: 2 * group }, ...inner, { kind: 'save', slot: 2 * group + 1 }]
}

const literal = (character: string): string => `\\u{${character.codePointAt(0)!.toString(16)}}`

/** One character or class, as JavaScript writes it between brackets. */
function readMember(cursor: Cursor): string {
  const same = take(cursor, /^\\[dDsSwWfnrtv]/)
  if (same !== null) return same[0]
  const code = take(cursor, /^\\x(?:([\da-f]{2})|\{([\da-f]+)\})/i)
  if (code !== null) return `\\u{${code[1] ?? code[2]}}`
  const property = take(cursor, /^\\([pP])(?:(\w)|\{(\w+)\})/)
  if (property !== null) {
    const name = property[2] ?? property[3]
    return `\\${property[1]}{${name.length > 2 ? 'Script=' : ''}${name}}`
  }
  const plain = take(cursor, /^(?:\\([^\dA-Za-z])|([^\\]))/u)
  if (plain === null) throw new RegexError('an escape is unknown')
  return literal(plain[1] ?? plain[2])
}

function setOf({ ignoresCase }: Cursor, members: string): Step {
  try {
    return { kind: 'character', set: new RegExp(`[${members}]`, ignoresCase ? 'iu' : 'u') }
  } catch {
    throw new RegexError('a class of characters is invalid')
  }
}

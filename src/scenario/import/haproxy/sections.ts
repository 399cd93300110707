import {
  type HaproxySection,
  inherited,
  type Line,
  linesOf,
  sectionsOf,
} from '../../../algorithms/balancers/config-files/index.js'
import type { SourceText } from '../../../base/diagnostics/index.js'
import { type ImportPlace, placeOfLine, Rejection, rejectTemplate, syntaxErrorIn } from '../place.js'
import type { System } from '../system.js'
import type { WrittenSetting } from '../values.js'

/** A line. Its key has two words for options and time-outs, and its text is the first argument. */
export interface HaproxyStatement extends WrittenSetting {
  readonly rest: readonly string[]
  /** Whether `no` or `default` withdraws it. */
  readonly negated: boolean
}

export interface ImportedSection extends Pick<HaproxySection, 'kind' | 'name'> {
  readonly place: ImportPlace
  /** For a backend or a frontend, those of its `defaults` come first. */
  readonly statements: readonly HaproxyStatement[]
}

/** Keywords of early versions. */
const renamed = new Map([
  ['contimeout', 'timeout connect'],
  ['srvtimeout', 'timeout server'],
  ['clitimeout', 'timeout client'],
  ['redispatch', 'option redispatch'],
])

export const isBackend = (kind: string): boolean => kind === 'backend' || kind === 'listen'

/** The sections of several files, which form one configuration as with `haproxy -f a -f b`. */
export function partsOf(system: System, sources: readonly SourceText[]): ImportedSection[] {
  for (const source of sources)
    rejectTemplate(source, /^\s*(\{\{|\{%|<[%#]|%\{)|^\s*(server|backend|listen|timeout)\s.*(\{\{|<%)/)
  const places = sources.flatMap(source => source.lineStarts.map((_, i) => placeOfLine(source, i + 1)))
  try {
    const lines = linesOf(sources.map(({ text }) => text).join('\n')).map(withVariables)
    const sections = sectionsOf(firstBranches(system, lines, places))
    return sections.map(section => {
      const own = isBackend(section.kind) || section.kind === 'frontend' ? inherited(sections, section) : section.lines
      const statements = own.map(({ words, number }) => statementOf(words, places[number - 1]))
      return { kind: section.kind, name: section.name, place: places[section.number - 1], statements }
    })
  } catch (error) {
    const { line, cause } = syntaxErrorIn(error)
    throw new Rejection('S271', places[line - 1], cause, '`haproxy -c -f FILE` checks the file')
  }
}

/** The parser puts the name of a variable without a value between two null characters. */
const withVariables = ({ number, words }: Line): Line => ({
  number,
  words: words.map(word => word.replace(/\0([^\0]*)\0/g, '$$$1')),
})

/** Conditions depend on the build and its environment, so each counts as true unless it is the constant 0. */
function firstBranches(system: System, lines: readonly Line[], places: readonly ImportPlace[]): Line[] {
  const open: ('waiting' | 'taken' | 'done')[] = []
  return lines.filter(({ words: [word, condition], number }) => {
    if (word === '.if') open.push('waiting')
    if (word === '.endif') open.pop()
    if (/^\.(if|elif|else)$/.test(word)) {
      const state = open.pop() !== 'waiting' ? 'done' : condition === '0' ? 'waiting' : 'taken'
      open.push(state)
      if (state === 'taken' && word !== '.else') system.omit(places[number - 1], `\`${word}\` is assumed to be true`)
    }
    return !word.startsWith('.') && open.every(state => state === 'taken')
  })
}

function statementOf(words: readonly string[], place: ImportPlace): HaproxyStatement {
  const negated = words[0] === 'no' || words[0] === 'default'
  const rest = words.slice(negated ? 1 : 0)
  const key = rest.splice(0, rest[0] === 'option' || rest[0] === 'timeout' ? 2 : 1).join(' ')
  return { key: renamed.get(key) ?? key, text: rest[0] ?? '', rest, negated, place }
}

/** The statement that applies: the last one with this key, unless it withdraws the setting. */
export function last({ statements }: ImportedSection, key: string): HaproxyStatement | undefined {
  const found = statements.findLast(one => one.key === key)
  return found?.negated ? undefined : found
}

export const isHttp = (section: ImportedSection): boolean => last(section, 'mode')?.text === 'http'

import { makeSource, type Phrase, type Problem, type SourceText, say, words } from '../../base/diagnostics/index.js'
import { report } from '../shape/reading.js'
import { parseTree } from '../text/parse.js'
import { rangeOf, type ValueRange } from '../text/range.js'
import type { Place, Tree } from '../text/tree.js'

/** One path of `--vary` with its values. */
export interface VariedPath {
  readonly key: string
  readonly keyPlace: Place
  readonly values: readonly { readonly text: string; readonly tree: Tree }[]
  /** Set if the only value is a range. */
  readonly range: ValueRange | null
}

/** The text of an option begins after this, so that diagnostics show it as it was typed. */
export const VARY = '--vary '

/** Reads `--vary a=1,2 with b=3,4`: paths whose values vary together. Null after a report. */
export function readAxis(source: SourceText, problems: Problem[]): VariedPath[] | null {
  const whole: Place = { source, start: VARY.length, end: source.text.length, byDefault: false }
  const all = split(whole, /\s+with\s+(?=[^\s=]+\s*=)/y).map(place => readVaried(place, problems))
  if (!all.every(one => one !== null)) return null
  const [first] = all
  const odd = all.find(one => one.values.length !== first.values.length || !one.range !== !first.range)
  if (odd === undefined) return all
  return refuse(problems, odd.keyPlace, say`${odd.key} must have as many values as ${first.key}, or both a range`)
}

const textAt = ({ source, start, end }: Place): string => source.text.slice(start, end)

function refuse(problems: Problem[], place: Place, message: Phrase, help = ''): null {
  report({ problems }, 'S241', place, message, { help: help === '' ? [] : [words(help)] })
  return null
}

function readVaried(place: Place, problems: Problem[]): VariedPath | null {
  const [keyPlace, next] = split(place, /=/y)
  if (next === undefined || textAt(keyPlace) === '')
    return refuse(problems, place, words('expected a path, `=` and values'), 'write `"nodes.db.count=3,5"`')
  const dotted = textAt(keyPlace).replace(/\[(\d+)\]/g, (_, index) => `.${Number(index) + 1}`)
  const ofItems = 'the items of a list follow a dot, and count from 1'
  if (dotted !== textAt(keyPlace)) return refuse(problems, keyPlace, words(ofItems), `write \`${dotted}\``)
  const places = split({ ...place, start: next.start }, /,/y)
  const values = readValues(places, problems)
  if (values === null) return null
  const varied = { key: textAt(keyPlace), keyPlace, values }
  const ranged = values.findIndex(({ tree }) => tree.kind === 'scalar' && tree.text.includes('..'))
  if (ranged < 0) return { ...varied, range: null }
  const { text } = values[ranged]
  const range = values.length > 1 ? 'a range cannot be one of several values' : rangeOf(text)
  if (typeof range !== 'string') return { ...varied, range }
  const help = 'write `5m..2h` for a curve, and `{ uniform: 5m..2h }` for a distribution'
  return refuse(problems, places[ranged], say`${words(range)}: ${text}`, help)
}

/** Reads an option with a list of values, such as `--balancers random,ring`. Null after a report. */
export function readList(source: SourceText, problems: Problem[]): VariedPath['values'] | null {
  const whole: Place = { source, start: source.text.indexOf(' ') + 1, end: source.text.length, byDefault: false }
  // PowerShell turns the commas of a list without quotes into spaces.
  const separator = source.text.includes(',') ? /,/y : /\b +\b/y
  return readValues(split(whole, separator), problems)
}

function readValues(places: readonly Place[], problems: Problem[]): VariedPath['values'] | null {
  const values: VariedPath['values'][number][] = []
  for (const at of places) {
    const text = textAt(at)
    if (text === '') return refuse(problems, at, words('a value is missing here'))
    if (/^[[{].*[^\]}]$/.test(text)) return refuse(problems, at, words('the bracket of this value is not closed'))
    // The padding gives the value the place that it has in the option.
    const tree = parseTree(makeSource(at.source.file, 'v:'.padEnd(at.start) + text), problems)?.entries[0].value
    if (tree === undefined) return null
    values.push({ text, tree })
  }
  return values
}

/** Splits at separators outside brackets and quotes, and trims the parts. */
function split(place: Place, separator: RegExp): Place[] {
  const { text } = place.source
  const parts: Place[] = []
  let start = place.start
  let depth = 0
  let quote = ''
  for (let i = start; i < place.end; i++) {
    separator.lastIndex = i
    if (quote !== '') {
      quote = text[i] === quote ? '' : quote
    } else if (`"'`.includes(text[i])) {
      quote = text[i]
    } else if ('([{'.includes(text[i])) {
      depth++
    } else if (')]}'.includes(text[i])) {
      depth--
    } else if (depth <= 0 && separator.test(text)) {
      parts.push({ ...place, start, end: i })
      start = separator.lastIndex
      i = start - 1
    }
  }
  return [...parts, { ...place, start }].map(part => {
    const from = part.end - textAt(part).trimStart().length
    return { ...part, start: from, end: from + textAt(part).trim().length }
  })
}

/** The column that says which parts had not failed when observation stopped. */
import { say, words } from '../diagnostics/index.js'
import { type Profile, tallyOf } from './cells.js'
import { wordsOf } from './column-names.js'
import { checkValues, valuesIn } from './filters.js'
import type { RowFilter } from './incident-list.js'
import { cellAt, columnNamed, type Reading, refuse } from './reading.js'

export interface CensoringOptions {
  /** The column with the times. */
  readonly column?: string
  /** The rows whose time had not ended. */
  readonly censored?: Omit<RowFilter, 'keep'>
}

const STILL =
  /^(?:s|c|r|rc|(?:right.)?censor\w*|suspen\w+|running|working|ok|alive|surviv\w+|active|in.service|removed|retired|open|ongoing)$/i
const ENDED = /^(?:f|fail\w*|dead|died|death|broken|event|exact|observed|uncensored|resolved|closed|repaired)$/i
const YES = /^(?:1(?:[.,]0+)?|true|t|yes|y|x)$/i
const NO = /^(?:0(?:[.,]0+)?|false|f|no|n|)$/i
const OF_TICKETS = /^(?:open|ongoing|resolved|closed|repaired)$/i
const SAYS_STILL = /\b(?:censored|suspended|suspension|running|alive|survived)\b/
const SAYS_ENDED = /^(?:is |has )?(?:fail\w*|event(?: observed)?|observed|dead|died|death|delta|status)$/
/** These must be understood. In some programs a 1 under `cens` is a failure, and in others it is not. */
const OF_CENSORING = /\b(?:cens\w*|status|state|suspen\w+)\b/

const MOST_TRIED_MARKS = 4

interface Flag {
  readonly column: Profile
  readonly as: string
  readonly isCensored: (row: number) => boolean
}

/** The column that says which times had not ended. */
export function flagOf(
  reading: Reading,
  all: readonly Profile[],
  { censored, column: times }: CensoringOptions,
): Flag | null {
  const { table } = reading
  const flag = (column: Profile, still: readonly string[]): Flag => ({
    column,
    as: still.length === 0 ? 'no row' : `rows with ${still.map(value => value || 'nothing').join(' or ')}`,
    isCensored: row => still.includes(cellAt(table, row, column.index)),
  })
  const valuesOf = ({ index }: Profile): string[] => tallyOf(table, index).map(([value]) => value)
  if (censored !== undefined) {
    const column = all[columnNamed(table, censored.column)]
    const asked = censored.values.map(value => value.trim().toLowerCase())
    const values = asked.filter(value => value !== 'none')
    checkValues(
      reading,
      { option: '--censored', values, columns: [column.index] },
      (value, cell) => value === cell.toLowerCase(),
    )
    return flag(
      column,
      valuesOf(column).filter(value => asked.includes(value.toLowerCase())),
    )
  }
  const few = all.filter(({ name, sample }) => name !== times && new Set(sample).size <= 6)
  for (const column of few) {
    const name = wordsOf(column.name)
    const values = valuesOf(column)
    const isBinary = values.every(value => YES.test(value) || NO.test(value))
    const still = (pattern: RegExp): Flag =>
      flag(
        column,
        values.filter(value => pattern.test(value)),
      )
    if (isBinary && SAYS_STILL.test(name)) return still(/\b(?:not|non)\b/.test(name) ? NO : YES)
    if (isBinary && SAYS_ENDED.test(name) && !values.every(value => /^f?$/i.test(value))) return still(NO)
    if (values.every(value => STILL.test(value) || ENDED.test(value)) && values.some(value => ENDED.test(value)))
      return still(STILL)
  }
  const unclear =
    all.find(({ name }) => name !== times && OF_CENSORING.test(wordsOf(name))) ??
    few.find(({ sample }) => sample.some(value => /^(?:censored|suspen(?:ded|sion)|survived)$/i.test(value)))
  if (unclear === undefined) return null
  const values = valuesOf(unclear).filter(value => value !== '' && !ENDED.test(value))
  const known = values.filter(value => STILL.test(value))
  const choices = known.length > 0 ? [known.join(',')] : values.slice(0, MOST_TRIED_MARKS)
  return refuse(
    'S147',
    say`it is unclear which values of ${unclear.name} in ${table.file} mean that a time had not ended`,
    unclear.kind === 'empty' ? words('it is empty') : say`it has ${valuesIn(table, unclear.index)}`,
    say`name them with ${'--censored'}, as the column and its values or ${'none'}`,
    ...choices.map(value => ({ flags: { censored: `${unclear.name}=${value}` } })),
  )
}

/** Whether a column tells failed parts from surviving ones, which makes the times beside it lifetimes. */
export function marksFailures({ name, sample }: Profile): boolean {
  const text = wordsOf(name)
  const splits = (first: RegExp, second: RegExp): boolean =>
    sample.every(value => first.test(value) || second.test(value)) &&
    [first, second].every(pattern => sample.some(value => pattern.test(value)))
  if (splits(YES, NO) && text !== 'status' && (SAYS_STILL.test(text) || SAYS_ENDED.test(text) || /^cens/.test(text)))
    return true
  return splits(STILL, ENDED) && !sample.some(value => OF_TICKETS.test(value))
}

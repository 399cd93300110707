/** Tables with a lifetime or a repair time in each row, as reliability engineers and statistics programs keep them. */
import { listing, say, words } from '../diagnostics/index.js'
import type { Observations } from '../statistics/fit/index.js'
import { isNothing, type Profile, profilesOf } from './cells.js'
import { type CensoringOptions, flagOf, marksFailures } from './censoring.js'
import { NUMBERING, namesOnlyRepairs, rankOf, unitInName, wordsOf } from './column-names.js'
import { decimalOf } from './counts.js'
import type { IncidentOptions } from './incident-list.js'
import { askForCounts, repairedParts, sinceLastFailure } from './life-columns.js'
import { checkRepairTimes } from './long-repairs.js'
import { addNote, cellAt, columnNamed, columnsIn, counted, InvalidRows, type Reading, refuse } from './reading.js'
import { readLengths, readNumbers } from './times.js'
import { unusedColumns } from './unused-columns.js'

export type SampleKind = 'up-time' | 'repair-time' | 'between-starts'

export interface TimeSample extends Observations {
  readonly kind: SampleKind
}

export interface LifeDataOptions extends IncidentOptions, CensoringOptions {
  /** The column with the number of parts that have the time of a row. */
  readonly countColumn?: string
  /** What the times, or the durations of incidents, are. */
  readonly kind?: 'up-time' | 'repair-time'
}

export interface LifeData {
  readonly samples: readonly TimeSample[]
  /** What each column was read as. */
  readonly uses: readonly { readonly role: string; readonly columns: readonly string[]; readonly as: string }[]
  /** Names of the columns that have values and no effect. */
  readonly unused: readonly string[]
  readonly notes: readonly string[]
}

const UP_TIME = /\b(?:m?t[tb]f|life\w*|age|between|since|up ?time|intervals?|to fail\w*|power on|operating|survival)\b/
/** Times that already begin at the failure before. */
const BETWEEN = /\b(?:m?tbf|between|since|intervals?|gaps?)\b/
const COUNT = /^(?:count|quantity|qty|n|freq|frequency|number in state|number of \w+)$/
const MOST_TIMES = 5_000_000
const MOST_TRIED_COLUMNS = 4

const isLength = ({ kind }: Profile): boolean => ['number', 'duration', 'clock'].includes(kind)

export const namesUpTime = (column: Profile): boolean => isLength(column) && UP_TIME.test(wordsOf(column.name))

const namesRepair = (column: Profile): boolean =>
  isLength(column) && !namesUpTime(column) && rankOf('duration', column.name) <= 2

export function readLifeData(written: Reading, options: LifeDataOptions): LifeData {
  if (written.table.rows.length === 0) refuse('S148', say`${written.table.file} has no rows below its header`)
  const marked = withoutMarks(written)
  const { table } = marked.reading
  const all = profilesOf(table)
  const count =
    options.countColumn === undefined
      ? all.find(({ name, kind }) => kind === 'number' && COUNT.test(wordsOf(name)) && name !== options.column)
      : all[columnNamed(table, options.countColumn)]
  const flag = flagOf(marked.reading, all, options)
  const free = all.filter(column => column !== count && column !== flag?.column)
  const columns =
    options.column === undefined ? timesIn(marked.reading, free) : [all[columnNamed(table, options.column)]]
  const decimal = count === undefined ? options.decimal : decimalOf(marked.reading, count, columns)
  const reading = { ...marked.reading, options: { ...options, decimal } }
  // Survival analysis calls lifetimes `duration`.
  const areLives = columns.length === 1 && flag !== null && marksFailures(flag.column)
  const isRepair = (column: Profile): boolean => namesRepair(column) && (!areLives || namesOnlyRepairs(column.name))
  const uses: LifeData['uses'][number][] = []
  const samples = columns.map((column, i): TimeSample => {
    const kind = (columns.length === 1 ? options.kind : undefined) ?? (isRepair(column) ? 'repair-time' : 'up-time')
    const { values, as } = readLengths(reading, column)
    uses.push({ role: kind.replace('-', ' '), columns: [column.name], as })
    // With lifetimes and repairs in one table, the flag concerns the lifetimes.
    const isCensored = (row: number): boolean =>
      marked.cells.has(`${row} ${column.index}`) || (i === 0 && flag?.isCensored(row) === true)
    const rows = values.flatMap((time, row) =>
      time === null || Number.isNaN(time) ? [] : [{ row, time, isCensored: isCensored(row) }],
    )
    if (kind === 'repair-time' && options.kind === undefined) {
      const ended = rows.flatMap(({ time, isCensored }) => (isCensored ? [] : [time]))
      checkRepairTimes(reading, column.name, ended, { column: column.name, as: 'life' })
    }
    const others = i === 0 ? free.filter(other => !columns.includes(other)) : []
    const mayBeAges = kind === 'up-time' && count === undefined && !BETWEEN.test(wordsOf(column.name))
    const found = mayBeAges && options.by === undefined ? repairedParts(reading, rows, others) : undefined
    const by = found?.name ?? (options.by === 'none' || kind !== 'up-time' ? undefined : options.by)
    if (by === undefined) {
      if (count === undefined) askForCounts(reading, rows, others)
      return { kind, ...observationsOf(reading, column, values, isCensored, count) }
    }
    const parts = columnsIn(reading.table, by)
    uses.push({ role: 'parts', columns: parts.map(at => all[at].name), as: 'each row is an age of its part' })
    const gaps = sinceLastFailure(reading, rows, parts)
    return {
      kind,
      ...observationsOf(
        reading,
        column,
        values.map((time, row) => gaps.get(row) ?? time),
        isCensored,
        count,
      ),
    }
  })
  if (flag !== null) uses.push({ role: 'censored', columns: [flag.column.name], as: flag.as })
  if (count !== undefined) uses.push({ role: 'count', columns: [count.name], as: '' })
  if (columns.some(({ index }) => marked.cells.has(`${reading.table.rows.length - 1} ${index}-`)))
    addNote(reading, words('The last number is negative. It is read as a time without a failure, which is censored.'))
  if (options.kind === undefined && !namesUpTime(columns[0]) && !isRepair(columns[0]))
    addNote(reading, say`${columns[0].name} is read as times to a failure. For repairs, add ${'--as repair'}.`)
  const unused = unusedColumns(
    reading,
    uses.flatMap(use => use.columns),
  )
  return { samples, uses, unused, notes: reading.notes }
}

/** Papers mark a censored time as `120+`, and Musa's data sets end with a negative one. Rows of dashes go too. */
function withoutMarks(reading: Reading): { readonly reading: Reading; readonly cells: ReadonlySet<string> } {
  const isFilled = reading.table.rows.map(row => !row.every(text => isNothing(text.trim())))
  const rows = reading.table.rows.filter((_, row) => isFilled[row])
  const lines = reading.table.lines.filter((_, row) => isFilled[row])
  const cells = new Set<string>()
  const unmarked = (text: string, row: number, column: number): string => {
    const isNegative = row === rows.length - 1 && /^\s*-\d/.test(text)
    if (!isNegative && !/^\s*>\s*\d|^\s*\d.*[+*]\s*$/.test(text)) return text
    cells.add(`${row} ${column}`)
    if (isNegative) cells.add(`${row} ${column}-`)
    return text.replace(/^\s*[->]|[+*]\s*$/, '')
  }
  const table = {
    ...reading.table,
    lines,
    rows: rows.map((all, row) => all.map((text, at) => unmarked(text, row, at))),
  }
  return { reading: { ...reading, table }, cells }
}

/** The column with times, or one with lifetimes and one with repairs. */
function timesIn({ table }: Reading, free: readonly Profile[]): Profile[] {
  const numbersRows = ({ name, index }: Profile): boolean =>
    NUMBERING.test(wordsOf(name)) || table.rows.every((_, row) => Number(cellAt(table, row, index)) === row + 1)
  const lengths = free.filter(isLength)
  const candidates = lengths.length === 1 ? lengths : lengths.filter(column => !numbersRows(column))
  const lives = candidates.filter(namesUpTime)
  const repairs = candidates.filter(namesRepair)
  if (lives.length <= 1 && repairs.length <= 1 && lives.length + repairs.length > 0) return [...lives, ...repairs]
  const timed = candidates.filter(
    ({ name, kind }) => kind !== 'number' || unitInName(name) !== null || /\btimes?\b/.test(wordsOf(name)),
  )
  const [only] = [timed, candidates].filter(({ length }) => length === 1)
  if (only !== undefined) return only
  const names = (candidates.length > 0 ? candidates.map(({ name }) => name) : table.header).slice(0, 12)
  return refuse(
    'S146',
    candidates.length > 0
      ? say`several columns of ${table.file} could have the times: ${listing(names, 'and')}`
      : say`no column of ${table.file} has times; it has ${listing(names, 'and')}`,
    say`name one with ${'--column'}`,
    ...(timed.length > 0 ? timed : candidates)
      .slice(0, MOST_TRIED_COLUMNS)
      .map(({ name }) => ({ flags: { column: name } })),
  )
}

function observationsOf(
  reading: Reading,
  { name, index }: Profile,
  values: readonly (number | null)[],
  isCensored: (row: number) => boolean,
  count: Profile | undefined,
): Observations {
  const { table } = reading
  const found = { ended: [] as number[], censored: [] as number[] }
  const invalid = new InvalidRows()
  const counts = count === undefined ? undefined : readNumbers(reading, count)
  let empty = 0
  for (const [row, value] of values.entries()) {
    const text = cellAt(table, row, index)
    const copies = counts === undefined ? 1 : (counts[row] ?? Number.NaN)
    if (value === null || isNothing(text)) empty++
    else if (Number.isNaN(value)) invalid.add(row, () => say`has ${text} in ${name}, which is not a time from 0 on`)
    else if (!Number.isInteger(copies))
      invalid.add(row, () => say`has the count ${cellAt(table, row, count?.index ?? 0)}, which is not a whole number`)
    else if (found.ended.length + found.censored.length + copies > MOST_TIMES)
      refuse('S146', say`the counts of ${table.file} add up to more than 5 million`)
    else for (let n = copies; n > 0; n--) found[isCensored(row) ? 'censored' : 'ended'].push(value)
  }
  invalid.report(reading)
  if (empty > 0) addNote(reading, say`Left out: ${counted(empty, 'row')} without a value in ${name}.`)
  return found
}

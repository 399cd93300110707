import type { CsvTable } from '../csv/index.js'
import { helpOnQuotes, listing, type Phrase, say, suggest, words } from '../diagnostics/index.js'
import { fitsPattern, tallyOf } from './cells.js'
import { rankOf } from './column-names.js'
import type { RowFilter, RowMatch } from './incident-list.js'
import { addNote, cellAt, columnNamed, counted, optionFor, type Reading, refuse } from './reading.js'
import { findTotals } from './totals.js'

function keepRows(table: CsvTable, keeps: (row: number) => boolean): CsvTable {
  const kept = table.rows.map((_, row) => keeps(row))
  if (!kept.includes(false)) return table
  return { ...table, rows: table.rows.filter((_, row) => kept[row]), lines: table.lines.filter((_, row) => kept[row]) }
}

/** Jira repeats a column for each label or component, so a name stands for all its columns. */
export function columnsNamed(table: CsvTable, name: string): number[] {
  const same = table.header.flatMap((one, i) => (one.toLowerCase() === name.trim().toLowerCase() ? [i] : []))
  return same.length > 0 ? same : [columnNamed(table, name)]
}

/** The most frequent values of a column. */
export function valuesIn(table: CsvTable, column: number): Phrase {
  const values = tallyOf(table, column).flatMap(([text]) => (text === '' ? [] : [text]))
  return values.length > 8 ? say`${listing(values.slice(0, 8), 'and')}, among others` : listing(values, 'and')
}

/** Whether two words differ only in the order of their letters, or in one letter that is missing. */
function isMisspelling(one: string, other: string): boolean {
  const [short, long] = [one, other]
    .map(word => [...word].sort((a, b) => (a < b ? -1 : 1)).join(''))
    .sort((a, b) => a.length - b.length)
  const isPart = [...long].some((_, i) => long.slice(0, i) + long.slice(i + 1) === short)
  return short.length >= 3 && !/\d/.test(long) && (short === long || isPart)
}

/**
 * Names the values of an option that no row has. A quiet month may lack one, so only a slip of the pen is refused.
 *
 * @param matches whether a value stands for a cell
 */
export function checkValues(
  reading: Reading,
  {
    option,
    values,
    columns,
  }: { readonly option: string; readonly values: readonly string[]; readonly columns: readonly number[] },
  matches: (value: string, cell: string) => boolean,
): void {
  const { table } = reading
  const cells = columns.flatMap(column => tallyOf(table, column).map(([text]) => text))
  const name = table.header[columns[0]]
  for (const value of values.filter(one => !cells.some(cell => matches(one, cell)))) {
    const others = cells.filter(cell => cell.length <= 100 && !values.some(one => matches(one, cell)))
    const meant = suggest(value, others.slice(0, 1000))
    if (meant !== null && isMisspelling(value.trim().toLowerCase(), meant.toLowerCase()))
      refuse('S143', say`no row of ${table.file} has ${value} in ${name}`, say`did you mean ${meant}?`)
    const help = helpOnQuotes(values.join()).flatMap(text => words(`; ${text}`))
    addNote(
      reading,
      say`No row has ${value} in ${name}, which ${option} names${help}. It has ${valuesIn(table, columns[0])}.`,
    )
  }
}

/** A cell may list several tags or components. */
function hasValue(value: string, cell: string): boolean {
  return fitsPattern(cell, value) || (cell.includes(',') && cell.split(',').some(one => fitsPattern(one.trim(), value)))
}

/** Tells whether a row of the table has one of the values. */
export function matcherOf(table: CsvTable, { column, values }: RowMatch): (row: number) => boolean {
  const columns = columnsNamed(table, column)
  const asked = [...new Set([...values, values.join(',')])]
  return row => columns.some(at => asked.some(value => hasValue(value, cellAt(table, row, at))))
}

/** Marks the column of an option as used, and names the values that no row has. */
export function checkFilter(reading: Reading, { column, values }: RowMatch, option: string): void {
  const { table } = reading
  const columns = columnsNamed(table, column)
  for (const at of columns) reading.used.add(table.header[at])
  // The commas may belong to one value.
  const whole = values.join(',')
  const isOneValue = values.length > 1 && table.rows.some((_, row) => hasValue(whole, cellAt(table, row, columns[0])))
  if (!isOneValue) checkValues(reading, { option, values, columns }, hasValue)
}

function applyFilter(reading: Reading, table: CsvTable, filter: RowFilter): CsvTable {
  const { column, values, keep } = filter
  const [first] = columnsNamed(table, column)
  const matches = matcherOf(table, filter)
  // `--only impact=major` chooses among incidents, so it keeps the rows of `--planned impact=maintenance`.
  const sameColumn = (reading.options.planned ?? []).filter(planned => columnsNamed(table, planned.column)[0] === first)
  const plannedMatchers = sameColumn.map(planned => matcherOf(table, planned))
  const rest = keepRows(table, row =>
    keep ? matches(row) || plannedMatchers.some(isPlanned => isPlanned(row)) : !matches(row),
  )
  const flag = keep ? '--only' : '--except'
  const option = `${flag} ${column}=${values.join(',')}`
  if (rest.rows.length === 0 && table.rows.length > 0) {
    const help = helpOnQuotes(values.join()).map(words)
    refuse('S143', say`${option} leaves no row of ${table.file}`, say`${column} has ${valuesIn(table, first)}`, ...help)
  }
  checkFilter(reading, filter, flag)
  addNote(reading, say`${option} keeps ${words(`${rest.rows.length}`)} of ${counted(table.rows.length, 'row')}.`)
  return rest
}

/** The line below the header of a table in Markdown. */
const RULE = /^:?--+:?$/

/** The rows that the options select, without repeated headers, a total, and tickets of other types than incidents. */
export function selectRows(reading: Reading): CsvTable {
  const { options, table: whole } = reading
  const { header, rows } = whole
  const filters = options.filters ?? []
  const totals = findTotals(reading)
  const isHeader = (row: number) =>
    whole.sure &&
    header.length > 0 &&
    header.every((name, i) => cellAt(whole, row, i) === name || (row === 0 && RULE.test(cellAt(whole, row, i))))
  for (const row of totals) addNote(reading, words(`Left out: row ${whole.lines[row]}, which sums up the others.`))
  const table = filters.reduce(
    (rest, filter) => applyFilter(reading, rest, filter),
    keepRows(whole, row => !totals.includes(row) && !isHeader(row) && rows[row][0] !== '```'),
  )
  const type = header.findIndex(name => rankOf('type', name) === 0)
  if (type < 0 || filters.some(({ column }) => columnsNamed(whole, column).includes(type))) return table
  const isIncident = (text: string) => /incident|outage/i.test(text)
  const types = tallyOf(table, type).map(([text]) => text)
  const others = types.filter(
    text => /change|request|task|story|epic|bug|problem|feature|improvement|question/i.test(text) && !isIncident(text),
  )
  if (others.length === 0 || !types.some(isIncident)) return table
  const isOther = (row: number): boolean =>
    others.includes(cellAt(table, row, type)) && !reading.plannedLines.has(table.lines[row])
  const rest = keepRows(table, row => !isOther(row))
  if (rest.rows.length === table.rows.length) return table
  reading.used.add(header[type])
  const dropped = counted(table.rows.length - rest.rows.length, 'row')
  addNote(
    reading,
    say`Left out: ${dropped} whose ${header[type]} is ${listing(others.slice(0, 8), 'or')}. ${optionFor('--only', `${header[type]}=*`)} counts all.`,
  )
  return rest
}

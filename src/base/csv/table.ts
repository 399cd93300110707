import { hasInvalidBytes, listing, type Phrase, SAVE_AS_UTF8, say, suggest, words } from '../diagnostics/index.js'
import type { Cell } from './column.js'
import { readDuration } from './durations.js'
import { readMoment } from './moments.js'
import { type Rows, readRows } from './rows.js'
import { withTabs } from './spaces.js'

/** Why a file cannot be read, and what to do. */
export interface CsvRefusal {
  readonly refused: Phrase
  readonly help: readonly Phrase[]
  /** True if naming a `format` would resolve it. */
  readonly open?: true
  /** True if the named `format` is the mistake. */
  readonly misnamed?: true
  /** The requested column, if it is missing or occurs twice. */
  readonly column?: string
}

/** A file with named columns. */
export interface CsvTable {
  readonly file: string
  /** Names as written, without surrounding spaces. */
  readonly header: readonly string[]
  /** The rows below the header, without blank ones. */
  readonly rows: readonly (readonly string[])[]
  /** The line of the file on which each row begins. */
  readonly lines: readonly number[]
  /** The lines of blank rows in a file of one column, where they look the same as rows without a value. */
  readonly gaps: readonly number[]
  /** Whether the header was found by the requested names. */
  readonly sure: boolean
  /** Only `readAnyTable` gives it. */
  readonly separator?: string
}

const mostRows = 1_000_000

const separators = [',', ';', '\t']

/** Number of rows from which the header and the separator are determined. */
const sample = 100

/** One way to split a file into cells, with the index of its header; -1 if there is none. */
interface Layout {
  readonly separator: string
  readonly rows: Rows
  readonly header: number
}

/**
 * Reads a CSV file as spreadsheets write it. Cells are separated by commas, semicolons or tabs, and a title may precede
 * the header. `asked` are the columns that will be read. The header is the first row that contains all of them, and the
 * separator is one for which there is such a row. Without names, the first row is the header.
 */
export function readTable(text: string, file: string, asked: readonly string[]): CsvTable | CsvRefusal {
  const { body, line, separator } = unmarked(text)
  const layouts = (separator === null ? separators : [separator]).map((mark): Layout => {
    const rows = readRows(body, mark, line, sample)
    return { separator: mark, rows, header: headerOf(rows.cells, asked) }
  })
  const widest = [...layouts].sort((a, b) => widthOf(b.rows) - widthOf(a.rows))[0]
  const [top] = widest.rows.cells
  if (top === undefined) return refuse(say`${file} has no values`)
  // With a wrong separator, a file of several columns seems to have one, and the right separator would be read as a
  // decimal comma.
  const found = asked.length === 0 && widthOf(widest.rows) > 1 ? [widest] : layouts.filter(({ header }) => header >= 0)
  if (found.length === 0 || (asked.length === 0 && top.every(cell => isBlank(cell) || isValue(cell)))) {
    return unnamed(widest.rows, file, asked)
  }
  const fitting = found.filter(({ rows, header }) => rows.badQuote === null && longRow(rows, header) < 0)
  let refusal: CsvRefusal | null = null
  for (const layout of fitting.length > 0 ? fitting : found.slice(0, 1)) {
    const table = below(layout.header, readRows(body, layout.separator, line, mostRows + 1), file)
    if (!('refused' in table)) return { ...table, sure: asked.length > 0 }
    refusal ??= table
  }
  return refusal as CsvRefusal
}

/**
 * Reads a CSV file whose columns are not known. The header is the first row without values that is about as wide as the
 * table, preferably one that `isHeader` accepts. If values come first, the columns are named by their numbers. Spaces
 * separate the columns if nothing else does.
 */
export function readAnyTable(
  text: string,
  file: string,
  isHeader: (names: readonly string[]) => boolean,
  most: number,
): CsvTable | CsvRefusal {
  const { body, line, separator } = unmarked(text)
  const layouts = (separator === null ? [...separators, '|'] : [separator]).map(mark => {
    const rows = readRows(body, mark, line, sample)
    const widths = rows.cells.map(row => row.filter(cell => !isBlank(cell)).length)
    const usual = widths.toSorted((a, b) => a - b)[widths.length >> 1]
    const hasValues = (row: readonly string[], i: number) => widths[i] >= usual && row.filter(isValue).length > 0
    const above = rows.cells.slice(0, rows.cells.findIndex(hasValues) >>> 0)
    // A first row of data whose values are missing has only words too.
    const lacksValues = (row: readonly string[], i: number) =>
      row.some(isMissing) || (i > 0 && widths[i] < usual && widths[i - 1] >= usual && row.length >= usual)
    const wide = above.flatMap((row, i) =>
      widths[i] > usual / 2 && !row.some(isValue) && !lacksValues(row, i) ? [i] : [],
    )
    const full = wide.filter(i => widths[i] >= usual)
    // A title and a row of data may have a word of a header too, but the header has the most.
    const names = (i: number): number => above[i].filter(cell => isHeader([cell])).length
    const mostNames = Math.max(1, ...full.map(names))
    // Without any values, a later row of words is more likely data than the header of an empty table.
    const isAllText = above.length === rows.cells.length
    const header =
      (isAllText ? full[0] : full.findLast(i => names(i) === mostNames)) ??
      wide.find(i => isHeader(above[i])) ??
      wide[0] ??
      -1
    // Decimal commas and the commas of a text split the rows, but not the header.
    const width = header < 0 ? Math.min(usual, 1.5) : Math.min(widths[header], rows.cells[header + 1]?.length ?? usual)
    const values = rows.cells.flat().filter(isValue).length
    const isEven = usual >= 2 && rows.cells.every(row => row.length === rows.cells[0].length)
    return { mark, header, width: width + (mark === ',' || usual < 2 ? 0 : 0.25), count: widths.length, values, isEven }
  })
  // Commas may be in every row and still be no separators. Splitting at them then breaks the values.
  const [widest] = layouts.toSorted((a, b) => b.width - a.width)
  const better = widest.mark === ',' ? layouts.find(one => one.isEven && one.values > widest.values) : undefined
  const { mark, header, count, width } = better ?? widest
  if (count === 0) return refuse(say`${file} has no values`)
  const spaced = separator === null && width < 1.5 && !body.includes('\t') ? withTabs(body, isValue) : null
  if (typeof spaced === 'string') return readAnyTable(spaced, file, isHeader, most)
  if (spaced !== null) {
    return refuse(
      say`the columns of ${file} are separated by spaces, but row ${words(`${line + spaced.line}`)} has another number of cells`,
      say`write ${'-'} in an empty cell, and put a value with spaces in quotes`,
    )
  }
  const rows = readRows(body, mark, line, most + 1)
  const numbers = () =>
    Array.from({ length: Math.max(...rows.cells.slice(0, sample).map(row => row.length)) }, (_, i) => `${i + 1}`)
  const table =
    header < 0
      ? below(0, { ...rows, cells: [numbers(), ...rows.cells], lines: [0, ...rows.lines] }, file, most)
      : below(header, rows, file, most)
  return 'refused' in table ? table : { ...table, sure: header >= 0, separator: mark }
}

/** The rows below the header of a file. */
function below(header: number, rows: Rows, file: string, most = mostRows): Omit<CsvTable, 'sure'> | CsvRefusal {
  const { cells, lines, blank, isCut, badQuote } = rows
  if (badQuote !== null)
    return refuse(say`the quotes in row ${badQuote} of ${file} are not closed, or text follows them`)
  if (isCut) return refuse(say`${file} has more than ${most} rows`)
  const names = cells[header]
  const count = (row: number) => {
    const { length } = trimmedRow(cells[row])
    return say`row ${lines[row]} of ${file} has ${length} ${words(length === 1 ? 'cell' : 'cells')}, and its header ${names.length}`
  }
  const long = longRow(rows, header)
  if (long >= 0) return refuse(count(long), say`a value that contains a separator needs quotes: ${'"0,5"'}`)
  const values = cells.slice(header + 1)
  if (names.length > 1 && values.length > 0 && values.every(row => row.length === 1)) {
    return refuse(count(header + 1), words('the header and the rows below it must have the same separator'))
  }
  const gaps = names.filter(name => !isBlank(name)).length > 1 ? [] : blank.filter(line => line > lines[header])
  return { file, header: names.map(name => name.trim()), rows: values, lines: lines.slice(header + 1), gaps }
}

export function refuse(refused: Phrase, ...help: readonly Phrase[]): CsvRefusal {
  return { refused, help }
}

/** The index of a requested column, or of the only one. */
export function findColumn({ header, file }: CsvTable, name: string | null): number | CsvRefusal {
  if (name === null) {
    const names = header.filter(one => one !== '')
    if (names.length === 1) return header.indexOf(names[0])
    return refuse(
      say`${file} has ${names.length} columns; name one of them`,
      say`the header names ${listing(names, 'and')}`,
    )
  }
  const found = placesOf(header, name)
  if (found.length > 1) {
    const help = words('give each column a different name')
    return { ...refuse(say`${file} has ${found.length} columns ${header[found[0]]}`, help), column: name }
  }
  return found[0] ?? missing(header, file, name)
}

/** Why some columns cannot be used; null if all bytes of their names and cells were valid. */
export function refuseInvalidBytes(
  { file, header, rows, lines }: CsvTable,
  columns: readonly number[],
): CsvRefusal | null {
  const isBroken = (row: readonly string[]): boolean => columns.some(column => hasInvalidBytes(row[column] ?? ''))
  const row = rows.findIndex(isBroken)
  const place = isBroken(header) ? 'the header' : row < 0 ? null : `row ${lines[row]}`
  if (place === null) return null
  return refuse(say`${words(place)} of ${file} has a byte that is not valid UTF-8`, words(SAVE_AS_UTF8))
}

/** The cells of a column without blank ones. */
export function cellsOf(table: CsvTable, column: number): Cell[] {
  return everyCell(table, column).filter(({ text }) => text !== '')
}

/** The lines of the rows that have no value in a column, in order. */
export function linesWithout(table: CsvTable, column: number): number[] {
  const empty = everyCell(table, column).filter(({ text }) => text === '')
  return [...table.gaps, ...empty.map(({ line }) => line)].sort((a, b) => a - b)
}

/** The cells of a column, one for each row, including blank ones. */
export function everyCell({ rows, lines }: CsvTable, column: number): Cell[] {
  return rows.map((row, i) => ({ text: (row[column] ?? '').trim(), line: lines[i] }))
}

/** The text without its byte-order mark and without a first line `sep=;`, which tells Excel the separator. */
function unmarked(text: string): { readonly body: string; readonly line: number; readonly separator: string | null } {
  const plain = text.charCodeAt(0) === 0xfeff ? text.slice(1) : text
  // Python's `csv` ends lines with CR CR LF on Windows, unless the file is opened with `newline=''`.
  const body = plain.includes('\r') ? plain.replace(/\r(?:\r?\n)?/g, '\n') : plain
  const told = /^"?sep=(.)"?\n/i.exec(body)
  if (told === null) return { body, line: 1, separator: null }
  return { body: body.slice(told[0].length), line: 2, separator: told[1] }
}

/**
 * The first row that contains all requested columns; -1 if there is none. Without requested columns it is the first
 * row, unless that has values.
 */
function headerOf(rows: Rows['cells'], asked: readonly string[]): number {
  if (asked.length === 0) return rows.length > 0 ? 0 : -1
  return rows.findIndex(
    (row, i) => asked.every(name => placesOf(row, name).length > 0) && (i === 0 || !row.some(isValue)),
  )
}

/** Columns with this name. If there is none, upper and lower case and spaces are ignored. */
function placesOf(header: readonly string[], name: string): number[] {
  const like = (is: (cell: string) => boolean) => header.flatMap((cell, i) => (is(cell) ? [i] : []))
  const exact = like(cell => cell.trim() === name.trim())
  return exact.length > 0 ? exact : like(cell => folded(cell) === folded(name))
}

const folded = (name: string): string => name.normalize('NFC').trim().replace(/\s+/g, ' ').toLowerCase()

const isBlank = (cell: string): boolean => cell.trim() === ''

const isMissing = (cell: string): boolean => /^(?:#?n\/a|na|nan|null|[-?])$/i.test(cell.trim())

const isValue = (cell: string): boolean =>
  /\d/.test(cell) && (readDuration(cell.trim(), 1).length > 0 || readMoment(cell.trim()).length > 0)

/** Cells up to the last that is not blank, because spreadsheets end rows with separators. */
function trimmedRow(row: readonly string[]): readonly string[] {
  return row.slice(0, row.findLastIndex(cell => !isBlank(cell)) + 1)
}

/** The first row below the header that has more cells than the header; -1 if there is none. */
function longRow({ cells }: Rows, header: number): number {
  const { length } = cells[header]
  return cells.findIndex((row, i) => i > header && row.length > length && trimmedRow(row).length > length)
}

/** The number of cells of the first row that are not blank. */
const widthOf = ({ cells }: Rows): number => (cells[0] ?? []).filter(cell => !isBlank(cell)).length

function unnamed({ cells, lines }: Rows, file: string, asked: readonly string[]): CsvRefusal {
  const value = cells[0].find(isValue)
  if (value !== undefined) {
    const help = words('write the names of the columns above the values')
    return refuse(say`${file} has no header: row ${lines[0]} has the value ${value.trim()}`, help)
  }
  const lost = asked.find(name => placesOf(cells[0], name).length === 0) ?? asked[0]
  return missing(cells[0], file, lost)
}

function missing(header: readonly string[], file: string, name: string): CsvRefusal {
  const names = header.map(one => one.trim()).filter(one => one !== '')
  const meant = suggest(name, names)
  const help = meant === null ? say`the header names ${listing(names, 'and')}` : say`did you mean ${meant}?`
  const ofBytes = names.some(hasInvalidBytes) ? [words(SAVE_AS_UTF8)] : []
  return { ...refuse(say`${file} has no column ${name}`, ...ofBytes, help), column: name }
}

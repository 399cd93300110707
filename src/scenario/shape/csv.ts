import {
  type Cell,
  type CellFormat,
  type CsvRefusal,
  type CsvTable,
  cellsOf,
  findColumn,
  isOfDates,
  linesWithout,
  readDurations,
  readTable,
  refuseInvalidBytes,
  refuseTotal,
} from '../../base/csv/index.js'
import { type Phrase, say, words } from '../../base/diagnostics/index.js'
import { DURATION_UNITS, unitLength } from '../../base/units/index.js'
import { entryOf, type Tree } from '../text/tree.js'
import { type AskedColumns, inWhere, type Reading, report, reportWarning } from './reading.js'

interface Samples {
  readonly csv: string
  readonly column: string | null
  readonly unit: string | null
  readonly format: CellFormat | null
}

export const csvFormat = 'format of the values, if they are ambiguous, such as `1.234`'

/**
 * Reads the CSV file that a map names under `csv`. Returns null after a report. `columns` has the columns that its
 * other keys name.
 */
export function fetchTable(csv: string, columns: AskedColumns, tree: Tree, reading: Reading): CsvTable | null {
  const entry = entryOf(tree, 'csv')
  // The missing key was reported already.
  if (entry === undefined && csv === '') return null
  const place = entry?.value.place ?? tree.place
  const file = reading.readFile(csv, tree.place.source.file, { columns })
  if ('reason' in file) {
    report(reading, 'S121', place, say`cannot read ${csv}: ${words(file.reason)}${inWhere(reading)}`)
    return null
  }
  const asked = Object.values(columns).filter(name => name !== null)
  const table = readTable(file.text, csv, asked)
  if (!('refused' in table)) return table
  const key = Object.keys(columns).find(name => table.column !== undefined && columns[name] === table.column)
  return refused(table, key ?? 'csv', tree, reading)
}

/** The index of the column that a map names under `key`, or of the only column. Returns null after a report. */
export function columnOf(
  table: CsvTable,
  name: string | null,
  key: string,
  tree: Tree,
  reading: Reading,
): number | null {
  const found = findColumn(table, name)
  if (typeof found !== 'number') return refused(found, key, tree, reading)
  const invalid = refuseInvalidBytes(table, [found])
  return invalid === null ? found : refused(invalid, 'csv', tree, reading)
}

/** Reports why a file cannot be used, at the key that must be changed. */
export function refused(refusal: CsvRefusal, key: string, tree: Tree, reading: Reading): null {
  const { refused: message, help, open, misnamed } = refusal
  const place = entryOf(tree, misnamed ? 'format' : key)?.value.place ?? tree.place
  report(reading, open ? 'S124' : 'S123', place, message, { help })
  return null
}

/** Refuses a format of dates for a file without dates, and vice versa. */
export function reportWrongFormat(format: CellFormat, { file }: CsvTable, tree: Tree, reading: Reading): null {
  const [has, lacks] = isOfDates(format) ? ['durations', 'dates'] : ['dates', 'durations']
  const message = say`the format ${format} is for ${words(lacks)}, but the column of ${file} contains ${words(has)}`
  return refused({ refused: message, help: [words('leave out `format`')], misnamed: true }, 'csv', tree, reading)
}

/** Reports a mistake in the file itself. */
export function reportBadFile(message: Phrase, tree: Tree, reading: Reading): null {
  return refused({ refused: message, help: [] }, 'csv', tree, reading)
}

/**
 * The cells of a column as times in microseconds. Returns null after a report. Plain numbers have the stated
 * `unit`, or else that in the name of the column, or else the `usual` one.
 */
export function durationsOf(
  { table, column, cells }: { readonly table: CsvTable; readonly column: number; readonly cells: readonly Cell[] },
  tree: Tree,
  { unit, usual, format }: { readonly unit: string | null; readonly usual: string; readonly format: CellFormat | null },
  reading: Reading,
): readonly number[] | null {
  const meant = unit ?? unitNamedBy(table.header[column]) ?? usual
  const [, length] = DURATION_UNITS.find(([name]) => name === meant)!
  const values = readDurations(table, cells, length, format)
  return 'refused' in values ? refused(values, 'csv', tree, reading) : values
}

/** The unit at the end of a name such as `down_min`, `Duration (h)` or `durationMinutes`; null if there is none. */
function unitNamedBy(column: string): string | null {
  const spaced = column.replace(/([a-z])([A-Z])/g, '$1 $2')
  const word = /(?:^|[^\p{L}])(\p{L}{2,})\P{L}*$|[_([/]([smhd])[)\]]?$/u.exec(spaced)
  const length = unitLength(word?.[1] ?? word?.[2] ?? '')
  return DURATION_UNITS.find(([, each]) => each === length)?.[0] ?? null
}

/** Rows of which a warning names the lines. */
const LISTED = 5

/** Warns of the rows without a value in a column, at the key that names it. `effect` is what becomes of them. */
export function warnOfEmpty(
  { table, column, key }: { readonly table: CsvTable; readonly column: number; readonly key: string },
  effect: string,
  tree: Tree,
  reading: Reading,
): void {
  const lines = linesWithout(table, column)
  if (lines.length === 0) return
  const [rows, have] = lines.length === 1 ? ['row', 'has'] : ['rows', 'have']
  const share = words(`${lines.length} of ${table.rows.length + table.gaps.length} rows`)
  const more = lines.length > LISTED ? ` and ${lines.length - LISTED} more` : ''
  const listed = words(`${rows} ${lines.slice(0, LISTED).join(', ')}${more}`)
  const message = say`${share} of ${table.file} ${words(have)} no value in ${table.header[column]}: ${listed}`
  const place = (entryOf(tree, key) ?? entryOf(tree, 'csv'))?.value.place ?? tree.place
  // Requests that share one key are only more uneven.
  reportWarning(reading, 'S129', place, message, [words(effect)], key === 'key' ? undefined : {})
}

const LEFT_OUT =
  'they are left out; incidents that are still open tend to be the long ones, so write at least their duration so far'

/** The values of a column in microseconds, without blank cells. Returns null after a report. */
export function readSamples(samples: Samples, tree: Tree, reading: Reading): readonly number[] | null {
  const { unit, format } = samples
  const table = fetchTable(samples.csv, { column: samples.column }, tree, reading)
  const column = table === null ? null : columnOf(table, samples.column, 'column', tree, reading)
  if (table === null || column === null) return null
  const cells = cellsOf(table, column)
  if (cells.length === 0) return reportBadFile(say`${table.file} has no values`, tree, reading)
  if (format !== null && isOfDates(format)) return reportWrongFormat(format, table, tree, reading)
  const values = durationsOf({ table, column, cells }, tree, { unit, usual: 's', format }, reading)
  if (values !== null) warnOfEmpty({ table, column, key: 'column' }, LEFT_OUT, tree, reading)
  const total = values === null ? null : refuseTotal(table, cells, values)
  return total === null ? values : refused(total, 'csv', tree, reading)
}

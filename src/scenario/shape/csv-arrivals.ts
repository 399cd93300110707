import {
  type CellFormat,
  type CsvTable,
  everyCell,
  holdsMoments,
  isOfDates,
  readMoments,
} from '../../base/csv/index.js'
import { say, words } from '../../base/diagnostics/index.js'
import { formatDuration, HOUR } from '../../base/units/index.js'
import { entryOf, type Place, type Tree } from '../text/tree.js'
import { columnOf, durationsOf, fetchTable, refused, reportBadFile, reportWrongFormat, warnOfEmpty } from './csv.js'
import { type Reading, reportWarning } from './reading.js'

interface ArrivalsFile {
  readonly csv: string
  readonly column: string | null
  readonly unit: string | null
  readonly work: string | null
  readonly workUnit: string | null
  readonly key: string | null
  readonly class: string | null
  readonly format: CellFormat | null
}

/** The classes in a file by row, and the place in the scenario where errors are reported. */
export interface NamedClasses {
  readonly csv: string
  readonly place: Place
  readonly names: readonly string[]
  /** The line of the file on which each row begins. */
  readonly lines: readonly number[]
}

interface ArrivalsRead {
  readonly times: readonly number[]
  readonly work: readonly number[] | null
  readonly keys: readonly string[] | null
  readonly writtenKeys?: readonly string[]
  readonly named: NamedClasses | null
}

/**
 * Times of requests in microseconds, with their work, keys and classes if columns are named for them. Returns null
 * after a report.
 */
export function readArrivals(file: ArrivalsFile, tree: Tree, reading: Reading): ArrivalsRead | null {
  const columns = { column: file.column, work: file.work, key: file.key, class: file.class }
  const table = fetchTable(file.csv, columns, tree, reading)
  if (table === null) return null
  const at = columnOf(table, file.column, 'column', tree, reading)
  const [worked, keyed, classed] = (['work', 'key', 'class'] as const).map(key =>
    file[key] === null ? -1 : columnOf(table, file[key], key, tree, reading),
  )
  if (at === null || worked === null || keyed === null || classed === null) return null
  if (table.rows.length === 0) return reportBadFile(say`${table.file} has no values`, tree, reading)
  const times = timesOf(table, at, file, tree, reading)
  if (times === null) return null
  const back = times.findIndex((time, i) => time < times[i - 1])
  if (back >= 0) {
    return reportBadFile(
      say`row ${table.lines[back]} of ${table.file} must not be earlier than the row above it`,
      tree,
      reading,
    )
  }
  const work = worked < 0 ? null : workOf(table, worked, file, tree, reading)
  if (worked >= 0 && work === null) return null
  warnOfEmpty(
    { table, column: at, key: 'column' },
    'they are no requests; remove them, or add their times',
    tree,
    reading,
  )
  if (keyed >= 0) warnOfEmpty({ table, column: keyed, key: 'key' }, 'these requests all share one key', tree, reading)
  const namesIn = (column: number) => everyCell(table, column).map(({ text }) => text)
  const place = entryOf(tree, 'class')?.value.place ?? tree.place
  const writtenKeys = keyed < 0 ? undefined : namesIn(keyed)
  return {
    times,
    work,
    keys: writtenKeys?.map(key => assignNumber(key, reading)) ?? null,
    writtenKeys,
    named: classed < 0 ? null : { csv: table.file, place, names: namesIn(classed), lines: table.lines },
  }
}

/** Drawn keys are below this number, so no key of a file equals one of them. */
const FIRST_KEY = 2 ** 32

/**
 * Numbers the keys of all files in the order in which they first occur. Pages and parts do not store the text of a key,
 * and must simulate the same events, so no hash may depend on it.
 */
function assignNumber(key: string, { keyNumbers }: Reading): string {
  if (!keyNumbers.has(key)) keyNumbers.set(key, `${FIRST_KEY + keyNumbers.size}`)
  return keyNumbers.get(key)!
}

function workOf(
  table: CsvTable,
  column: number,
  { workUnit: unit, format }: ArrivalsFile,
  tree: Tree,
  reading: Reading,
) {
  const cells = everyCell(table, column)
  return durationsOf({ table, column, cells }, tree, { unit, usual: 'ms', format }, reading)
}

/** The times of requests since the start of measuring, or for dates since the first request. Each row is a request. */
function timesOf(
  table: CsvTable,
  column: number,
  { unit, format, work }: ArrivalsFile,
  tree: Tree,
  reading: Reading,
): readonly number[] | null {
  const cells = everyCell(table, column)
  const dates = holdsMoments(cells)
  if (format !== null && isOfDates(format) !== dates && (work === null || !dates)) {
    return reportWrongFormat(format, table, tree, reading)
  }
  if (!dates) {
    const times = durationsOf({ table, column, cells }, tree, { unit, usual: 's', format }, reading)
    if (times !== null) warnOfLateStart(table, times, tree, reading)
    return times
  }
  const moments = readMoments(table, cells, format)
  if ('refused' in moments) return refused(moments, 'csv', tree, reading)
  return moments.map(moment => moment - moments[0])
}

/**
 * Warns of times that are probably seconds since 1970 or day numbers of a spreadsheet: they begin late and cover little
 * time.
 */
function warnOfLateStart({ file }: CsvTable, times: readonly number[], tree: Tree, reading: Reading): void {
  const [first] = times
  const span = times[times.length - 1] - first
  if (first < HOUR || first < 10 * span) return
  const place = entryOf(tree, 'csv')?.value.place ?? tree.place
  const message = say`the first request of ${file} arrives ${words(formatDuration(first))} after the start of measuring`
  const help = [say`write dates as ${'2025-04-03 10:42:00'}; they count from the first one`]
  reportWarning(reading, 'S127', place, message, help, { families: ['requests', 'latency', 'minutes', 'balance'] })
}

import { type Phrase, say, words } from '../diagnostics/index.js'
import { DAY, dateOfDay, formatDuration, parseMeanDuration, printDate } from '../units/index.js'
import { type Cell, settle } from './column.js'
import { readDuration } from './durations.js'
import type { CellFormat, CellReading } from './format.js'
import { readMoment } from './moments.js'
import { type CsvRefusal, type CsvTable, refuse } from './table.js'

/** Reads times in microseconds. Bare numbers count in units of `unit`. */
export function readDurations(
  table: CsvTable,
  cells: readonly Cell[],
  unit: number,
  format: CellFormat | null,
): readonly number[] | CsvRefusal {
  return read(table, cells, format, {
    read: text => readDuration(text, unit),
    what: 'a duration from zero on',
    help: say`durations must be numbers, or written as ${'1h 30m'} or ${'0:42:00'}`,
    show: formatDuration,
    why: causeOf,
  })
}

/** Reads dates and times in microseconds since 1970. */
export function readMoments(
  table: CsvTable,
  cells: readonly Cell[],
  format: CellFormat | null,
): readonly number[] | CsvRefusal {
  const help = say`dates must be written as ${'2025-04-03 10:42:00'}`
  return read(table, cells, format, { read: readMoment, what: 'a date', help, show: dayOf })
}

/** Whether a column contains dates, judged by its first cell. */
export function holdsMoments(cells: readonly Cell[]): boolean {
  return cells.length > 0 && readDuration(cells[0].text, 1).length === 0 && readMoment(cells[0].text).length > 0
}

/** The date of a moment, in days counted from 1970. */
const dayOf = (moment: number): string => printDate(dateOfDay(Math.floor(moment / DAY)))

/** What exports write in place of a value. */
const NO_VALUE = /^(?:[-–—?]+|#?n\/?a|nan|nat|null|none|\\N|open|ongoing)$/i

/** Why a cell with a unit, or a mark for a missing value, is not a duration; null for other cells. */
function causeOf(text: string): string | null {
  if (NO_VALUE.test(text)) return 'for an incident that is still open, write at least its duration so far'
  const parsed = /^[\d.,]+\s*\p{L}/u.test(text) ? parseMeanDuration(text) : null
  return parsed === null || parsed.ok ? null : parsed.reason
}

/** The kind of values in a column. */
interface Kind {
  /** Explains the mistake in a cell, if it is known. */
  readonly why?: (text: string) => string | null
  readonly read: (text: string) => readonly CellReading[]
  readonly what: string
  readonly help: Phrase
  readonly show: (value: number) => string
}

function read(
  { file, lines, sure }: CsvTable,
  cells: readonly Cell[],
  format: CellFormat | null,
  { read: meaningsOf, what, help, show, why }: Kind,
): readonly number[] | CsvRefusal {
  const settled = settle(cells, meaningsOf, format)
  if (settled.kind === 'values') return settled.values
  if (settled.kind === 'wrong') {
    const { cell, others } = settled
    const further = others === 1 ? 'one more cell' : `${others} more cells`
    const more = others === 0 ? [] : [words(`${further} of this column cannot be read either`)]
    const title = say`if row ${cell.line} is the header, ask for the column by its name`
    const top = cell.line === lines[0] && !sure ? [title] : []
    if (cell.text === '') return refuse(say`a cell in row ${cell.line} of ${file} is empty; it must be ${words(what)}`)
    const message = say`${cell.text} in row ${cell.line} of ${file} is not ${words(what)}`
    const cause = why?.(cell.text) ?? null
    return refuse(message, ...(cause === null ? [] : [words(cause)]), help, ...more, ...top)
  }
  if (settled.kind === 'mixed') {
    const [one, other] = settled.cells
    const message = say`${one.text} in row ${one.line} and ${other.text} in row ${other.line} of ${file} differ in format`
    return refuse(message, words('all cells of a column must have the same format'))
  }
  if (settled.kind === 'contradicted') {
    const { cell } = settled
    const message = say`${cell.text} in row ${cell.line} of ${file} does not have the format ${format ?? ''}`
    return {
      ...refuse(message, words('leave out `format`, or give the format of the column')),
      misnamed: true,
    }
  }
  const { cell, meanings } = settled
  const ways = meanings.map(({ value, as }) => say`${`format: ${as}`} reads it as ${words(show(value))}`)
  return {
    ...refuse(say`${cell.text} in row ${cell.line} of ${file} has ${meanings.length} possible meanings`, ...ways),
    open: true,
  }
}

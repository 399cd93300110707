/** Columns beside lifetimes that would change the fit: counts of parts, and names of parts that were repaired. */
import { say } from '../diagnostics/index.js'
import type { Profile } from './cells.js'
import { NUMBERING, ONE_PART, unitInName, wordsOf } from './column-names.js'
import { cellAt, type Reading, refuse } from './reading.js'

/** A row with a time that can be read. */
export interface TimedRow {
  readonly row: number
  readonly time: number
  readonly isCensored: boolean
}

const isAscending = (rows: readonly TimedRow[]): boolean =>
  rows.every(({ time }, i) => i === 0 || time > rows[i - 1].time)

/** Asks about a column of whole numbers where the table looks like one of frequencies: each time stands once, in order. */
export function askForCounts({ table }: Reading, rows: readonly TimedRow[], free: readonly Profile[]): void {
  const isGrouped = [true, false].every(kind => isAscending(rows.filter(({ isCensored }) => isCensored === kind)))
  for (const { name, index } of free) {
    const text = wordsOf(name)
    const cells = rows.map(({ row }) => cellAt(table, row, index))
    const counts = cells.map(cell => Number(cell.replace(',', '.')))
    const numbersRows =
      counts.every((count, i) => count === counts[0] + i) || NUMBERING.test(text) || ONE_PART.test(text)
    const mayCount =
      cells.every(cell => /^\d{1,6}(?:[.,]0+)?$/.test(cell)) &&
      counts.some(count => count > 1) &&
      new Set(counts).size > 1
    // `failures` and `drives` are counted, and `rack` is not.
    const isPlural = /[^su]s$/.test(text)
    if (!mayCount || numbersRows || unitInName(name) !== null || !(isPlural || (isGrouped && rows.length >= 3)))
      continue
    refuse(
      'S144',
      say`does ${name} of ${table.file} count the parts that have the time of its row?`,
      { flags: { countColumn: name }, when: say`if so` },
      { flags: { ignore: name }, when: say`if not` },
    )
  }
}

/** More rows for each value are a model or a batch, unless the column is named like a part. */
const USUAL_FAILURES = 8

/**
 * The column that names parts whose rows are the ages at their successive failures. These rise, and only the last row of a
 * part can be censored. Sorted lives of several models may look the same, so that is asked.
 */
export function repairedParts(
  { table }: Reading,
  rows: readonly TimedRow[],
  free: readonly Profile[],
): Profile | undefined {
  for (const column of free.filter(({ kind }) => kind === 'text' || kind === 'number')) {
    const parts = [...Map.groupBy(rows, ({ row }) => cellAt(table, row, column.index)).values()]
    const repeats = rows.length - parts.length
    const areAges = parts.every(own => {
      const ended = own.filter(({ isCensored }) => !isCensored)
      const censored = own.length - ended.length
      return isAscending(ended) && (censored === 0 || (censored === 1 && own[own.length - 1].isCensored))
    })
    if (repeats < 2 || !areAges) continue
    const name = wordsOf(column.name)
    const isNamed = ONE_PART.test(name) || NUMBERING.test(name)
    const areWatched = parts.length > 1 && parts.every(own => own[own.length - 1].isCensored)
    if (isNamed && areWatched) return column
    const areFew =
      parts.length >= 3 && repeats >= 3 && rows.length <= USUAL_FAILURES * parts.length && !isAscending(rows)
    if (isNamed || areWatched || areFew) {
      refuse(
        'S144',
        say`are rows of ${table.file} with the same ${column.name} the ages at which one part failed and was repaired?`,
        { flags: { by: column.name }, when: say`if so` },
        { flags: { ignore: column.name }, when: say`if each row is a time of its own` },
      )
    }
  }
  return undefined
}

/** For each row with an age, the time since the age before it of the same part. */
export function sinceLastFailure(
  { table }: Reading,
  rows: readonly TimedRow[],
  columns: readonly number[],
): Map<number, number> {
  const gaps = new Map<number, number>()
  for (const own of Map.groupBy(rows, ({ row }) => columns.map(at => cellAt(table, row, at)).join('\n')).values()) {
    own.sort((a, b) => a.time - b.time || Number(a.isCensored) - Number(b.isCensored))
    for (const [i, { row, time }] of own.entries()) gaps.set(row, time - (own[i - 1]?.time ?? 0))
  }
  return gaps
}

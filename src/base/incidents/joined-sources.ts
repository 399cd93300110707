/**
 * Reads several exports as one table, such as one for each month. So a state lasts from one log into the next, and the
 * dates of one file decide what ambiguous ones in another mean.
 */
import { listing, plain, say, words } from '../diagnostics/index.js'
import type { IncidentOptions } from './incident-list.js'
import { MOST_ROWS, refuse, type Source } from './reading.js'
import { findTotals } from './totals.js'

/** The sentence that says where a row of the joined table is comes first in its notes. */
export function joinSources(all: readonly Source[], options: IncidentOptions): Source {
  // The export of a month without incidents may lack even the names of its columns.
  const sources = all.filter(({ table }) => table.rows.length > 0)
  const [first = all[0]] = sources
  for (const source of sources) requireAlike(first, source, options)
  const columns = new Map([first, ...sources].flatMap(source => [...columnsOf(source)]))
  const lastLine = Math.max(...sources.map(({ table }) => table.lines.at(-1)!), 100)
  // A power of ten above every line, so that the digits of a row show its file.
  const stride = Number(`1e${`${lastLine}`.length}`)
  const notes = [`Rows are numbered by file: row ${2 * stride + 5} is row 5 of the second file, ${all[1].table.file}.`]
  const rows: string[][] = []
  const lines: number[] = []
  for (const source of sources) {
    const { table } = source
    const own = [...columnsOf(source).keys()]
    const places = [...columns.keys()].map(key => own.indexOf(key))
    const totals = findTotals({ table, options, source })
    notes.push(...source.notes)
    for (const [row, cells] of table.rows.entries()) {
      if (totals.includes(row)) {
        notes.push(plain(say`Left out: row ${table.lines[row]} of ${table.file}, which sums up the others.`))
      } else {
        rows.push(places.map(place => cells[place] ?? ''))
        lines.push((all.indexOf(source) + 1) * stride + table.lines[row])
      }
    }
  }
  const file = `${all[0].table.file} and ${all.length - 1} more`
  if (rows.length > MOST_ROWS) refuse('S136', say`${file} have more than ${MOST_ROWS} rows`)
  const ends = all.flatMap(({ lastRecord }) => lastRecord ?? [])
  return {
    format: first.format,
    table: { ...first.table, file, header: [...columns.values()], rows, lines, gaps: [] },
    notes: [...new Set(notes)],
    lastRecord: ends.length === 0 ? undefined : Math.max(...ends),
  }
}

/** The names of the columns, by keys that ignore case and tell equal names apart. */
function columnsOf({ table: { header } }: Source): Map<string, string> {
  const folded = header.map(name => name.toLowerCase())
  return new Map(
    header.map((name, i) => [`${folded.slice(0, i).filter(one => one === folded[i]).length} ${folded[i]}`, name]),
  )
}

/** A number such as `1,500`, or a date such as `03/04/2025`. Files with different separators may come from different countries. */
const AMBIGUOUS = /^\d{1,3}[.,]\d{3}(?![\d.])|^(?:0?\d|1[0-2])([-/.])(?:0?\d|1[0-2])\1\d/

function requireAlike(first: Source, other: Source, { ignore = [] }: IncidentOptions): void {
  const { file } = first.table
  const otherFile = other.table.file
  if (other.samples !== undefined) {
    const help = words('ask Prometheus for the whole period in one query')
    refuse('S142', say`${otherFile} is a range query, which cannot be joined with other files`, help)
  }
  if (other.format !== first.format) {
    const help = words('export all files in one format')
    refuse(
      'S136',
      say`the format of ${file} is ${words(first.format)}, and that of ${otherFile} is ${words(other.format)}`,
      help,
    )
  }
  if (other.table.separator !== first.table.separator) {
    const cell = [first, other].flatMap(({ table }) => table.rows.flat()).find(text => AMBIGUOUS.test(text.trim()))
    if (cell !== undefined) {
      const message = say`${file} and ${otherFile} have different separators, so ${cell} may mean something else in each`
      refuse('S139', message, words('export all files with the same regional settings'))
    }
  }
  // JSON leaves out the fields that no incident of a file has.
  if (first.format === 'JSON') return
  const ignored = ['', ...ignore.map(name => name.trim().toLowerCase())]
  for (const [has, lacks] of [
    [first, other],
    [other, first],
  ]) {
    const keys = columnsOf(lacks)
    const missing = [...columnsOf(has)].flatMap(([key, name]) =>
      ignored.includes(name.toLowerCase()) || keys.has(key) ? [] : [name],
    )
    if (missing.length > 0) {
      const message = say`${lacks.table.file} lacks ${listing(missing, 'and')}, which ${has.table.file} has`
      refuse('S137', message, say`the files must have the same columns, except for those that ${'--ignore'} names`)
    }
  }
}

import { type CsvTable, isTimeOfDay, readDuration, readMoment, readNumber } from '../csv/index.js'
import { cellAt } from './reading.js'

/** What exports write for a value that does not exist, or not yet. */
const NOTHING =
  /^(?:[-–—]*|#?n\/?a|nan|nat|null|nil|none|\\N|(?:still )?(?:open|ongoing|down)|active|unresolved|not resolved|in progress|tbd|offen|0000-00-00.*|0001-01-01.*|9999-12-31.*|1970-01-01[T ]00:00.*)$/i

/** The texts among those that say that an incident lasts. */
export const saysOpen = (text: string): boolean => /open|ongoing|down|active|resolved|progress|offen/i.test(text)

export const isNothing = (text: string): boolean => NOTHING.test(text)

/** Whether a cell is the value of an option. Case does not matter, and `*` stands for any text. */
export function fitsPattern(cell: string, pattern: string): boolean {
  const text = cell.toLowerCase()
  const parts = pattern.trim().toLowerCase().split('*')
  if (parts.length === 1) return text === parts[0]
  let at = parts[0].length
  for (const part of parts.slice(1, -1)) {
    const found = text.indexOf(part, at)
    if (found < 0) return false
    at = found + part.length
  }
  return text.startsWith(parts[0]) && text.slice(at).endsWith(parts[parts.length - 1])
}

/** `clock` is `10:42`, which is a time of day or a duration. */
export type CellKind = 'moment' | 'date' | 'clock' | 'number' | 'duration' | 'text' | 'empty'

export function kindOf(text: string): CellKind {
  if (readNumber(text.replace(/^-/, '')).length > 0) return 'number'
  if (readMoment(text, local => local).length > 0) return /:|\d ?[ap]\.?m/i.test(text) ? 'moment' : 'date'
  if (isTimeOfDay(text)) return 'clock'
  return readDuration(text, 1).length > 0 ? 'duration' : 'text'
}

/** A column, judged by some of its cells. */
export interface Profile {
  readonly index: number
  readonly name: string
  /** The most frequent kind of cell. */
  readonly kind: CellKind
  /** The share of rows with a value. */
  readonly filled: number
  readonly sample: readonly string[]
}

const SAMPLE = 300

export function profilesOf(table: CsvTable): Profile[] {
  const { header, rows } = table
  const count = Math.min(SAMPLE, rows.length)
  const picked = Array.from({ length: count }, (_, i) => Math.floor((i * rows.length) / count))
  return header.map((name, index) => {
    const sample = picked.map(row => cellAt(table, row, index)).filter(text => !isNothing(text))
    const counts = new Map<CellKind, number>()
    for (const kind of sample.map(text => (text.length > 80 ? 'text' : kindOf(text))))
      counts.set(kind, (counts.get(kind) ?? 0) + 1)
    // A tie goes to times, so that a mistyped one is reported as such.
    const weight = ([kind, cells]: [CellKind, number]) => (kind === 'text' ? cells / 2 - 0.1 : cells)
    const [most = 'empty'] = [...counts].sort((a, b) => weight(b) - weight(a))[0] ?? []
    // Spreadsheets leave out the time at midnight.
    const kind = most === 'date' && counts.has('moment') ? 'moment' : most
    return { index, name, kind, filled: sample.length / Math.max(1, count), sample }
  })
}

/** The different values of a column with their counts, the most frequent first. */
export function tallyOf(table: CsvTable, column: number): [value: string, count: number][] {
  const counts = new Map<string, number>()
  for (let row = 0; row < table.rows.length; row++) {
    const text = cellAt(table, row, column)
    counts.set(text, (counts.get(text) ?? 0) + 1)
  }
  return [...counts].sort((a, b) => b[1] - a[1])
}

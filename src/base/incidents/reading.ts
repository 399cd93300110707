import { type CsvRefusal, type CsvTable, findColumn, refuseInvalidBytes } from '../csv/index.js'
import { type Phrase, plain, problem, say, shellCommand, words } from '../diagnostics/index.js'
import type { IncidentList, IncidentOptions } from './incident-list.js'
import type { Refusal, Remedy } from './remedy.js'

/** What the steps of reading one file share. */
export interface Reading {
  readonly source: Source
  /** The rows that the filters leave. */
  readonly table: CsvTable
  readonly options: IncidentOptions
  readonly notes: string[]
  /** Names of the columns that have had an effect, other than by a role. */
  readonly used: Set<string>
  /** The lines of the rows of planned maintenance. */
  readonly plannedLines: ReadonlySet<number>
}

/** A whole file as a table. */
export interface Source {
  readonly table: CsvTable
  readonly notes: string[]
  /** The time of the last line of a log, which need not have a state. */
  readonly lastRecord?: number
  readonly format: IncidentList['format']
  /** For a range query, the samples of each row as Prometheus wrote them. */
  readonly samples?: readonly (readonly unknown[])[]
}

export const MOST_ROWS = 2_000_000

/** Ends the reading of a file. It never leaves this folder. */
class Unreadable extends Error {
  readonly problem: Refusal

  constructor(reason: Refusal) {
    super(reason.code)
    this.problem = reason
  }
}

export function refuse(code: string, message: Phrase, ...advice: readonly (Phrase | Remedy)[]): never {
  const help = advice.flatMap(item => ('flags' in item ? [] : [item]))
  const remedies = advice.flatMap(item => ('flags' in item ? [item] : []))
  throw new Unreadable({ ...problem(code, 'error', message, { help }), remedies })
}

/** The result of `read`, or the reason for which it refused. */
export function attempt<T>(read: () => T): T | Refusal {
  try {
    return read()
  } catch (error) {
    if (error instanceof Unreadable) return error.problem
    throw error
  }
}

export function accepted<T extends object | number>(code: string, result: T | CsvRefusal): T {
  return typeof result === 'object' && 'refused' in result ? refuse(code, result.refused, ...result.help) : result
}

export function requireValidBytes(table: CsvTable, columns: readonly number[]): void {
  const invalid = refuseInvalidBytes(table, columns)
  if (invalid !== null) refuse('S136', invalid.refused, ...invalid.help)
}

export const columnNamed = (table: CsvTable, name: string): number => accepted('S137', findColumn(table, name))

/** One column, or several as in `system+node`. */
export const columnsIn = (table: CsvTable, names: string): number[] =>
  (typeof findColumn(table, names) === 'number' ? [names] : names.split('+')).map(name => columnNamed(table, name))

export const cellAt = ({ rows }: CsvTable, row: number, column: number): string => (rows[row][column] ?? '').trim()

/** A table for records that do not come from a CSV file. */
export function tableOf(
  file: string,
  header: readonly string[],
  rows: CsvTable['rows'],
  lines?: readonly number[],
): CsvTable {
  return { file, header, rows, lines: lines ?? rows.map((_, i) => i + 1), gaps: [], sure: true }
}

export const addNote = ({ notes }: Pick<Reading, 'notes'>, note: Phrase): void => void notes.push(plain(note))

/** An option with its value, as a shell takes it. */
export const optionFor = (flag: string, value: string): string => shellCommand([flag, value])

/** `1 row`, `2 rows` */
export const counted = (count: number, noun: string): Phrase => words(`${count} ${noun}${count === 1 ? '' : 's'}`)

/** Rows that cannot be used. Only the first is explained. */
export class InvalidRows {
  private count = 0
  private first: { readonly row: number; readonly why: Phrase } | null = null

  /** `why` continues `row 3 of file`. */
  add(row: number, why: () => Phrase): void {
    this.count++
    this.first ??= { row, why: why() }
  }

  /** Refuses the file if there are any, or notes them if they may be skipped. `help` names the columns that were read. */
  report(reading: Reading, ...help: readonly Phrase[]): void {
    if (this.first === null) return
    const { table, options } = reading
    const { why } = this.first
    const row = words(`row ${table.lines[this.first.row]}`)
    const rows = counted(this.count, 'invalid row')
    if (options.skipInvalid && this.count < table.rows.length) {
      addNote(reading, say`Left out, so their downtime is missing: ${rows}. For example, ${row} ${why}.`)
      return
    }
    const share = say`${rows} of ${words(`${table.rows.length}`)}`
    // If most rows are invalid, a column was misread, and the other rows give no answer either.
    const skip: Remedy[] =
      this.count > table.rows.length / 2
        ? []
        : [{ flags: { skipInvalid: true }, when: say`if such rows do not matter` }]
    refuse('S138', say`${row} of ${table.file} ${why}`, ...help, say`correct ${share}, or name other columns`, ...skip)
  }
}

export type JsonObject = { readonly [key: string]: unknown }

export const isObject = (value: unknown): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

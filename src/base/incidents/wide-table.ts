import { say } from '../diagnostics/index.js'
import { wordsOf } from './column-names.js'
import type { Columns } from './columns.js'
import { cellAt, MOST_ROWS, type Reading, refuse, tableOf } from './reading.js'
import { writtenTime } from './times.js'

/** Names that say what a column means, and not which thing it is about. */
const PLAIN = /^(?:is )?(?:up|down|status|state|value|success|online|available|maintenance|planned|important)$/

/** A log of changes may have the state before each change beside the one after it. */
const BEFORE_OR_AFTER = /\b(?:old|new|prev|previous|from|to|before|after)\b/

/**
 * Turns a table with a column of states for each thing, as Grafana exports it, into one with a row for each state.
 * Null for other tables.
 */
export function asLongTable(reading: Reading, { all, start }: Columns): Reading | null {
  const { table, options } = reading
  if (start === null || options.stateColumn !== undefined) return null
  const things = all.filter(column => !start.includes(column) && column.kind !== 'empty')
  const holdsStates = things.every(
    ({ name, sample }) =>
      ![PLAIN, BEFORE_OR_AFTER].some(pattern => pattern.test(wordsOf(name))) &&
      sample.every(text => /^(?:[01](?:\.0+)?|up|down)$/i.test(text)),
  )
  if (things.length < 2 || !holdsStates) return null
  if (things.length * table.rows.length > 2 * MOST_ROWS)
    refuse('S136', say`${table.file} has more than ${2 * MOST_ROWS} states`)
  const rows = table.rows.flatMap((_, row) => {
    const time = writtenTime(reading, row, start)
    return things.map(({ name, index }) => [time, name, cellAt(table, row, index)])
  })
  const lines = table.lines.flatMap(line => things.map(() => line))
  // The names of the things do not say whether 1 is up, and neither does `status`.
  const header = [start.map(({ name }) => name).join(' '), 'column', 'status in each column']
  return {
    ...reading,
    table: tableOf(table.file, header, rows, lines),
    options: { ...options, startColumn: header[0], by: 'column', stateColumn: header[2] },
  }
}

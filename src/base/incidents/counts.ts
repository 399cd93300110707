/** Counts of parts, which statistics programs print with decimals: `1.000`. */
import { readNumber } from '../csv/index.js'
import { say } from '../diagnostics/index.js'
import type { Profile } from './cells.js'
import type { IncidentOptions } from './incident-list.js'
import { addNote, cellAt, type Reading } from './reading.js'

/** Whether a cell is a whole number with either decimal mark. */
const mayBeCount = (text: string): boolean => readNumber(text).some(({ value }) => Number.isInteger(value))

/** The decimal mark that times and counts share, if the counts leave it open. */
export function decimalOf(reading: Reading, count: Profile, times: readonly Profile[]): IncidentOptions['decimal'] {
  const { table, options } = reading
  const cellsIn = ({ index }: Profile): string[] => table.rows.map((_, row) => cellAt(table, row, index))
  const counts = cellsIn(count).filter(mayBeCount)
  if (options.decimal !== undefined || counts.every(text => readNumber(text).length === 1)) return options.decimal
  for (const text of [...counts, ...times.flatMap(cellsIn)]) {
    const meanings = readNumber(text)
    if (meanings.length === 1 && meanings[0].as !== null) return meanings[0].as as IncidentOptions['decimal']
  }
  // It would be a rare chance if every count were a multiple of a thousand.
  if (!counts.every(text => /^\d+[.,]000$/.test(text))) return undefined
  addNote(reading, say`${counts[0]} in ${count.name} is read as having decimals; ${'--decimal'} changes that.`)
  return counts[0].includes('.') ? 'decimal-point' : 'decimal-comma'
}

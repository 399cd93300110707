import { say, words } from '../diagnostics/index.js'
import type { Cell } from './column.js'
import { type CsvRefusal, type CsvTable, refuse } from './table.js'

/** Common names of a last row that sums up the others. */
const totals =
  /^((grand |sub)?total|sum|average|mean|summe|gesamt|durchschnitt|mittelwert|somme|moyenne|suma|totale):?$/i

/**
 * Refuses a column whose last value is the sum or the mean of the others, if its row has such a name; otherwise null.
 */
export function refuseTotal(table: CsvTable, cells: readonly Cell[], values: readonly number[]): CsvRefusal | null {
  const { rows, lines, file } = table
  const last = rows.length - 1
  if (values.length < 3 || cells[cells.length - 1].line !== lines[last]) return null
  if (!rows[last].some(cell => totals.test(cell.trim()))) return null
  const sum = values.slice(0, -1).reduce((all, value) => all + value, 0)
  const near = (value: number) => Math.abs(values[values.length - 1] - value) <= 0.01 * value
  if (!near(sum) && !near(sum / (values.length - 1))) return null
  return refuse(say`row ${lines[last]} of ${file} is a total of the rows above it`, words('remove that row'))
}

/** Finds the rows at the end of a table that sum up the others. */
import { kindOf, type Profile } from './cells.js'
import { rankOf } from './column-names.js'
import { columnsOf, DATES, type TimeColumns } from './columns.js'
import { cellAt, type Reading } from './reading.js'

const TOTAL = /^(?:(?:grand |sub)?totals?|sum|summe|gesamt|average|mean):?$/i
const MOST_TOTALS = 3

/** A number from here on counts from 1970. */
const EARLIEST_STAMP = 1e9

/** The word alone does not decide: `Average` is a severity in Zabbix, and an outage may be `total`. */
export function findTotals({ table, options, source }: Pick<Reading, 'table' | 'options' | 'source'>): number[] {
  if (source.samples !== undefined) return []
  const first = Math.max(0, table.rows.length - MOST_TOTALS)
  const labelled = table.rows.slice(first).flatMap((cells, i) => {
    const label = cells.findIndex(cell => cell.trim() !== '')
    return TOTAL.test(cells[label]?.trim() ?? '') ? [{ row: first + i, label }] : []
  })
  if (labelled.length === 0) return []
  const columns = columnsOf(table, options)
  const isIncident = ({ row, label }: (typeof labelled)[number]): boolean => {
    const isSeverity = rankOf('severity', table.header[label] ?? '') < Infinity
    if (columns.start === null) return isSeverity && cellAt(table, row, label).toLowerCase() === 'average'
    return hasTimes(columns.start, columns.ends, ({ index }) => cellAt(table, row, index), isSeverity)
  }
  return labelled.filter(one => !isIncident(one)).map(({ row }) => row)
}

/** Small numbers in the column of starts may be a sum of lifetimes, so they need an end or a severity beside them. */
function hasTimes(
  start: TimeColumns,
  ends: readonly TimeColumns[],
  cell: (column: Profile) => string,
  isSeverity: boolean,
): boolean {
  const isTime = (column: Profile): boolean => {
    const kind = kindOf(cell(column))
    return kind !== 'text' && (kind === column.kind || (DATES.includes(kind) && DATES.includes(column.kind)))
  }
  if (!start.every(isTime)) return false
  if (isSeverity || ends.some(end => end.every(isTime))) return true
  const [column] = start
  if (column.kind !== 'number') return kindOf(cell(column)) === column.kind
  return [cell(column), column.sample[0]].every(text => Number(text) >= EARLIEST_STAMP)
}

import { listing, plain, say, words } from '../diagnostics/index.js'
import { cellAt, type Reading, requireValidBytes } from './reading.js'

/**
 * The names of the columns that have values and no effect. The tables of other formats are made from what is read.
 * The file is refused if another column has a byte that is not valid.
 */
export function unusedColumns({ table, source, used }: Reading, named: readonly string[]): string[] {
  const hasOwnColumns = source.format === 'CSV' || source.format === 'JSON'
  const isUsed = (name: string): boolean => used.has(name) || named.includes(name)
  const read = source.table.header.flatMap((name, i) => (isUsed(name) || !hasOwnColumns ? [i] : []))
  requireValidBytes(source.table, read)
  if (!hasOwnColumns) return []
  const hasValues = (column: number): boolean => table.rows.some((_, row) => cellAt(table, row, column) !== '')
  const names = table.header.flatMap((name, i) => (isUsed(name) || !hasValues(i) ? [] : [name || `${i + 1}`]))
  return [...new Set(names)]
}

const MOST_NAMED = 12

export function unusedNotes(names: readonly string[]): string[] {
  if (names.length === 0) return []
  const more = words(names.length > MOST_NAMED ? `, and ${names.length - MOST_NAMED} more` : '')
  return [plain(say`Columns that were not used: ${listing(names.slice(0, MOST_NAMED), 'and')}${more}.`)]
}

import type { CsvTable } from './table.js'

export interface WrittenColumn {
  readonly name: string
  /** One for each row of the table. */
  readonly cells: readonly string[]
}

/** A reader tries all three separators, and drops empty lines at the end of a file. */
const quoted = (cell: string): string => (/^$|[",;\t\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)

/**
 * A CSV file with some columns of a table. Each row stays on its line, so that warnings about rows stay the same.
 */
export function writeColumns({ header, lines, gaps }: CsvTable, columns: readonly WrittenColumn[]): string {
  const all = [...columns]
  // Without the other columns, a row with empty cells would be a blank line. Its number keeps it a row.
  if (header.filter(name => name !== '').length > 1)
    all.push({ name: `line of ${columns.map(({ name }) => name).join(' and ')}`, cells: lines.map(String) })
  const written: string[] = []
  const first = Math.min(lines[0] ?? 2, gaps[0] ?? Infinity)
  // Lines count from 1, and the header is on the line above the first row.
  written[first - 2] = all.map(({ name }) => quoted(name)).join(',')
  for (const line of gaps) written[line - 1] = quoted('')
  for (const [row, line] of lines.entries()) written[line - 1] = all.map(({ cells }) => quoted(cells[row])).join(',')
  return `${written.join('\n')}\n`
}

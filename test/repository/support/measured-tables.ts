import { readFileSync } from 'node:fs'
import { ROOT } from '../../support/sources.js'

/** A row of a table, by the titles of its columns. */
export type Row = Record<string, string>

export const measuredText = (page: string): string => readFileSync(`${ROOT}/reports/measured/${page}.md`, 'utf8')

/** The rows of all tables of a measured page that have this column, under a heading that begins so. */
export function rowsOf(page: string, column: string, heading = ''): Row[] {
  const cellsOf = (line: string): string[] => line.slice(2, -2).split(' | ')
  const rows = measuredText(page)
    .split('\n## ')
    .filter(section => section.startsWith(heading))
    .flatMap(section => section.match(/(^\|.*\n)+/gm) ?? [])
    .flatMap(table => {
      const [titles, , ...lines] = table.trimEnd().split('\n').map(cellsOf)
      return titles.includes(column)
        ? lines.map(cells => Object.fromEntries(titles.map((one, i) => [one, cells[i]])))
        : []
    })
  if (rows.length === 0) throw new Error(`${page}.md has no column "${column}" under "${heading}"`)
  return rows
}

/** The first number in each cell of a column. */
export const numbersIn = (rows: Row[], column: string): number[] =>
  rows.map(row => Number.parseFloat(row[column].replaceAll(',', '')))

export const columnOf = (page: string, column: string, heading = ''): number[] =>
  numbersIn(rowsOf(page, column, heading), column)

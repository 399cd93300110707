/** The rows of planned maintenance, which `--planned` names. */
import { say, words } from '../diagnostics/index.js'
import { checkFilter, matcherOf } from './filters.js'
import type { Incident } from './incident-list.js'
import { addNote, counted, type Reading, refuse } from './reading.js'

/** The lines of the rows that are planned. Lines stay the same when other rows are left out. */
export function plannedLinesOf(reading: Reading): Set<number> {
  const { table, options, source } = reading
  const lines = new Set<number>()
  for (const filter of options.planned ?? []) {
    if (source.samples !== undefined) {
      const help = say`leave the maintenance out in the query, as in ${'up unless on() maintenance == 1'}`
      refuse('S143', say`${table.file} is a range query, so it has no rows for ${'--planned'}`, help)
    }
    const matches = matcherOf(table, filter)
    for (const [row, line] of table.lines.entries()) if (matches(row)) lines.add(line)
    checkFilter(reading, filter, '--planned')
  }
  return lines
}

export const isPlanned = ({ table, plannedLines }: Reading, row: number): boolean => plannedLines.has(table.lines[row])

/** Says how many planned rows the filters have left out, because their time then counts. */
export function noteFilteredPlanned(reading: Reading): void {
  const kept = reading.table.lines.filter(line => reading.plannedLines.has(line))
  const dropped = reading.plannedLines.size - kept.length
  if (dropped === 0) return
  const rows = counted(dropped, 'planned row')
  addNote(reading, say`Left out by ${'--only'} or ${'--except'}: ${rows}. That time stays in the period.`)
}

/** Maintenance without an end would hide every later incident. */
export function closedMaintenance(reading: Reading, rows: readonly Incident[]): Incident[] {
  const { table, options } = reading
  const open = rows.filter(row => row.open)
  if (open.length > 0 && !options.skipOpen) {
    refuse(
      'S138',
      say`row ${words(`${table.lines[open[0].row]}`)} of ${table.file} is planned, but has no end`,
      words('write the end of the maintenance'),
      { flags: { skipOpen: true }, when: say`if no row without an end matters` },
    )
  }
  if (open.length > 0) addNote(reading, say`Left out: ${counted(open.length, 'planned row')} without an end.`)
  return rows.filter(row => !row.open)
}

/** Whether a column says what a row is about, as those of status pages do. */
export const namesParts = (header: string): boolean =>
  /^(affected |impacted |business )?(services?|components?|systems?|applications?|products?)$/i.test(header.trim())

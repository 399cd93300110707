import { say } from '../diagnostics/index.js'
import { otherWordsIn, rankOf } from './column-names.js'
import { columnsToChoose } from './first-rows.js'
import type { IncidentList } from './incident-list.js'
import { columnsIn, type Reading, refuse } from './reading.js'
import { isHeader } from './source.js'
import { UTC } from './time-zone.js'

export const NO_LABELS = { group: null, title: null, severity: null }

/** A header without rows is the export of a time without incidents. A log without rows says nothing. */
export function emptyList(reading: Reading): IncidentList {
  const { source, table, options, notes } = reading
  if (source.format === 'CSV') requireHeaderOfIncidents(reading)
  return {
    format: source.format,
    kind: 'incidents',
    table,
    incidents: [],
    dated: true,
    wholeDays: false,
    zone: options.zone ?? UTC,
    hasLocalTimes: false,
    recorded: null,
    series: [],
    uses: [],
    unused: [],
    labels: NO_LABELS,
    notes,
  }
}

function requireHeaderOfIncidents(reading: Reading): void {
  const { table, options } = reading
  const named = options.endColumn ?? options.durationColumn
  if (named !== undefined && columnsIn(table, named).length > 0) return
  if (table.header.length < 2 || !isHeader(table.header))
    refuse('S136', say`${table.file} is not a table with a header and rows`)
  const subject = table.header.flatMap(name => (rankOf('start', name) < Infinity ? otherWordsIn(name, 'start') : []))
  const givesLength = (name: string): boolean =>
    (['end', 'duration'] as const).some(
      role => rankOf(role, name) < Infinity && otherWordsIn(name, role).every(word => subject.includes(word)),
    )
  // `up` and `down` alone are the states of a log.
  if (table.header.some(name => givesLength(name) && !/^(?:up|down|online)$/i.test(name))) return
  refuse(
    'S137',
    say`${table.file} has no rows, and its header has no end or duration of incidents`,
    columnsToChoose(reading),
    say`if it is a list without incidents, name the column with ${'--end-column'} or ${'--duration-column'}`,
  )
}

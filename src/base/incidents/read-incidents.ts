import { readAnyTable } from '../csv/index.js'
import { listing, type Problem, say, words } from '../diagnostics/index.js'
import { rankOf } from './column-names.js'
import { type Columns, columnsOf, ranked } from './columns.js'
import { selectRows } from './filters.js'
import type { IncidentList, IncidentOptions } from './incident-list.js'
import { readIncidentRows } from './incident-rows.js'
import { accepted, attempt, columnNamed, type Reading, refuse } from './reading.js'
import { readStateLog } from './state-log.js'

/** A text must fit into one string. */
export const MOST_INCIDENT_BYTES = 400e6

const MOST_ROWS = 2_000_000

/** The incidents in the text of a file, or the reason why it has none to give. */
export function readIncidents(text: string, file: string, options: IncidentOptions = {}): IncidentList | Problem {
  return attempt(() => {
    const reading = readingOf(text, file, options)
    const columns = columnsOf(reading.table, options)
    const { start, state, ends, duration } = columns
    if (duration === null && (start === null || (ends.length === 0 && state === null))) refuseColumns(reading, columns)
    return listOf(reading, columns)
  })
}

export function listOf(reading: Reading, columns: Columns): IncidentList {
  const { start, state } = columns
  const list =
    start !== null && state !== null ? readStateLog(reading, columns, start) : readIncidentRows(reading, columns)
  return { ...list, labels: labelsOf(reading, columns), notes: reading.notes }
}

export function readingOf(text: string, file: string, options: IncidentOptions): Reading {
  const notes: string[] = []
  const isHeader = (names: readonly string[]) =>
    names.some(name => (['start', 'time', 'duration'] as const).some(role => rankOf(role, name) < Infinity))
  const table = accepted('S136', readAnyTable(text, file, isHeader, MOST_ROWS))
  return { table: selectRows({ table, options, notes }), options, notes }
}

function refuseColumns({ table }: Reading, { start }: Columns): never {
  const { file, header } = table
  const names = header.filter(name => name !== '')
  const has = table.sure
    ? say`its columns are ${listing(names.slice(0, 12), 'and')}${words(names.length > 12 ? ', among others' : '')}`
    : words('it has no header, so its columns are called 1, 2 and so on')
  if (start === null)
    refuse('S137', say`no column of ${file} has the starts of incidents`, has, say`name it with ${'--start-column'}`)
  return refuse(
    'S137',
    say`${file} has times in ${start[0].name}, but no end, duration or state`,
    has,
    say`name one with ${'--end-column'}, ${'--duration-column'} or ${'--state-column'}`,
  )
}

function labelsOf({ table, options }: Reading, { all, state }: Columns): IncidentList['labels'] {
  const texts = all.filter(column => column !== state)
  const title = ranked(texts, 'title', ['text'])[0]
  const groups = ranked(texts, 'group', ['text', 'number'])
  const group = groups.find(({ filled }) => filled >= 0.5) ?? groups[0]
  return {
    group: options.by === undefined ? (group?.index ?? null) : columnNamed(table, options.by),
    title: title?.index ?? null,
    severity: ranked(texts, 'severity', ['text', 'number'])[0]?.index ?? null,
  }
}

import type { CsvTable } from '../csv/index.js'
import { hasInvalidBytes, helpOnQuotes, listing, SAVE_AS_UTF8, say, words } from '../diagnostics/index.js'
import { requireCertainColumns } from './certain-columns.js'
import { type Columns, columnsOf, ranked } from './columns.js'
import { emptyList, NO_LABELS } from './empty-list.js'
import { checkFilter, columnsNamed, matcherOf, selectRows, valuesIn } from './filters.js'
import { columnsToChoose } from './first-rows.js'
import type { Incident, IncidentList, IncidentOptions, ReadRows } from './incident-list.js'
import { readIncidentRows } from './incident-rows.js'
import { joinSources } from './joined-sources.js'
import { mayLieAhead } from './last-time.js'
import { withoutStatus } from './log-or-list.js'
import { checkIncidentLengths } from './long-repairs.js'
import { noteFilteredPlanned, plannedLinesOf } from './planned.js'
import { readSamples } from './prometheus.js'
import { addNote, attempt, columnNamed, type Reading, refuse, requireValidBytes, type Source } from './reading.js'
import type { Refusal } from './remedy.js'
import { sourceOf } from './source.js'
import { readStateLog } from './state-log.js'
import { refuseSummary } from './summary.js'
import { isBefore1970, readTimes, type Times } from './times.js'
import { unusedColumns } from './unused-columns.js'
import { asLongTable } from './wide-table.js'
import { withoutZeroLengths } from './zero-lengths.js'

/** A text must fit into one string. */
export const MOST_INCIDENT_BYTES = 400e6

export interface IncidentFile {
  readonly text: string
  readonly file: string
}

/** The incidents in the text of a file, or the reason why it has none to give. */
export const readIncidents = (text: string, file: string, options: IncidentOptions = {}): IncidentList | Refusal =>
  readIncidentFiles([{ text, file }], options)

/** The same for one or more files, which are read as one. */
export function readIncidentFiles(files: readonly IncidentFile[], options: IncidentOptions): IncidentList | Refusal {
  const source = attempt(() => {
    const sources = files.map(({ text, file }) => sourceOf(text, file, options))
    return sources.length === 1 ? sources[0] : joinSources(sources, options)
  })
  if ('code' in source) return source
  const list = readSource(source, options)
  if (!('code' in list)) return list
  const mayBeGarbled = list.code !== 'S136' && files.some(({ text }) => hasInvalidBytes(text))
  const ofBytes = mayBeGarbled ? [`some bytes are not valid UTF-8, so ${SAVE_AS_UTF8}`] : []
  return { ...list, help: [...list.help, ...[...ofBytes, ...(files.length > 1 ? [source.notes[0]] : [])].map(words)] }
}

function readSource(source: Source, options: IncidentOptions): IncidentList | Refusal {
  return attempt(() => {
    const reading = readingOfSource(source, options)
    if (reading.source.samples !== undefined) return samplesOf(reading)
    if (reading.table.rows.length === 0) return emptyList(reading)
    const proposed = columnsOf(reading.table, options)
    refuseSummary(reading, proposed)
    const columns = withoutStatus(reading, proposed)
    requireCertainColumns(reading, columns)
    const list = withoutZeroLengths(reading, listOf(reading, columns))
    checkIncidentLengths(reading, list)
    return list
  })
}

export const readingOf = (text: string, file: string, options: IncidentOptions): Reading =>
  readingOfSource(sourceOf(text, file, options), options)

function readingOfSource(source: Source, options: IncidentOptions): Reading {
  const { notes } = source
  // Each name is searched for a role, and a broken one would hide it.
  const name = source.table.header.find(hasInvalidBytes)
  if (name !== undefined) {
    refuse(
      'S136',
      say`the column ${name} of ${source.table.file} has a byte that is not valid UTF-8`,
      words(SAVE_AS_UTF8),
    )
  }
  const unmarked: Reading = { source, table: source.table, options, notes, used: new Set(), plannedLines: new Set() }
  const whole: Reading = { ...unmarked, plannedLines: plannedLinesOf(unmarked) }
  const selected = selectRows(whole)
  noteFilteredPlanned({ ...whole, table: selected })
  const ignored = (options.ignore ?? []).flatMap(name => columnsNamed(source.table, name))
  if (ignored.length === 0) return { ...whole, table: selected }
  const [all, table] = [source.table, selected].map(one => withoutColumns(one, ignored))
  return { ...whole, source: { ...source, table: all }, table }
}

function withoutColumns(table: CsvTable, columns: readonly number[]): CsvTable {
  const others = (cells: readonly string[]): string[] => cells.filter((_, i) => !columns.includes(i))
  return { ...table, header: others(table.header), rows: table.rows.map(others) }
}

export function listOf(reading: Reading, columns: Columns): IncidentList {
  const long = asLongTable(reading, columns)
  if (long !== null) return listOf(long, columnsOf(long.table, long.options))
  const { source, options, notes } = reading
  const { order, unfiltered } = columns.state === null ? startsOfAll(reading, columns) : {}
  const rows = readRows({ ...reading, options: { ...options, dateOrder: options.dateOrder ?? order } }, columns)
  const partColumn = ranked(columns.all, 'part', ['text', 'number'])[0]?.index
  const incidents = withShares(reading, rows)
  if (options.down !== undefined && columns.state === null)
    addNote(reading, say`${'--down'} has no effect, because no column has such a state.`)
  const unused = unusedColumns(
    reading,
    rows.uses.flatMap(use => use.columns),
  )
  const labels = labelsOf(reading, columns)
  requireValidBytes(
    reading.table,
    [partColumn, ...Object.values(labels)].filter(column => typeof column === 'number'),
  )
  return { ...rows, incidents, unfiltered, partColumn, unused, format: source.format, labels, notes }
}

/** The list of a range query of Prometheus. */
export function samplesOf(reading: Reading): IncidentList {
  return { ...readSamples(reading), format: reading.source.format, labels: NO_LABELS, unused: [], notes: reading.notes }
}

/** The rows that a filter leaves out still show which time the file covers, and how it writes dates. */
function startsOfAll(reading: Reading, { start }: Columns): Pick<Times, 'order'> & Pick<IncidentList, 'unfiltered'> {
  const { table } = reading.source
  if (start === null || table.rows.length === reading.table.rows.length) return {}
  const times = attempt(() => readTimes({ ...reading, table, notes: [] }, [start]))
  if ('code' in times) return {}
  const isTime = (at: number | null): at is number => at !== null && !Number.isNaN(at)
  const starts = Float64Array.from(times.values[0].filter(isTime)).sort()
  const lastPast = times.values[0].reduce<number>(
    (last, at, row) =>
      isTime(at) && at > last && !reading.plannedLines.has(table.lines[row]) && !mayLieAhead(table.rows[row])
        ? at
        : last,
    0,
  )
  return {
    order: times.order,
    unfiltered: starts.length === 0 ? undefined : { from: starts[0], to: starts[starts.length - 1], lastPast },
  }
}

function readRows(reading: Reading, columns: Columns): ReadRows {
  const { start, state, ends, duration } = columns
  if (start !== null && state !== null) return readStateLog(reading, columns, start)
  if (duration === null && (start === null || ends.length === 0)) refuseColumns(reading, columns)
  return readIncidentRows(reading, columns)
}

function refuseColumns(reading: Reading, { start, all }: Columns): never {
  const { table, options } = reading
  const { file } = table
  const has = columnsToChoose(reading)
  const [unread] =
    start === null
      ? [...ranked(all, 'start', ['text']), ...ranked(all, 'time', ['text'])]
      : ranked(all, 'end', ['text'])
  if (unread !== undefined && /\d/.test(unread.sample[0])) {
    const help = isBefore1970(unread.sample[0])
      ? words('dates before 1970 are not read')
      : say`times need a date with a year, as in ${'2025-04-03 10:42'} or ${'3 Apr 2025 10:42 AM'}`
    refuse('S137', say`${unread.name} of ${file} has cells such as ${unread.sample[0]}, which are not times`, help)
  }
  if (start === null)
    refuse('S137', say`no column of ${file} has the starts of incidents`, has, say`name it with ${'--start-column'}`)
  if (options.down !== undefined) {
    const states = ranked(all, 'state').map(({ name, index }) => say`${name} has ${valuesIn(table, index)}`)
    const help = say`if the file has no outage, name the column with ${'--state-column'}`
    const onQuotes = helpOnQuotes(options.down.join()).map(words)
    refuse('S137', say`no column of ${file} has the state ${listing(options.down, 'or')}`, ...states, help, ...onQuotes)
  }
  const bits = all.find(({ sample }) => sample.length > 0 && sample.every(text => text === '0' || text === '1'))
  if (bits !== undefined) {
    const help = say`if these are states, name the column with ${'--state-column'}, and the value with ${'--down'}`
    const lengths = say`incidents need an ${'--end-column'} or a ${'--duration-column'}`
    refuse('S137', say`${bits.name} of ${file} has 0 and 1, and either may mean down`, has, help, lengths)
  }
  return refuse(
    'S137',
    say`${file} has times in ${start[0].name}, but no end, duration or state`,
    has,
    say`name one with ${'--end-column'}, ${'--duration-column'} or ${'--state-column'}`,
  )
}

/** In a log an outage may change its kind from row to row, so only a list has shares. */
function withShares(reading: Reading, { kind, table, incidents }: ReadRows): readonly Incident[] {
  const { partial = [] } = reading.options
  if (partial.length === 0) return incidents
  if (kind === 'states') {
    refuse(
      'S143',
      say`${table.file} is a log, so it has no incidents for ${'--partial'}`,
      say`choose its states with ${'--down'}`,
    )
  }
  for (const match of partial) checkFilter(reading, match, '--partial')
  const matchers = partial.map(match => matcherOf(table, match))
  return incidents.map(incident => {
    const shares = partial.filter((_, i) => matchers[i](incident.row)).map(({ share }) => share)
    return shares.length === 0 ? incident : { ...incident, share: Math.max(...shares) }
  })
}

function labelsOf({ table, options }: Reading, { all, state }: Columns): IncidentList['labels'] {
  const texts = all.filter(column => column !== state)
  const title = ranked(texts, 'title', ['text'])[0]
  const groups = ranked(texts, 'group', ['text', 'number'])
  const group = groups.find(({ filled }) => filled >= 0.5) ?? groups[0]
  return {
    group: options.by === undefined || state !== null ? (group?.index ?? null) : columnNamed(table, options.by),
    title: title?.index ?? null,
    severity: ranked(texts, 'severity', ['text', 'number'])[0]?.index ?? null,
  }
}

/** Recognises what a file of failures is: a table of times, a list of incidents, or dates of failures alone. */
import { say } from '../diagnostics/index.js'
import type { Profile } from './cells.js'
import { flagOf, marksFailures } from './censoring.js'
import { namesOnlyRepairs, ONE_PART, wordsOf } from './column-names.js'
import { type Columns, columnsOf, type TimeColumns } from './columns.js'
import { describeRoles } from './first-rows.js'
import type { IncidentList } from './incident-list.js'
import { type LifeData, type LifeDataOptions, namesUpTime, readLifeData } from './life-data.js'
import { kindOfRows, withoutStatus } from './log-or-list.js'
import { checkFittedIncidents } from './long-repairs.js'
import { listOf, readingOf, samplesOf } from './read-incidents.js'
import { attempt, columnsIn, InvalidRows, type Reading } from './reading.js'
import type { Refusal } from './remedy.js'
import { noTime, readTimes } from './times.js'
import { unusedColumns } from './unused-columns.js'
import { withoutZeroLengths } from './zero-lengths.js'

export interface FailureList {
  readonly list: IncidentList
  /** What the durations of its incidents are; null if it has none. */
  readonly lengths: 'up-time' | 'repair-time' | null
  /** The columns that together name the part that failed. */
  readonly parts: readonly number[]
}

const INSTALLED = /\b(?:install\w*|deploy\w*|commission\w*|in service|purchase\w*|first seen)\b/
const FAILED = /\b(?:fail\w*|died|death|dead)\b/
const FLEET = /^(?:system|cluster)(?: (?:id|name))?$/

export function readFailureRecords(
  text: string,
  file: string,
  options: LifeDataOptions,
): LifeData | FailureList | Refusal {
  return attempt(() => {
    const reading = readingOf(text, file, options)
    if (reading.source.samples !== undefined) return { list: samplesOf(reading), lengths: 'repair-time', parts: [] }
    if ((options.column ?? options.countColumn) !== undefined) return readLifeData(reading, options)
    const guessed = columnsOf(reading.table, options)
    const lives = options.startColumn === undefined ? livesIn(guessed.all) : null
    const areLives = lives !== null || hasLifetimes(reading, guessed, options)
    if (lives === null && !isList(guessed, options, areLives)) return readLifeData(reading, options)
    const columns = lives ?? (areLives ? { ...guessed, state: null } : withoutStatus(reading, guessed))
    const hasLengths = columns.ends.length > 0 || columns.duration !== null || columns.state !== null
    // A list is grouped by one column. Several are only for its parts.
    const by = options.by === 'none' || (options.by?.includes('+') && columns.state === null) ? undefined : options.by
    const endColumn = lives?.ends[0][0].name ?? options.endColumn
    const list = hasLengths
      ? listOf({ ...reading, options: { ...options, by, endColumn } }, columns)
      : startsOf(reading, columns.start as TimeColumns)
    const lengths = hasLengths ? (options.kind ?? (areLives ? 'up-time' : 'repair-time')) : null
    if (lengths === 'up-time') return { list: withSurvivors(reading, list, columns, options), lengths, parts: [] }
    const incidents = hasLengths ? withoutZeroLengths(reading, list) : list
    if (options.kind === undefined) checkFittedIncidents(reading, incidents)
    return { list: incidents, lengths, parts: partsOf(list, options.by) }
  })
}

const isDated = ([{ kind, sample }]: TimeColumns): boolean => kind !== 'number' || Number(sample[0]) >= 1e9

/** Whether the lengths of rows with a start are lifetimes, so that a state beside them says which parts have failed. */
function hasLifetimes(reading: Reading, columns: Columns, { kind, stateColumn }: LifeDataOptions): boolean {
  const { all, start, ends, duration, state } = columns
  if (start === null || (ends.length === 0 && duration === null) || stateColumn !== undefined) return false
  // Without dates, 0 and 1 under `status` are the marks that they are in survival analysis.
  const hasMarks = all.some(marksFailures) || (!isDated(start) && state?.kind === 'number')
  if (hasMarks && kind === 'up-time') return true
  const seemLives = hasMarks && (duration === null || !namesOnlyRepairs(duration.name))
  return (kind === undefined ? seemLives : kind === 'up-time') && kindOfRows(reading, columns) !== 'log'
}

/** Small numbers without an end are lifetimes, also beside a column with 0 and 1, which a log has too. */
function isList({ all, start, ends, duration }: Columns, options: LifeDataOptions, areLives: boolean): boolean {
  if (start === null) return false
  if (options.censored !== undefined) return ends.length > 0 && duration === null && areLives
  if (ends.length > 0 || (options.startColumn ?? options.stateColumn) !== undefined) return true
  if (all.some(namesUpTime) || (areLives && (options.kind === undefined || !isDated(start)))) return false
  return isDated(start) || duration !== null
}

/** The life of a part that has not failed goes on after the end of its row. */
function withSurvivors(reading: Reading, list: IncidentList, { all }: Columns, options: LifeDataOptions): IncidentList {
  const flag = list.kind === 'states' ? null : flagOf(reading, all, options)
  if (flag === null) return list
  return {
    ...list,
    incidents: list.incidents.map(life => (flag.isCensored(life.row) ? { ...life, open: true } : life)),
    uses: [...list.uses, { role: 'censored', columns: [flag.column.name], as: flag.as }],
    unused: list.unused.filter(name => name !== flag.column.name),
  }
}

/** An inventory has the date on which each part was installed, and that of its failure if it has failed. */
function livesIn(all: readonly Profile[]): Columns | null {
  const [start, end] = [INSTALLED, FAILED].map(pattern =>
    all.find(({ name, kind }) => pattern.test(wordsOf(name)) && ['date', 'moment', 'empty'].includes(kind)),
  )
  if (start === undefined || end === undefined || start.kind === 'empty') return null
  // Its states are those of parts, and say nothing about tickets.
  return { all: [start, end], start: [start], ends: [[end]], duration: null, state: null }
}

function startsOf(reading: Reading, start: TimeColumns): IncidentList {
  const { values, as, dated, zone, hasLocalTimes } = readTimes(reading, [start])
  const invalid = new InvalidRows()
  const incidents = values[0].flatMap((time, row) => {
    if (Number.isNaN(time)) invalid.add(row, () => say`has ${noTime(reading, row, start)}`)
    return time === null || Number.isNaN(time) ? [] : [{ start: time, duration: 0, open: false, row }]
  })
  invalid.report(reading, describeRoles({ start, ends: [], duration: null, state: null }))
  return {
    format: reading.source.format,
    kind: 'incidents',
    table: reading.table,
    incidents,
    dated,
    wholeDays: start.length === 1 && start[0].kind === 'date',
    zone,
    hasLocalTimes,
    recorded: null,
    series: [],
    uses: [{ role: 'start', columns: start.map(({ name }) => name), as }],
    unused: unusedColumns(
      reading,
      start.map(({ name }) => name),
    ),
    labels: { group: null, title: null, severity: null },
    notes: reading.notes,
  }
}

function partsOf({ table, kind }: IncidentList, by: string | undefined): number[] {
  if (by === 'none' || kind === 'states') return []
  if (by !== undefined) return columnsIn(table, by)
  const [fleet, part] = [FLEET, ONE_PART].map(pattern => table.header.findIndex(name => pattern.test(wordsOf(name))))
  return part < 0 ? [] : fleet < 0 ? [part] : [fleet, part]
}

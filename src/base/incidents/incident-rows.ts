import { type Phrase, say } from '../diagnostics/index.js'
import { DAY, MILLISECOND } from '../units/index.js'
import { type Profile, saysOpen } from './cells.js'
import { unitInName, wordsOf } from './column-names.js'
import { type Columns, ranked, type TimeColumns } from './columns.js'
import { describeRoles } from './first-rows.js'
import type { ColumnUse, Incident, ReadRows } from './incident-list.js'
import { distinctIncidents, withoutRepeats } from './incident-steps.js'
import { noteOtherLengths } from './other-lengths.js'
import { closedMaintenance, isPlanned } from './planned.js'
import { addNote, cellAt, counted, InvalidRows, type Reading, refuse } from './reading.js'
import { repeated, UTC, utcOf } from './time-zone.js'
import { noTime, readLengths, readTimes, writtenTime } from './times.js'

const OPEN =
  /^(?:open|new|active|ongoing|triggered|acknowledged|acked|firing|problem|investigating|identified|monitoring|in.progress|on.hold|unresolved|offen)$/i
const CLOSED =
  /^(?:closed|resolved|done|completed?|fixed|postmortem|cancell?ed|declined|merged|rejected|operational|available|geschlossen|behoben|erledigt)$/i

/** Names of times at which a ticket was written. */
const TICKET = /\b(?:created|opened|reported|declared|submitted)\b/

/** Which columns give the length of an incident. */
interface Lengths {
  readonly ends: readonly TimeColumns[]
  readonly duration: Profile | null
  /** The unit of the duration, if the kind of file implies it. */
  readonly unit: number | null
  /** A duration beside the ends, which it should agree with. */
  readonly beside?: Profile
}

export function lengthsOf(reading: Reading, { all, start, ends, duration }: Columns): Lengths {
  const [end] = ends[0] ?? []
  if (start === null || end === undefined) return { ends: [], duration, unit: null }
  const middle = ({ sample }: Profile) => sample.map(Number).sort((a, b) => a - b)[sample.length >> 1]
  const isOpsgenie =
    /^close ?time$/.test(wordsOf(end.name)) && all.some(({ name }) => /^(?:tiny ?id|ack ?time)$/.test(wordsOf(name)))
  const isCount =
    end.kind === 'number' &&
    middle(end) > 0 &&
    (start[0].kind !== 'number' || (middle(start[0]) >= 1e9 && middle(end) < middle(start[0]) / 10))
  if (isCount && middle(end) < (start[0].kind === 'number' ? Infinity : 1e9)) {
    addNote(reading, say`${end.name} is read as the time since ${start[0].name}. As a date it would be in 1970.`)
    return { ends: [], duration: end, unit: isOpsgenie ? MILLISECOND : null }
  }
  if (ends[0].length === 1 && end.kind === 'date') {
    if (duration !== null) return { ends: [], duration, unit: null }
    if (reading.options.endColumn === undefined) {
      refuse(
        'S137',
        say`${end.name} of ${reading.table.file} has dates without a time of day, so the lengths of incidents are unknown`,
        say`name a column with ${'--duration-column'}`,
        say`if whole days count, confirm that with ${'--end-column'}`,
      )
    }
  }
  // Beside an end, a duration only fills gaps, so it is not worth a refusal.
  const isPlain =
    duration !== null &&
    (reading.options.unit !== undefined ||
      duration.kind === 'duration' ||
      (duration.kind === 'number'
        ? unitInName(duration.name) !== null
        : duration.sample.every(text => /:.*:/.test(text))))
  const hasGaps = reading.table.rows.some((_, row) => writtenTime(reading, row, ends[0]) === '')
  return { ends, duration: isPlain && hasGaps ? duration : null, unit: null, ...(isPlain && { beside: duration }) }
}

/** Reads a table with an incident in each row. */
export function readIncidentRows(reading: Reading, columns: Columns): ReadRows {
  const { table, options } = reading
  const { start, all } = columns
  const { ends, duration, unit, beside } = lengthsOf(reading, columns)
  const times = start === null ? null : readTimes(reading, [start, ...ends])
  const [starts, ...endings] = times?.values ?? []
  const lengths = duration === null ? null : readLengths(reading, duration, unit)
  const [status] = ranked(all, 'status', ['text', 'empty'])
  const zone = times?.zone ?? UTC
  const invalid = new InvalidRows()
  const incidents: Incident[] = []
  const used = new Set<number>()
  let overnight = 0
  let blank = 0
  const lastClosed =
    lengths?.values.reduce<number>(
      (last, length, row) => (length === null ? last : Math.max(last, starts?.[row] || 0)),
      0,
    ) ?? 0
  // The last change of an open incident is not its end.
  const isChange = ends.map(([{ name }]) => wordsOf(name).includes('status change'))
  const isOnStartDay = ends.map(end => end.length === 2 && end[0] === start?.[0])
  /** The incident of a row that begins at `from`, and has its end in the columns `ends[which]`. */
  const readEnd = (row: number, from: number, which: number, ofStart: NonNullable<typeof start>): Incident | Phrase => {
    let to = endings[which][row] as number
    if (Number.isNaN(to)) return say`has the end ${noTime(reading, row, ends[which])}`
    if (to < from && repeated(zone, to) >= from) to = repeated(zone, to)
    if (to < from && isOnStartDay[which]) {
      to = utcOf(zone, to + zone.offsetAt(to) + DAY)
      overnight++
    }
    if (to < from)
      return say`ends at ${writtenTime(reading, row, ends[which])}, before its start at ${writtenTime(reading, row, ofStart)}`
    used.add(which)
    return { start: from, duration: to - from, open: false, row }
  }
  /** The incident of a row; null for a row without times; otherwise what is wrong with it. */
  const read = (row: number): Incident | Phrase | null => {
    const statusText = status === undefined ? '' : cellAt(table, row, status.index)
    const from = starts?.[row] ?? null
    const length = lengths?.values[row] ?? null
    const which = endings.findIndex((values, i) => values[row] !== null && !(isChange[i] && OPEN.test(statusText)))
    if (
      from === null &&
      which < 0 &&
      length === null &&
      (start ?? []).every(({ index }) => cellAt(table, row, index) === '')
    )
      return null
    if (start !== null) {
      if (from === null) return say`has no start in ${start.map(({ name }) => name).join('+')}`
      if (Number.isNaN(from)) return say`has the start ${noTime(reading, row, start)}`
      if (which >= 0) return readEnd(row, from, which, start)
    }
    if (OPEN.test(statusText)) return { start: from, duration: length || null, open: true, row }
    if (length === null) {
      if (CLOSED.test(statusText)) return say`is ${statusText}, but has no end`
      // An empty duration among older incidents was more likely forgotten.
      const isOld = ends.length === 0 && from !== null && from < lastClosed
      if (isOld && !saysOpen(cellAt(table, row, duration?.index ?? 0)))
        return say`has no duration; if it still lasts, write ${'ongoing'}`
      return { start: from, duration: null, open: true, row }
    }
    if (Number.isNaN(length)) return say`has the duration ${cellAt(table, row, duration?.index ?? 0)}, ${NO_DURATION}`
    used.add(-1)
    return { start: from, duration: length, open: false, row }
  }
  for (let row = 0; row < table.rows.length; row++) {
    const result = read(row)
    if (result === null) blank++
    else if ('row' in result) incidents.push(result)
    else invalid.add(row, () => result)
  }
  invalid.report(reading, describeRoles({ start, ends, duration, state: null }))
  if (blank > 0 && blank === table.rows.length) refuse('S137', say`no row of ${table.file} has a time`)
  // A list that is read rightly may have one incident that still lasts, and a filter may leave only such ones.
  const isWhole = table.rows.length === reading.source.table.rows.length
  if (isWhole && incidents.length > 1 && incidents.every(({ open }) => open)) {
    refuse(
      'S137',
      say`every incident of ${table.file} is open, so none has a length`,
      say`if a column has their ends or durations, name it with ${'--end-column'} or ${'--duration-column'}`,
    )
  }
  if (beside !== undefined) noteOtherLengths(reading, incidents, beside)
  if (blank > 0) addNote(reading, say`Left out: ${counted(blank, 'row')} without any time.`)
  if (overnight > 0)
    addNote(reading, say`An end before the start is read as on the next day (${counted(overnight, 'row')}).`)
  if (start !== null && TICKET.test(wordsOf(start[0].name))) {
    addNote(
      reading,
      say`${start[0].name} and ${(ends[0]?.[0] ?? duration ?? start[0]).name} are when a ticket or an alert was opened and closed, not when the service failed and came back.`,
    )
  }
  if (status !== undefined && incidents.some(({ open }) => open)) reading.used.add(status.name)
  const timed = [...(start ?? []), ...columns.ends.flat(), columns.duration]
  const free = all.filter(column => !timed.includes(column))
  // Planned rows are set apart first, or an overrun with the id of its maintenance would be joined to it.
  const plannedRows = incidents.filter(({ row }) => isPlanned(reading, row))
  const unplannedRows = incidents.filter(({ row }) => !isPlanned(reading, row))
  const planned = closedMaintenance(reading, withoutRepeats(reading, plannedRows, free))
  const distinct = distinctIncidents(reading, unplannedRows, free)
  const kept = options.skipOpen ? distinct.filter(({ open }) => !open) : distinct
  if (kept.length < distinct.length)
    addNote(reading, say`Left out: ${counted(distinct.length - kept.length, 'open incident')}.`)
  const use = (role: ColumnUse['role'], of: readonly Profile[], as: string): ColumnUse => ({
    role,
    columns: of.map(({ name }) => name),
    as,
  })
  const standIn = 'where the end is empty'
  const uses = [
    ...(start === null ? [] : [use('start', start, times?.as ?? '')]),
    ...ends.flatMap((end, i) => (i === 0 || used.has(i) ? [use('end', end, i === 0 ? '' : standIn)] : [])),
    ...(duration !== null && (ends.length === 0 || used.has(-1))
      ? [use('duration', [duration], [lengths?.as, ends.length > 0 && standIn].filter(Boolean).join(', '))]
      : []),
  ]
  const wholeDays = start?.length === 1 && start[0].kind === 'date' && ends.length === 0
  return {
    kind: 'incidents',
    table,
    incidents: kept,
    planned,
    dated: times?.dated ?? false,
    wholeDays,
    zone,
    hasLocalTimes: times?.hasLocalTimes ?? false,
    recorded: null,
    series: [],
    uses,
  }
}

const NO_DURATION = say`which is not like ${'42'}, ${'1h 30m'} or ${'0:42:00'}`

import { say, words } from '../diagnostics/index.js'
import { type Profile, tallyOf } from './cells.js'
import { requireCertainStates } from './certain-states.js'
import { unitInName } from './column-names.js'
import { type Columns, ranked, type TimeColumns } from './columns.js'
import { checkValues, valuesIn } from './filters.js'
import { describeRoles } from './first-rows.js'
import type { ColumnUse, Incident, ReadRows, RowSpan, Series, TimeSpan } from './incident-list.js'
import { describePauses, findPauses, type LogEntry } from './pauses.js'
import { isPlanned } from './planned.js'
import { addNote, cellAt, columnsIn, counted, InvalidRows, type Reading, refuse } from './reading.js'
import { seriesColumns } from './series-columns.js'
import { downRemedies, type State, stateOf } from './states.js'
import { noTime, readLengths, readTimes } from './times.js'

/** A state from a time on. */
export interface StateChange {
  readonly at: number
  readonly state: State
  readonly row: number
  /** Whether the file gives this time as the end of the state before. */
  readonly isEnd?: boolean
}

/**
 * The outages of one thing from its states in order. A state lasts until the next, and the last one for ever. An outage
 * that passes into an unknown state or into the end of the log is open.
 */
export function seriesOf(name: string, changes: readonly StateChange[], end: number): Series {
  const known: TimeSpan[] = []
  const incidents: Incident[] = []
  let last: StateChange = { at: 0, state: 'unknown', row: 0 }
  let knownSince = 0
  const leave = (at: number, open: boolean) => {
    if (last.state === 'down') incidents.push({ start: last.at, duration: at - last.at, open, row: last.row })
  }
  for (const [i, change] of changes.entries()) {
    const { at, state } = change
    if (state === last.state || (state === 'unknown' && changes[i + 1]?.at === at)) continue
    leave(at, state === 'unknown' && !change.isEnd)
    if (last.state === 'unknown') knownSince = at
    if (state === 'unknown') known.push({ from: knownSince, to: at })
    last = change
  }
  leave(end, true)
  if (last.state !== 'unknown') known.push({ from: knownSince, to: Infinity })
  return { name, known, incidents }
}

/** The columns whose names say that they tell series apart. The same service on two hosts is two series. */
function namedSeries(free: readonly Profile[]): number[] {
  const pair = ['host', 'service'].flatMap(
    name => free.find(column => column.name.toLowerCase().replace(/.?(name|description)$/, '') === name) ?? [],
  )
  return (pair.length === 2 ? pair : ranked(free, 'series', ['text', 'number']).slice(0, 1)).map(({ index }) => index)
}

/** Reads a table with a time and a state in each row. A row may also say how long its state lasted. */
export function readStateLog(reading: Reading, columns: Columns, start: TimeColumns): ReadRows {
  const { table, options } = reading
  const state = columns.state as NonNullable<Columns['state']>
  const [end] = columns.ends
  const times = readTimes(reading, end === undefined ? [start] : [start, end])
  const [starts, ends] = times.values
  // Uptime Kuma's duration, which has no unit, is the time since the row before.
  const { duration } = columns
  const isTimed =
    end === undefined &&
    duration !== null &&
    (options.durationColumn !== undefined || duration.kind === 'duration' || unitInName(duration.name) !== null)
  const lengths = isTimed ? readLengths(reading, duration).values : undefined
  const free = columns.all.filter(column => column !== state)
  const meanings = new Map(tallyOf(table, state.index).map(([text]) => [text, stateOf(text, state.name, options)]))
  if (options.down !== undefined) {
    const isSame = (value: string, cell: string): boolean => stateOf(cell, '', { down: [value] }) === 'down'
    checkValues(reading, { option: '--down', values: options.down, columns: [state.index] }, isSame)
  }
  const untilOf = (row: number, at: number): number | null => {
    const length = lengths?.[row] ?? null
    return ends?.[row] ?? (length === null || Number.isNaN(length) ? null : at + length)
  }
  const spans = starts
    .flatMap((from, row) =>
      from === null || Number.isNaN(from) ? [] : [{ from, to: untilOf(row, from) || from, row }],
    )
    .sort((a, b) => a.from - b.from)
  const namedKeys = options.by === undefined ? namedSeries(free) : columnsIn(table, options.by)
  requireCertainStates(reading, columns, spans, namedKeys)
  if (!options.skipInvalid) refuseUnknownStates(reading, state, spans, meanings)
  const invalid = new InvalidRows()
  const changes: (StateChange & { readonly until: number | null })[] = []
  for (const [row, at] of starts.entries()) {
    const text = cellAt(table, row, state.index)
    // Maintenance of one series says nothing about the others, so it is a gap in its own series.
    const meant = isPlanned(reading, row) ? 'unknown' : (meanings.get(text) ?? null)
    const until = at === null ? null : untilOf(row, at)
    if (at === null || Number.isNaN(at)) invalid.add(row, () => say`has ${noTime(reading, row, start)}`)
    else if (meant === null) invalid.add(row, () => say`has the state ${text}, which may be up or down`)
    else if (until !== null && !(until >= at)) invalid.add(row, () => words('has no end after its start'))
    else changes.push({ at, state: meant, row, until })
  }
  invalid.report(reading, describeRoles({ ...columns, duration: null }))
  const unread = lengths?.filter(length => Number.isNaN(length)).length ?? 0
  if (unread > 0) {
    addNote(
      reading,
      say`${duration!.name} cannot be read in ${counted(unread, 'row')}. Such a state lasts until the next row.`,
    )
  }
  if (changes.every(change => change.state !== 'up' && change.until === null)) {
    const help = say`the file needs the rows that say up, or a column with ends or durations`
    refuse('S137', say`no row of ${table.file} says up in ${state.name}, so no outage has an end`, help)
  }
  // Of two rows with the same time, the lower one is the later, unless the newest row is on top.
  if (changes.length > 0 && changes[0].at > changes[changes.length - 1].at) changes.reverse()
  changes.sort((a, b) => a.at - b.at)
  const timed = [...start, ...(end ?? []), duration]
  const others = free.filter(column => !timed.includes(column))
  const keys = options.by === undefined ? seriesColumns(reading, changes, namedKeys, others) : namedKeys
  if (isTimed) reading.used.add(duration.name)
  const recorded = {
    from: changes[0].at,
    to: changes.reduce((most, { at, until }) => Math.max(most, until ?? at), reading.source.lastRecord ?? 0),
  }
  const nameOf = ({ row }: StateChange) =>
    keys
      .map(key => cellAt(table, row, key))
      .filter(Boolean)
      .join('/')
  const bySeries = Map.groupBy(changes, nameOf)
  const planned = [...bySeries.values()].flatMap(own =>
    own.flatMap(({ at, until, row }, i): Incident[] => {
      const end = until ?? own[i + 1]?.at ?? recorded.to
      return isPlanned(reading, row) ? [{ start: at, duration: end - at, open: false, row }] : []
    }),
  )
  const entryFor = ({ at, until, state: meant, row }: (typeof changes)[number]): LogEntry => ({
    from: at,
    to: until ?? at,
    row,
    state: meant,
    text: cellAt(table, row, state.index),
  })
  // Nagios logs every change, and repeats the states whenever it starts.
  const mayPause = reading.source.format !== 'Nagios log'
  const pauses = mayPause ? [...bySeries.values()].flatMap(own => findPauses(own.map(entryFor), recorded.to)) : []
  const pausedAt = new Map(pauses.map(({ row, from }) => [row, from]))
  const inner = pauses.filter(({ to }) => to < Infinity)
  if (inner.length > 0) addNote(reading, describePauses(inner, table.lines))
  const series = [...bySeries].map(([name, own]) => {
    const withEnds = own.flatMap((change, i): StateChange[] => {
      const { until, row } = change
      // Durations are rounded, so only an end leaves a gap before the next row.
      const next = own[i + 1]?.at ?? Infinity
      if (until !== null && until < next && (ends !== undefined || next === Infinity))
        return [change, { at: until, state: 'unknown', row, isEnd: until < recorded.to && next < Infinity }]
      const pause = pausedAt.get(row)
      return pause === undefined ? [change] : [change, { at: pause, state: 'unknown', row }]
    })
    return seriesOf(name, withEnds, recorded.to)
  })
  const listed = (wanted: State) =>
    [...meanings]
      .flatMap(([text, meant]) => (meant === wanted && text !== '' ? [text] : []))
      .slice(0, 6)
      .join(', ')
  const as = (['down', 'up', 'unknown'] as const).flatMap(one =>
    listed(one) === '' || listed(one).toLowerCase() === one ? [] : [`${one}: ${listed(one)}`],
  )
  const uses: ColumnUse[] = [
    { role: 'time', columns: start.map(({ name }) => name), as: times.as },
    ...(end === undefined ? [] : [{ role: 'end' as const, columns: end.map(({ name }) => name), as: '' }]),
    { role: 'state', columns: [state.name], as: as.join('; ') },
    ...(keys.length === 0 ? [] : [{ role: 'series' as const, columns: keys.map(key => table.header[key]), as: '' }]),
  ]
  if (!changes.some(change => change.state === 'down')) noteNoOutage(reading, state, changes)
  const { dated, zone, hasLocalTimes } = times
  return {
    kind: 'states',
    table,
    incidents: series.flatMap(one => one.incidents),
    planned,
    dated,
    wholeDays: false,
    zone,
    hasLocalTimes,
    recorded,
    series,
    uses,
  }
}

/** A row with an unknown word may be an outage, so leaving it out is not suggested. */
function refuseUnknownStates(
  reading: Reading,
  state: Profile,
  timed: readonly RowSpan[],
  meanings: ReadonlyMap<string, State | null>,
): void {
  if (![...meanings.values()].includes(null)) return
  const { table } = reading
  const first = timed.find(
    ({ row }) => !isPlanned(reading, row) && meanings.get(cellAt(table, row, state.index)) === null,
  )
  if (first === undefined) return
  const spans = timed.map(({ from, row }, i) => ({ from, to: timed[i + 1]?.from ?? from, row }))
  const place = say`row ${words(`${table.lines[first.row]}`)} of ${table.file}`
  refuse(
    'S138',
    say`${place} has the state ${cellAt(table, first.row, state.index)}, which may be up or down`,
    say`${state.name} has ${valuesIn(table, state.index)}; list all that mean down with ${'--down'}`,
    ...downRemedies(reading, state, spans),
  )
}

function noteNoOutage(reading: Reading, { name }: Profile, changes: readonly StateChange[]): void {
  const up = changes.filter(({ state }) => state === 'up').length
  const unknown = up < changes.length ? say`, and ${counted(changes.length - up, 'row')} without a known state` : []
  addNote(
    reading,
    say`No row says down in ${name}. Left out of the downtime: ${counted(up, 'row')} in which it is up${unknown}.`,
  )
}

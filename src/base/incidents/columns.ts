import { type CsvTable, findColumn } from '../csv/index.js'
import { type CellKind, type Profile, profilesOf } from './cells.js'
import { type ColumnRole, rankOf, unitInName, wordsOf } from './column-names.js'
import type { IncidentOptions } from './incident-list.js'
import { columnNamed } from './reading.js'
import { holdsStates, saysUpAndDown } from './states.js'

/** One column with times, or a date and a time of day. */
export type TimeColumns = readonly [Profile] | readonly [date: Profile, time: Profile]

/** The roles of the columns of a table. */
export interface Columns {
  readonly all: readonly Profile[]
  readonly start: TimeColumns | null
  /** The best first. The others stand in where it is empty, as `Closed` does for `Resolved`. */
  readonly ends: readonly TimeColumns[]
  readonly duration: Profile | null
  /** The column with up and down, which makes the table a log. */
  readonly state: Profile | null
}

/** The columns whose names fit a role, the best first. */
export function ranked(all: readonly Profile[], role: ColumnRole, kinds?: readonly CellKind[]): Profile[] {
  return all
    .filter(({ name, kind }) => rankOf(role, name) < Infinity && (kinds?.includes(kind) ?? kind !== 'empty'))
    .sort((a, b) => rankOf(role, a.name) - rankOf(role, b.name))
}

/** Columns that are mostly empty come last: a field that few people fill in is not a start, however well it is named. */
function fullFirst(columns: readonly Profile[], share: number): Profile[] {
  const least = share * Math.max(...columns.map(({ filled }) => filled))
  return [...columns.filter(({ filled }) => filled >= least), ...columns.filter(({ filled }) => filled < least)]
}

export const DATES: readonly CellKind[] = ['moment', 'date']
const LENGTHS: readonly CellKind[] = ['number', 'duration', 'clock']

/** Finds the columns by the options, then by their names, then by their cells. */
export function columnsOf(table: CsvTable, options: IncidentOptions): Columns {
  const columns = rolesOf(table, profilesOf(table), options)
  const { all, start, ends, duration, state } = columns
  if ((options.startColumn ?? options.durationColumn) !== undefined || ends.length > 0 || state !== null) return columns
  // `Down time` is a time of day if anything gives the length of the outage, and otherwise that length.
  if (start?.length === 2 && duration === null && rankOf('duration', start[1].name) === 0) {
    return { ...columns, start: [start[0]], duration: start[1] }
  }
  // Beside up and down, `seconds` are the times of a log.
  const isCount =
    start === null &&
    duration?.kind === 'number' &&
    !wordsOf(duration.name).includes(' ') &&
    unitInName(duration.name) !== null
  const logged = isCount
    ? ranked(all, 'state', ['text']).find(column => holdsStates(table, column, 'lengths', options))
    : undefined
  return isCount && logged !== undefined ? { ...columns, start: [duration], duration: null, state: logged } : columns
}

function rolesOf(table: CsvTable, all: readonly Profile[], options: IncidentOptions): Columns {
  const named = (name: string): Profile => all[columnNamed(table, name)]
  const namedTimes = (name: string): Profile[] =>
    typeof findColumn(table, name) === 'number' ? [named(name)] : name.split('+', 2).map(named)
  const givenEnd = options.endColumn === undefined ? [] : namedTimes(options.endColumn)
  const givenDuration = options.durationColumn === undefined ? [] : [named(options.durationColumn)]
  const givenState = options.stateColumn === undefined ? [] : [named(options.stateColumn)]
  let free = all.filter(column => ![...givenEnd, ...givenDuration, ...givenState].includes(column))

  const start = withPartner(
    options.startColumn === undefined ? startIn(free) : namedTimes(options.startColumn),
    'start',
    free,
    null,
  )
  free = free.filter(column => !start?.includes(column))
  const guessesEnd = givenEnd.length + givenDuration.length === 0
  const candidates = guessesEnd && start !== null ? endsIn(free, start, table.sure).map(column => [column]) : [givenEnd]
  const ends: TimeColumns[] = []
  for (const candidate of candidates) {
    if (ends.some(end => end.includes(candidate[0]))) continue
    const end = withPartner(candidate, 'end', free, start)
    if (end !== null) ends.push(end)
    // People leave out the date of an end on the same day.
    if (end?.length === 2 && start !== null && end[0] !== start[0]) ends.push([start[0], end[1]])
  }
  free = free.filter(column => !ends.some(end => end.includes(column)))
  const duration =
    givenDuration[0] ??
    fullFirst(ranked(free, 'duration', LENGTHS), 0.5)[0] ??
    free.find(({ kind }) => kind === 'duration' && !table.sure) ??
    null
  free = free.filter(column => column !== duration)
  // With a plain time, a duration may also be that of a check.
  const isLog =
    ends.length === 0 && (duration === null || (start !== null && rankOf('start', start[0].name) === Infinity))
  const stateLike = [
    ...ranked(free, 'state', ['text', 'number', 'empty']),
    ...(isLog && duration === null ? free.filter(({ kind }) => kind === 'text' || kind === 'empty') : []),
  ]
  const holds = (column: Profile) =>
    holdsStates(table, column, !isLog ? 'lengths' : duration === null ? 'log' : 'either', options)
  const byCells = (): Profile | undefined =>
    free.find(column => column.kind === 'text' && saysUpAndDown(table, column, options))
  // A log without failures has no state that `--down` names.
  const allUp = (): Profile | undefined =>
    isLog ? undefined : stateLike.find(column => holdsStates(table, column, 'lengths', {}))
  const state = givenState[0] ?? (start === null ? null : (stateLike.find(holds) ?? byCells() ?? allUp())) ?? null
  return { all, start, ends, duration, state }
}

/** Whether numbers under this name are times. `failure` numbers rows, and `down_min` is a duration. */
const namesTime = ({ kind, name, sample }: Profile): boolean =>
  kind === 'number'
    ? Number(sample[0]) >= 1e8 ||
      (/start|begin|^from|^ts?$| at$|time(?!\w)|timestamp|date|opened|created/.test(wordsOf(name)) &&
        rankOf('duration', name) > 2)
    : kind !== 'clock' || rankOf('duration', name) > 1 || /\b(?:at|from|since|time)\b/.test(wordsOf(name))

function startIn(free: readonly Profile[]): Profile[] {
  const kinds: readonly CellKind[] = [...DATES, 'clock', 'number']
  const others = free.filter(({ name }) => rankOf('end', name) === Infinity)
  const candidates = [...ranked(free, 'start', kinds), ...ranked(others, 'time', kinds)].filter(namesTime)
  const byCells = others.filter(
    ({ kind, name, sample }) => DATES.includes(kind) || (/^\d+$/.test(name) && Number(sample[0]) >= 1e9),
  )
  return fullFirst(candidates.length > 0 ? candidates : byCells, 0.9).slice(0, 1)
}

function endsIn(free: readonly Profile[], [start, time]: TimeColumns, hasHeader: boolean): Profile[] {
  const kinds: readonly CellKind[] =
    start.kind === 'number'
      ? ['number', 'empty']
      : [...DATES, 'empty', ...(time === undefined && start.kind === 'date' ? [] : ['clock' as const])]
  const isLength = ({ kind, name }: Profile) =>
    (kind === 'number' && /\b(?:to|until) \w/.test(wordsOf(name))) ||
    (kind === 'clock' && /\b(?:to \w|duration)/.test(wordsOf(name)))
  const isState = ({ kind, name }: Profile) =>
    !DATES.includes(kind) && kind !== 'clock' && /^(?:is )?(?:up|online|resolution)$/.test(wordsOf(name))
  const found = fullFirst(
    ranked(free, 'end', kinds).filter(column => !isLength(column) && !isState(column)),
    0.5,
  )
  if (found.length > 0)
    return found.filter((column, i) => i === 0 || (column.kind !== 'empty' && rankOf('end', column.name) < 10))
  // Two columns of dates under names that say nothing, as in another language, are start and end.
  const dates = free.filter(
    ({ kind }) => kind === start.kind && (kind === 'moment' || (kind === 'number' && !hasHeader)),
  )
  const isUnknown = ({ name }: Profile) =>
    rankOf('start', name) === Infinity && !/updat|modif|ack|due|chang|local/i.test(name)
  return dates.length === 1 &&
    isUnknown(dates[0]) &&
    isUnknown(start) &&
    (start.kind === 'moment' || Number(dates[0].sample[0]) >= 1e9)
    ? dates
    : []
}

/** Adds the time of day to a date, or the date to a time of day. An end without a date has that of the start. */
function withPartner(
  given: readonly Profile[],
  role: 'start' | 'end',
  free: readonly Profile[],
  start: TimeColumns | null,
): TimeColumns | null {
  const [column, second] = given
  if (column === undefined) return null
  if (second !== undefined) return [column, second]
  const partner = (kind: CellKind): Profile | undefined => {
    const others = free.filter(other => other !== column && other.kind === kind)
    const neutral = others.filter(
      ({ name }) =>
        rankOf('end', name) === Infinity && rankOf('start', name) === Infinity && rankOf('duration', name) === Infinity,
    )
    const next = neutral.find(({ index }) => index === column.index + (kind === 'clock' ? 1 : -1))
    return (
      ranked(others, role).filter(namesTime)[0] ??
      next ??
      (role === 'start' ? (ranked(neutral, 'time')[0] ?? (kind === 'date' ? neutral[0] : undefined)) : undefined)
    )
  }
  if (column.kind === 'date') {
    const time = partner('clock')
    return time === undefined ? [column] : [column, time]
  }
  if (column.kind !== 'clock') return [column]
  const date = partner('date') ?? start?.[0]
  return date === undefined ? [column] : [date, column]
}

/**
 * Decides whether rows with a length and a word such as `operational` are a log of states. In a list of incidents that word
 * is the status of today, and says nothing about the time of its row.
 */
import { listing, type Phrase, say } from '../diagnostics/index.js'
import { lowerBound } from '../numerics/index.js'
import { HOUR, MINUTE, SECOND } from '../units/index.js'
import { type Profile, tallyOf } from './cells.js'
import { namesOnlyRepairs, wordsOf } from './column-names.js'
import { type Columns, ranked, type TimeColumns } from './columns.js'
import { valuesIn } from './filters.js'
import { firstRows } from './first-rows.js'
import type { RowSpan, TimeSpan } from './incident-list.js'
import { addNote, attempt, cellAt, counted, type Reading, refuse } from './reading.js'
import { SURELY_UP, stateOf } from './states.js'
import { readLengths, readTimes } from './times.js'

/** Checks time out within seconds, and are repeated within minutes. */
const LONGEST_CHECK = 10 * SECOND
const LONGEST_CHECK_INTERVAL = 15 * MINUTE

/** Incidents may follow each other by chance, but rarely for so long. */
const SHORTEST_LOG = 12 * HOUR

/** Rows that cover this share of their time leave no gap. */
const UNBROKEN = 0.95

interface TimedRows {
  /** In the order of their starts. A row without an end has no length. */
  readonly spans: readonly RowSpan[]
  readonly dated: boolean
  /** False for durations that cannot be read, such as those without a unit. */
  readonly hasLengths: boolean
}

/** The columns without that of states, if the rows are incidents. Refuses rows that may be either. */
export function withoutStatus(reading: Reading, columns: Columns): Columns {
  const { table, options } = reading
  const { state } = columns
  if (state === null) return columns
  const meanings = tallyOf(table, state.index).map(([text]) => stateOf(text, state.name, options))
  const isNamed = options.stateColumn !== undefined
  if (meanings.includes('down') && options.down !== undefined) return columns
  const isAllUp = !meanings.includes('down') && !meanings.includes(null)
  if (isNamed && !isAllUp) return columns
  const kind = kindOfRows(reading, columns)
  if (kind === 'log' || (isNamed && kind === 'unclear')) return columns
  const has = say`${state.name} has ${valuesIn(table, state.index)}`
  if (isNamed) {
    refuse(
      'S145',
      say`no row of ${table.file} counts as down, but the rows have lengths and leave gaps, as incidents do`,
      has,
      { flags: { stateColumn: undefined }, when: say`if every row is an outage` },
    )
  }
  if (kind === 'unclear') {
    refuse(
      'S144',
      say`are the rows of ${table.file} incidents, or does ${state.name} say which of them are outages?`,
      ...firstRows(reading, columns),
      has,
      ...statesOrOutages([state]),
    )
  }
  const remedy = isAllUp ? [] : say` If they are a log of states, name that column with ${'--state-column'}.`
  addNote(
    reading,
    say`Every row counts as an incident, although ${has}: the ${counted(table.rows.length, 'row')} do not cover their time as a log does.${remedy}`,
  )
  return { ...columns, state: null }
}

/** Help for rows that may be states or outages. */
export function statesOrOutages(candidates: readonly Profile[]): Phrase[] {
  const names = listing(
    candidates.map(({ name }) => name),
    'and',
  )
  return [
    say`if the rows are states, name the column with ${'--state-column'}, and those that mean down with ${'--down'}`,
    say`if every row is an outage, leave ${names} out with ${'--ignore'}`,
  ]
}

/** What the times of the rows show. A filter leaves gaps in a log, so the whole file is judged. */
export function kindOfRows(selected: Reading, columns: Columns): 'log' | 'incidents' | 'unclear' {
  const { start, state, ends, duration } = columns
  if (start === null || state === null) return 'incidents'
  if (ends.length === 0 && duration === null) return 'log'
  // Status pages give each incident the status of its last update.
  if (/\bupdate\b/.test(wordsOf(state.name))) return 'incidents'
  const whole = attempt(() => timedRows({ ...selected, table: selected.source.table }, columns))
  const table = 'code' in whole ? selected.table : selected.source.table
  const { spans, dated, hasLengths } = 'code' in whole ? timedRows(selected, columns) : whole
  const texts = [...new Set(spans.map(({ row }) => cellAt(table, row, state.index)))]
  const hasDown = texts.some(text => (stateOf(text, state.name, {}) ?? 'down') === 'down')
  const usual = usualLength(spans)
  if (areRegular([spans], LONGEST_CHECK_INTERVAL)) return 'log'
  // A downtime in every row is that of the row, whatever its status says.
  if (ends.length === 0 && duration?.filled === 1 && namesOnlyRepairs(duration.name)) return 'incidents'
  if (dated && usual < SHORTEST_LOG && areResults(texts, hasDown)) return 'log'
  if (!hasLengths) return hasDown ? 'log' : 'incidents'
  // Some logs give lengths only to outages. In a list, few rows but the latest lack one.
  const withoutLength = spans.slice(0, -1).filter(({ from, to }) => from === to).length
  if (usual === 0) return hasDown ? 'log' : 'unclear'
  if (hasDown && withoutLength >= spans.length / 3) return 'log'
  // Starts and ends without dates have any unit.
  if ((dated || ends.length === 0) && usual <= LONGEST_CHECK) return 'log'
  const { covered, share, overlaps } = coverageOf(spans)
  const isLong = covered >= SHORTEST_LOG
  if (followEachOther(spans) && (hasDown || isLong)) return 'log'
  if (hasDown && share >= 1 / 2 && !overlaps) return 'log'
  if (!isLong || share < 1 / 4) return 'incidents'
  // The states of one thing never overlap. Rows that cover all time may be those of things that no known column names.
  const [series] = ranked(columns.all, 'series', ['text', 'number'])
  const bySeries = Map.groupBy(spans, ({ row }) => (series === undefined ? '' : cellAt(table, row, series.index)))
  return share < UNBROKEN && [...bySeries.values()].some(own => coverageOf(own).overlaps) ? 'incidents' : 'unclear'
}

/** Whether rows with a time and a duration come as often, or are as short, as checks. */
export function lookLikeChecks(reading: Reading, columns: Columns): boolean {
  const { spans, dated } = timedRows(reading, columns)
  const usual = usualLength(spans)
  return areRegular([spans], LONGEST_CHECK_INTERVAL) || (dated && usual > 0 && usual <= LONGEST_CHECK)
}

/** The median length of the rows that have one; 0 if none has. */
function usualLength(spans: readonly TimeSpan[]): number {
  const lengths = spans.map(({ from, to }) => to - from).filter(length => length > 0)
  return lengths.length === 0 ? 0 : medianOf(lengths)
}

function timedRows(written: Reading, { start, ends, duration }: Columns): TimedRows {
  // The reader of the rows writes the notes.
  const reading = { ...written, notes: [] }
  const { values, dated } = readTimes(reading, [start as TimeColumns, ...ends.slice(0, 1)])
  const [starts, endings] = values
  const read = endings === undefined ? attempt(() => readLengths(reading, duration as Profile)) : { values: [] }
  const lengths = 'code' in read ? [] : read.values
  const spans = starts.flatMap((from, row) => {
    if (from === null || Number.isNaN(from)) return []
    const to = endings?.[row] ?? from + (lengths[row] ?? 0)
    return [{ from, to: Number.isNaN(to) ? from : Math.max(from, to), row }]
  })
  return { spans: spans.sort((a, b) => a.from - b.from), dated, hasLengths: !('code' in read) }
}

export const medianOf = (values: readonly number[]): number => Float64Array.from(values).sort()[values.length >> 1]

/** Words such as `passed`, or `ok` beside `failed`, are results of checks or jobs, however rarely these run. */
function areResults(texts: readonly string[], hasDown: boolean): boolean {
  const has = (pattern: RegExp): boolean => texts.some(text => pattern.test(wordsOf(text)))
  return has(/^(?:success|pass|passed|200)$/) || (hasDown && !has(SURELY_UP))
}

/** Whether the rows of each series, in the order of their starts, come at one interval that is at most `longest`. */
export function areRegular(series: readonly (readonly TimeSpan[])[], longest: number): boolean {
  const gaps = series.flatMap(spans => spans.slice(1).map(({ from }, i) => from - spans[i].from)).filter(gap => gap > 0)
  const usual = medianOf(gaps)
  const regular = gaps.filter(gap => Math.abs(gap - usual) <= usual / 4).length
  return usual <= longest && regular >= 3 && regular >= 0.8 * gaps.length
}

/** Whether rows, in the order of their starts, cover nearly all of a long time one after the other. Outages do not. */
export function leaveNoGap(spans: readonly TimeSpan[]): boolean {
  if (spans.length < 3) return false
  const { covered, share } = coverageOf(spans)
  return covered >= SHORTEST_LOG && share >= UNBROKEN && followEachOther(spans)
}

/** The time within any row, and its share of the time from the first start to the last end. */
function coverageOf(spans: readonly TimeSpan[]): { covered: number; share: number; overlaps: boolean } {
  let covered = 0
  let until = spans[0].from
  let overlaps = false
  for (const { from, to } of spans) {
    overlaps ||= from < until - MINUTE
    covered += Math.max(0, to - Math.max(until, from))
    until = Math.max(until, to)
  }
  return { covered, share: covered / (until - spans[0].from), overlaps }
}

/** Whether most rows end where a later one begins. The last row of each series ends with the log, and is not counted. */
export function followEachOther(spans: readonly TimeSpan[]): boolean {
  const starts = Float64Array.from(spans, ({ from }) => from)
  const last = spans.reduce((latest, { to }) => Math.max(latest, to), 0)
  const inner = spans.filter(({ from, to }) => from < to && to < last)
  const followed = inner.filter(({ from, to }) => {
    // Times are rounded to minutes, and long durations to their first two units.
    const tolerance = Math.min(HOUR, Math.max(MINUTE, (to - from) / 100))
    return starts[lowerBound(starts, Math.max(from + 1, to - tolerance))] <= to + tolerance
  })
  return followed.length > inner.length / 2
}

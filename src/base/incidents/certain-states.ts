/**
 * Decides whether the states of a log are certain. A list of incidents without ends has times and a status too, and
 * read as a log it would be up all the time.
 */
import { type Phrase, say } from '../diagnostics/index.js'
import { DAY, HOUR } from '../units/index.js'
import type { Profile } from './cells.js'
import { otherWordsIn, rankOf, wordsOf } from './column-names.js'
import type { Columns } from './columns.js'
import { valuesIn } from './filters.js'
import { firstRows } from './first-rows.js'
import type { RowSpan } from './incident-list.js'
import { areRegular, followEachOther } from './log-or-list.js'
import { cellAt, type Reading, refuse } from './reading.js'
import { isCode, type State, SURELY_UP, saysUp, stateOf } from './states.js'

/** A row of a log. Without an end, `to` is its start. */
interface Entry extends RowSpan {
  readonly text: string
  readonly state: State | null
}

interface Log {
  readonly reading: Reading
  readonly column: Profile
  /** In the order of time. */
  readonly entries: readonly Entry[]
  readonly series: readonly (readonly Entry[])[]
  /** The columns that give neither times nor states, and those of them that name the series. */
  readonly others: readonly Profile[]
  readonly keys: readonly number[]
  readonly hasDown: boolean
  /** A row for each day is a summary of that day, and no check. */
  readonly wholeDays: boolean
}

/**
 * Refuses a log unless its column of states and their meaning are certain.
 *
 * @param spans the times of the rows, in order
 * @param keys the columns that are known to name the series
 */
export function requireCertainStates(
  reading: Reading,
  columns: Columns,
  spans: readonly RowSpan[],
  keys: readonly number[],
): void {
  const { table, options, source } = reading
  const { all, start, ends, duration, state: column } = columns
  if (column === null || start === null || source.format === 'Nagios log') return
  const entries = spans.map((span): Entry => {
    const text = cellAt(table, span.row, column.index)
    return { ...span, text, state: stateOf(text, column.name, options) }
  })
  const taken = [column, ...start, ...ends.flat(), duration]
  const log: Log = {
    reading,
    column,
    entries,
    series: [...Map.groupBy(entries, ({ row }) => keys.map(key => cellAt(table, row, key)).join('\n')).values()],
    others: all.filter(other => !taken.includes(other) && other.kind !== 'empty'),
    keys,
    hasDown: entries.some(({ state }) => state === 'down'),
    wholeDays: start.length === 1 && start[0].kind === 'date',
  }
  const isColumnNamed = options.stateColumn !== undefined
  const isMeaningNamed = options.down !== undefined && (log.hasDown || isColumnNamed)
  const doubt =
    (isMeaningNamed ? null : doubtAboutMeaning(log)) ??
    (isColumnNamed ? null : doubtAboutColumn(log)) ??
    (isMeaningNamed || isColumnNamed ? null : doubtAboutRows(log))
  if (doubt === null) return
  refuse(
    'S144',
    say`the states of ${table.file} are not certain: ${doubt}`,
    ...firstRows(reading, columns),
    say`${column.name} has ${valuesIn(table, column.index)}`,
    say`if the rows are a log, name its column with ${'--state-column'}, and the states that mean down with ${'--down'}`,
    say`if they are incidents, they need an ${'--end-column'} or a ${'--duration-column'}`,
  )
}

const upRowsOf = ({ entries }: Log): Entry[] => entries.filter(({ state }) => state === 'up')

function doubtAboutMeaning(log: Log): Phrase | null {
  const { column, entries, hasDown } = log
  if (entries.some(({ text }) => isCode(text, column.name)))
    return areMonitorCodes(log) ? null : say`the numbers in ${column.name} may be severities, or 1 may mean down`
  const upRows = upRowsOf(log)
  const vague = upRows.find(({ text }) => !saysUp(text, hasDown))
  if (vague === undefined) return null
  // Beside rows that say up, `degraded` is a lesser state than down. Without any down, it may be the worst that is kept.
  const isLesser = upRows.some(({ text }) => saysUp(text, hasDown)) && (hasDown || areChecks(log))
  return isLesser ? null : say`${vague.text} in ${column.name} may be up or down`
}

/** Whether codes are those of a monitor, for which 1 is up and 0 is down. */
function areMonitorCodes(log: Log): boolean {
  const { reading, entries, series, hasDown } = log
  const names = reading.table.header.map(wordsOf)
  const isUptimeKuma = ['msg', 'ping', 'important', 'monitor id'].filter(name => names.includes(name)).length >= 2
  if (isUptimeKuma) return true
  // A service is up most of the time.
  let lead = 0
  for (const own of series) {
    for (const [i, { from, to, text }] of own.entries())
      lead += (isOne(text) ? 1 : -1) * ((own[i + 1]?.from ?? to) - from)
  }
  if (lead < 0) return false
  if (!hasDown) return areChecks(log)
  const hasOnlyBits = entries.every(({ text, state }) => state === 'down' || text === '' || isOne(text))
  return comeRegularly(log) || (hasOnlyBits && !mostlyRepeatUp(log) && describingColumn(log) === undefined)
}

const isOne = (text: string): boolean => /^(?:1(?:\.0+)?|true|yes|up)$/i.test(text)

function doubtAboutColumn(log: Log): Phrase | null {
  const { reading, column, entries, others, hasDown } = log
  const isNamedLikeState = rankOf('state', column.name) < Infinity
  const hasSubject = ({ name }: Profile): boolean => otherWordsIn(name, 'state').length > 0
  if (!hasDown && !isNamedLikeState && !entries.some(({ text }) => SURELY_UP.test(wordsOf(text))))
    return say`nothing says that ${column.name} has states`
  const upRows = upRowsOf(log)
  const disagrees = ({ name, index, sample }: Profile): boolean =>
    sample.some(text => stateOf(text, name, {}) === 'up' && saysUp(text, false)) &&
    upRows.some(({ row }) => stateOf(cellAt(reading.table, row, index), name, {}) === 'down')
  // `previous_status` casts no doubt on `status`, unless that has no outage at all.
  const rival = others.find(other => (hasSubject(column) || !hasSubject(other) || !hasDown) && disagrees(other))
  return rival === undefined ? null : say`${rival.name} says down where ${column.name} says up`
}

/** A log has regular checks, or changes of state. Other rows that say up again and again are about something else. */
function doubtAboutRows(log: Log): Phrase | null {
  const { reading, column, entries, hasDown } = log
  if (!mostlyRepeatUp(log) || followEachOther(entries) || (hasDown ? comeRegularly(log) : areChecks(log))) return null
  const describing = describingColumn(log)
  // The table of a plain log has lost the rest of each line.
  const isProse = reading.source.format === 'log' && !hasDown
  if (describing === undefined && !isProse && upRowsOf(log).every(({ text }) => saysUp(text, false))) return null
  const more = describing === undefined ? [] : say`, and differ in ${describing.name}`
  return say`the rows repeat that ${column.name} is up, but are no regular checks${more}; they may be incidents that are over`
}

const isTitle = ({ name }: Profile): boolean => Math.min(rankOf('title', name), rankOf('severity', name)) < Infinity

/** A column that says something of its own about each row that is up. Before an answer of 100%, any column counts. */
function describingColumn(log: Log): Profile | undefined {
  const { reading, others, keys, hasDown } = log
  const upRows = upRowsOf(log)
  return others.find(column => {
    const values = new Set(upRows.map(({ row }) => cellAt(reading.table, row, column.index))).size
    if (!hasDown) return values > 1 || upRows.length === 1
    if (column.kind !== 'text' || keys.includes(column.index)) return false
    // The names of hosts come back, and descriptions rarely do.
    return values > (isTitle(column) ? 1 : Math.max(2, upRows.length / 2))
  })
}

/** Whether most rows say up without ending an outage. */
function mostlyRepeatUp({ series, entries }: Log): boolean {
  const repeats = series.flatMap(own => own.filter(({ state }, i) => state === 'up' && own[i - 1]?.state !== 'down'))
  return repeats.length > entries.length / 2
}

/** So many rows show the rhythm of a log. */
const SAMPLE = 2000

/** Any column may name the things that are checked in turn. */
function comeRegularly({ reading, entries, series, others }: Log): boolean {
  // A diary has a row with a title for each day too.
  const longest = others.some(isTitle) ? HOUR : DAY
  if (areRegular(series, longest)) return true
  const sample = entries.slice(0, SAMPLE)
  return others.some(({ index }) =>
    areRegular([...Map.groupBy(sample, ({ row }) => cellAt(reading.table, row, index)).values()], longest),
  )
}

const areChecks = (log: Log): boolean => !log.wholeDays && comeRegularly(log)

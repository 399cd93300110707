/**
 * Decides whether the columns of times are certain. `columns.ts` always proposes some, but only those that the user
 * named, or whose names leave no doubt, may give an availability.
 */
import { type Phrase, say, words } from '../diagnostics/index.js'
import { SECOND } from '../units/index.js'
import type { Profile } from './cells.js'
import { namesOnlyRepairs, otherWordsIn, rankOf, unitInName, wordsOf } from './column-names.js'
import { type Columns, DATES, ranked, type TimeColumns } from './columns.js'
import { columnsToChoose, firstRows, nameOfTime } from './first-rows.js'
import { lengthsOf } from './incident-rows.js'
import { lookLikeChecks } from './log-or-list.js'
import { attempt, type Reading, refuse } from './reading.js'
import { readLengths, readTimes, writtenTime } from './times.js'

/** Refuses a table unless every column that gives a start, an end or a duration is certain. */
export function requireCertainColumns(written: Reading, columns: Columns): void {
  const { start, state } = columns
  if (start === null) return
  // The reader of the rows writes the notes.
  const reading = { ...written, notes: [] }
  const { ends, duration } =
    state === null ? lengthsOf(reading, columns) : { ends: columns.ends.slice(0, 1), duration: null }
  if (state === null && ends.length === 0 && duration === null) return
  // Opsgenie has durations under the name of an end.
  const isEnd = duration !== null && duration === columns.ends[0]?.[0]
  const doubt =
    doubtAboutStart(reading, columns, start) ??
    doubtAboutEnds(reading, start, isEnd ? [[duration]] : ends) ??
    (duration === null || isEnd ? null : doubtAboutDuration(reading, columns, start, duration))
  if (doubt === null) return
  const lengths =
    state === null ? say`${'--end-column'} or ${'--duration-column'}` : say`any end with ${'--end-column'}`
  refuse(
    'S137',
    say`the columns of ${reading.table.file} are not certain: ${doubt}`,
    ...firstRows(reading, { ...columns, ends, duration }),
    columnsToChoose(reading),
    say`name the right ones with ${'--start-column'}, and ${lengths}; ${'--ignore'} leaves a column out`,
  )
}

/** The words in the names of the start that say what starts, such as `disruption`. An end may repeat them. */
const subjectOf = (start: TimeColumns): string[] => start.flatMap(({ name }) => otherWordsIn(name, 'start'))

const hasOwnSubject = ({ name }: Profile, role: 'end' | 'duration', start: TimeColumns): boolean =>
  otherWordsIn(name, role).some(word => !subjectOf(start).includes(word))

/** A name for a start comes before one for any time, and that before one that says nothing. */
const rankAsStart = ({ name }: Profile): number => Math.min(rankOf('start', name), 100 + rankOf('time', name))

function doubtAboutStart({ options }: Reading, { all, ends }: Columns, start: TimeColumns): Phrase | null {
  if (options.startColumn !== undefined) return null
  const rank = Math.min(...start.map(rankAsStart))
  if (rank < Infinity && subjectOf(start).length === 0) return null
  const taken = [...start, ...ends.flat()]
  const rival = all.find(other => DATES.includes(other.kind) && !taken.includes(other) && rankAsStart(other) <= rank)
  return rival === undefined ? null : say`${nameOfTime(start)} or ${rival.name} may be the start`
}

function doubtAboutEnds(reading: Reading, start: TimeColumns, ends: readonly TimeColumns[]): Phrase | null {
  if (reading.options.endColumn !== undefined) return null
  const isNamed = (end: TimeColumns): boolean =>
    end.some(column => rankOf('end', column.name) < Infinity && !hasOwnSubject(column, 'end', start))
  // A later column stands in only where those before it are empty.
  const isUsed = (place: number): boolean =>
    reading.table.rows.some((_, row) => ends.findIndex(end => writtenTime(reading, row, end) !== '') === place)
  const guessed = ends.find((end, place) => !isNamed(end) && (place === 0 || isUsed(place)))
  return guessed === undefined ? null : say`the name ${nameOfTime(guessed)} does not say that an outage ends`
}

/** `down` and `outages` do not: they may be flags or counts. */
const LENGTH = /time|zeit|dur[ae]|dauer|length|lasted|elapsed|ttr/

function doubtAboutDuration(reading: Reading, columns: Columns, start: TimeColumns, duration: Profile): Phrase | null {
  if (reading.options.durationColumn !== undefined) return null
  const { name, kind, sample } = duration
  const lacksUnit = kind === 'number' && unitInName(name) === null
  const saysLength = rankOf('duration', name) < Infinity && (!lacksUnit || LENGTH.test(wordsOf(name)))
  if (!saysLength || hasOwnSubject(duration, 'duration', start))
    return say`the name ${name} does not say how long an outage lasts`
  if (lacksUnit && sample.every(text => text === '0' || text === '1')) return say`${name} has only 0 and 1, like a flag`
  const rival = ranked(columns.all, 'duration', ['number', 'duration']).find(
    other =>
      other !== duration &&
      (lacksUnit || rankOf('duration', other.name) === rankOf('duration', name)) &&
      contradicts(reading, other, duration),
  )
  if (rival !== undefined) return say`${name} or ${rival.name} may be the duration`
  if (start.some(column => rankOf('start', column.name) < Infinity)) return null
  if (isBareNumber(reading, start) && unitInName(name) !== SECOND)
    return say`${nameOfTime(start)} has numbers that are no dates, and ${'--time-unit'} gives them no unit`
  if (!namesOnlyRepairs(name) && lookLikeChecks(reading, columns))
    return words('the rows are as short or as regular as checks, but no column says which have failed')
  return null
}

/** One duration in two units differs by its rounding. */
const SAME_TOTAL = 0.05

/** Whether a column has durations with a unit of their own, and the chosen column does not repeat them. */
function contradicts(reading: Reading, other: Profile, chosen: Profile): boolean {
  const totalOf = (column: Profile, options: Reading['options']): number | null => {
    const read = attempt(() => readLengths({ ...reading, options }, column))
    return 'code' in read ? null : read.values.reduce<number>((sum, length) => sum + (length || 0), 0)
  }
  const theirs = totalOf(other, { ...reading.options, unit: undefined })
  if (theirs === null) return false
  const own = totalOf(chosen, reading.options)
  return own === null || Math.abs(own - theirs) > SAME_TOTAL * theirs
}

/** In a table of monitors, `time` is a response time. */
function isBareNumber(reading: Reading, start: TimeColumns): boolean {
  const [{ name, kind }] = start
  const { startColumn, timeUnit } = reading.options
  if (kind !== 'number' || (startColumn ?? timeUnit ?? unitInName(name)) !== null) return false
  return !readTimes(reading, [start]).dated
}

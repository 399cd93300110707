/** Resolves `at`, `every` and `hours` of faults and operations. */
import { say, words } from '../../base/diagnostics/index.js'
import { type Distribution, mean } from '../../base/distributions/index.js'
import {
  DAY,
  dayNumber,
  formatDuration,
  grouped,
  type Hours,
  hoursFrom,
  isOpen,
  LONGEST_DURATION,
  nextOpening,
  openShare,
  parseDate,
  printDuration,
  printTimeOfWeek,
  WEEK,
} from '../../base/units/index.js'
import { occurrencesOf, type Recurrence, rateOf, type Timetable } from '../faults/calendar.js'
import type { FaultEntry } from '../language/faults.js'
import type { OperationEntry } from '../language/operations.js'
import type { Root } from '../language/root.js'
import type { Fault } from '../scenario.js'
import type { Named } from '../shape/collection.js'
import { type Reading, report } from '../shape/reading.js'
import type { Located } from '../shape/shape.js'
import type { Place } from '../text/tree.js'

/** Maximum number of recurring times in a trial, of all faults and operations together. */
const MOST_OCCURRENCES = 1_000_000

/** A trial's place in the calendar. */
export interface TrialCalendar {
  readonly horizon: number
  /** Time from Monday 00:00 UTC to the start of measuring. */
  readonly start: number
  /** The number of recurring times that may still be listed. */
  left: number
}

export function trialCalendarOf(root: Root): TrialCalendar {
  const date = parseDate(root['start-date']?.value ?? '')
  // Day 0 is a Thursday.
  const weekday = date.ok ? (((dayNumber(date.value) + 3) % 7) + 7) % 7 : 0
  return { horizon: root.horizon.value, start: weekday * DAY, left: MOST_OCCURRENCES }
}

/** Written hours, with the start of measuring as their time 0. */
export const hoursInTrial = (hours: Hours, { start }: TrialCalendar): Hours => hoursFrom(hours, start)

/** The file with every `at` as a time from the start of measuring. */
export function withTimesInTrial(root: Root, reading: Reading): Root {
  const all = [...root.faults, ...root.operations]
  if (!all.some(({ value }) => value.at?.some(({ inWeek }) => inWeek))) return root
  const { start } = trialCalendarOf(root)
  const moved = <T extends Pick<FaultEntry, 'at' | 'every'>>(entry: Named<T>): Named<T> => {
    if (entry.value.at === null || reading.broken.has(entry.value)) return entry
    warnOfDriftingWeekday(entry, reading)
    const at = entry.value.at.map(({ value, place, inWeek }) => ({
      value: inWeek ? (value - start + WEEK) % WEEK : value,
      place,
    }))
    const weekly = entry.value.at.find(({ isWeekly }) => isWeekly)
    const every =
      entry.value.every ?? (weekly ? { value: { kind: 'constant', value: WEEK }, place: weekly.place } : null)
    return { ...entry, value: { ...entry.value, at, every } }
  }
  return { ...root, faults: root.faults.map(moved), operations: root.operations.map(moved) }
}

/** A period that divides a week, such as a day, also comes on the weekday every time. */
function warnOfDriftingWeekday(
  { name, value: { at, every } }: Named<Pick<FaultEntry, 'at' | 'every'>>,
  reading: Reading,
): void {
  const first = at!.find(({ inWeek }) => inWeek)
  if (first === undefined || every?.value.kind !== 'constant') return
  const period = Math.round(every.value.value)
  if (!(period > 0 && period < LONGEST_DURATION) || period % WEEK === 0 || WEEK % period === 0) return
  const second = words(`${printTimeOfWeek((first.value + period) % WEEK)}`)
  const weeks = `every: ${Math.max(1, Math.round(period / WEEK))}w`
  const message = say`${name} leaves its weekday, because its period is not whole weeks: the second time is ${second}`
  const help = [say`write ${weeks} to keep the day, or a time from the start such as ${'at: 2h'} to let it move`]
  report(reading, 'S344', every.place, message, { help }, 'warning')
}

interface Timed {
  readonly name: string
  readonly at: readonly Located<number>[] | null
  readonly every: Located<Distribution> | null
  readonly hours: Located<Hours> | null
}

export function whenOf({ name, value }: Named<FaultEntry>, calendar: TrialCalendar, reading: Reading): Fault['when'] {
  const distribution = value.every?.value ?? value.mtbf
  if (value.at === null && distribution !== null) {
    const hours = value.hours && hoursInTrial(value.hours.value, calendar)
    if (hours === null || openShare(hours) === 1) return { kind: 'law', law: distribution }
    return { kind: 'law', law: distribution, hours, ...(value.every !== null && { waits: true }) }
  }
  return { kind: 'at', ...timesOf({ ...value, name }, calendar, reading) }
}

/** An operation of the file with its resolved times. */
export type TimedOperation = Named<OperationEntry> & { readonly timetable: Timetable }

export function timeOperations({ operations }: Root, calendar: TrialCalendar, reading: Reading): TimedOperation[] {
  return operations.map(entry => {
    const times = timesOf({ ...entry.value, name: entry.name }, calendar, reading)
    return { ...entry, timetable: { ...times, ...(entry.value.planned === true && { planned: true }) } }
  })
}

function timesOf(timed: Timed, calendar: TrialCalendar, reading: Reading): Omit<Timetable, 'planned'> {
  const { name, at, every } = timed
  const hours = timed.hours && hoursInTrial(timed.hours.value, calendar)
  const written = (at ?? []).map(time => time.value).sort((a, b) => a - b)
  if (every === null) {
    const outside = hours && at?.find(time => !isOpen(hours, time.value))
    if (outside) reportOutside(timed, outside, hours, calendar, reading)
    return { times: written }
  }
  const period = periodOf(name, every, reading)
  if (period === null || at?.length === 0) return { times: [] }
  const common = { every: period, ...(hours !== null && openShare(hours) < 1 && { hours }) }
  const recurs: Recurrence =
    at === null ? { first: [0], ...common, waits: true } : { first: withoutRepeats(written, period), ...common }
  if (rateOf(recurs) === 0) {
    reportOutside(timed, at![0], hours!, calendar, reading)
    return { times: [] }
  }
  if (!takeOccurrences(name, every.place, recurs, calendar, reading)) return { times: [] }
  const times = occurrencesOf(recurs, calendar.horizon)
  if (at !== null) return { times, recurs }
  // Without `at`, the one at the start counts only if it brings the trial nearer to the long run.
  if (times.length - rateOf(recurs) * calendar.horizon <= 0.5) return { times, recurs }
  return { times: times.slice(1), recurs: { ...recurs, first: [(times[0] ?? 0) + period] } }
}

/** Of ascending times that are whole periods apart, the first. */
function withoutRepeats(times: readonly number[], period: number): number[] {
  const firsts = new Map(times.toReversed().map(time => [time % period, time]))
  return [...firsts.values()].sort((a, b) => a - b)
}

function periodOf(
  name: string,
  { value: distribution, place }: Located<Distribution>,
  reading: Reading,
): number | null {
  if (distribution.kind !== 'constant') {
    const fixed = `every: ${printDuration(Math.min(LONGEST_DURATION, Math.max(1, Math.round(mean(distribution)))))}`
    report(reading, 'S247', place, say`the period of ${name} must be a fixed time`, {
      help: [say`write ${fixed}; only a fault without ${'at'} recurs at random times`],
    })
    return null
  }
  if (distribution.value >= 1 && distribution.value <= LONGEST_DURATION) return Math.round(distribution.value)
  report(reading, 'S107', place, say`the period of ${name} must be above zero, and at most 285 years`)
  return null
}

function takeOccurrences(
  name: string,
  place: Place,
  recurs: Recurrence,
  calendar: TrialCalendar,
  reading: Reading,
): boolean {
  const { first, every, hours } = recurs
  const { horizon } = calendar
  const all = first.reduce((sum, start) => sum + Math.max(0, horizon - start) / every, 0)
  // A horizon of less than a week may lie wholly within the hours.
  const count = Math.ceil(hours === undefined ? all : Math.min(all, rateOf(recurs) * (horizon + 7 * DAY)))
  if (count <= calendar.left) {
    calendar.left -= count
    return true
  }
  const message = say`${name} would recur about ${words(grouped(count))} times in a trial of ${formatDuration(horizon)}`
  const limit = words(`all faults and operations together may recur ${grouped(MOST_OCCURRENCES)} times`)
  report(reading, 'S246', place, message, { help: [limit, say`write a longer period, or a shorter ${'horizon'}`] })
  return false
}

function reportOutside(
  { name, every, hours: written }: Timed,
  { value: time, place }: Located<number>,
  hours: Hours,
  { start }: TrialCalendar,
  reading: Reading,
): void {
  const when = words(`${printTimeOfWeek(start + time)} UTC`)
  const message =
    every === null
      ? say`${name} begins on ${when}, outside its hours ${written!.value.text}`
      : say`${name} never occurs: it is first due on ${when}, and always outside its hours ${written!.value.text}`
  const opening = `at: ${printDuration(nextOpening(hours, time))}`
  report(reading, 'S244', place, message, {
    help: [say`times count from ${words(`${printTimeOfWeek(start)} UTC`)}; the next opening is ${opening}`],
  })
}

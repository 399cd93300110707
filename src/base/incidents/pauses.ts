/** Finds the pauses in a log of checks. A check says nothing about the days after it, whereas a change of state does. */
import { type Phrase, say, words } from '../diagnostics/index.js'
import { formatRounded } from '../units/index.js'
import type { RowSpan } from './incident-list.js'
import { areRegular } from './log-or-list.js'
import type { State } from './states.js'

/** A row of a log. Without an end or a duration, `to` is its time. */
export interface LogEntry extends RowSpan {
  readonly state: State
  /** The cell of its state. */
  readonly text: string
}

/** A state is held over a few missed checks, such as those of a weekend among daily ones. */
const MOST_INTERVALS = 5

/** The interval may change within a log, so it is taken from this many rows on each side. */
const NEIGHBOURS = 10

/** So many repeats of a state show a rhythm. */
const FEWEST_REGULAR_REPEATS = 3

/** Without a rhythm, a state must be repeated this often on average. A log of changes may have each change from a few probes. */
const FEWEST_IRREGULAR_REPEATS = 10

/**
 * The unknown times of one series, each with the row before it. If it is checked until the log ends, the last is endless.
 *
 * @param entries in the order of time
 * @param end the time of the last row of any series
 */
export function findPauses(entries: readonly LogEntry[], end: number): RowSpan[] {
  const checks = entries.filter(({ from }, i) => from !== entries[i + 1]?.from)
  if (!areChecks(checks)) return []
  const gaps = checks.slice(1).map(({ from }, i) => from - checks[i].from)
  return checks.flatMap(({ from, to, state, row }, i) => {
    const isLast = i === checks.length - 1
    const next = isLast ? end : checks[i + 1].from
    const isLong = (interval: number): boolean => next - to > MOST_INTERVALS * interval
    // A quarter of the gaps nearby already clears most rows, so a long log needs no sorting.
    const following = gaps.slice(i + 1, i + 1 + NEIGHBOURS / 2)
    if (following.length === NEIGHBOURS / 2 && !following.some(isLong)) return []
    if (state === 'unknown' || followsChanges(checks, i)) return []
    const interval = intervalAround(gaps, i)
    const unknownFrom = Math.max(to, from + interval)
    if (isLong(interval)) return [{ from: unknownFrom, to: next, row }]
    return isLast ? [{ from: unknownFrom, to: Infinity, row }] : []
  })
}

/** Checks repeat that all is well. A log that repeats only its failures is silent while the service is up. */
function areChecks(rows: readonly LogEntry[]): boolean {
  const usual: State = rows.some(({ state }) => state === 'up') ? 'up' : 'down'
  const repeats = (isSame: (row: LogEntry, before: LogEntry) => boolean): number =>
    rows.filter((row, i) => i > 0 && row.state === usual && isSame(row, rows[i - 1])).length
  const all = rows.filter(({ state }) => state === usual).length
  const ofState = repeats((row, before) => row.state === before.state)
  if (ofState >= Math.max(FEWEST_REGULAR_REPEATS, all - ofState) && areRegular([rows], Infinity)) return true
  // From `degraded` to `operational` is a change, although both are up.
  const ofText = repeats((row, before) => row.text === before.text)
  return ofText > 0 && ofText >= FEWEST_IRREGULAR_REPEATS * (all - ofText)
}

/** A monitor may keep its recent checks, and of the older ones only those that changed the state. */
function followsChanges(rows: readonly LogEntry[], at: number): boolean {
  const before = rows.slice(Math.max(0, at - NEIGHBOURS), at + 1)
  return before.length > 1 && before.every(({ state }, i) => state !== before[i - 1]?.state)
}

/** The upper quartile of the gaps nearby. The median would be too short where each check writes a few rows at once. */
function intervalAround(gaps: readonly number[], at: number): number {
  const nearby = [...gaps.slice(Math.max(0, at - NEIGHBOURS), at), ...gaps.slice(at + 1, at + 1 + NEIGHBOURS)]
  return Float64Array.from(nearby).sort()[Math.ceil(0.75 * (nearby.length - 1))]
}

/** @param lines the line of each row in the file */
export function describePauses(pauses: readonly RowSpan[], lines: readonly number[]): Phrase {
  const longest = pauses.reduce((most, one) => (one.to - one.from > most.to - most.from ? one : most))
  const length = words(formatRounded(longest.to - longest.from))
  const row = words(`row ${lines[longest.row]}`)
  const which = pauses.length === 1 ? say`for ${length} after ${row}` : say`for up to ${length}, longest after ${row}`
  return say`The checks pause ${which}. ${UNKNOWN_TIME}`
}

export const UNKNOWN_TIME: Phrase = words(
  'That time counts as neither up nor down. If an outage stopped the checks, its downtime is missing.',
)

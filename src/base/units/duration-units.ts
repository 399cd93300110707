export const MILLISECOND = 1_000
export const SECOND = 1_000_000
export const MINUTE = 60 * SECOND
export const HOUR = 60 * MINUTE
export const DAY = 24 * HOUR
export const WEEK = 7 * DAY
/** The year as a unit of duration, independent of the calendar of a budget. */
export const YEAR = 365 * DAY

/** Microseconds in each unit, the largest first. */
export const DURATION_UNITS: readonly (readonly [name: string, length: number])[] = [
  ['y', YEAR],
  ['w', WEEK],
  ['d', DAY],
  ['h', HOUR],
  ['m', MINUTE],
  ['s', SECOND],
  ['ms', MILLISECOND],
  ['us', 1],
]

/** Accepted names of each unit, in the order of `DURATION_UNITS`. Parts in brackets are optional. */
const SPELLINGS: readonly (readonly string[])[] = [
  ['y', 'a', 'yr[s]', 'year[s]'],
  ['w', 'wk[s]', 'week[s]'],
  ['d', 'day[s]'],
  ['h', 'hr[s]', 'hour[s]'],
  ['m', 'min[s]', 'minute[s]'],
  ['s', 'sec[s]', 'second[s]'],
  ['ms', 'msec[s]', 'millis', 'millisecond[s]'],
  ['us', 'µs', 'μs', 'usec[s]', 'micros', 'microsecond[s]'],
]

const INDICES = new Map(
  SPELLINGS.flatMap((spellings, index) =>
    spellings.flatMap(spelling =>
      [spelling.replace(/\[.*\]/, ''), spelling.replace(/[[\]]/g, '')].map(name => [name, index] as const),
    ),
  ),
)

/**
 * The index of a unit in `DURATION_UNITS` by any of its names, in upper or lower case; -1 for an unknown name. `M` is
 * unknown, because it may mean minutes or months.
 */
export function unitIndex(name: string): number {
  return name === 'M' ? -1 : (INDICES.get(name.toLowerCase()) ?? -1)
}

/**
 * Microseconds in a unit by any of its names: `min`, `hours`, `H`. Undefined for an unknown name and for units of
 * varying length.
 */
export function unitLength(name: string): number | undefined {
  const at = unitIndex(name)
  return at < 0 ? undefined : DURATION_UNITS[at][1]
}

/** The names of each unit as a regular expression without flags, in the order of `DURATION_UNITS`. */
export const UNIT_PATTERNS: readonly string[] = SPELLINGS.map(spellings => {
  const inAnyCase = (spelling: string) =>
    spelling.replace(/\[(.*)\]/, '$1?').replace(/[a-z]/g, letter => `[${letter}${letter.toUpperCase()}]`)
  return `(${spellings.map(spelling => (spelling === 'm' ? 'm' : inAnyCase(spelling))).join('|')})`
})

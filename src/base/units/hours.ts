import { WEEK } from './duration-units.js'

/** From the first time to before the second, in microseconds. */
export type HoursWindow = readonly [from: number, to: number]

/** The parts of every week in which something may happen, such as office hours. */
export interface Hours {
  /** As it was written. */
  readonly text: string
  /** At least one. They are ascending, do not touch, and lie within the week that begins at time 0. */
  readonly windows: readonly HoursWindow[]
}

const inWeek = (time: number): number => ((time % WEEK) + WEEK) % WEEK

/** Hours from windows that may overlap or lie in any week. None may be empty, or longer than a week. */
export function hoursOf(text: string, windows: readonly HoursWindow[]): Hours {
  const pieces = windows.flatMap(([from, to]): HoursWindow[] => {
    const start = inWeek(from)
    const end = start + to - from
    return end <= WEEK ? [[start, end]] : [[start, WEEK] as const, [0, end - WEEK] as const]
  })
  const joined: [number, number][] = []
  for (const [from, to] of pieces.sort((a, b) => a[0] - b[0])) {
    const last = joined.at(-1)
    if (last !== undefined && from <= last[1]) last[1] = Math.max(last[1], to)
    else joined.push([from, to])
  }
  return { text, windows: joined }
}

/** The same hours on a clock whose time 0 is `start`. */
export const hoursFrom = ({ text, windows }: Hours, start: number): Hours =>
  hoursOf(
    text,
    windows.map(([from, to]) => [from - start, to - start]),
  )

/** The first time within the hours that is not before `time`. */
export function nextOpening({ windows }: Hours, time: number): number {
  const at = inWeek(time)
  const window = windows.find(([, to]) => to > at)
  if (window === undefined) return time - at + WEEK + windows[0][0]
  return window[0] <= at ? time : time - at + window[0]
}

export const isOpen = (hours: Hours, time: number): boolean => nextOpening(hours, time) === time

const openInWeek = ({ windows }: Hours): number => windows.reduce((sum, [from, to]) => sum + to - from, 0)

/** The share of all time that is within the hours. */
export const openShare = (hours: Hours): number => openInWeek(hours) / WEEK

/** The time within the hours from time 0 to `time`; negative before time 0. */
export function openTimeUntil(hours: Hours, time: number): number {
  const at = inWeek(time)
  const thisWeek = hours.windows.reduce((sum, [from, to]) => sum + Math.max(0, Math.min(at, to) - from), 0)
  return Math.round((time - at) / WEEK) * openInWeek(hours) + thisWeek
}

/** The time at which `length` has passed within the hours since `start`. The hours are open then. */
export function afterOpenTime(hours: Hours, start: number, length: number): number {
  if (length === Infinity) return length
  const perWeek = openInWeek(hours)
  const total = openTimeUntil(hours, start) + length
  const weeks = Math.floor(total / perWeek)
  let left = Math.max(0, total - weeks * perWeek)
  for (const [from, to] of hours.windows) {
    if (left < to - from) return Math.max(start, weeks * WEEK + from + left)
    left -= to - from
  }
  return (weeks + 1) * WEEK + hours.windows[0][0]
}

/** The lengths of the closed periods of a week. */
export const closedTimes = ({ windows }: Hours): number[] =>
  windows.map(([, to], i) => (windows[i + 1]?.[0] ?? WEEK + windows[0][0]) - to)

/** The longest time without an opening. */
export const longestClosed = (hours: Hours): number => Math.max(...closedTimes(hours))

/** The mean time from a random moment to the next opening. */
export const meanWait = (hours: Hours): number =>
  closedTimes(hours).reduce((sum, length) => sum + (length * length) / 2, 0) / WEEK

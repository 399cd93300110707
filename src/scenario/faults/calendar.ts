/** When faults and operations recur. Times count from the start of measuring. */
import { type Hours, nextOpening, WEEK } from '../../base/units/index.js'

/** Times with a fixed period from start to start. */
export interface Recurrence {
  /** Each of these times recurs. They are ascending, and no two are a multiple of `every` apart. */
  readonly first: readonly number[]
  readonly every: number
  readonly hours?: Hours
  /** Whether a time outside the hours waits for the next opening, from which the period counts. Otherwise it is skipped. */
  readonly waits?: true
}

/** When an operation begins. */
export interface Timetable {
  /** Ascending. With `recurs`, its times before the horizon. */
  readonly times: readonly number[]
  readonly recurs?: Recurrence
  /** Its downtime is maintenance. */
  readonly planned?: true
}

/** The times of a recurrence from `from` to before `until`, ascending. */
export function occurrencesOf({ first, every, hours, waits }: Recurrence, until: number, from = 0): number[] {
  const times: number[] = []
  for (const start of first) {
    for (let at = waits ? start : start + Math.max(0, Math.floor((from - start) / every)) * every; at < until;) {
      const open = hours === undefined ? at : nextOpening(hours, at)
      if (open > at) {
        at = waits ? open : at + Math.ceil((open - at) / every) * every
      } else {
        if (at >= from) times.push(at)
        at += every
      }
    }
  }
  return times.sort((a, b) => a - b)
}

/** A recurrence in the long run: from `from` on it repeats after `length`, with `count` times in each repetition. */
export interface Repetition {
  readonly from: number
  readonly length: number
  readonly count: number
}

export function repetitionOf({ first, every, hours, waits }: Recurrence): Repetition {
  const from = first.at(-1)!
  if (hours === undefined) return { from, length: every, count: first.length }
  if (waits) return repetitionOfWaits(from, every, hours)
  // Within `length`, each time meets every point of the week that is a multiple of `step` away from it.
  const step = greatestDivisor(every, WEEK)
  const within = (start: number): number =>
    hours.windows.reduce((sum, [a, b]) => sum + Math.ceil((b - start) / step) - Math.ceil((a - start) / step), 0)
  return { from, length: (every / step) * WEEK, count: first.reduce((sum, start) => sum + within(start % step), 0) }
}

/** Occurrences per microsecond in the long run. */
export function rateOf(recurrence: Recurrence): number {
  const { count, length } = repetitionOf(recurrence)
  return count / length
}

/** Times that have not repeated after so many steps are taken to repeat then. */
const MOST_STEPS = 100_000

function repetitionOfWaits(start: number, every: number, hours: Hours): Repetition {
  const seen = new Map<number, { readonly at: number; readonly count: number }>()
  const from = nextOpening(hours, start)
  let at = from
  let place = from % WEEK
  let count = 0
  while (!seen.has(place) && seen.size < MOST_STEPS) {
    seen.set(place, { at, count })
    const [, closes] = hours.windows.find(([, to]) => to > place)!
    const inWindow = Math.ceil((closes - place) / every)
    const next = nextOpening(hours, place + inWindow * every)
    at = at + next - place
    place = next % WEEK
    count = count + inWindow
  }
  const before = seen.get(place) ?? { at: from, count: 0 }
  return { from: before.at, length: at - before.at, count: count - before.count }
}

const greatestDivisor = (a: number, b: number): number => (b === 0 ? a : greatestDivisor(b, a % b))

export const leastMultiple = (a: number, b: number): number => (a / greatestDivisor(a, b)) * b

/** For which share of time each set of calendar faults is active together. */
import { type Hours, openShare, WEEK } from '../../../base/units/index.js'
import { leastMultiple, occurrencesOf, repetitionOf } from '../../../scenario/index.js'
import type { FaultStarts } from './calendar-faults.js'
import { type Activity, RandomLengths } from './random-lengths.js'

/** A fault with its times, and the distribution of its length. */
export interface TimedFault {
  readonly starts: FaultStarts
  readonly meanLength: number
  readonly isConstant: boolean
  /** E[min(length, t)]. */
  readonly within: (t: number) => number
}

/**
 * A state of the calendar, in which the faults in `active` are at their peak and the others do not occur. At given times
 * faults are independent, and a structure function is linear in each. So these states stand for all levels between.
 */
export interface CalendarState {
  readonly active: readonly number[]
  /** Its share of time. */
  share: number
  /** For each fault, the share of its occurrences that begin in this state. Faults that end at that moment have ended. */
  readonly starting: number[]
  /** The same if they end just afterwards. */
  readonly startingEarly: number[]
}

export interface CalendarStates {
  readonly states: readonly CalendarState[]
  /** For each fault, its highest probability of being active, divided by the mean. */
  readonly peaks: readonly number[]
  /** For faults i and j < i, by how much the time of their overlap may be off, divided by their overlap by chance. */
  readonly errors: readonly (readonly number[])[]
}

/** Limits of the work: pieces of time, and states. */
const MOST_PIECES = 100_000
const MOST_STATES = 256

/** A level that rises or falls. `begins` marks the start of an occurrence, and `opens` a change of hours. */
interface Change {
  readonly at: number
  readonly fault: number
  readonly by: number
  readonly begins?: boolean
  readonly opens?: number
}

/** Null beyond the limits. */
export function calendarStatesOf(faults: readonly TimedFault[]): CalendarStates | null {
  const slices = faults.map(slicesOf)
  const span = spanOf(faults, slices)
  if (span === null) {
    const shorter = withShorterPeriod(faults, slices)
    return shorter && calendarStatesOf(shorter)
  }
  const first = faults.map(() => 0)
  const open = faults.map(() => 0)
  const changes: Change[] = []
  const random = new Map<number, RandomLengths>()
  for (const [fault, { starts }] of faults.entries()) {
    // The span is a circle, so what lasts beyond its end is active at its start.
    const add = (from: number, to: number, by: number, begins = false): void => {
      first[fault] += by * (Math.floor(to / span) - Math.floor(from / span))
      changes.push({ at: from % span, fault, by, begins }, { at: to % span, fault, by: -by })
    }
    if ('recurs' in starts) {
      const { from } = repetitionOf(starts.recurs)
      const recurs = starts.recurs.waits ? { ...starts.recurs, first: [from] } : starts.recurs
      const times = occurrencesOf(recurs, from + span, from)
      const oldest = slices[fault].at(-1)?.to ?? 0
      if (faults[fault].isConstant) {
        for (const time of times) add(time, time + oldest, 1, true)
      } else {
        // Its slices only cut the time into pieces. The sweep asks for its level in each of them.
        const begins = times.map(time => time % span).sort((a, b) => a - b)
        random.set(fault, new RandomLengths(begins, span, faults[fault], oldest))
        for (const at of begins) {
          changes.push({ at, fault, by: 1, begins: true })
          for (const { to } of slices[fault]) changes.push({ at: (at + to) % span, fault, by: 0 })
        }
      }
      continue
    }
    for (const [from, to] of windowsWithin(starts.hours, span)) {
      changes.push({ at: from, fault, by: 0, opens: 1 }, { at: to, fault, by: 0, opens: -1 })
      for (const slice of slices[fault]) {
        const age = (slice.from + slice.to) / 2
        add(from + age, to + age, (slice.level * (slice.to - slice.from)) / faults[fault].meanLength)
      }
    }
  }
  changes.sort((a, b) => a.at - b.at)
  return sweep(changes, span, first, open, random)
}

function windowsWithin({ windows }: Hours, span: number): [number, number][] {
  return Array.from({ length: Math.ceil(span / WEEK) }, (_, week) => week * WEEK).flatMap(start =>
    windows.flatMap(([from, to]): [number, number][] =>
      start + from < span ? [[start + from, Math.min(span, start + to)]] : [],
    ),
  )
}

/** A range of ages of an occurrence, with the mean probability that it lasts at that age. */
interface Slice {
  readonly from: number
  readonly to: number
  readonly level: number
}

/** Slices have this share of the mean length or of the age, and end when this share of the active time is left. */
const WIDTH = 1 / 12
const REST = 1e-5
const MOST_SLICES = 150

function slicesOf({ starts, meanLength, isConstant, within }: TimedFault): Slice[] {
  if (isConstant && 'recurs' in starts) return [{ from: 0, to: Math.round(meanLength), level: 1 }]
  const slices: Slice[] = []
  for (let from = 0; within(from) < (1 - REST) * meanLength && slices.length < MOST_SLICES;) {
    const to = from + Math.ceil(WIDTH * Math.max(meanLength, from))
    slices.push({ from, to, level: (within(to) - within(from)) / (to - from) })
    from = to
  }
  return slices
}

/**
 * The rarest fault meets the others at the same phases if its period loses whole cycles of theirs. Its peak then stands
 * for the share of those occurrences that it has. Null if no period can be shortened.
 */
function withShorterPeriod(faults: readonly TimedFault[], slices: readonly (readonly Slice[])[]): TimedFault[] | null {
  const lengths = faults.map(({ starts }) => cycleOf(starts).length)
  const rarest = lengths.indexOf(Math.max(...lengths))
  const { starts } = faults[rarest]
  if (!('recurs' in starts) || starts.recurs.first.length > 1 || starts.recurs.hours !== undefined) return null
  const { first, every } = starts.recurs
  const cycle = lengths.reduce((all, length, i) => (i === rarest || all > every ? all : leastMultiple(all, length)), 1)
  const shorter = cycle + (every % cycle)
  if (shorter >= every || shorter < (slices[rarest].at(-1)?.to ?? 0)) return null
  const recurs = { first: [first[0] % cycle], every: shorter }
  return faults.with(rarest, { ...faults[rarest], starts: { ...starts, recurs } })
}

const cycleOf = (starts: FaultStarts): { readonly length: number; readonly count: number } =>
  'recurs' in starts ? repetitionOf(starts.recurs) : { length: WEEK, count: starts.hours.windows.length }

/** Times up to a few such spans are still whole numbers. */
export const LONGEST_SPAN = Number.MAX_SAFE_INTEGER / 4

/** The time after which all of them repeat; null beyond the limit, because a part of it has other overlaps. */
function spanOf(faults: readonly TimedFault[], slices: readonly (readonly Slice[])[]): number | null {
  const cycles = faults.map(({ starts }) => cycleOf(starts))
  const density = cycles.reduce((sum, { length, count }, i) => sum + (count * slices[i].length) / length, 0)
  const most = Math.min(MOST_PIECES / density, LONGEST_SPAN)
  const common = cycles.reduce((all, { length }) => (all > most ? all : leastMultiple(all, length)), 1)
  return common <= most ? common : null
}

/** Levels are sums of many terms, so a smaller difference is an error of rounding. */
const ROUNDING = 1e-9

/** Visits the changes of each moment, with the time to the next. Returns false as soon as `visit` does. */
function eachMoment(
  changes: readonly Change[],
  span: number,
  visit: (now: readonly Change[], length: number) => boolean,
): boolean {
  if (!visit([], changes[0].at)) return false
  for (let i = 0, end = 0; i < changes.length; i = end) {
    while (changes[end]?.at === changes[i].at) end++
    if (!visit(changes.slice(i, end), (changes[end]?.at ?? span) - changes[i].at)) return false
  }
  return true
}

function sweep(
  changes: readonly Change[],
  span: number,
  first: number[],
  open: number[],
  random: ReadonlyMap<number, RandomLengths>,
): CalendarStates | null {
  // The first sweep finds the highest and the mean level of each fault.
  const highest = first.map(() => 0)
  const means = first.map(() => 0)
  const errors = first.map((_, i) => Array.from({ length: i }, () => 0))
  let levels = [...first]
  eachMoment(changes, span, (now, length) => {
    for (const { fault, by } of now) levels[fault] += by
    if (length === 0) return true
    const all = levels.map(
      (level, fault) => random.get(fault)?.during(now[0]?.at ?? 0, length) ?? { level, drop: 0, tail: 0 },
    )
    for (const [fault, { level }] of all.entries()) {
      highest[fault] = Math.max(highest[fault], level)
      means[fault] += (level * length) / span
    }
    if (random.size > 0) addErrors(errors, all, length / span)
    return true
  })

  // The second one adds the time and the starts of each combination of levels to the table.
  const table = new StateTable(highest)
  levels = [...first]
  const isWhole = eachMoment(changes, span, (now, length) => {
    const time = now[0]?.at ?? 0
    for (const [fault, lengths] of random) levels[fault] = lengths.before(time)
    const early = [...levels]
    for (const { fault, by, begins, opens = 0 } of now) {
      if (!begins) levels[fault] += by
      open[fault] += opens
    }
    const beginning = now.filter(({ begins }) => begins)
    addStarts(table, levels, beginning, 'starting')
    addStarts(table, early, beginning, 'startingEarly')
    for (const { fault, by } of beginning) levels[fault] += by
    if (length > 0) for (const [fault, lengths] of random) levels[fault] = lengths.during(time, length).level
    table.add(levels, (state, weight) => {
      state.share += (weight * length) / span
      for (const [fault, isOpen] of open.entries()) {
        state.starting[fault] += isOpen * weight * length
        state.startingEarly[fault] += isOpen * weight * length
      }
    })
    return !table.isFull
  })
  if (!isWhole) return null

  return {
    states: table.normalized(),
    peaks: highest.map((level, i) => level / means[i]),
    errors: errors.map((row, i) =>
      row.map((error, j) => error / (means[i] * means[j])).map(error => (error > ROUNDING ? error : 0)),
    ),
  }
}

/**
 * The states take the product of two mean levels for the mean of their product. By Grüss's inequality these differ by at
 * most a quarter of the product of their ranges. The states also lack the overlaps of old occurrences.
 */
function addErrors(errors: number[][], all: readonly Activity[], share: number): void {
  for (const [i, a] of all.entries()) {
    for (let j = 0; j < i; j++) {
      const b = all[j]
      errors[i][j] += share * ((a.drop * b.drop) / 4 + a.tail * (b.level + b.tail) + b.tail * a.level)
    }
  }
}

/** More faults that begin at the same moment would pass through too many states, so they keep the order of the file. */
const MOST_IN_ANY_ORDER = 4

/** Notes the states in which faults begin. Those of one moment begin one after the other, in every order equally often. */
function addStarts(
  table: StateTable,
  before: readonly number[],
  beginning: readonly Change[],
  list: 'starting' | 'startingEarly',
): void {
  const orders = beginning.length > MOST_IN_ANY_ORDER ? [beginning] : ordersOf(beginning)
  for (const order of orders) {
    const levels = [...before]
    for (const { fault, by } of order) {
      table.add(levels, (state, weight) => (state[list][fault] += weight / orders.length))
      levels[fault] += by
    }
  }
}

function ordersOf<T>(items: readonly T[]): (readonly T[])[] {
  if (items.length < 2) return [items]
  return items.flatMap((first, i) => ordersOf(items.toSpliced(i, 1)).map(rest => [first, ...rest]))
}

class StateTable {
  readonly #states = new Map<string, CalendarState>()
  readonly #highest: readonly number[]
  isFull = false

  constructor(highest: readonly number[]) {
    this.#highest = highest
  }

  /** Visits each state that these levels stand for, with its probability. */
  add(levels: readonly number[], visit: (state: CalendarState, weight: number) => void): void {
    let sets = [{ active: [] as number[], weight: 1 }]
    for (const [fault, level] of levels.entries()) {
      const chance = level / this.#highest[fault]
      if (chance < ROUNDING) continue
      const on = sets.map(({ active, weight }) => ({
        active: [...active, fault],
        weight: weight * Math.min(1, chance),
      }))
      sets = chance > 1 - ROUNDING ? on : [...on, ...sets.map(set => ({ ...set, weight: set.weight * (1 - chance) }))]
      this.isFull ||= sets.length > MOST_STATES || this.#states.size > MOST_STATES
      if (this.isFull) return
    }
    for (const { active, weight } of sets) {
      const key = active.join()
      const zeros = (): number[] => levels.map(() => 0)
      if (!this.#states.has(key)) this.#states.set(key, { active, share: 0, starting: zeros(), startingEarly: zeros() })
      visit(this.#states.get(key)!, weight)
    }
  }

  normalized(): CalendarState[] {
    const states = [...this.#states.values()]
    for (const fault of this.#highest.keys()) {
      for (const list of ['starting', 'startingEarly'] as const) {
        const all = states.reduce((sum, state) => sum + state[list][fault], 0)
        for (const state of states) state[list][fault] /= all
      }
    }
    return states
  }
}

/** By how much a fault is more likely at its worst time than on average, at most. */
export function concentrationOf(starts: FaultStarts, meanLength: number): number {
  if ('hours' in starts) return 1 / openShare(starts.hours)
  const { length, count } = repetitionOf(starts.recurs)
  return meanLength > 0 ? Math.max(1, length / count / meanLength) : 1
}

/** Estimates how long simulations take, from the events that the main thread has simulated so far. */
import { formatDuration, SECOND } from '../../base/units/index.js'
import type { PlannedWork } from '../../simulate/study/index.js'

/** The first events run before the compiler has optimised them, and several times slower. */
const WARM_UP_EVENTS = 100_000
/** Milliseconds of simulation from which an estimate is made. */
const LEAST_MEASURED = 400
/** Milliseconds after the start of the program at which the estimate is due. */
const DUE = 2000
/** Shorter waits, in seconds, are not announced. */
export const LONG_WAIT = 10

/** `20s`, `3m`, `1h 30m`: a pace that was measured for a second is not more exact than that. */
export function roughTime(seconds: number): string {
  const step = [3600, 600, 60, 10].find(one => seconds >= 2 * one) ?? 1
  return formatDuration(SECOND * step * Math.max(1, Math.round(seconds / step)))
}

export class Pace {
  readonly #now: () => number
  readonly #threads: number
  #events = 0
  /** The time and the events at the start of the measurement. */
  #start: { readonly time: number; readonly events: number } | null = null
  #plan: (PlannedWork & { readonly eventsBefore: number }) | null = null
  /** The time at which the last announced work should end. */
  #announcedUntil = 0
  #isAnnounced = false

  /** @param threads those that can run at the same time */
  constructor(now: () => number, threads: number) {
    this.#now = now
    this.#threads = threads
  }

  /** Replaces the work that is left. */
  plan(work: PlannedWork): void {
    this.#plan = { ...work, eventsBefore: this.#events }
    this.#isAnnounced = false
    // The time between two plans may be spent on other things.
    this.#start = null
  }

  count(events: number): void {
    this.#events += events
    if (this.#plan !== null && this.#events >= WARM_UP_EVENTS)
      this.#start ??= { time: this.#now(), events: this.#events }
  }

  /** Null until the pace is known, and once the work has outlasted its estimate. */
  secondsLeft(): number | null {
    if (this.#plan === null || this.#start === null) return null
    const elapsed = this.#now() - this.#start.time
    const counted = this.#events - this.#start.events
    // Work without events, such as that of formulas, has no pace.
    if (elapsed < LEAST_MEASURED || counted === 0) return null
    const { events, trials, eventsBefore } = this.#plan
    const left = events / Math.min(this.#threads, trials) - (this.#events - eventsBefore)
    return left > 0 ? (left * elapsed) / counted / 1000 : null
  }

  /** Returns a long wait once for each plan, unless an earlier announcement has covered half of it. */
  takeAnnouncement(): (PlannedWork & { readonly seconds: number }) | null {
    if (this.#isAnnounced || this.#now() < DUE) return null
    const seconds = this.secondsLeft()
    if (seconds === null || seconds < LONG_WAIT) return null
    this.#isAnnounced = true
    if (this.#now() + (1000 * seconds) / 2 < this.#announcedUntil) return null
    this.#announcedUntil = this.#now() + 1000 * seconds
    return { ...this.#plan!, seconds }
  }
}

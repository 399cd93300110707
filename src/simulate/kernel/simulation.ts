import { assert, KernelLimitError } from './errors.js'
import { EventQueue, MAX_TIME, NEW_EVENT } from './event-queue.js'
import { MAX_SLOTS } from './event-slots.js'
import type { EventHandler } from './event-view.js'
import { type ShiftBy, shift } from './shift.js'
import { type KernelSnapshot, queueOf } from './snapshot.js'
import { NO_TRACE, type Trace } from './trace.js'

const MAX_EVENTS = Number.MAX_SAFE_INTEGER
const DEFAULT_MAX_PENDING = 2 ** 22
/**
 * Calls of `dispatch` alternate between this many events and one. V8 makes slower code for a loop that is running, and
 * replaces it only if some calls return without repeating the loop.
 */
const BATCH = 256
// V8 folds the constants of this file, but not imported ones.
const newEvent = NEW_EVENT
const SLOTS = MAX_SLOTS

export interface SimulationOptions {
  /**
   * Maximum number of dispatched events in the whole run. Beyond it KernelLimitError (`max-events`) is thrown. Default
   * 2^53 - 1.
   */
  maxEvents?: number
  /** Maximum number of pending events. Beyond it KernelLimitError (`max-pending`) is thrown. Default 2^22. */
  maxPending?: number
  /**
   * Receives the records of the trace. At level `event` the kernel records every dispatch. It is not part of a
   * snapshot.
   */
  trace?: Trace
  /** Deep-freezes scheduled payloads and refuses those that are not JSON-safe. For tests. */
  freezePayloads?: boolean
}

/** Options that a snapshot does not contain, so that they must be given when it is restored. */
export type RestoreOptions = Pick<SimulationOptions, 'trace' | 'freezePayloads'>

/**
 * When to stop: at the first condition that holds. Without any, the run continues until no foreground event is pending.
 */
export interface Until {
  /** Dispatch the events up to and including this time (µs). `now` is this time afterwards. */
  time?: number
  /** Dispatch this many events in this call. */
  events?: number
  /** Called after each event. The run stops when it returns true. */
  when?: () => boolean
}

/**
 * `empty`: no event is pending. `background`: only background events are pending. The others are named after the fields
 * of Until.
 */
export type StopReason = 'empty' | 'background' | 'time' | 'events' | 'condition'

/**
 * A simulation: clock, pending events, loop, and the fingerprint of its history. Only the handler knows the meaning of
 * events. A snapshot contains everything except the trace.
 */
export class Simulation {
  readonly maxEvents: number
  readonly #trace: Trace
  #queue: EventQueue
  #running = false

  constructor(options: SimulationOptions = {}) {
    this.maxEvents = options.maxEvents ?? MAX_EVENTS
    if (!(Number.isInteger(this.maxEvents) && this.maxEvents >= 0 && this.maxEvents <= MAX_EVENTS)) {
      throw new KernelLimitError('bad-option', 'maxEvents must be an integer from 0 to 2^53 - 1', {
        maxEvents: String(this.maxEvents),
      })
    }
    this.#trace = options.trace ?? NO_TRACE
    this.#queue = new EventQueue(options.maxPending ?? DEFAULT_MAX_PENDING)
    this.#queue.isFreezing = options.freezePayloads === true
  }

  /** Simulated time in µs. */
  get now(): number {
    return this.#queue.now
  }

  /** Number of events dispatched since the beginning of the run. */
  get dispatched(): number {
    return this.#queue.dispatched
  }

  /** Number of pending events, foreground and background. */
  get pending(): number {
    return this.#queue.pending
  }

  /** Number of pending events that keep the run alive. */
  get foreground(): number {
    return this.#queue.pending - this.#queue.background
  }

  get maxPending(): number {
    return this.#queue.maxPending
  }

  /**
   * Schedules an event and returns its handle, a positive integer that is unique in a run.
   *
   * `at` is a whole number of µs, not before `now`. `kind` and `target` are 32-bit integers, `a` and `b` any finite
   * numbers. The payload is plain data that must not change afterwards. Of two events at the same time the one with the
   * lower priority (-128 to 127) runs first, then the one scheduled first. Throws KernelLimitError.
   */
  schedule(at: number, kind: number, target: number, a = 0, b = 0, payload: unknown = null, priority = 0): number {
    const queue = this.#queue
    newEvent[0] = at
    newEvent[1] = a
    newEvent[2] = b
    return queue.insert(kind, target, payload, priority) + queue.generation * SLOTS
  }

  /** Like `schedule`, for an event that does not keep the run alive: a heartbeat, a probe. */
  scheduleBackground(
    at: number,
    kind: number,
    target: number,
    a = 0,
    b = 0,
    payload: unknown = null,
    priority = 0,
  ): number {
    const queue = this.#queue
    newEvent[0] = at
    newEvent[1] = a
    newEvent[2] = b
    return queue.toBackground(queue.insert(kind, target, payload, priority)) + queue.generation * SLOTS
  }

  /** Takes the next sequence number, for an event that may be scheduled later by `scheduleReserved`. */
  reserve(): number {
    const { sequence } = this.#queue
    this.#queue.setSequence(sequence + 1)
    return sequence
  }

  /**
   * Like `schedule`, with a number from `reserve`, which must be used only once. Among events of the same time, the event
   * runs as if it had been scheduled when the number was taken. `at` must be after `now`.
   */
  scheduleReserved(sequence: number, at: number, kind: number, target: number, a = 0, b = 0): number {
    const queue = this.#queue
    const next = queue.sequence
    assert(Number.isInteger(sequence) && sequence >= 0 && sequence < next, 'a sequence number that was reserved')
    assert(at !== this.now, 'a reserved event that is not at the present time')
    queue.setSequence(sequence)
    try {
      return this.schedule(at, kind, target, a, b)
    } finally {
      queue.setSequence(next)
    }
  }

  /** Cancels a pending event. Returns false if it has run, was cancelled, or never existed. */
  cancel(handle: number): boolean {
    return this.#queue.cancel(handle)
  }

  isPending(handle: number): boolean {
    return this.#queue.find(handle) >= 0
  }

  /**
   * Delays the pending events with a target from `first` to `last`.
   * `by` is called for each, in the order in which they would run, and returns the delay in µs;
   * 0 leaves the event in place. Handles, priorities and sequence numbers stay, so of two events at the same time the
   * one scheduled first runs first. Returns the number of events that moved. The call is part of the history in
   * `fingerprint`.
   *
   * `by` must not schedule or cancel events. Throws KernelLimitError if a delay is not whole, is below zero, or moves
   * an event beyond the last time; no event has moved in that case.
   */
  shiftTargets(first: number, last: number, by: ShiftBy): number {
    return shift(this.#queue, this.#queue.slotsOfTargets(first, last), by)
  }

  /**
   * Dispatches events in order until a condition stops it. The handler may schedule and cancel events, and take
   * snapshots. If the handler throws, the error is passed on, and the event counts as dispatched.
   *
   * Throws KernelLimitError (`max-events`) before an event beyond the limit.
   */
  run(handler: EventHandler, until: Until = {}): StopReason {
    const end = +(until.time ?? MAX_TIME)
    const when = until.when
    const askedCount = this.#queue.dispatched + (until.events ?? MAX_EVENTS)
    const lastCount = Math.min(askedCount, this.maxEvents)
    this.#enter(until)
    try {
      const queue = this.#queue
      const traced = tracing(handler, this.#trace)
      for (let batch = BATCH; queue.pending > queue.background; batch = BATCH + 1 - batch) {
        queue.prepare()
        if (queue.frontTime > end) return this.#stopAt(end)
        if (queue.dispatched >= lastCount) {
          if (askedCount <= this.maxEvents) return 'events'
          throw this.#eventsError()
        }
        queue.dispatch(traced, when ? 1 : Math.min(batch, lastCount - queue.dispatched), end)
        if (when?.()) return 'condition'
      }
      return queue.background > 0 ? 'background' : 'empty'
    } finally {
      this.#running = false
    }
  }

  /** Dispatches the next event, foreground or background. Returns false if none is pending. */
  step(handler: EventHandler): boolean {
    this.#enter({})
    try {
      if (this.pending === 0) return false
      if (this.#queue.dispatched >= this.maxEvents) throw this.#eventsError()
      this.#queue.prepare()
      this.#queue.dispatch(tracing(handler, this.#trace), 1, 0)
      return true
    } finally {
      this.#running = false
    }
  }

  /**
   * Fingerprint of the history in 16 hexadecimal digits: time, kind, target, a and b of every dispatched event, and
   * every `shift`, in order.
   */
  fingerprint(): string {
    return this.#queue.history().digest()
  }

  /** The whole kernel as JSON-safe data. Throws KernelAssertionError if a pending payload is not JSON-safe. */
  snapshot(): KernelSnapshot {
    const queue = this.#queue
    const { lanes } = queue.history()
    return {
      version: 2,
      now: this.now,
      dispatched: this.#queue.dispatched,
      sequence: queue.sequence,
      lanes: [lanes[0], lanes[1]],
      maxEvents: this.maxEvents,
      maxPending: queue.maxPending,
      pending: queue.columns(),
      generations: queue.generations(),
      free: queue.appendList(queue.free, []),
    }
  }

  /**
   * Restores a simulation that continues exactly like the one of the snapshot: same events, same handles, same
   * fingerprint. Throws KernelAssertionError if the snapshot is damaged.
   */
  static restore(snapshot: KernelSnapshot, options: RestoreOptions = {}): Simulation {
    assert(snapshot.version === 2, 'a snapshot of version 2')
    const { maxEvents, maxPending, now, dispatched } = snapshot
    const simulation = new Simulation({ ...options, maxEvents, maxPending })
    assert(Number.isSafeInteger(now) && now >= 0, 'a time that is a whole number of µs')
    assert(Number.isSafeInteger(dispatched) && dispatched >= 0, 'a count of events')
    simulation.#adopt(queueOf(snapshot))
    return simulation
  }

  /** A copy in memory that continues exactly like this simulation. It shares only payloads, which never change. */
  fork(options: RestoreOptions = {}): Simulation {
    const copy = new Simulation({ ...options, maxEvents: this.maxEvents, maxPending: this.maxPending })
    copy.#adopt(this.#queue.clone())
    return copy
  }

  #adopt(queue: EventQueue): void {
    queue.isFreezing = this.#queue.isFreezing
    this.#queue = queue
  }

  #enter(until: Until): void {
    assert(!this.#running, 'a handler that does not call run')
    const { time = MAX_TIME, events = 0 } = until
    if (!(Number.isSafeInteger(time) && time >= this.now)) {
      throw new KernelLimitError('time-in-past', 'a run must end at a whole number of µs, not before now', {
        time: String(time),
        now: this.now,
      })
    }
    if (!(Number.isSafeInteger(events) && events >= 0)) {
      throw new KernelLimitError('bad-option', 'a run must end after a whole number of events', {
        events: String(events),
      })
    }
    this.#running = true
  }

  #stopAt(end: number): StopReason {
    this.#queue.now = end
    return 'time'
  }

  #eventsError(): KernelLimitError {
    return new KernelLimitError('max-events', `more than ${this.maxEvents} events`, {
      maxEvents: this.maxEvents,
      now: this.now,
    })
  }
}

/** A handler that first records the event, if the trace wants events. */
function tracing(handler: EventHandler, trace: Trace): EventHandler {
  if (!trace.event) return handler
  return event => {
    const { time, kind, target, a, b } = event
    trace.record(time, 'event', 'kernel', 'dispatch', { kind, target, a, b })
    handler(event)
  }
}

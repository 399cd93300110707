/**
 * The level of detail of a trace. `story`: what explains an outage (faults, suspicions, leaders). `detail`: also
 * messages, timers and disks. `event`: every event that the kernel dispatches.
 */
export type TraceLevel = 'off' | 'story' | 'detail' | 'event'

/** One recorded event, as plain data. */
export interface TraceRecord {
  /** Simulated time in µs. */
  time: number
  /** `story` explains outages; `detail` adds messages, timers and disks. */
  level: TraceLevel
  /** The part that recorded it: `kernel`, a node, a service. */
  source: string
  /** The kind of event in a word: `crash`, `suspect`, `elected`. */
  what: string
  /** Further data, by name. */
  fields: Record<string, string | number | boolean | null>
}

/**
 * Passes records to a function. The flags are plain fields that callers test before they build a record. So a disabled
 * trace costs one test: `if (trace.detail) trace.record(now, 'detail', 'db-1', 'send', { to: 2 })`.
 */
export class Trace {
  readonly story: boolean
  readonly detail: boolean
  readonly event: boolean
  readonly #sink: (record: TraceRecord) => void

  constructor(level: TraceLevel, sink: (record: TraceRecord) => void) {
    this.story = level !== 'off'
    this.detail = level === 'detail' || level === 'event'
    this.event = level === 'event'
    this.#sink = sink
  }

  /** Passes a record on if its level is enabled. */
  record(time: number, level: TraceLevel, source: string, what: string, fields: TraceRecord['fields'] = {}): void {
    if (level === 'off' || !this[level]) return
    this.#sink({ time, level, source, what, fields })
  }
}

/** A disabled trace. */
export const NO_TRACE = new Trace('off', () => {})

import type { DetectorDescription } from './description.js'

/**
 * A failure detector watches one peer. Its host reports arrivals, and asks for the moment at which the detector will
 * suspect the peer if nothing more arrives. So the host needs one timer and no polling. Times are microseconds of the
 * observer's own clock. The state is plain data (JSON-safe) and belongs to the host.
 *
 * @typeParam O options, plain data
 * @typeParam S state
 */
export interface Detector<O extends { readonly kind: string }, S> {
  readonly name: O['kind']
  readonly description: DetectorDescription<Exclude<keyof O, 'kind'> & string>
  /** Watching begins at `now`, as if a heartbeat had just arrived; `period` is the sender's heartbeat interval. */
  init(options: O, period: number, now: number): S
  /** A heartbeat arrived at `now` (not before any earlier one). */
  heard(options: O, state: S, now: number): void
  /** The first moment (a whole number of microseconds) at which it suspects if nothing more arrives. */
  deadline(options: O, state: S): number
  /** Adds `by` whole microseconds to every time in the state. The detector then behaves as before, `by` later. */
  shift(state: S, by: number): void
  /** The number of past intervals between arrivals on which the deadline depends. */
  memory(options: O): number
  /**
   * The silence that it tolerates, in microseconds, from a peer whose heartbeats arrived every `period`: exact for a
   * detector without memory, a typical value for others.
   */
  silence(options: O, period: number): number
  /**
   * The minimum silence, in microseconds, that it tolerates from a peer that works correctly. No deadline is sooner
   * after the last arrival under these conditions: the state was `settled` and has not suspected since; each heartbeat
   * was sent one or more whole periods after the previous one that arrived; and any two delays, the last one before
   * included, differ by at most `spread`.
   */
  leastSilence(options: O, period: number, spread: number): number
  /** Whether `leastSilence` holds from this state on. */
  settled(options: O, state: S, period: number, spread: number): boolean
  /**
   * Adds intervals between arrivals to those remembered, oldest first, as if a heartbeat had ended each of them
   * without a suspicion. The time of the last arrival does not change. A detector without memory ignores them.
   */
  remember(options: O, state: S, intervals: ArrayLike<number>): void
}

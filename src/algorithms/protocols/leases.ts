import { committedIndex, type Quorum } from '../quorum/index.js'

/** What a leader knows about another member for its lease. */
interface Heard {
  /** Heartbeats sent since the member last answered. */
  silent: number
  /** The leader's clock when it sent the latest heartbeat that the member has answered; -1 before the first. */
  reading: number
}

/** The end of a leader's lease by its own clock, or 0 while no quorum has answered. The leader itself always counts. */
export function endOfLease(quorum: Quorum, self: number, heard: readonly Heard[], duration: number): number {
  const since = committedIndex(quorum, m => (m === self ? Number.MAX_SAFE_INTEGER : heard[m].reading))
  return since < 0 ? 0 : since + duration
}

/**
 * Quiet heartbeats were sent and answered. The readings of members that answer move with the clock, but not beyond the
 * oldest reading: a member that has just become silent looks like the others.
 */
export function passReadings(others: readonly Heard[], by: number): void {
  const answering = others.filter(({ silent, reading }) => silent <= 1 && reading >= 0)
  let oldest = Number.MAX_SAFE_INTEGER
  for (const { reading } of answering) oldest = Math.min(oldest, reading)
  for (const one of answering) one.reading = Math.min(one.reading, oldest) + by
}

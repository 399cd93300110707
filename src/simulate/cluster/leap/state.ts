import type { BeatsAhead } from '../network/beats-ahead.js'
import type { GroupIndex } from '../world/indices.js'
import type { WorldSnapshot } from '../world/world.js'

declare module '../world/state.js' {
  interface WorldState {
    readonly groups: GroupState[]
  }
  interface Tools {
    /** No leap goes beyond this time. Later messages are all simulated. */
    leapsUntil: number
    /** When the caller of the world next steps a process itself. Leaps end before that time, and resume after it. */
    nextVisit: number
    leapWatcher: LeapWatcher | null
  }
}

/** The state of leaps of one group. */
export interface GroupState extends BeatsAhead {
  /** Number of consecutive checks that found the group steady. A negative number counts failed checks. */
  steady: number
  /** Total microseconds skipped, and the number of leaps. */
  leapt: number
  leaps: number
  /** No heartbeats can be skipped before this time. */
  resumesAt: number
  /** The members that had no quorum at the last check, as a bit mask, and the first check that found them so. */
  stranded: number
  strandedSince: number
}

/** An observer of leaps. */
export interface LeapWatcher {
  /** Whether a leap of group `g` from now to about `until` is of interest. If so, a snapshot is taken before it. */
  wants(g: GroupIndex, until: number): boolean
  /** Receives the world before the leap, and the shift of each member in microseconds. */
  see(g: GroupIndex, before: WorldSnapshot, by: readonly number[]): void
}

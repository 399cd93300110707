import type { Roster } from '../generic/roster.js'
import type { GrpcOutliers } from './outliers.js'

export interface GrpcState {
  readonly roster: Roster
  readonly outliers: GrpcOutliers
  /** The number of the next pick. */
  sequence: number
  /** For `pick_first`: the server with the connection, or -1. */
  connected: number
  /** By server, whether it refuses connections. */
  readonly closed: boolean[]
  /** For weights: each server's latest report, its time, and the time of the first report. */
  readonly worth: number[]
  readonly reportedAt: number[]
  readonly reportingSince: number[]
  /**
   * The weights in use, the servers they belong to, the change of membership at which they were computed, and the time
   * of the next update.
   */
  taken: {
    readonly changes: number
    readonly members: number[]
    readonly weights: number[] | null
    readonly until: number
  } | null
}

import type { Distribution } from '../../../../base/distributions/index.js'

declare module '../../world/plan.js' {
  interface Plan {
    /** For each service, its settings if it is a standby that needs no messages. Absent if there is no such standby. */
    readonly standbys?: readonly (StandbyPlan | null)[]
  }
}

/** A standby between nodes that only crashes disturb. Its failovers are computed, and it has no processes. */
export interface StandbyPlan {
  readonly id: string
  /** The names of the members' nodes. */
  readonly nodes: readonly string[]
  readonly heartbeat: number
  readonly timeout: number
  readonly promotion: Distribution
  readonly resync: Distribution
  /** The mean time of a message, by sender and receiver, and of a write to disk, by member. */
  readonly latencies: readonly (readonly number[])[]
  readonly syncs: readonly number[]
}

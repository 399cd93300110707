import type { Distribution } from '../../../base/distributions/index.js'

/** `newest`: the member with the latest data. `oldest`: the one that started first. `random`: any, with equal chances. */
export type ElectionRule = 'newest' | 'oldest' | 'random'

/**
 * A primary and its backups with failover by heartbeat. Members are preferred in their order. Durations in
 * microseconds; the same for all members.
 */
export interface PrimaryBackupConfig {
  readonly members: number
  /** Period of every member's heartbeats, which carry its epoch and its role. */
  readonly heartbeat: number
  /** From the decision to take over to serving: mounting, replaying, moving an address. */
  readonly promotion: Distribution
  /**
   * Time for which a restarted member copies from the primary before it can be promoted. The copy ends with the next
   * heartbeat.
   */
  readonly resync: Distribution
  /** Time for which a primary that hands over no longer serves, and is still needed. `promotion` unless given. */
  readonly handOver?: Distribution
  /** Time after each promotion, also that of a hand-over, until clients use the new primary. None unless given. */
  readonly clientsLearn?: Distribution
  /** Whether a primary hands over to a preferred member with an up-to-date copy. False unless given. */
  readonly failback?: boolean
  /**
   * What happens when no member with an up-to-date copy is left. `allow` (default): a member that may lack the last
   * writes is promoted. `refuse`: the members wait until all have answered, so that the best copy is known. `any`
   * differs from `allow` only in the candidates that a host with replicated data names.
   */
  readonly stale?: 'allow' | 'refuse' | 'any'
  /** Which of equally ready members takes over; absent for the first in order. Not together with `failback`. */
  readonly elect?: ElectionRule
}

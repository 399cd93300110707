import type { Distribution } from '../../../base/distributions/index.js'

/**
 * A lock whose successive holders are chosen by single-decree Paxos (Lamport, "Paxos Made Simple", 2001), one instance
 * for each epoch of the lock. Durations in microseconds; the same for all members.
 */
export interface PaxosLockConfig {
  readonly members: number
  /** Period of the heartbeats of every member, which also carry the last decision that it knows. */
  readonly heartbeat: number
  /** Drawn before every attempt to propose, so that one of several proposers has enough time to win. */
  readonly backoff: Distribution
  /** An attempt without a majority is abandoned after this time, and repeated after a back-off. */
  readonly patience: number
}

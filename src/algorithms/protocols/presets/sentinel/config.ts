import { constant, type Distribution } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { Quorum } from '../../../quorum/index.js'
import type { Silence } from '../../failover.js'
import type { PhaseQuorums } from '../../traits.js'
import { RETRANSMISSION } from '../tcp.js'

export interface SentinelConfig {
  readonly members: number
  /** Places among the members. A node can run both a server and a sentinel. */
  readonly servers: readonly number[]
  readonly sentinels: readonly number[]
  /** Number of sentinels that must suspect the master, and that must vote for the one that replaces it. */
  readonly quorum: number
  readonly votes: number
  /** Number of sentinels that no longer exist, but are still counted. */
  readonly gone: number
  readonly downAfter: number
  readonly failoverTimeout: number
  readonly parallelSyncs: number
  readonly priorities: readonly number[]
  readonly minReplicas: number
  readonly maxLag: number
  readonly resync: Distribution
  readonly clientsLearn: Distribution
  /** Absent where a server serves as soon as it starts. */
  readonly load?: Distribution
  /** The time after which a master that loads is suspected; absent if it never is. */
  readonly rebootDownAfter?: number
  /** Before Redis 7.0, which has `shutdown-timeout`, a master that is stopped does not wait for its replicas. */
  readonly exitsAtOnce?: true
  /** The members that a master needs at this moment, and in the long run. */
  readonly serves: Quorum
  readonly quorums: PhaseQuorums
}

// Fixed times of sentinel.c.
export const INFO_PERIOD = 10 * SECOND
export const HELLO_PERIOD = 2 * SECOND
export const ASK_PERIOD = SECOND
export const ELECTION_TIMEOUT = 10 * SECOND
export const TILT_TRIGGER = 2 * SECOND
export const TILT_PERIOD = 30 * SECOND

export const pingPeriod = (downAfter: number): number => Math.min(downAfter, SECOND)

/** `down-after` counts from the first ping without an answer. */
export function silenceOf({ downAfter, sentinels, quorum }: SentinelConfig, factor: number): Silence {
  const period = pingPeriod(factor * downAfter)
  return {
    timeout: constant(factor * downAfter + period),
    period,
    watchers: sentinels.length,
    together: quorum,
    retry: RETRANSMISSION,
  }
}

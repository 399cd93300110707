import type { Distribution } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { RaftConfig } from '../../raft/config.js'

/** Times are in microseconds. */
export interface MongoConfig extends RaftConfig {
  /** The first so many members hold data, and the others are arbiters. */
  readonly holders: number
  /** Present if an arbiter is among the holders, which is an error. */
  readonly hasArbiterWithData?: true
  /** The copies that the write concern waits for. */
  readonly acks: number
  /** `electionTimeoutMillis`, `heartbeatTimeoutSecs` and `catchUpTimeoutMillis`. The last is absent without a limit. */
  readonly patience: number
  readonly heartbeatTimeout: number
  readonly catchUpTimeout?: number
  readonly promotion: Distribution
}

/** `replElectionTimeoutOffsetLimitFraction`: each election timer is longer by up to this share. */
export const ELECTION_OFFSET = 0.15

/** The oplog fetcher waits this much longer for an answer than its source may take (`oplogNetworkTimeoutBufferSeconds`). */
const NETWORK_BUFFER = 5 * SECOND
/** Its one retry may take `oplogRetriedFindMaxSeconds`. */
const RETRY = 2 * SECOND + NETWORK_BUFFER

/**
 * The time for which a secondary goes on reading the oplog of a silent primary. A source may hold a query for half the
 * election timeout (`calculateAwaitDataTimeout` in oplog_fetcher.cpp).
 */
export const fetchTimeout = ({ patience: timeout }: MongoConfig): number => timeout / 2 + NETWORK_BUFFER + RETRY

import { constant, type Distribution, mean, quantile } from '../../../../base/distributions/index.js'
import { SECOND } from '../../../../base/units/index.js'
import type { Quorum } from '../../../quorum/index.js'
import type { Quiet } from '../../contract.js'
import type { Silence } from '../../failover.js'
import type { RaftConfig } from '../../raft/config.js'
import type { PhaseQuorums } from '../../traits.js'
import { RETRANSMISSION } from '../tcp.js'

/** The time between two probes of a Consul agent (`ProbeInterval` in `DefaultLANConfig` of hashicorp/memberlist). */
export const PROBE_INTERVAL = SECOND

/** The rules in which products differ. Times are in microseconds. */
export interface LockRules {
  /** The store runs this Raft among its own members. */
  readonly engine: 'etcd' | 'consul'
  readonly raft: RaftConfig
  /** Time without a renewal after which the lock is lost. */
  readonly ttl: number
  /** Time between renewals. */
  readonly period: number
  /** A holder steps down when a renewal has had no answer for so long. */
  readonly givesUp: number
  /** Whose clock measures the `ttl`. Only a store that does so notifies the contenders. */
  readonly expiry: 'store' | 'contenders'
  /** Time between two searches of the store for expired locks. */
  readonly sweep: number
  /** Time that a new leader of the store adds to the `ttl`. */
  readonly extension: number
  /** Time for which an expired lock cannot be acquired. */
  readonly lockDelay: number
  /** Time from a probe that the holder's agent does not answer until the lock expires; absent without this check. */
  readonly serfHealth?: Distribution
  /** Whether contenders replicate data, and compare their positions before they acquire the lock. */
  readonly replicates: boolean
  /** Whether a holder without a store continues while all other contenders answer. */
  readonly failsafe: boolean
  /** Whether a holder releases the lock when it is told to stop. */
  readonly releases: boolean
  /** Time until a member serves that finds its own lock after a restart. */
  readonly recovery: Distribution
  /** Time after which a member in `recovery` hands over, if another one answers; null: never. */
  readonly startTimeout: number | null
}

export interface LockConfig extends LockRules {
  readonly members: number
  /** Places among the members. A node can be both a contender and a server of the store. */
  readonly contenders: readonly number[]
  readonly store: readonly number[]
  /** The member that holders write to, or none. */
  readonly resource: readonly number[]
  readonly fencing: boolean
  readonly promotion: Distribution
  readonly demotion: Distribution
  readonly clientsLearn: Distribution
  /** The members that a holder needs at this moment, and in the long run. */
  readonly serves: Quorum
  readonly quorums: PhaseQuorums
}

/**
 * Whether a restarted holder takes up its lock again. Patroni knows its own by the member's name. The clients of etcd and
 * Consul open a new session, and controller-runtime adds a new UUID to its identity (`NewResourceLock`). These wait for
 * the end of the old lock like any other contender.
 */
export const resumesLock = ({ replicates }: LockRules): boolean => replicates

/** The mean time until a lost machine fails the check of its agent; infinite without this check. */
export const meanToFailedCheck = ({ serfHealth }: Pick<LockRules, 'serfHealth'>): number =>
  serfHealth === undefined ? Infinity : mean(serfHealth) + PROBE_INTERVAL / 2

export function silenceOf(rules: Pick<LockRules, 'ttl' | 'period' | 'givesUp' | 'serfHealth'>): Silence {
  const { ttl, period, givesUp, serfHealth } = rules
  const sooner = serfHealth !== undefined && { lostMachine: meanToFailedCheck(rules) }
  return { timeout: constant(ttl), period, givesUp, watchers: 1, retry: RETRANSMISSION, ...sooner }
}

export function quiet(config: LockConfig): Quiet {
  const { period, raft, givesUp, ttl, serfHealth } = config
  const elections = 3 * quantile(raft.electionTimeout, 1)
  const ofStore = { timeout: raft.electionTimeout, period: raft.heartbeat, watchers: raft.members - 1 }
  // An election in the store has no effect on a holder that can wait for it.
  const silences: Silence[] = [silenceOf(config), ...(Math.min(givesUp, ttl - period) < elections ? [ofStore] : [])]
  if (serfHealth !== undefined)
    silences.push({ timeout: serfHealth, period: PROBE_INTERVAL, watchers: 1, retry: RETRANSMISSION })
  return { period, settles: Math.max(3 * period, elections), silences }
}

import { type Distribution, quantile } from '../../base/distributions/index.js'
import type { Arrivals, Keys } from '../traffic/requests.js'

/** How the members of a service copy writes to each other. All counts include the member that takes the write. */
export interface Replication {
  /**
   * The file has no such block, and a target asks about the data of a protocol. The copies are then followed, but the
   * protocol alone decides who leads and what becomes of a request.
   */
  readonly onlyObserves?: true
  /** Members that hold the data: the first so many, or with shards the replicas of one. */
  readonly copies: number
  /** Copies that a write waits for. */
  readonly acks: number
  /** With fewer members in sync, writes are refused. Equal to `acks` without `fallBack`. */
  readonly minAcks: number
  /** After this wait, a silent replica leaves the in-sync set. Absent for never. */
  readonly fallBack?: Distribution
  /** A write waits for the first replicas of the in-sync set, in the order of the members. Absent for any of them. */
  readonly awaits?: 'first'
  /** Time until a write is sent to a replica. The network adds its latency. */
  readonly lag: Distribution
  /** The file states neither `lag` nor `every`. Trials take the lag as zero, so only verdicts depend on this. */
  readonly lacksLag?: true
  /** The writers within the cluster: the domains of placed clients, and the ids of calling services. They stay as `load` does. */
  readonly writers?: { readonly domains: readonly number[]; readonly callers: readonly string[] }
  /** Present if writes leave together at each multiple of `every`. `lag` above then includes the wait for that. */
  readonly batches?: { readonly every: number; readonly lag: Distribution }
  /** A number: so many members, chosen at random. `replicas`: any one but the primary. */
  readonly readFrom: 'primary' | 'replicas' | number
  /** Without a primary: how long into a member's absence its writes are kept for it. */
  readonly hints: number
  /** The product whose keys set it. */
  readonly preset?: 'kafka' | 'mysql' | 'cassandra' | 'patroni' | 'mongodb'
  /** In place of `fallBack`. Kafka: for a replica that is cut off from its leader alone. Patroni: for a silent one. */
  readonly cutOff?: Distribution
  /** A replica that lacks more writes than this is not promoted. */
  readonly maxLag?: number
  /** What Patroni's defaults have added to the file, for the digests of earlier releases. */
  readonly byDefault?: readonly ('preset' | 'maxLag')[]
  /** Kafka: a replica that leaves an in-sync set which then has fewer members stays eligible as the leader. */
  readonly eligibleBelow?: number
  /** Kafka: the service without which no leader is elected, and the in-sync set does not change. */
  readonly controllers?: number
  /** Without a primary: how the balancer spreads the load. Absent for evenly and at random. */
  readonly spread?: 'round-robin' | 'uneven'
  /** The requests that reach the service. They stay when a run leaves its workloads out. */
  readonly load: readonly DataLoad[]
}

/** The reads and writes of one workload, or the `writes` of the block. */
export interface DataLoad {
  /** The name of the workload; absent for `writes`. */
  readonly workload?: string
  /** Mean number of requests a second. */
  readonly rate: number
  /** The share of them that read. */
  readonly reads: number
  /** How long a client waits for a write that stalls; absent for `writes`, which have no client. */
  readonly timeout?: number
  /** The work of a member before it reads its copy; absent for `writes`. */
  readonly work?: Distribution
  /** Absent if all requests have the same key. */
  readonly keys?: Keys
  /** Absent for Poisson arrivals at a constant rate. */
  readonly arrivals?: Arrivals
}

/** Whether the rules of a block `replication` decide what a service does, and do not merely observe it. */
export const followsReplication = ({ replication }: { readonly replication?: Replication }): boolean =>
  replication !== undefined && replication.onlyObserves !== true

/**
 * Whether the copies decide who may take over. Without awaited replicas no member knows that it has all writes, and
 * only the rules of a product exclude one.
 */
export const limitsCandidates = ({ acks, preset, maxLag, onlyObserves }: Replication): boolean =>
  onlyObserves !== true && (acks > 1 || preset === 'kafka' || maxLag !== undefined)

/**
 * How long a slow replica is awaited by its primary, and a write by its client: at least (0) or at most (1). Infinite
 * for a wait without an end.
 */
export function waitLimitsOf(replication: Replication, end: 0 | 1): { fallBack: number; timeout: number } {
  const distribution = limitsCandidates(replication) ? (replication.cutOff ?? replication.fallBack) : undefined
  const timeouts = replication.load.filter(({ reads }) => reads < 1).map(({ timeout = Infinity }) => timeout)
  const timeout = timeouts.length === 0 ? Infinity : (end === 0 ? Math.min : Math.max)(...timeouts)
  return { fallBack: distribution === undefined ? Infinity : quantile(distribution, end), timeout }
}

/** A primary and its replicas send a lost message again after this time, which doubles with each loss. */
export const RETRANSMISSION = 200_000

/** Mean number of writes a second. */
export const writeRateOf = ({ load }: Pick<Replication, 'load'>): number =>
  load.reduce((sum, { rate, reads }) => sum + rate * (1 - reads), 0)

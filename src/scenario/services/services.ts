import type { BalancerConfig, ServerConfig } from '../../algorithms/balancers/index.js'
import type { DetectorConfig } from '../../algorithms/detectors/index.js'
import type { BuiltInConfig, BuiltInKind, ElectionRule, WatchedKind } from '../../algorithms/protocols/index.js'
import type { Distribution } from '../../base/distributions/index.js'
import type { Hours } from '../../base/units/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import type { Backup } from './backups.js'
import type { Calls } from './calls.js'
import type { OnPods } from './kubernetes.js'
import type { Replacement } from './processes.js'
import type { Replication } from './replication.js'
import type { Sharding } from './sharding.js'

export interface Service {
  readonly id: string
  /** Indices into `nodes`. */
  readonly members: readonly number[]
  /** Indices of the services that are its members. `members` is then empty, and `redundancy` is k of these. */
  readonly of?: readonly number[]
  /** One of the services in `of` serves at a time. `redundancy` then needs one. */
  readonly standby?: NestedStandby
  /**
   * Of a standby between nodes or services: the speed, below 1, at which the `while-up` lifetimes of a member's nodes
   * pass while it is neither the primary nor being promoted. Absent for hot standby.
   */
  readonly dormancy?: number
  /** Of a standby between nodes or services; absent if every failover works by itself. */
  readonly manual?: ManualFailover
  readonly redundancy: Redundancy
  /**
   * Present if it states `needs: majority`, and gets requests or the file has faults of links. That is a quorum, whose
   * members must reach each other, and without which it answers no request. Any other `needs` is a capacity. A service
   * with shards has a quorum for each.
   */
  readonly needsMajority?: true
  readonly dependsOn: readonly ServiceDependency[]
  /** The balancer of the service; null if no workload targets it. */
  readonly balancer: BalancerUse | null
  /** The time that the health check of the file needs to find a failure, if no request meets that check. */
  readonly checkTime?: number
  /** The members to which the balancer of the file sends nothing, also without a workload; absent for none. */
  readonly turnedOff?: readonly number[]
  /** Number of requests that a member handles at once. If members differ, it is the least, so that bounds stay safe. */
  readonly concurrency: number
  /** That number for each member; absent if all are equal. */
  readonly slots?: readonly number[]
  /** Maximum number of requests that wait at a member. */
  readonly queue: number
  /** `refuse`: a request beyond the queue gets no connection. Absent: it gets an error. */
  readonly whenFull?: 'refuse'
  /** Work of a request by member, where it differs from the workload's. */
  readonly work?: readonly (Distribution | null)[]
  /** By member, the share of attempts that it answers with an error. The service stays up. */
  readonly errors?: readonly number[]
  /**
   * Each member caches this number of recently used keys. A request with another key costs this additional work, and
   * its calls.
   */
  readonly cache?: { readonly entries: number; readonly miss: Distribution }
  /** After a boot, work takes `factor` times as long. The factor falls linearly. */
  readonly warmUp?: { readonly window: number; readonly factor: number }
  /** Calls to other services after the work of a request; absent for none. */
  readonly calls?: Calls
  /** Why figures on time leave out a needed call, and what to write. It stays in a scenario without requests. */
  readonly uncountedCall?: UncountedCall
  /** Present if it stands for a call with fallbacks, which needs any service in `of`. The file does not name it. */
  readonly ofFallbacks?: true
  readonly pods?: OnPods
  readonly replacement?: Replacement
  /** The HTTP status of its errors; absent for 503. */
  readonly errorStatus?: number
  readonly sharding?: Sharding
  readonly replication?: Replication
  readonly provider?: Provider
  /** Whether its members hold data; absent if the file does not say. With false, they need no disk. */
  readonly stateful?: boolean
  /** 8 of 10 real years have a downtime within this factor of the model's. No figure depends on it. */
  readonly forecastFactor?: number
  /** Facts of the real system that the file lacks, so that no target passes; absent for none. No figure depends on it. */
  readonly notModelled?: readonly string[]
  /** Its SLO counts only these hours, whose time 0 is the start of measuring. They change nothing that happens. */
  readonly hours?: Hours
  readonly backup?: Backup
  /** Present if requests go to the healthy member with the lowest latency from their client. */
  readonly nearest?: true
  /** Index of the replicated service whose reads it stands for. The file does not name such a service. */
  readonly readsOf?: number
  /** Of such reads, if they depend on who the primary is. `redundancy` then only approximates what they need. */
  readonly readsFrom?: 'primary' | 'replicas'
  /** Absent if it keeps no data, and in a scenario that erases none. */
  readonly storage?: Storage
}

export interface UncountedCall {
  readonly why: string
  /** What ends the doubt, and the words that follow these lines. */
  readonly lines: readonly ScenarioEdit[]
  readonly purpose?: string
  /** The lines that count all such calls of the service at their worst; null if none can. */
  readonly atWorst: readonly ScenarioEdit[] | null
}

export interface ServiceDependency {
  readonly service: number
  readonly kind: 'hard' | 'soft'
  /**
   * Of a hard dependency that only some requests need: their share, above 0 and below 1. Code that ignores it takes
   * the service to be worse than it is.
   */
  readonly share?: number
  /** Present if it stands for a needed call, and the file has no `depends-on` for it. Simulated requests ignore it. */
  readonly ofCall?: true
}

/** Where the data of a service is. */
interface Storage {
  /** Indices into `nodes` of the members that hold data. */
  readonly holders: readonly number[]
  /** Number of intact copies or blocks from which a shard can be rebuilt. */
  readonly rebuildFrom: number
}

/** What happens to a failover of a standby that does not work by itself. */
export interface ManualFailover {
  /** The share of failovers that wait for a person, above 0. */
  readonly fails: number
  /** Time that the person needs. The promotion follows. */
  readonly time: Distribution
  /** Index into `Scenario.crews` of the crew that the failover waits for; absent if a person begins at once. */
  readonly crew?: number
}

/** Failover between whole services, which are preferred in their order. */
export interface NestedStandby {
  /** Watches the active member from outside, and never errs. Its detector has no memory. */
  readonly monitor: Monitor
  /** Time from the suspicion until clients reach the next member. */
  readonly promotion: Distribution
  /** Further time after each promotion; absent if the file has none. */
  readonly clientsLearn?: Distribution
  /** Time for which a member that has missed writes copies from the active one. */
  readonly resync: Distribution
  readonly failback: boolean
  /** Whether a member that has missed writes is promoted if no other is up. */
  readonly stale: 'allow' | 'refuse' | 'any'
  /** Which member takes over; absent for the first in order. */
  readonly elect?: ElectionRule
}

export type Redundancy =
  | { readonly kind: 'k-of-n'; readonly needs: number }
  | { readonly [K in BuiltInKind]: BuiltInRedundancy<K> }[BuiltInKind]
  | OwnRedundancy

/** A protocol that comes with the program, by its name in the list of `algorithms/protocols`. */
export type BuiltInRedundancy<K extends BuiltInKind> = {
  readonly kind: K
  readonly config: BuiltInConfig<K>
} & (K extends WatchedKind ? { readonly monitor: Monitor } : unknown)

/** A loaded protocol of the user. `config` has `members` and its settings. */
export interface OwnRedundancy {
  readonly kind: 'own'
  readonly name: string
  /** Digest of the text of its module, so that the scenario's digest differs for different texts. */
  readonly digest: string
  readonly config: { readonly members: number }
}

/** Heartbeats and their detector. */
export interface Monitor {
  readonly heartbeat: number
  readonly detector: DetectorConfig
}

/** A policy of `algorithms/balancers`: its name, its options, and server settings for every member, in order. */
export interface PolicyUse {
  readonly name: string
  readonly config: { readonly servers: readonly ServerConfig[]; readonly [option: string]: unknown }
}

export interface BalancerUse {
  readonly config: BalancerConfig | PolicyUse
  /** Number of balancers, each with its own state of the policy; absent for one. */
  readonly instances?: number
  /** Present if a cookie keeps each user with a member. */
  readonly sticky?: true
  /** Whether a retry avoids the members that its request has tried; absent for the default of the policy. */
  readonly retryElsewhere?: boolean
  /** Time-out for connecting to a member; absent for that of the whole attempt. */
  readonly connectTimeout?: number
  /** Heartbeats from members to the balancer. If null and there is no `check`, the balancer never detects a failure. */
  readonly monitor: Monitor | null
  /** Health checks by the balancer; absent for none. */
  readonly check?: CheckUse
}

/** A health check of `algorithms/balancers`: its name and its configuration. */
export interface CheckUse {
  readonly name: string
  readonly config: { readonly [option: string]: unknown }
  /** Work of a member for an answer; absent for none. */
  readonly work?: Distribution
  /** Whether a check passes once the kernel has accepted its connection; absent if the file does not say. */
  readonly connectOnly?: boolean
}

/** A service that is rented. A fault of the scenario stands for its outages. */
interface Provider {
  readonly unavailability: number
  /** Present if the file does not say how long its outages last. */
  readonly hasDefaultOutages?: true
}

import type { Histogram } from '../../base/statistics/index.js'
import type { ChargePhase } from '../../base/units/index.js'
import type { BalancerTally } from './balancing.js'
import type { DurabilityTally } from './durability.js'
import type { RecoverySummary } from './failure-runs.js'
import type { FirstOutageCounts } from './first-outage.js'
import type { HealthTally } from './health.js'
import type { OutageRecord } from './ledger.js'
import type { WindowCounts } from './minutes.js'
import type { OrderTally } from './orders.js'
import type { PagingTally } from './paging.js'
import type { ReplicationTally } from './replication.js'
import type { BreakerTally, ClassTally, RetryTally } from './requests.js'
import type { Survey } from './survey.js'

/**
 * The report of one trial: plain, JSON-safe data that crosses threads and processes. `services`, `nodes`, `domains`,
 * `detectors` and `workloads` have the order of the scenario. Durations are in microseconds, and times are from the
 * start of measuring. Sums and counts are exact.
 *
 * Parts and files of `--resume` store it, and every later version reads them. So a new field must be optional, and its
 * absence must not be read as a zero that was measured.
 */
export interface TrialSummary {
  readonly format: 'nines.trial/1'
  /** Number of the trial, from 1. */
  readonly trial: number
  /** Length of the measured time. */
  readonly measured: number
  readonly events: number
  /** Fingerprint of the event history. */
  readonly fingerprint: string
  readonly services: readonly ServiceSummary[]
  readonly nodes: readonly ComponentSummary[]
  readonly domains: readonly ComponentSummary[]
  readonly detectors: readonly DetectionSummary[]
  readonly workloads: readonly WorkloadSummary[]
  /** In the order of the plan's groups. */
  readonly groups: readonly GroupSummary[]
  /** In the order of the scenario; both are absent if it has neither. */
  readonly crews?: readonly QueueSummary[]
  readonly spares?: readonly QueueSummary[]
  /** In the order of the orders to Kubernetes; absent without any. */
  readonly orders?: readonly OrderTally[]
  /** Where traffic is sampled, so that this trial has no requests. Versions before 1.4 stored other fields in its place. */
  readonly survey?: Survey
  /** The version that simulated a stored trial; absent if it is this one. */
  readonly simulatedBy?: string
}

/** The jobs that waited for a crew, or for the spares of a stock. */
export interface QueueSummary {
  /** Jobs that became ready, and those of them that found no person free and on duty, or no spare. */
  readonly jobs: number
  readonly delayed: number
  /** The sum of the times for which jobs waited, response times included. */
  readonly waiting: number
  readonly longestWait: number
  /** The most jobs that were without a person or a spare at the same time. */
  readonly longestQueue: number
  /** The sum of the times for which people were occupied; or the time without a spare in stock. */
  readonly used: number
}

/** Time that was leapt over for a group of processes that exchange heartbeats. */
export interface GroupSummary {
  /** Time in microseconds, warm-up included, that was not simulated message by message. */
  readonly leapt: number
  /** Number of leaps. */
  readonly leaps: number
}

/** The warnings of a service's members, and what the service did about them. */
export interface WarningTally {
  announced: number
  falseAlarms: number
  handOvers: number
  drains: number
}

/** The steps of an autoscaler, and the range of the replicas. */
export interface ScalingTally {
  readonly up: number
  readonly down: number
  readonly fewest: number
  readonly most: number
}

/** A time for some of the kubelet's probes. */
export interface ByProbe {
  readiness?: number
  liveness?: number
}

export interface ServiceSummary extends LedgerSummary {
  /** Parts of outages in which no repair was awaited, in order. */
  readonly failovers: readonly number[]
  /** The time in each of the five steps, for one failover after the other; absent without failovers. */
  readonly failoverSteps?: readonly number[]
  /** Waits for a failover that the return of the lost member ended; absent if there was none. */
  readonly failoversCutShort?: readonly number[]
  readonly failoverData?: DataTally
  /** Absent without `replication`. */
  readonly replication?: ReplicationTally
  /** Absent unless it acts on warnings. */
  readonly warnings?: WarningTally
  /** Times from the first proposal to the first knowledge of a decision, in order. */
  readonly decisions: readonly number[]
  /** Time with two serving leaders. */
  readonly dual: number
  /** When that time first began; absent if there was none. */
  readonly firstDual?: number
  /** The mean downtime of its shards, which need not be whole; absent without shards. */
  readonly shardDowntime?: number
  /** Attempts at its members; absent if requests are not measured in detail. */
  readonly attempts?: BalancerTally
  /** Of outlier detection; absent without it. */
  readonly ejections?: number
  /** The choices that its balancer made in panic; absent without any. */
  readonly panics?: number
  /** Attempts that found the queue of a member full; absent without any. */
  readonly overflows?: number
  /** Absent without an autoscaler. */
  readonly scaling?: ScalingTally
  /** The longest wait in a queue, for each probe that such waits would have made fail; absent without any. */
  readonly probeWaits?: ByProbe
  /** Reactions of health checks; absent without them. */
  readonly health?: HealthTally
  /** Absent unless something can erase a node that holds its data. */
  readonly durability?: DurabilityTally
  /** Samples of the time to its first outage; absent unless a target asks for it. */
  readonly firstOutages?: readonly FirstOutageCounts[]
  /** Its outages without maintenance; absent if nothing is planned. */
  readonly unplanned?: LedgerSummary
}

/** Writes of former lock holders, and promotions of replicas that had missed the writes of `lost` microseconds. */
export interface DataTally {
  staleWrites: number
  fencedWrites: number
  stalePromotions: number
  lost: number
}

/** The summary of an availability ledger. */
export interface LedgerSummary {
  readonly measured: number
  /** Time multiplied by the share of requests that fail. */
  readonly downtime: number
  /** The time of partial outages that is not downtime; absent without any. */
  readonly spared?: number
  /** The part of `measured` and of each window that is maintenance, if `downtime` leaves it out. */
  readonly excluded?: { readonly downtime: number; readonly windows: readonly number[] }
  /** Time in which the service was up, but degraded. */
  readonly degraded: number
  /** Number of outages of positive length, with censored ones. */
  readonly outages: number
  /**
   * Number of outages that were open at the end of measuring: 0 or 1. They count as downtime, but their length is
   * unknown.
   */
  readonly censored: number
  readonly censoredDowntime: number
  /** True if the first outage began before measuring, so that no measured up time ended with it. */
  readonly downAtStart: boolean
  /** Time from the start of each outage to the start of the next. */
  readonly betweenStarts: { readonly count: number; readonly sum: number }
  readonly longest: { readonly start: number; readonly length: number; readonly censored: boolean } | null
  /** They sum to `downtime`, and are ascending by cause, then by phase. */
  readonly charges: readonly { readonly cause: number; readonly phase: ChargePhase; readonly downtime: number }[]
  /** Ascending by cause. `led` sums to `outages`, while `shared` counts every outage in which a cause has a share. */
  readonly causes: readonly CauseSummary[]
  /** Downtime in each calendar window. */
  readonly windows: readonly number[]
  /** In order of start. They are complete unless `dropped` counts some. */
  readonly records: readonly OutageRecord[]
  /** Lengths of ended outages without a record, all at most as long as the shortest record. */
  readonly dropped: Histogram
  /** Its bad minutes; absent unless a target counts them. */
  readonly byWindow?: WindowCounts
  /** Present for a service with `hours`. Its other times are then on a clock that runs only within them. */
  readonly allHours?: AllHoursSummary
}

export type AllHoursSummary = Pick<LedgerSummary, 'measured' | 'downtime' | 'outages'>

export interface CauseSummary {
  readonly cause: number
  readonly downtime: number
  readonly led: number
  readonly shared: number
}

export interface ComponentSummary {
  readonly measured: number
  readonly downtime: number
  readonly failures: number
}

export interface DetectionSummary {
  readonly pairs: number
  readonly detection: Histogram
  readonly undetected: number
  readonly open: number
  readonly falseSuspicions: number
  readonly falseSuspicionTime: number
  readonly lingeringTime: number
  readonly watchedTime: number
  /** Only of a pager. Pagers follow the groups of detectors. */
  readonly paging?: PagingTally
}

export interface WorkloadSummary {
  /** Number of requests with an outcome by the end of measuring. */
  readonly requests: number
  readonly failed: number
  /** They sum to `failed`, and are ascending by kind. */
  readonly errors: readonly { readonly kind: string; readonly count: number }[]
  readonly latency: Histogram
  /** In the order of the scenario; absent if there are none. */
  readonly classes?: readonly ClassTally[]
  /** Failed requests by cause, ascending; absent if they are not measured. */
  readonly charges?: readonly { readonly cause: number; readonly count: number }[]
  /** Calls that the caller cancelled, which `requests` does not contain; absent if there were none. */
  readonly cancelled?: number
  /** Copies that `hedge` has sent; absent if there were none. */
  readonly hedged?: number
  readonly retrying?: RetryTally
  readonly breaker?: BreakerTally
  readonly recovery?: RecoverySummary
  /** Requests by the month and minute in which they began; absent unless a target counts them. */
  readonly byWindow?: WindowCounts
}

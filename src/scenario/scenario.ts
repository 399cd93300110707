import type { Span } from '../base/diagnostics/index.js'
import type { Distribution } from '../base/distributions/index.js'
import type { Calendar } from '../base/units/index.js'
import type { MetricFamily, ScenarioEdit } from '../results/index.js'
import type { Crew, RepairNeeds, SpareStock } from './faults/crews.js'
import type { Fault, Operation, Repair } from './faults/faults.js'
import type { Pager, PageWait } from './monitoring/pagers.js'
import type { Schedule } from './schedule.js'
import type { Kubernetes } from './services/kubernetes.js'
import type { ProcessFailure, ProcessSettings, Restart } from './services/processes.js'
import type { Monitor, Service } from './services/services.js'
import type { Costs } from './targets/costs.js'
import type { MapTree } from './text/tree.js'
import type {
  Arrivals,
  BackOff,
  CircuitBreaker,
  HeldConnections,
  Keys,
  RequestClass,
  RetryBudget,
} from './traffic/requests.js'

export type * from './faults/faults.js'
export type * from './services/services.js'
export type { Arrivals, Keys, Phase, RatePiece, RequestClass } from './traffic/requests.js'

/**
 * A scenario with all defaults filled in, all units parsed and all names resolved to indices. It is plain data, and
 * sent to workers as it is. Durations and times are in microseconds, and times are from the start of measuring.
 */
export interface Scenario {
  readonly version: 1
  readonly name: string
  /** What the author wants to know; absent if the file does not say. */
  readonly question?: string
  /** The variant that was chosen, or else the one that the file equals. */
  readonly variant?: string
  /** The names of the file's variants; absent if it has none, or one was chosen. */
  readonly variants?: readonly string[]
  /** Description by the author, printed in reports. */
  readonly description: string
  readonly seed: string
  readonly horizon: number
  /** Time simulated before measuring and faults begin, so that protocols settle. */
  readonly warmup: number
  /** The default of version 0.12.0, if that differs. It serves only to find the trials which that version stored. */
  readonly warmupWithoutLockDelay?: number
  /** The default of version 0.7.0, if that was shorter than the one of 0.12.0. It serves the same purpose. */
  readonly earlierWarmup?: number
  readonly trials: number
  /** Present if the file states no `trials`. While `trials` has this value, a run goes on where a target is open. */
  readonly defaultTrials?: number
  /** The number of values that the files mark with `FILL IN`, if there are any. */
  readonly placeholders?: number
  /** Settings of failovers, starts and requests that the file states at their default values, each as `part setting`. */
  readonly statedSettings?: readonly string[]
  /** The warnings about the file that could change a verdict; absent if there are none. */
  readonly doubts?: readonly FileDoubt[]
  /** Present if its requests have been left out. It has what the file says about them. */
  readonly withRequests?: Pick<Scenario, 'services' | 'workloads' | 'expectations'>
  /**
   * Relative half-width at which the study stops, for the unavailability of every service named in an expectation; 0
   * for a fixed number of trials.
   */
  readonly precision: number
  /** `leap`: intervals with nothing but heartbeats are leapt over. `full`: every message is simulated. */
  readonly fidelity: 'leap' | 'full'
  /** Absent if every request is simulated. */
  readonly traffic?: SampledTraffic
  readonly start: 'new' | 'steady'
  readonly calendar: Calendar
  /** First day for the Gregorian calendar, `YYYY-MM-DD`; otherwise empty. */
  readonly startDate: string
  readonly domains: readonly Domain[]
  readonly nodes: readonly ClusterNode[]
  readonly network: Network
  readonly services: readonly Service[]
  readonly detectors: readonly DetectorGroup[]
  /** The detectors that are made of alert rules; absent if there are none. */
  readonly pagers?: readonly Pager[]
  readonly workloads: readonly Workload[]
  readonly faults: readonly Fault[]
  /** Absent if there are none. */
  readonly operations?: readonly Operation[]
  readonly crews?: readonly Crew[]
  readonly spares?: readonly SpareStock[]
  readonly restarts?: readonly Restart[]
  readonly kubernetes?: Kubernetes
  readonly expectations: readonly Expectation[]
  /** Metrics that a comparison asks for, by month, by minute or on the first outage. Trials count only those that are asked for. */
  readonly compared?: readonly Measure[]
  /** Absent if there are none, like the next two. */
  readonly differences?: readonly DifferenceExpectation[]
  readonly costs?: Costs
  /** Paths of the values that are not known exactly. The scenario has the middle of their ranges. */
  readonly uncertain?: readonly string[]
  /** The share of the values in those ranges that must agree with a verdict; absent without ranges, or if the file states none. */
  readonly certainty?: number
  readonly limits: Limits
  /** Steps that `nines check` plays; absent if there are none. */
  readonly schedule?: Schedule
  /** Absent in a worker, which only runs trials. */
  readonly [WRITTEN_FILE]?: SourceOfScenario
}

/**
 * Settings for requests that are simulated only in a sample of the time, and weighted by the time in each
 * configuration.
 */
export interface SampledTraffic {
  /** Relative half-width that the sample may add to the failed share. */
  readonly precision: number
  /** Absolute half-width at which sampling stops. */
  readonly floor: number
  /** Time without a change after which the system counts as settled; null for the default. */
  readonly quiet: number | null
  /** The scale of the sample. Its limits are multiples of this number. */
  readonly requests: number
  /** It has no key and no effect. `--balancers` and sparse minutes set it, and the digests of stored trials contain it. */
  readonly byShare?: true
}

/** A warning that the figures may be better than the system which the file means. */
export interface FileDoubt {
  readonly code: string
  readonly why: string
  /** What ends it. Without them, `why` says what to write. */
  readonly lines?: readonly ScenarioEdit[]
  /** Present if the lines have a starting value, with which a target may still pass. */
  readonly isTried?: true
  /** Present if at worst its services are down for this time, and until they have recovered. */
  readonly outages?: FaultTime
  /** The ids of the services that it is about; absent for the whole file. */
  readonly services?: readonly string[]
  /** The metrics that it can change; absent for all. */
  readonly families?: readonly MetricFamily[]
}

/** A failure domain. Parents come before children. */
export interface Domain {
  /** Path from the top, `eu/a/r1`. */
  readonly id: string
  /** region, zone, rack or the author's own word. */
  readonly kind: string
  /** Index of the enclosing domain, or -1. */
  readonly parent: number
  readonly failures: readonly FailureMode[]
  /** Index into `network.classes` for two nodes whose innermost common domain is this one. */
  readonly linkClass: number
}

export interface ClusterNode {
  readonly id: string
  /** The group it was declared in: `web` for `web-3`. */
  readonly group: string
  /** Index of the innermost domain it stands in, or -1. */
  readonly domain: number
  readonly failures: readonly FailureMode[]
  readonly disk: Disk
  readonly clock: Clock
  /** Time from power on until processes start, after the repair of a crash and after the return of a domain's power. */
  readonly boot: Distribution
  /** Service times are divided by this number. */
  readonly speed: number
  /** Delay of each timer of a protocol or detector; absent for none. */
  readonly timerSlack?: Distribution
  /** The chance that reading the whole node meets a sector that cannot be read; absent for none. */
  readonly unreadable?: number
  /** Absent for the defaults, which have no supervisor. */
  readonly process?: ProcessSettings
  /** Marks a slot for a pod. Slots follow all machines, and have the link classes of their first node, `home`. */
  readonly pod?: { readonly home: number; readonly vacant: boolean }
}

/** One way in which a node or domain fails. */
export interface FailureMode extends RepairNeeds {
  /** `crash` unless the author names it. Causes contain this name. */
  readonly name: string
  /** Up time from the end of a repair to the next failure. */
  readonly lifetime: Distribution
  readonly repair: Repair
  /** Present if the repair waits for a page. */
  readonly page?: PageWait
  /**
   * `crash`: the node stops and loses unsynced data. `power`: all nodes inside crash, and boot when it returns.
   * `network`: the nodes inside stay up, but are disconnected from everything outside. `pause`: the node pauses and
   * keeps its memory. `slow`: service and disk times are multiplied by `factor`.
   */
  readonly effect: 'crash' | 'power' | 'network' | 'pause' | 'slow' | ProcessFailure
  /** With `crash` or `power`: the nodes lose their data, and have it again when the repair ends. */
  readonly erases?: true
  readonly factor: number
  /** `while-up`: the part ages only while it has power and is up. `always`: it ages all the time. */
  readonly aging: 'while-up' | 'always'
  /** Only of a node. */
  readonly warning?: FailureWarning
}

/** A monitor that announces some failures of one failure mode of a node. */
export interface FailureWarning {
  /** The share of failures that are announced. */
  readonly share: number
  /** Time from the warning to the failure, and the length of a false alarm. */
  readonly lead: Distribution
  /** Mean time between the false alarms of one node, which are a Poisson process; absent for none. */
  readonly falseEvery?: number
}

export interface Disk {
  /** Time from `persist` until the data is synced. */
  readonly sync: Distribution
  /** Time until a stall, which lasts for `stall`; null for no stalls. */
  readonly stallEvery: Distribution | null
  readonly stall: Distribution
}

export interface Clock {
  /** Rate error as a fraction: 10 ppm is 1e-5. Each node draws its own uniformly in [-drift, +drift]. */
  readonly drift: number
}

export interface Network {
  readonly classes: readonly LinkClass[]
  /** Class for two nodes with no common domain. */
  readonly between: number
  /** Class between clients and nodes. */
  readonly clients: number
  /** Classes for pairs of domains, the smallest pair first; absent if there are none. */
  readonly links?: readonly { readonly between: readonly [number, number]; readonly linkClass: number }[]
}

export interface LinkClass {
  readonly name: string
  /** One-way. */
  readonly latency: Distribution
  readonly loss: number
  readonly duplicate: number
  /** Probability that a message is delayed by a second draw of the latency, so that later ones overtake it. */
  readonly reorder: number
  /** If false, a message overtakes an earlier one on the same link only because of `reorder`. */
  readonly overtaking: boolean
}

/** Nodes that watch each other, all to all, only to measure detection. */
export interface DetectorGroup {
  readonly id: string
  readonly members: readonly number[]
  readonly monitor: Monitor
}

/** Requests of clients, or of one service to another. The latter come last, and are named `caller/service`. */
export interface Workload {
  readonly id: string
  /** Index of the calling service; absent for clients. */
  readonly caller?: number
  /** To a service of services: the workloads by which it passes attempts to its members, in their order. */
  readonly forwards?: readonly number[]
  /** True for such a workload. Its `caller` is the service of services. */
  readonly forwarded?: true
  readonly service: number
  /** Index of the domain of its clients; absent if they are outside all domains. */
  readonly domain?: number
  /** Time without an answer after which a copy goes to another member; absent for never. */
  readonly hedge?: number
  /** Absent if the balancer picks a member for each request. */
  readonly connections?: HeldConnections
  /** Mean arrivals per second. */
  readonly rate: number
  readonly serviceTime: Distribution
  readonly timeout: number
  readonly retries: number
  /** Absent if a retry follows at once. */
  readonly backOff?: BackOff
  readonly retryBudget?: RetryBudget
  readonly breaker?: CircuitBreaker
  /** True for a call with a fallback, and for the workloads that forward its attempts. */
  readonly hasFallback?: true
  /** Absent for Poisson arrivals at `rate`. */
  readonly arrivals?: Arrivals
  /** Keys of requests; absent for random ones of 32 bits. */
  readonly keys?: Keys
  readonly classes?: readonly RequestClass[]
  /** Time from the request to its answer, over all attempts; absent for no limit. */
  readonly deadline?: number
  /** The longest wait at the balancer, which sets it. Absent if `timeout` includes that wait. */
  readonly queueTimeout?: number
  /** Members are notified when an attempt is abandoned, and drop it. */
  readonly cancel?: true
  /** For a service with a replicated log: the share of requests that read, and the pause of a rejected client. */
  readonly orders?: { readonly reads: number; readonly pause: number }
}

export interface Expectation {
  /** The text of the expectation. */
  readonly text: string
  readonly name: string
  readonly metric: string
  /** Id of its service, node, domain, workload or detector group. */
  readonly subject: string
  /** Quantile of the metric: 0.99 for p99; 0 if it has none. */
  readonly quantile: number
  /** Of `good-minutes`: a minute is bad if at least this share fails. */
  readonly errorShare?: number
  /** Of `reliability`: the time without an outage; absent for a year. */
  readonly period?: number
  /** Of `first-outage` and `reliability`: shorter outages do not count; absent if all do. */
  readonly minLength?: number
  /** True if the metric applies to services and workloads, and the subject is a workload. */
  readonly ofWorkload?: true
  /** True if maintenance counts neither as downtime nor as part of the period. */
  readonly unplanned?: true
  readonly op: '>=' | '<=' | '>' | '<'
  /**
   * Threshold in the metric's unit. Availabilities are stored as the *unavailability* that the threshold allows,
   * durations in microseconds, shares and counts as numbers.
   */
  readonly threshold: number
  /** Confidence level, 0.95 by default. */
  readonly level: number
  readonly span: Span | null
}

/** A metric with its subject. */
export type Measure = Pick<
  Expectation,
  'metric' | 'subject' | 'quantile' | 'errorShare' | 'period' | 'minLength' | 'ofWorkload' | 'unplanned'
>

/**
 * An expectation on the metric of one variant minus that of another. For an availability the threshold is a difference
 * of unavailabilities, so it has the opposite sign of the one in the file.
 */
export interface DifferenceExpectation extends Omit<Expectation, 'span'> {
  /** The variant, and the one to subtract. The defaults are every variant, and its reference. */
  readonly variants: readonly string[]
}

/** Limits of a study. Beyond them it stops with an error. */
export interface Limits {
  readonly eventsPerTrial: number
  readonly outagesKept: number
}

/** A symbol survives a spread of the scenario, and reaches no worker, no digest and no JSON. */
export const WRITTEN_FILE: unique symbol = Symbol('written file')

export interface SourceOfScenario {
  readonly tree: MapTree
  withEdits(edits: readonly ScenarioEdit[]): Scenario | null
}

/** How much of the time a fault can take. */
export interface FaultTime {
  /** Occurrences in a microsecond. */
  readonly rate: number
  /** Infinite if it is not known, as with a wait for a crew or a page. */
  readonly mean: number
  readonly longest: number
  /** Present unless it is known to strike at all hours alike. */
  readonly mayKeepHours?: true
}

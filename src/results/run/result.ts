import type { Interval as Estimate, QuantileTable } from '../../base/statistics/index.js'
import type { Advice, LossAdvice } from '../solve/advice.js'
import type { Tolerance } from '../tolerance.js'
import type { FailoverShare, KindShare } from './cause-shares.js'
import type { DetectionResult } from './detection.js'
import type { DurabilityResult } from './durability.js'
import type { FailoverData, FailoverSteps, PresetResult, WarningCounts } from './failover.js'
import type { ForcingResult } from './forcing.js'
import type { InstantStep } from './instant-step.js'
import type { UNPLANNED_FIELDS } from './maintenance.js'
import type { Note } from './note.js'
import type { OperationResult } from './operations.js'
import type { PhaseTimes } from './phase-times.js'
import type { RangeShare } from './range-share.js'
import type { RecordCheck } from './record.js'
import type { ServiceHoursCounted } from './service-hours.js'
import type { ServiceLayout } from './service-layout.js'

export type { DetectionResult, Estimate, Note, QuantileTable }

import type { AsWritten, Unit } from '../comparison.js'
import type { TraceLine } from '../trace/trace-line.js'
import type { HealthResult, TrafficResult } from './balancing.js'
import type { EqualCauses, SolvedCause } from './equal-causes.js'
import type { FidelityResult } from './fidelity.js'
import type { MonthlyDowntime } from './monthly-downtime.js'
import type { CrewResult, SparesResult } from './queues.js'
import type { ReplicationResult } from './replication.js'
import type { SampledTrafficResult } from './sampled-traffic.js'
import type { SimulatedBy } from './simulated-by.js'
import type { PeriodsBroken, SlaResult } from './sla.js'
import type { CallResult, TrialRange, WorkloadResult } from './workload.js'

/**
 * The result of a run as plain, versioned data. JSON output contains it, and every renderer reads it. Durations are
 * in microseconds. Probabilities are stored as unavailabilities. No field depends on the wall clock, the machine or the
 * number of workers.
 */
export interface RunResult {
  /** Name and version of this format. */
  readonly format: 'nines.run/1'
  /** Version of nines. */
  readonly version: string
  /** The trials by the version that simulated them; absent if that is `version` for all. */
  readonly simulatedBy?: readonly SimulatedBy[]
  /** The simulated scenario. */
  readonly scenario: ScenarioSummary
  /** Number of requested and completed trials, and what ended the run. */
  readonly trials: {
    readonly asked: number
    readonly done: number
    readonly incomplete: boolean
    readonly stopped: 'count' | 'precision' | 'interrupted'
    /** Present in a long run: the number of batches to which its trials were added up. */
    readonly batches?: number
    /** Present if the run went on because a target was open: the number of its first trials. */
    readonly continuedAfter?: number
  }
  /** How much of the time was skipped, and how much was simulated message by message. */
  readonly fidelity: FidelityResult
  /** Present if all faults and operations happen at given times. An availability then only reflects the horizon. */
  readonly scripted?: true
  /** The worst verdict of the targets. */
  readonly verdict: Verdict
  /** The verdict on each target. */
  readonly expectations: readonly ExpectationResult[]
  /** The figures of each service. */
  readonly services: readonly ServiceResult[]
  /** The downtime of each node. */
  readonly nodes: readonly ComponentResult[]
  /** The downtime of each region, zone, rack and other domain. */
  readonly domains: readonly ComponentResult[]
  /** The detectors that the scenario measures. */
  readonly detectors: readonly DetectionResult[]
  /** The requests of clients. */
  readonly workloads: readonly WorkloadResult[]
  /** How request figures were obtained, where not all requests were simulated. */
  readonly sampled?: SampledTrafficResult
  /** Requests between services; absent if there are none. */
  readonly calls?: readonly CallResult[]
  /** The load of each crew and the waits for it; absent without crews. */
  readonly crews?: readonly CrewResult[]
  /** The same for the spares of each group of nodes. */
  readonly spares?: readonly SparesResult[]
  /** The rollouts and drains of Kubernetes; absent if none began. */
  readonly operations?: readonly OperationResult[]
  /** The scenario file, merged with the files that it extends. Absent in results of earlier versions. */
  readonly text?: string
  /** The longest outage of the main service, or else of the first that had one. Absent without `text`. */
  readonly worstOutage?: WorstOutage
  /** The record of `--against`, beside the model. */
  readonly record?: RecordCheck
  /** Notes that concern the use of the figures. */
  readonly notes: readonly Note[]
  /** Number of events over all trials. Those of a sample of requests are included. */
  readonly events: number
  /** Hexadecimal digest that changes when any event of any trial changes. */
  readonly fingerprint: string
  /** The command that reproduces this result. */
  readonly reproduce: string
}

export type Verdict = 'pass' | 'unknown' | 'fail'

export interface ScenarioSummary {
  /** Name in the file. */
  readonly name: string
  /** Description in the file. */
  readonly description: string
  /** File as given on the command line. */
  readonly file: string
  /** SHA-256 of the scenario with all its defaults. */
  readonly digest: string
  /** Seed of all random streams. */
  readonly seed: string
  /** Length of a trial. */
  readonly horizon: number
  /** `new`: all parts are new at the start. `steady`: they have the ages of a system in operation. */
  readonly start: 'new' | 'steady'
  /** The calendar by which months and years are counted. */
  readonly calendar: string
  /** The `question` of the file; absent if it has none. */
  readonly question?: string
  /** The variant that `--variant` chose, or else the one that changes nothing; absent if there is neither. */
  readonly variant?: string
  /** Names of the file's variants; absent if it has none, or `--variant` chose one. */
  readonly variants?: readonly string[]
  /** Present if the file has a protocol or `replication`, but no fault, workload or target. It is for `nines check`. */
  readonly forCheck?: true
  /** Present if no fault of the file has `errors` or `bad-release`, so that it lacks bad releases. */
  readonly withoutReleases?: true
  /** Number of values that the file marks as placeholders with `FILL IN`; absent if there are none. */
  readonly placeholders?: number
  /** Options of the command line that change the simulation. Every command that the report suggests contains them. */
  readonly options: readonly string[]
}

export interface ServiceResult {
  /** Id in the file. */
  readonly id: string
  /** Readable kind: `5 of 6`, `raft of 3`. */
  readonly kind: string
  /** The same as data; absent for a service without members. */
  readonly layout?: ServiceLayout
  /** Time unavailability: the share of measured time in which the service predicate is false. */
  readonly unavailability: Estimate
  /**
   * Present if no outage was seen and no random fault stops a member or cuts it off. The upper end of `unavailability`
   * then only reflects the number of trials, so a report says "no outage in 20 trials".
   */
  readonly weakBound?: true
  /**
   * Present if `unavailability` comes from importance sampling. `outages`, `phases`, `downtime` and `causes` are still
   * those that the trials had.
   */
  readonly forcing?: ForcingResult
  /** The exact unavailability in the long run; present if that decides a target. Reports then show it. */
  readonly formula?: number
  /** The causes by that formula; reports show these. Absent if the service has maintenance. */
  readonly formulaCauses?: readonly SolvedCause[]
  /** Of a service of services: the ids of its members. */
  readonly of?: readonly string[]
  /** Ids of the services that it depends on, hard or soft; absent without any. */
  readonly dependsOn?: readonly string[]
  /** Present if it stands for the reads of a replicated service: the id of that service. Its own is `reads of db`. */
  readonly readsOf?: string
  /** Present if it needs a part that is never repaired. It then has no long run, and reports leave such figures out. */
  readonly withoutRepair?: true
  /** Present if its SLO counts only some hours of the week. */
  readonly hours?: ServiceHoursCounted
  /** What would keep more writes; present if a target on lost writes or on the RPO is missed, and a change is known. */
  readonly lossAdvice?: LossAdvice
  /** Present if nothing is random, so that the estimate of `unavailability` is exact whatever its confidence interval. */
  readonly exact?: true
  /** Share of time in which the service is up and lacks a soft dependency; null without soft dependencies. */
  readonly degraded: Estimate | null
  /** Mean share of its shards that lack the replicas they need; absent without shards. */
  readonly shardsDown?: Estimate
  /** Absent if it keeps no data, or the scenario erases none. */
  readonly durability?: DurabilityResult
  /** Number, lengths and distances of outages. */
  readonly outages: OutageSummary
  /** Downtime in microseconds summed over all trials, by phase; sums to `downtime`. */
  readonly phases: PhaseTimes
  /** Downtime summed over all trials. */
  readonly downtime: number
  /** Measured time, summed over all trials. */
  readonly measured: number
  /** Downtime by cause, largest first. It sums to `downtime` exactly. */
  readonly causes: readonly CauseShare[]
  /** Which of `causes` are one cause in a report. Absent without downtime, and in results of earlier versions. */
  readonly equalCauses?: readonly EqualCauses[]
  /** The causes by kind. Absent like `equalCauses`. */
  readonly kinds?: readonly KindShare[]
  /** Use of the error budget; null without an expected availability. */
  readonly budget: BudgetUse | null
  /** Months below the objective; null without an expected availability, and if a trial is shorter than a month. */
  readonly months: PeriodsBroken | null
  /** Years below its availability target; null if a trial is shorter than a year. Absent in results of earlier versions. */
  readonly years?: PeriodsBroken | null
  /** Downtime in each whole month of a trial, summed over trials. Absent in results of earlier versions. */
  readonly downtimeByMonth?: readonly number[]
  /** Present if parts age or faults come at given times. Otherwise `downtimeByMonth` varies only by chance. */
  readonly variesOverTime?: true
  /** Absent if a trial is shorter than a month, and in results of earlier versions. */
  readonly monthlyDowntime?: MonthlyDowntime
  /** Its bad minutes by each threshold. Absent unless a target counts them. */
  readonly slas?: readonly SlaResult[]
  /** Parts of outages in which no repair was awaited, and which another member or an election ended. */
  readonly failover: QuantileTable | null
  /** The product that the service models. */
  readonly preset?: PresetResult
  /** Where the time of failovers goes. */
  readonly failoverSteps?: FailoverSteps
  /** What failovers did to data. */
  readonly failoverData?: FailoverData
  /** How often outlier detection ejected a member, in all trials; absent without it, and with sampled traffic. */
  readonly ejections?: number
  /** The simulated attempts that Envoy sent or refused in panic, in all trials; absent without any. With sampled traffic, note R533 may be the only sign. */
  readonly panics?: number
  /** The steps of its autoscaler in all trials, and the range of the replicas. */
  readonly scaling?: { readonly up: number; readonly down: number; readonly fewest: number; readonly most: number }
  /** The failures at one time that it outlasts. Only for a service with a target, and absent if there are none. */
  readonly survives?: readonly Tolerance[]
  /** With `survives`: the services that fail over after such a loss. This one is down meanwhile. */
  readonly survivesAfter?: readonly string[]
  /** The steps of its recovery to which the file gives no time; absent if there are none. */
  readonly instantSteps?: readonly InstantStep[]
  /** The `forecast-factor` of the file: 8 of 10 real years have a downtime within this factor of the model's. */
  readonly forecastFactor?: number
  /** Lost writes, the RPO, conflicts and stale reads; absent without `replication`. */
  readonly replication?: ReplicationResult
  /** Absent unless it acts on warnings of its members. */
  readonly warnings?: WarningCounts
  /** Time from the first proposal for an epoch of a lock to the first process that knows the decision. */
  readonly decision: QuantileTable | null
  /** Where all faults are scripted: the least and the most downtime of a trial. */
  readonly inTrials?: TrialRange
  /** Time in which two members served at once, summed over all trials. */
  readonly dual: number
  /**
   * The trial with the most such time, and when it first began there. Absent if there was none, and without an
   * target on `two-at-once`.
   */
  readonly worstDual?: { readonly trial: number; readonly start: number }
  /** Attempts that the balancer made; absent if they are not measured. */
  readonly traffic?: TrafficResult
  /** Reactions of the balancer's health checks to failures; absent without health checks. */
  readonly health?: HealthResult
  /** What would help; present if the service misses a target on its availability or downtime. */
  readonly advice?: Advice
  /** The same figures without maintenance; absent if nothing is planned. */
  readonly unplanned?: UnplannedResult
}

/** The figures of a service without maintenance. Its budget is that of the targets with `unplanned`. */
export type UnplannedResult = Pick<ServiceResult, (typeof UNPLANNED_FIELDS)[number]>

export type { PhaseTimes }

export interface OutageSummary {
  /** Outages that began in a trial or were open at its start. */
  readonly count: number
  /** Outages still open at the horizon, whose full length is unknown. */
  readonly censored: number
  /** Time from the end of an outage to the start of the next. */
  readonly meanUp: Estimate | null
  /** Length of an outage. */
  readonly meanOutage: Estimate | null
  /** Time from the start of an outage to the start of the next. */
  readonly meanBetweenStarts: Estimate | null
  /** Lengths of outages. */
  readonly lengths: QuantileTable | null
  /** The longest outage of all trials. */
  readonly longest: OutageRef | null
  /** The longest outages with their phases and causes, longest first. */
  readonly worst: readonly OutageDetail[]
}

export interface OutageDetail extends OutageRef {
  /** Whether the outage was open at the end of its trial. */
  readonly censored: boolean
  /** What the service waited for. */
  readonly phases: PhaseTimes
  /** Length by cause, largest first. It sums to `length`. */
  readonly causes: readonly CauseShare[]
}

export interface WorstOutage extends OutageRef {
  /** Id of the service that was down. */
  readonly service: string
  /** Events in order of time, as `nines trace` prints them. */
  readonly lines: readonly TraceLine[]
  /** Number of lines beyond the limit, which were left out. */
  readonly omitted: number
}

export interface OutageRef {
  /** Number of the trial, for `nines trace --trial`. */
  readonly trial: number
  /** Start, from the start of measuring. */
  readonly start: number
  /** Length until its end, or until the end of the trial. */
  readonly length: number
}

export interface CauseShare {
  /** Stable id: the same in all runs of a scenario. */
  readonly id: string
  /** Readable name: `zone a: power`, `db-2: crash`, `false suspicion`. */
  readonly label: string
  /** Downtime that it caused. */
  readonly downtime: number
  /** Outages of which the cause has the largest share. */
  readonly outages: number
  /** Present in the causes of a service if it is maintenance. */
  readonly planned?: true
  /** In the causes of a service: the parts of `downtime` in which services failed over. */
  readonly failovers?: readonly FailoverShare[]
  /** In the causes of a service: the part in which its repair waited for a person. */
  readonly crew?: number
}

export interface BudgetUse {
  /** Unavailability allowed by the strictest availability target of the service. */
  readonly objective: number
  /** The window of the budget. */
  readonly window: 'month' | 'year'
  /** Length of the window. */
  readonly windowLength: number
  /** Downtime that the objective allows in a window. */
  readonly allowed: number
  /** Downtime in an average window. */
  readonly expected: Estimate
}

export interface ComponentResult {
  /** Id in the file; for a nested domain its path. */
  readonly id: string
  /** The group of a node, or the kind of a domain. */
  readonly kind: string
  /** Share of time in which it was down. */
  readonly unavailability: Estimate
  /** Number of failures over all trials. */
  readonly failures: number
}

export interface ExpectationResult {
  /** The target as the file has it. */
  readonly text: string
  /** Its name in the file, or empty. */
  readonly name: string
  /** `unknown` where the interval straddles the threshold. */
  readonly verdict: Verdict
  /** The word before the parenthesis. */
  readonly metric: string
  /** Id of the service, workload, node, domain or detector. */
  readonly subject: string
  /** Of `good-minutes`: the share of failures that makes a minute bad. */
  readonly errorShare?: number
  /** Of `first-outage`: the chance of a year without such an outage. */
  readonly yearWithoutOutage?: Estimate
  /** Of `first-outage` and `reliability` of a service with failovers: the same if those do not count. */
  readonly withoutFailovers?: Estimate
  /** Present if maintenance is left out. */
  readonly unplanned?: true
  /** `>=`, `>`, `<=` or `<`. */
  readonly op: string
  /** Threshold in `unit`. For an availability it is the unavailability that it allows. */
  readonly threshold: number
  /** Unit of the figures. A `duration` is in microseconds. */
  readonly unit: Unit
  /** The estimate of the trials in `unit`. Where `formula` decides, it may lie on the other side of the threshold. */
  readonly observed: Estimate | null
  /** Further trials that a verdict probably needs; null if it is not `unknown`, or if their number is unknown. */
  readonly moreTrials: number | null
  /** The reason for the verdict, or empty. */
  readonly why: string
  /** The target as the file states it. Absent in results of earlier versions. */
  readonly asWritten?: AsWritten
  /** For a latency, the share of requests that failed. It leaves them out only if another target counts them. Absent in results of earlier versions. */
  readonly failedShare?: number
  /** Present if nothing is random. The estimate is then exact whatever its confidence interval, and decides the verdict. */
  readonly exact?: true
  /** The exact figure by formula in `unit`, if it decides the verdict or the trials contradict it. */
  readonly formula?: number
  /** Present for a target on availability or downtime in a file with `uncertain` ranges, unless something that the model leaves out keeps it open. */
  readonly ranges?: RangeShare
  /** The verdict of the model itself, if something that it leaves out, `certainty` or a record has made it `unknown`. */
  readonly withdrawn?: Verdict
  /** What would meet a missed target on requests, latency, months or minutes. Advice on downtime stands with its service. */
  readonly advice?: Advice
}

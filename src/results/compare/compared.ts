import type { Operator, Unit } from '../comparison.js'
import type { EqualCauses } from '../run/equal-causes.js'
import type { ComparedData } from '../run/replication.js'
import type { Estimate, ExpectationResult, Note, PhaseTimes, Verdict, WorstOutage } from '../run/result.js'
import type { ServiceHoursCounted } from '../run/service-hours.js'
import type { SimulatedBy } from '../run/simulated-by.js'

/**
 * The latency of a failed request in a comparison. JSON has no infinity, and this number is above every duration. With a
 * minus sign it is the lower end of a difference that has none.
 */
export const INFINITE_LATENCY = Number.MAX_SAFE_INTEGER

/** A figure is rough if the half-width of its interval is above this share of it. It is then never shown without that. */
export const ROUGH = 0.25

/** What the answers of `nines compare` have in common. */
interface Compared {
  /** Version of nines. */
  readonly version: string
  /** The trials by the version that simulated them; absent if that is `version` for all. */
  readonly simulatedBy?: readonly SimulatedBy[]
  /** Name of the first scenario. */
  readonly name: string
  /** The `question` of the first scenario; absent if it has none. */
  readonly scenarioQuestion?: string
  /** Number of values that the file marks as placeholders with `FILL IN`; absent if there are none. */
  readonly placeholders?: number
  /** Seed of all variants. */
  readonly seed: string
  /** The metric that decides. */
  readonly by: ComparedMetric
  /** Notes that concern the use of the figures. */
  readonly notes: readonly Note[]
  /** The command that reproduces this result. */
  readonly reproduce: string
}

export interface ComparedMetric {
  /** As in a target: `latency(users, p99)`. */
  readonly text: string
  /** The word before the parenthesis, `cost`, or `mean-latency` for `latency(users, mean)`. */
  readonly metric: string
  /** Unit of all values and differences. A `duration` is in microseconds. */
  readonly unit: Unit
  /** Length of a month. Reports state differences of availability as downtime in a month. */
  readonly month: number
  /** Present if it leaves maintenance out. */
  readonly unplanned?: true
  /** Length of a year, the period of the metric `downtime`. Absent in results of earlier versions. */
  readonly year?: number
  /** Length of a trial. Reports state downtime in a trial if that is short. Absent in results of earlier versions. */
  readonly horizon?: number
  /** Present if it counts only the hours of its service. `month` and `year` are then the time within them. */
  readonly hours?: ServiceHoursCounted
}

/** Variants of a scenario that ran with the same random draws, or were solved. */
export interface CompareResult extends Compared {
  /** Name and version of this format. */
  readonly format: 'nines.compare/1'
  /** What was asked. */
  readonly question: 'ranking' | 'target' | 'curve' | 'baseline'
  /** Id of the main service; absent without one, and in results of earlier versions. */
  readonly service?: string
  /** Present if that service counts only some hours. */
  readonly serviceHours?: ServiceHoursCounted
  /** What the `causes` of the variants divide: an availability, failed requests, lost writes or a durability. */
  readonly causesOf?: ComparedMetric
  /** The worst verdict of the targets and of the answer. A target that no variant meets fails. */
  readonly verdict: Verdict
  /** What ended the simulation. `count` is a fixed number of trials, `limit` the maximum or the time. */
  readonly stopped: 'decided' | 'count' | 'limit' | 'interrupted'
  /** The best variant, or the cheapest that meets the target; null if there is none, or if no ranking is possible. */
  readonly best: string | null
  /** In a ranking, the variants that were not found worse than the best. */
  readonly tied: readonly string[]
  /** Variants about which the question is not settled. */
  readonly open: readonly string[]
  /** Probability that all intervals of differences hold together. With a target, that all verdicts on it do. */
  readonly level: number
  /** The smallest difference that matters; null for none. */
  readonly matters: number | null
  /** The difference that would pay for the smallest step in running cost. Absent without prices, and with `matters`. */
  readonly breakEven?: number
  /** The target as it was typed; null for none. */
  readonly target: string | null
  /** That target in the unit of the metric; absent without one. */
  readonly targetValue?: number
  /** The inputs that vary. */
  readonly axes: readonly ComparedAxis[]
  /** In order of rank. With a target they are in order of cost, and without a ranking in the given order. */
  readonly variants: readonly ComparedVariant[]
  /** Verdicts on differences. For an availability `observed` and `threshold` are differences of unavailabilities. */
  readonly expectations: readonly ExpectationResult[]
  /** Number of events over all trials. */
  readonly events: number
}

export interface ComparedAxis {
  /** The path of the input, or `variant` for files and named variants. */
  readonly name: string
  /** Its values as they are written. */
  readonly labels: readonly string[]
  /** The values of a range as numbers; null for a list. */
  readonly numbers: readonly number[] | null
  /** Unit of `numbers`: `s`, `/s`, `%`, `ppm` or empty. */
  readonly unit: string
  /** The scale of `numbers`; absent for a list. Without it the numbers count as evenly spaced. */
  readonly scale?: 'linear' | 'log'
}

export interface ComparedVariant {
  /** Its name in the table. */
  readonly name: string
  /** Index of its value on each axis. */
  readonly at: readonly number[]
  /** The variant as a scenario file. */
  readonly text: string
  /** Its values of the keys in which the variants differ, as YAML by path; absent for curves and baselines. */
  readonly settings?: { readonly [path: string]: string }
  /** Whether the metric is known by formula. */
  readonly exact: boolean
  /** Number of its trials. */
  readonly trials: number
  /** Present if `estimate` comes from importance sampling: the number of its side runs. */
  readonly sideRuns?: number
  /** The metric; null if too little was seen. In a latency and its differences, 9007199254740991 means infinite. */
  readonly estimate: Estimate | null
  /** Share of requests that failed; absent unless the metric is a latency. */
  readonly failed?: Estimate
  /** Unavailability of the main service; null without services. */
  readonly unavailability: Estimate | null
  /** Null for the reference itself, and if too little was seen. */
  readonly difference: Difference | null
  /** Verdict on the target; null without one. */
  readonly meets: Verdict | null
  /** Verdicts on the targets of its file, which do not affect `verdict`; absent without any. One that was not measured has no `observed`. */
  readonly targets?: readonly ExpectationResult[]
  /** Absent unless the metric is one of requests, and for curves. */
  readonly requests?: ComparedRequests
  /** In a curve, if it misses a target on requests: the services with too few slots, the fullest first. Absent without any. */
  readonly saturated?: readonly Saturation[]
  /** Its lost writes and its RPO; absent without `replication` or `backup`. */
  readonly data?: ComparedData
  /** Null unless all variants have prices. */
  readonly cost: VariantCost | null
  /** Its largest causes, at most eight; absent without `causesOf`. */
  readonly causes?: readonly ComparedCause[]
  /** Downtime of the main service in each month of a trial, summed over trials. */
  readonly downtimeByMonth: readonly number[]
  /** The shares of that downtime that were spent waiting for a person and for a spare; absent if neither occurred. */
  readonly waiting?: { readonly crew: number; readonly spare: number }
  /** The shares of that downtime by phase; absent if its trials and side runs had none. */
  readonly phases?: PhaseTimes
  /** The longest outage of the main service; absent without one, and for curves. */
  readonly worstOutage?: WorstOutage
}

/** A service whose load needs at least 80% of its slots. */
export interface Saturation {
  /** Id of the service. */
  readonly service: string
  /** The requests that its members then handle at once. */
  readonly slots: number
  /** Readable name of the fault that leaves it so few; absent if it is saturated without one. */
  readonly during?: string
  /** Id of the node that this fault takes away; absent if it takes several. */
  readonly down?: string
}

export interface ComparedCause extends EqualCauses {
  /** Readable name of the first of `ids`. */
  readonly label: string
  /** Its share of the variant's metric `causesOf`. */
  readonly share: number
  /** Present if it is maintenance. */
  readonly planned?: true
  /** The parts of `share` in which a service was failing over; only from trials. */
  readonly failovers?: readonly { readonly service: string; readonly share: number }[]
  /** The part of `share` that waited for a person; only from trials. */
  readonly crew?: number
}

/** How the requests of a workload fared. A figure is null if too little was seen. */
export interface ComparedRequests {
  /** Id of the workload. */
  readonly workload: string
  /** Id of the service whose members `imbalance` compares. */
  readonly service: string
  /** Share of requests that failed. */
  readonly failed: Estimate | null
  /** Median latency of all requests. A failed one counts as infinitely slow. */
  readonly p50: Estimate | null
  /** The 99th percentile of the same. */
  readonly p99: Estimate | null
  /** Work of the busiest member divided by the mean of all. */
  readonly imbalance: Estimate | null
  /** Means of a trial, over the caches of that service: as in `MemberResult.keys`. Absent without a cache. */
  readonly keys?: { readonly lookUps: number; readonly hits: number; readonly moved: number }
}

export interface Difference {
  /** Name of the reference. */
  readonly to: string
  /** The metric of the variant minus that of the reference. */
  readonly estimate: Estimate
  /** `none`: the interval contains zero. `unknown`: outages that could decide were too rare, a doubt could reverse it, or a latency may be infinite. */
  readonly finding: 'better' | 'worse' | 'none' | 'unknown'
  /** Factor by which common random numbers reduced the variance; null if trials are not paired or do not differ. */
  readonly pairing: number | null
}

/** Costs of a month. */
export interface RunningCost {
  /** The currency in the file. */
  readonly currency: string
  /** Cost of all nodes. */
  readonly nodes: number
  /** Cost of transfers between zones. */
  readonly transfers: number
  /** Cost of on-call incidents. */
  readonly incidents: number
  /** Other costs. */
  readonly other: number
  /** The sum of these four. */
  readonly running: number
}

export interface VariantCost extends RunningCost {
  /** With the cost of outages; null if too little was seen. */
  readonly total: number | null
  /** Whether no other variant beats it in both the running cost and the metric. With `--by cost` that is availability. */
  readonly unbeaten: boolean
  /** In a ranking, its `total` minus that of the reference; absent for the reference itself. */
  readonly difference?: Estimate
}

/** The influence of inputs that are not known exactly. */
export interface InfluenceResult extends Compared {
  /** Name and version of this format. */
  readonly format: 'nines.influence/1'
  /** The scenario file. */
  readonly text: string
  /** Number of random points. Negligible inputs among many have fewer. */
  readonly points: number
  /** Trials of each evaluation; 0 for formulas. */
  readonly trials: number
  /** Mean of the metric over the ranges of the inputs. */
  readonly mean: number
  /** Standard deviation that the ranges cause. Only better data reduces it. */
  readonly fromInputs: number
  /** Standard error of a run with `studyTrials` trials; 0 for formulas. More trials reduce it. */
  readonly fromTrials: number
  /** The number of trials in the file. */
  readonly studyTrials: number
  /** The metric with every input in the middle of its range; absent where the inputs have no `ends`. */
  readonly centre?: number
  /** The first target of the file on this metric; absent without one. */
  readonly target?: InfluenceTarget
  /** The largest influence first. */
  readonly inputs: readonly InputInfluence[]
}

export interface InfluenceTarget {
  /** As it is written in the file. */
  readonly text: string
  /** `>=`, `>`, `<=` or `<`. */
  readonly op: Operator
  /** In the unit of the metric. */
  readonly threshold: number
}

/** An input at one end of its range, with all others in the middle of theirs. */
export interface RangeEnd {
  /** The value of the input, such as `3h`, or the factor of a distribution, such as `×2`. */
  readonly label: string
  /** The metric. */
  readonly value: number
}

export interface InputInfluence {
  /** Path of the input. */
  readonly name: string
  /** Its range. */
  readonly range: string
  /** First-order Sobol index: the share of the variance that exact knowledge of this input would remove. */
  readonly first: Estimate
  /** Total Sobol index: the share that would remain with exact knowledge of all others. */
  readonly total: Estimate
  /** The lower and the upper end of its range; absent if one of them has errors or shows too little. */
  readonly ends?: readonly RangeEnd[]
}

/** A difference below this share of the metric, or of the error budget, changes no decision. */
export const NEGLIGIBLE_SHARE = 0.01

import type { KindShare } from '../run/cause-shares.js'
import type { SolvedDurability } from '../run/durability.js'
import type { SolvedCause } from '../run/equal-causes.js'
import type { InstantStep } from '../run/instant-step.js'
import type { ExpectationResult, Note, ScenarioSummary, Verdict } from '../run/result.js'
import type { ServiceHoursCounted } from '../run/service-hours.js'
import type { ServiceLayout } from '../run/service-layout.js'
import type { Tolerance } from '../tolerance.js'
import type { Advice, LossAdvice } from './advice.js'
import type { SolvedCutSets } from './fault-tree.js'

/**
 * A scenario solved by formulas, as plain, versioned data: steady-state unavailabilities from structure functions.
 * Durations are in microseconds, and rates are per year of the scenario's calendar. Probabilities are unavailabilities.
 */
export interface SolveResult {
  /** Name and version of this format. */
  readonly format: 'nines.solve/1'
  /** Version of nines. */
  readonly version: string
  /** The solved scenario. */
  readonly scenario: SolvedScenario
  /** The worst verdict of the targets. One that is `not-solved` counts as `unknown`. */
  readonly verdict: Verdict
  /** The verdict on each target. */
  readonly expectations: readonly SolvedExpectation[]
  /** The figures of each service. */
  readonly services: readonly SolvedService[]
  /** The scenario file, merged with the files that it extends. Absent in results of earlier versions. */
  readonly text?: string
  /** Assumptions of the answer, and what it leaves out. */
  readonly notes: readonly Note[]
  /** The command that reproduces this result. */
  readonly reproduce: string
}

export interface SolvedExpectation
  extends Pick<
    ExpectationResult,
    | 'text'
    | 'name'
    | 'metric'
    | 'subject'
    | 'unplanned'
    | 'op'
    | 'threshold'
    | 'unit'
    | 'why'
    | 'asWritten'
    | 'ranges'
    | 'withdrawn'
  > {
  /** `not-solved`: formulas do not cover this target, and it counts as `unknown` for the overall verdict. */
  readonly verdict: Verdict | 'not-solved'
  /** Value in the metric's unit; null if unknown. */
  readonly observed: number | null
  /** Lower bound of the true value, equal to `observed` if that is exact; null without a bound. */
  readonly low: number | null
  /** Upper bound of the true value; null without a bound. */
  readonly high: number | null
  /** Of `first-outage`: the chance of a year without such an outage. */
  readonly yearWithoutOutage?: SolvedFigure
  /** Of `first-outage` and `reliability` of a service with failovers: the same if those do not count. */
  readonly withoutFailovers?: SolvedFigure
}

/** An estimate with bounds for the true value. */
export interface SolvedFigure {
  /** The estimate. */
  readonly value: number
  /** The lower bound, equal to `value` if that is exact. */
  readonly low: number
  /** The upper bound; null without one. */
  readonly high: number | null
}

/** The first outage of a service, from all up and new. */
export interface SolvedFirstOutage {
  /** The mean time until it. */
  readonly mean: SolvedFigure
  /** The chance of a year without an outage. */
  readonly yearWithoutOutage?: SolvedFigure
  /** The mean time if failovers do not count; absent without failovers. */
  readonly withoutFailovers?: SolvedFigure
}

export interface SolvedService {
  /** Id in the file. */
  readonly id: string
  /** Readable kind: `5 of 6`, `raft of 3`. */
  readonly kind: string
  /** The same as data; absent for a service without members. */
  readonly layout?: ServiceLayout
  /** Ids of the services that it consists of or depends on. Absent in results of earlier versions. */
  readonly dependsOn?: readonly string[]
  /** Present if it stands for the reads of a replicated service: the id of that service. Its own is `reads of db`. */
  readonly readsOf?: string
  /** Present if it needs a part that is never repaired. It then has no long run, and reports leave such figures out. */
  readonly withoutRepair?: true
  /** Present if its SLO counts only some hours of the week. */
  readonly hours?: ServiceHoursCounted
  /**
   * Unavailability of the structure: the share of time in which too few members can serve. It is exact under the
   * assumptions in the notes.
   */
  readonly unavailability: number
  /** Unavailability with failovers, estimated to first order, of this service and of its hard dependencies. */
  readonly total: number
  /** Causes of unavailability that no figure contains; empty if the figures are complete. */
  readonly leftOut: readonly string[]
  /**
   * Bounds of `unavailability`, with null for none. Present if that is an estimate because of crews, spares, dormancy
   * or the members that answer reads.
   */
  readonly range?: { readonly low: number; readonly high: number | null }
  /** Bounds of `total`. Present if they are more than a factor of three apart; reports then show them in its place. */
  readonly wideBounds?: { readonly low: number; readonly high: number }
  /** Share of `total` in which its cause waits for a person or a spare; absent if none, or if it is not known. */
  readonly waiting?: number
  /** Failovers; null for a service without a leader to replace. */
  readonly failover: SolvedFailover | null
  /**
   * Share of time, contained in `total`, in which the leader is lost and too few members are up to elect another,
   * though enough to commit; and its maximum. Absent where this is impossible.
   */
  readonly unreplaced?: { readonly unavailability: number; readonly most: number }
  /** Share of time in which the service is up and lacks a soft dependency; null without soft dependencies. */
  readonly degraded: number | null
  /** Mean share of its shards that lack the replicas they need; absent without shards. */
  readonly shardsDown?: number
  /** Absent if it keeps no data, if the scenario erases none, and without a formula. */
  readonly durability?: SolvedDurability
  /** Outages of the structure alone; null if it never fails. */
  readonly outages: { readonly perYear: number; readonly meanUp: number; readonly meanOutage: number } | null
  /** Absent where it is expensive to compute, or its bounds are far apart. */
  readonly firstOutage?: SolvedFirstOutage
  /** The share of months that miss its availability target; absent without one, or without a cheap formula. */
  readonly monthsBroken?: SolvedFigure
  /** Causes of `total`, largest first, with equal parts as one. Absent in results of earlier versions. */
  readonly causes?: readonly SolvedCause[]
  /** Their sums by kind, largest first. Waits for people count with their faults. */
  readonly kinds?: readonly KindShare[]
  /** Importance of each component, largest criticality first. */
  readonly components: readonly ComponentImportance[]
  /** Importance of similar components together, largest criticality first. */
  readonly families: readonly GroupImportance[]
  /** Importance of domains with all their content, largest criticality first. */
  readonly domains: readonly GroupImportance[]
  /** Present if `causes`, `components`, `families` and `domains` are empty because the system is too large to list all. */
  readonly listsOmitted?: true
  /** The failures at one time that it outlasts. Only for a service with a target, and absent if there are none. */
  readonly survives?: readonly Tolerance[]
  /** With `survives`: the services that fail over after such a loss. This one is down meanwhile. */
  readonly survivesAfter?: readonly string[]
  /** The steps of its recovery to which the file gives no time; absent if there are none. */
  readonly instantSteps?: readonly InstantStep[]
  /** The `forecast-factor` of the file: 8 of 10 real years have a downtime within this factor of the model's. */
  readonly forecastFactor?: number
  /** Minimal sets of components whose joint failure takes the service down; null unless requested. */
  readonly cutSets: Pick<SolvedCutSets, 'maxOrder' | 'count' | 'byOrder' | 'sets'> | null
  /** Effects of single changes, the best first. Those with a known cost lead, in order of gain per cost. */
  readonly changes: readonly Change[]
  /** Changes that reach the next nine. */
  readonly nextNine: NextNine
  /** Present if the search for `changes` and `nextNine` reached its limit of work. */
  readonly changesTruncated?: true
  /** What would help; present if the estimate misses a target on the availability or downtime. */
  readonly advice?: Advice
  /** The writes that its failovers lose; absent without `replication`, a primary or a formula. */
  readonly losses?: SolvedLosses
  /** What would keep more writes; present if a target on lost writes or on the RPO is missed, and a change is known. */
  readonly lossAdvice?: LossAdvice
  /** Number of nodes of the decision diagrams. */
  readonly diagramNodes: number
  /** The same figures without maintenance; absent if nothing is planned. */
  readonly unplanned?: SolvedUnplanned
}

export interface SolvedLosses {
  /** The time in a year whose acknowledged writes are lost. */
  readonly time: SolvedFigure
  /** Mean number of writes a second; 0 if the scenario gives none. */
  readonly writeRate: number
  /** The share of the estimate that is lost to members which take over after they were down. */
  readonly stale: number
  /** Why no write can be lost; absent if one can. */
  readonly guarantee?: string
}

/** The figures of a service without maintenance. */
export type SolvedUnplanned = Pick<
  SolvedService,
  | 'unavailability'
  | 'total'
  | 'wideBounds'
  | 'waiting'
  | 'causes'
  | 'changes'
  | 'nextNine'
  | 'changesTruncated'
  | 'advice'
>

/** Failovers: the leader or primary stops, and the service is down until the next one serves. */
export interface SolvedFailover {
  /** Number per year. */
  readonly perYear: number
  /** Mean length of one. */
  readonly length: number
  /** Unavailability that they add. */
  readonly unavailability: number
  /** Phases of a failover, with their mean lengths. */
  readonly terms: readonly { readonly what: string; readonly mean: number }[]
  /** Absent without warnings. `unavailability` includes them. */
  readonly handOvers?: SolvedHandOvers
  /** Of a standby between services: the outages in a year that a repair ends before a failover does. `unavailability` includes them. */
  readonly repairedPerYear?: number
}

/** Preventive failovers: a warned leader or primary hands over before it fails. */
export interface SolvedHandOvers {
  /** Number per year, without failbacks. */
  readonly perYear: number
  /** Those of them that follow false alarms. */
  readonly falseAlarms: number
  /** Mean downtime of one. */
  readonly length: number
}

export interface Importance {
  /**
   * Birnbaum importance, U(it is down) - U(it is up): the probability that the service depends on the component at a
   * given time.
   */
  readonly birnbaum: number
  /** Criticality: `birnbaum` × its unavailability / U. */
  readonly criticality: number
  /**
   * Fussell-Vesely importance, 1 - U(it never fails) / U: the share of the downtime that would disappear with its
   * failures.
   */
  readonly fussellVesely: number
  /** Risk achievement worth, U(it is down) / U. */
  readonly raw: number
  /** Risk reduction worth, U / U(it never fails); null if it is infinite. */
  readonly rrw: number | null
}

export interface ComponentImportance extends Importance {
  /** Id of the component and its failure. */
  readonly id: string
  /** Readable name: `db-2: crash`. */
  readonly label: string
  /** Unavailability of the component itself. */
  readonly unavailability: number
  /** Failures of the component per year. */
  readonly failuresPerYear: number
  /** Outages per year that begin with its failure. */
  readonly outagesPerYear: number
  /** Probability that it is down while the service is down. */
  readonly diagnostic: number
}

export interface GroupImportance extends Omit<Importance, 'criticality'> {
  /** Id of the group or domain. */
  readonly id: string
  /** Number of its components. */
  readonly components: number
  /** Outages per year that begin with the failure of one of them. */
  readonly outagesPerYear: number
}

/** A possible change, and the service's total unavailability after it. */
export interface Change {
  /** Readable description. */
  readonly what: string
  /** The same in the imperative: `Add a seventh web node`. Results of earlier versions get it when they are upgraded. */
  readonly instruction?: string
  /** The words of the instruction that are names from the file. */
  readonly names?: readonly string[]
  /** Present if it makes a failure happen less often, which few teams can do. */
  readonly lowersFailureRate?: true
  /** Unavailability of the service after the change. */
  readonly unavailability: number
  /** Present if that depends on hours or distributions that the formulas only estimate. */
  readonly isEstimate?: true
  /** As in `AdvisedChange`. */
  readonly wideBounds?: { readonly low: number; readonly high: number }
  /** As in `AdvisedChange`. */
  readonly assumes?: string
  /** What the change adds to the running cost of a month; absent if that is not known. */
  readonly cost?: { readonly amount: number; readonly currency: string }
}

/**
 * Changes that reduce the unavailability to a tenth, rounded to a whole number of nines. Each step is the best change
 * after the previous ones.
 */
export interface NextNine {
  /** Target unavailability. */
  readonly target: number
  /** Whether the steps reach the target. */
  readonly reached: boolean
  /** The changes in order. */
  readonly steps: readonly Change[]
}

interface SolvedScenario
  extends Pick<
    ScenarioSummary,
    | 'name'
    | 'question'
    | 'description'
    | 'file'
    | 'digest'
    | 'calendar'
    | 'placeholders'
    | 'variant'
    | 'variants'
    | 'forCheck'
    | 'withoutReleases'
  > {
  /** The options that load the user's modules; absent without any. */
  readonly options?: readonly string[]
}

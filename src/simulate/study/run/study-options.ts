import type { TrialDowntime } from '../../../base/statistics/index.js'
import type { Estimate, Note, TrialRow } from '../../../results/index.js'
import type { PlannedWork, Stage } from './planned-work.js'
import type { Stop } from './stop.js'
import type { TrialStore } from './trial-store.js'
import type { Variation } from './variation.js'

export interface StudyOptions extends Variation {
  /** By default that of the scenario, like the next two options. */
  readonly seed?: string
  /** If the file states none either, their number follows from the work of a trial, and from whether a target is open. */
  readonly trials?: number
  /**
   * Relative half-width of unavailability at which to stop, for every service in an expectation; 0 for a fixed number
   * of trials.
   */
  readonly precision?: number
  /** True to judge by the trials alone, also where a formula is exact. */
  readonly trialsOnly?: boolean
  /** Number of threads. The result does not depend on it. */
  readonly workers: number
  /** The file as given on the command line, for the command that reproduces the result. Default: `<scenario>`. */
  readonly file?: string
  /** The text of the file. The result then stores it, and the events of the worst outage, whose trial runs again. */
  readonly text?: string
  /** True where only the outages of services are wanted. A study with sampled traffic then ends before its sample, as incomplete. */
  readonly withoutSample?: boolean
  /** Trials that need not run again. */
  readonly store?: TrialStore
  /** Called with the figures of every service, for each trial in turn. */
  readonly onTrialRows?: (rows: readonly TrialRow[]) => void
  /** Called before the trials, with the number of events that they will probably have. If they take long, `slow` says where no time is skipped, and names an overload. */
  readonly onStart?: (events: number, slow: readonly Note[]) => void
  /** Called before each series of trials, and before each kind of work after them. */
  readonly onPlan?: (work: PlannedWork) => void
  readonly onStage?: (stage: Stage) => void
  readonly onProgress?: (progress: Progress) => void
  /** Called once with the downtimes of every trial, for `comparePaired` and other statistics. */
  readonly onDowntimes?: (downtimes: Downtimes) => void
  /**
   * Called every few milliseconds of work on this thread, also within a trial, with the events since its last call. An
   * error that it throws ends the study.
   */
  readonly onTurn?: (events: number) => void
  /** Set `requested` to end the study after the running trials. */
  readonly stop?: Stop & { requested: boolean }
}

/** Downtimes by service, one entry for each trial in order of number. */
export type Downtimes = { readonly [service: string]: readonly TrialDowntime[] }

export interface Progress {
  readonly done: number
  readonly asked: number
  /** Simulated time so far over all trials, in microseconds. */
  readonly simulated: number
  /** Relative half-width that ends the study early; 0 if none was requested. */
  readonly precision: number
  /** True while the run goes on for an open target. It may then end before `asked`. */
  readonly isContinued?: boolean
  /**
   * Unavailability of the main service. With a precision it is that of the service with the widest interval. It is
   * computed on access.
   */
  readonly unavailability: Estimate | null
}

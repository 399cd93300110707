import type { Estimate } from '../run/result.js'

/** What a faulty protocol costs under the failures of a scenario. Times are in microseconds. */
export type BugCost = MeasuredCost | UnknownCost

/** An amount in a year. If none was seen, the size of an incident is unknown, so only their number has a bound. */
export type YearlyCost =
  { readonly seen: true; readonly perYear: Estimate } | { readonly seen: false; readonly mostIncidents: number }

export interface MeasuredCost {
  /** Other kinds say why there is no figure. */
  readonly kind: 'measured'
  /** Number of simulated trials. */
  readonly trials: number
  /** Length of a trial. */
  readonly horizon: number
  /** Whether that is less than in the scenario. */
  readonly shortened: boolean
  /** Faults that began in all trials. */
  readonly faults: number
  /** Labels of the sources of faults that never struck. The figures omit their cost. */
  readonly unseen: readonly string[]
  /** Whether faults or operations have fixed times. They count as if they recurred with every horizon. */
  readonly scheduled: boolean
  /** Trials that ended with the service down, long after all faults had ended. */
  readonly unrecovered: number
  /** From all causes. */
  readonly downtime: YearlyCost
  /** Null for a protocol without a single leader. */
  readonly twoAtOnce: YearlyCost | null
  /** `no-log`: the protocol applies no writes. `no-writes`: the workloads only read, or no write was acknowledged. */
  readonly writes: CostOfWrites | 'no-log' | 'no-writes'
  /** The correct protocol under the same faults; null if none was given. */
  readonly reference: {
    /** Downtime in a year of the faulty protocol minus that of the correct one; null if equal in every trial. */
    readonly addedDowntime: Estimate | null
    readonly twoAtOnce: YearlyCost
    readonly lostWrites: YearlyCost
  } | null
}

export interface CostOfWrites {
  /** Writes a second. */
  readonly rate: number
  /** True if no workload gives the rate. */
  readonly assumed: boolean
  /** Number of simulated writes that were acknowledged, and found to be kept or lost. */
  readonly checked: number
  /** Acknowledged writes that were lost. */
  readonly lost: YearlyCost
}

/** Where a simulation ended early. */
interface Stop {
  readonly of: 'protocol' | 'reference'
  readonly trial: number
  /** From the start of measuring; negative in the warm-up. */
  readonly at: number
}

/** The reasons for which there is no figure. */
export type UnknownCost =
  /** No fault of the scenario affects the service, and no cost was seen without one. */
  | { readonly kind: 'no-faults' }
  | { readonly kind: 'never-serves' }
  | { readonly kind: 'unsupported'; readonly reason: string }
  /** `noLeap` says why quiet time cannot be skipped; it is empty otherwise. */
  | { readonly kind: 'few-faults'; readonly faults: number; readonly simulated: number; readonly noLeap: string }
  | (Stop & { readonly kind: 'error'; readonly message: string })
  /** The limit of events was reached in this condition of the service. */
  | (Stop & { readonly kind: 'unfinished'; readonly condition: 'up' | 'down' | 'two-at-once'; readonly noLeap: string })

/** One service in one trial, as CSV output has it. Durations are in microseconds. */
export interface TrialRow {
  readonly variant: string
  readonly trial: number
  readonly service: string
  readonly measured: number
  readonly downtime: number
  readonly outages: number
  readonly longest: number
  /** Null if no requests to the service were simulated, like the next three. */
  readonly requests: number | null
  readonly failed: number | null
  readonly p50: number | null
  readonly p99: number | null
  /** By the title of their column, the figures of its data. Absent without `replication`. */
  readonly data?: {
    readonly acknowledged_writes: number
    readonly lost_writes: number
    readonly longest_data_loss_s: number
    readonly conflicts: number
    readonly reads: number
    readonly stale_reads: number
    readonly asynchronous_s: number
  }
  /** By their text, the metrics that count bad minutes or the months of a workload. Absent without any. */
  readonly slas?: { readonly [metric: string]: number }
}

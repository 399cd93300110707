import type { Histogram } from '../../base/statistics/index.js'

/**
 * The requests of one trial by interval of time. Pages draw it, and no stored result contains it. Times are microseconds
 * from the start of measuring.
 */
export interface TrafficOverTime {
  readonly trial: number
  /** The series for which this trial has the most failed requests; null if no request failed in any trial. */
  readonly worstFor: string | null
  /**
   * What was simulated. `trial`: the whole trial again. `start`: its beginning. `episode`: new requests under the
   * faults that the trial has around its worst moment.
   */
  readonly extent: 'trial' | 'start' | 'episode'
  readonly from: number
  readonly to: number
  /** Length of an interval. The last one ends at `to`, and may be shorter. */
  readonly interval: number
  /** Empty if a replay takes too many events to reach the first request. */
  readonly series: readonly TrafficSeries[]
  /** Number of workloads or variants beyond the limit, which were left out. */
  readonly omitted: number
}

/** One workload, with a value for each interval. A request counts in the interval in which it ends. */
export interface TrafficSeries {
  /** Id of the workload, or name of the variant. */
  readonly name: string
  readonly requests: readonly number[]
  readonly failed: readonly number[]
  /** The requests that began in each interval, and the retries that clients sent in it. Absent if no client retries. */
  readonly retrying?: { readonly begun: readonly number[]; readonly retries: readonly number[] }
  /** Latencies of successful requests; null in an interval without one. */
  readonly p50: readonly (number | null)[]
  readonly p99: readonly (number | null)[]
  /** Latencies of the successful requests of all intervals. */
  readonly latency: Histogram
  /** The deadline of a request, or else the timeout of an attempt. */
  readonly timeout: number
  /** The upper limits that targets set for quantiles of the latency. */
  readonly targets: readonly { readonly quantile: number; readonly limit: number }[]
  /** Whether the members are pods, which come and go. */
  readonly isOnPods: boolean
  /** The members of the workload's service, without places that had no pod. Empty without a balancer. */
  readonly members: readonly MemberLoad[]
  /** The faults and operations that concern the service, in order of time. Of very many, the largest are kept. */
  readonly faults: readonly FaultSpan[]
}

export interface MemberLoad {
  readonly id: string
  /** Attempts that the balancer sent to the member in each interval, from all workloads. */
  readonly attempts: readonly number[]
  /** Latencies of the attempts that it answered, over all intervals. */
  readonly latency: Histogram
}

/** A fault, cut to the recorded time. An operation is a moment, so its `from` and `to` are equal. */
export interface FaultSpan {
  /** What the subject is: `node`, `fault`, `operation`, or the kind of a domain. */
  readonly kind: string
  /** Its id. */
  readonly subject: string
  /** Completes a sentence about the subject: `is slow`. */
  readonly state: string
  readonly from: number
  readonly to: number
  /** Number of the nodes that it affects. */
  readonly size: number
  /** Their ids, if they are few. */
  readonly nodes: readonly string[]
}

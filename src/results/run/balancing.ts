import type { Interval as Estimate, QuantileTable } from '../../base/statistics/index.js'

/**
 * Health checks, summed over members and trials. A member fails when it stops, is paused, or is cut off from the
 * balancer.
 */
export interface HealthResult {
  /** The product that the checks imitate. */
  readonly check: string
  /** Time from a failure until the checks mark the member as down. */
  readonly takenOut: QuantileTable | null
  /** Failures that ended before the checks marked the member as down. */
  readonly unnoticed: number
  /** Failures that were undetected at the end of measuring. */
  readonly open: number
  /** Time from a failure to the last request sent to the member while it was down. */
  readonly lastRequest: QuantileTable | null
  /** Failures during which no request was sent to the member. */
  readonly spared: number
  /** Requests sent to members that were down. */
  readonly sent: number
  /** Number of times a serving member was marked as down. */
  readonly falseSuspicions: number
  /** Total length of those times, in microseconds. */
  readonly falseSuspicionTime: number
}

/** Attempts at a service, summed over all trials. */
export interface TrafficResult {
  /** Number of attempts. */
  readonly attempts: number
  /** Requests rejected because no member was available. */
  readonly refused: number
  /** Attempts repeated by the balancer itself. */
  readonly repeated: number
  /** Waiting times of requests that waited at the balancer. */
  readonly waits: QuantileTable | null
  /** Time from sending an attempt to its successful answer, over all members. */
  readonly latency?: QuantileTable | null
  /**
   * The highest value of any member, divided by the mean: for attempts, and for work. The interval is that of work; it
   * needs two trials. Pods count for their time in the endpoints. With `connections`, the highest value is taken in
   * each trial. Without them, pods have no interval.
   */
  readonly imbalance: { readonly attempts: number; readonly work: number; readonly interval?: Estimate }
  /** The figures of each member. Of a set of pods, only the slots that were ever in the endpoints. */
  readonly members: readonly MemberResult[]
}

export interface MemberResult {
  /** Id of the node. */
  readonly id: string
  /** Attempts sent to the member. */
  readonly attempts: number
  /** Attempts without a successful answer. */
  readonly failed: number
  /** Share of its slots' time that was spent on work; of a pod, of its time in the endpoints. */
  readonly utilization: number
  /** Time from sending an attempt to its successful answer. */
  readonly latency: QuantileTable | null
  /** Look-ups in the member's cache, how many found their key, and how many missed a key that another member held; absent without a cache. */
  readonly keys?: { readonly lookUps: number; readonly hits: number; readonly moved?: number }
  /** The connections that it holds at the end of a trial, on average; absent unless a workload has `connections`. */
  readonly connections?: number
}

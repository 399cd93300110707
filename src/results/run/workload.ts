import type { Interval as Estimate, QuantileTable } from '../../base/statistics/index.js'
import type { EqualCauses } from './equal-causes.js'
import type { SlaResult } from './sla.js'

/** The smallest and the largest figure of a single trial. */
export interface TrialRange {
  /** The figure of the trial that has the smallest. */
  readonly least: number
  /** The figure of the trial that has the largest. */
  readonly most: number
}

export interface WorkloadResult {
  /** Id in the file. */
  readonly id: string
  /** Id of the target service. */
  readonly service: string
  /** Id of the domain of its clients; absent if they have none. */
  readonly domain?: string
  /** With `hedge`: the copies that were sent, over all trials. Absent where requests are sampled. */
  readonly hedged?: number
  /** Number of requests over all trials. */
  readonly requests: number
  /** Requests without a successful answer within the deadline. */
  readonly failed: number
  /** Request unavailability: the share not answered within the deadline. */
  readonly unavailability: Estimate
  /** Time from request to answer. */
  readonly latency: QuantileTable | null
  /** Failed requests by kind of error. */
  readonly errors: readonly { readonly kind: string; readonly count: number }[]
  /**
   * Requests answered in time per second. This field and the following ones exist only where requests are measured in
   * detail.
   */
  readonly goodput?: Estimate
  /** Figures by class of request. */
  readonly classes?: readonly ClassResult[]
  /** Failed requests by cause, largest first. They sum to `failed`. */
  readonly charges?: readonly { readonly id: string; readonly label: string; readonly requests: number }[]
  /** Which of `charges` are one cause in a report. Absent without any, and in results of earlier versions. */
  readonly equalCauses?: readonly EqualCauses[]
  /**
   * The retries of all `requests`, and those that a retry budget denied. Absent without a back-off, a budget, or
   * retries against errors of members or a service of services.
   */
  readonly retries?: { readonly made: number; readonly denied?: number }
  /**
   * The trials that ended while requests still failed because of a fault, and the share that has failed since those
   * failures began. Absent if the system recovers, or has no fallback, circuit breaker or cache with calls.
   */
  readonly unrecovered?: { readonly trials: number; readonly failing: number }
  /** The trial with the most failed requests. Absent if none failed, and in results of earlier versions. */
  readonly worstTrial?: number
  /** Where all faults are scripted and every request is simulated: the range of the failed requests of a trial. */
  readonly inTrials?: TrialRange
  /** Its months by failed requests, then by each threshold of bad minutes. Absent unless a target counts them. */
  readonly slas?: readonly SlaResult[]
}

/** Requests from one service to another, with the fields of a workload. */
export interface CallResult extends WorkloadResult {
  /** The service that sends them. */
  readonly caller: string
  /** Requests that the caller cancelled before their outcome. `requests` does not contain them. */
  readonly cancelled: number
  /** With a `circuit-breaker`: how often those of all members opened in all trials, and the attempts that they rejected. */
  readonly breaker?: { readonly opened: number; readonly rejected: number }
}

export interface ClassResult {
  /** Id in the file. */
  readonly id: string
  /** Number of requests over all trials. */
  readonly requests: number
  /** Requests without a successful answer within the deadline. */
  readonly failed: number
  /** Share of failed requests. */
  readonly unavailability: Estimate
  /** Time from request to answer. */
  readonly latency: QuantileTable | null
}

import type { Distribution } from '../../base/distributions/index.js'

/** The calls that a request of a service makes to other services. */
export interface Calls {
  /** Whether a request keeps its slot during its calls. */
  readonly blocking: boolean
  /** Successive stages. The calls of a stage are made at once. */
  readonly stages: readonly (readonly Call[])[]
  /** Further work after the calls; absent for none. */
  readonly after?: Distribution
}

/** A call that a request makes to another service. */
export interface Call {
  /** Index of the workload that counts its requests and defines how they are made. */
  readonly workload: number
  /** Number of requests. With `each` it is the number of members, and each gets one. */
  readonly requests: number
  readonly each: boolean
  /** Number of answers that are enough. */
  readonly needs: number
  /** Probability that the call is made. */
  readonly share: number
  /** Whether the answer is sent without it if the call fails. */
  readonly optional: boolean
  /** Whether its requests have their own keys, instead of the key of the request that makes the call. */
  readonly ownKeys: boolean
  /**
   * True if it is made only when the call before it in the stage has failed or missed. It has the `share` and the
   * `optional` of that call, and the next workload after it.
   */
  readonly isFallback?: true
}

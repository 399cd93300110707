import type { DetectionTally } from './detection.js'

/** What requests would meet in a trial that ran without them. */
export interface Survey {
  /** The conditions, the kinds of causes and the suspects that occurred, each once. */
  readonly conditions: ClusterCondition[]
  readonly causes: string[]
  /** The causes of the plan that a failed request would be charged to. A condition names only their kinds. */
  readonly suspects: (readonly number[])[]
  /** In order. The first is at the start of measuring. */
  readonly marks: SurveyMark[]
  /** By service, once the trial has ended: the time of each member outside its balancer, and what its checks noticed. */
  readonly pools?: readonly { readonly absent: readonly number[] | null; readonly detection: DetectionTally | null }[]
}

/** The state of the cluster, as far as it affects requests. Its words are the same for parts that are alike. */
export interface ClusterCondition {
  /** What may fail a request by itself, such as an outage, a slow link, or a dead member that still gets requests. */
  readonly grave: readonly string[]
  /** Members that have crashed, and that are avoided. They only leave more work to the others. */
  readonly mild: readonly string[]
  /** True if `mild` stands for several different conditions. */
  readonly isMixed: boolean
  /** Whether a service with requests is down. */
  readonly isOutage: boolean
  /** Present if a service with a cache is not as it usually is. Its keys may then be lost or moved. */
  readonly touchesCache?: true
  /** A rank among conditions: the shares of the members that are lost or of the requests that fail, added up. */
  readonly harm: number
}

/**
 * A change: its time from the start of measuring, the end of a warm-up that it begins or else the same time, and the
 * indices of the condition after it, of its cause, and of the suspects after it.
 */
export type SurveyMark = readonly [at: number, until: number, condition: number, cause: number, suspects: number]

/** The cause of an outage or a change of leader that nothing else explains. */
export const NO_FAULT = 'no fault'

import type { Estimate, VerdictDoubt } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import type { MissedCause } from '../unseen/index.js'

export interface RunDoubt extends VerdictDoubt, Estimate {
  /** The largest of the faults behind it. */
  readonly cause?: MissedCause
  /** The long run minus the trials, if that is known and not only bounded. */
  readonly bias?: number
}

/** What doubts need to know of a target. */
export type AskedMetric = Measure & { readonly level: number; readonly threshold: number }

/** The confidence level of figures that belong to no target, or that several variants share. */
export const USUAL_LEVEL = 0.95

import type { Estimate, VerdictDoubt } from '../../../results/index.js'
import type { MissedCause } from '../unseen/index.js'

export interface RunDoubt extends VerdictDoubt, Estimate {
  /** The largest of the faults behind it. */
  readonly cause?: MissedCause
}

import type { Explored, Reproduction } from '../../results/index.js'
import type { Finding } from './counterexample/counterexample.js'
import type { Prepared } from './prepare.js'

/** What a strategy or a replay found out. */
export interface Answer {
  readonly subject: Prepared
  readonly explored: Explored
  readonly finding: Finding | null
  /** The events that exercise properties, of all runs together. */
  readonly events: number
  /** The conditions of `sometimes` that came true; absent without a search, because a replay alone does not judge them. */
  readonly reached?: readonly string[]
  readonly isComplete: boolean
  /** What the protocol was checked without in the runs of all threads. */
  readonly omissions?: readonly string[]
  /** Of a schedule that once broke a property. */
  readonly reproduction?: Reproduction
  /** Whether the user selected the faults of a search, by an option or in a kept counterexample. */
  readonly hasSelectedFaults?: boolean
  readonly notes: readonly (string | false)[]
}

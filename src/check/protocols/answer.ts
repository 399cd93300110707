import type { Explored } from '../../results/index.js'
import type { Prepared } from './prepare.js'
import type { Finding } from './story/counterexample.js'

/** What a strategy or a replay found out. */
export interface Answer {
  readonly subject: Prepared
  readonly explored: Explored
  readonly finding: Finding | null
  /** The events that exercise properties, of all runs together. */
  readonly events: number
  readonly isComplete: boolean
  readonly notes: readonly (string | false)[]
}

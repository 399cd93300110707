import type { Stream } from '../../base/random/index.js'

/** The operation of an element on its arguments. All arguments are numbers, with 1 and 0 for Booleans. */
export interface NumericOperation {
  /** Number of arguments. */
  readonly least: number
  readonly most: number
  /** Describes a mistake in the arguments as half a sentence; null if there is none. */
  readonly fault?: (args: readonly number[]) => string | null
  readonly compute: (args: readonly number[]) => number
  /** Draws a value, for deviates only. */
  readonly draw?: (args: readonly number[], stream: Stream) => number
}

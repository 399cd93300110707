import type { Host } from '../host/host.js'
import type { Violation } from '../host/step.js'

export type WalkKind = 'random' | 'reigns' | 'turns'

/** Everything that decides a run. */
export interface Recipe {
  readonly seed: string
  /** From this step on, the run takes its random numbers from the stream of this number. The last number is its own. */
  readonly streams: readonly (readonly [step: number, number: number])[]
  /** The depth of probabilistic concurrency testing; 0 for a run that is ordered by time. */
  readonly depth: number
  /** Steps before the faults end; drawn unless given. */
  readonly steps?: number
  /** Absent for a timed run. */
  readonly walk?: WalkKind
}

/** What a search keeps of a run. */
export interface Outcome {
  readonly steps: number
  readonly sparedRequests?: number
  /** Each abstract state or feature, followed by the step that first reached it. */
  readonly states: readonly number[]
  readonly faults: readonly number[]
  readonly overlapped: boolean
  /** The events that exercise properties. */
  readonly events: number
  /** The conditions of `sometimes` that came true. */
  readonly reached: readonly string[]
  readonly violation: Violation | null
  /** What the protocol was checked without, as far as the thread of this run knows. */
  readonly omissions?: readonly string[]
}

export interface Run extends Outcome {
  readonly host: Host
  /** The number of steps that belong to the counterexample. */
  readonly told: number
}

export const inChunks = (recipes: readonly Recipe[], size: number): Recipe[][] =>
  Array.from({ length: Math.ceil(recipes.length / size) }, (_, i) => recipes.slice(i * size, (i + 1) * size))

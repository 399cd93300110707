import type { ComponentLedger } from '../../tallies/index.js'
import type { NodeIndex, SourceIndex } from '../world/indices.js'

declare module '../world/state.js' {
  interface WorldState {
    readonly sources: SourceState[]
    /** For each domain, its active faults (power or network), in the order in which they began. */
    readonly domainFaults: SourceIndex[][]
    readonly domainLedgers: ComponentLedger[]
  }
}

export interface SourceState {
  /** The current repair step, or -1 while no fault is active. */
  step: number
  handle: number
  /** The unrounded end of the current lifetime or repair step. The next one starts from this exact time. */
  due: number
  /** When the current fault began. */
  since: number
  /** The remaining lifetime while the source does not age, or -1 while it ages. */
  left: number
  /** The nodes that the current fault affects. */
  victims: readonly NodeIndex[]
  /** Index of the next entry of `times`. */
  next: number
}

export const firstSource = (): SourceState => ({
  step: -1,
  handle: -1,
  due: 0,
  since: 0,
  left: -1,
  victims: [],
  next: 0,
})

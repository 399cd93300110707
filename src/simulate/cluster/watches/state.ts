import type { DetectorState } from '../../../algorithms/detectors/index.js'
import { type DetectionTally, openDetection, openPair, type PairTally } from '../../tallies/index.js'
import type { Watch } from './plan.js'

declare module '../world/state.js' {
  interface WorldState {
    readonly watches: WatchState[]
  }
}

export interface WatchState {
  readonly beats: { base: number; count: number; handle: number }[]
  /** The pairs, ordered by observer and then member. */
  readonly pairs: PairState[]
  readonly tally: DetectionTally
}

export interface PairState {
  /** Null while the observer does not run. */
  detector: DetectorState | null
  suspected: boolean
  handle: number
  readonly tally: PairTally
}

export function firstWatch(watch: Watch): WatchState {
  const pairs = watch.observers.length * watch.members.length
  return {
    beats: watch.members.map(() => ({ base: 0, count: 0, handle: -1 })),
    pairs: Array.from({ length: pairs }, () => ({ detector: null, suspected: false, handle: -1, tally: openPair() })),
    tally: openDetection(),
  }
}

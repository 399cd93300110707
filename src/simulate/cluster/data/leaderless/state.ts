import type { Service } from '../../../../scenario/index.js'
import type { MemberIndex } from '../../world/indices.js'

/** The copies of a service without a primary. A time or cause of -1 means none. */
export interface LeaderlessState {
  /** The copysets that stand for all. Null before the first update. */
  copysets: CopysetState[] | null
  /** What they all depend on: the share of the load, and in unusual times the network faults and the members that serve. */
  surroundings: string
  /** By member, since when some coordinator has not reached it. */
  readonly awaySince: number[]
  /** Absent while all clocks agree. */
  clocks?: ClockState
}

/** The replicas of the same shards. Sets of them are bit masks of their places in `members`. */
export interface CopysetState {
  readonly members: readonly MemberIndex[]
  /** The share of the keys that it stands for. */
  readonly weight: number
  /** Since when the following have been as they are. */
  since: number
  live: number
  serving: number
  /** The share of the load that gets past dependencies and errors. */
  share: number
  /** Its coordinators, as JSON. Their rates are looked up by this text. */
  coordinators: string
  /** By replica, until when the writes that it misses are kept for it. */
  hintsUntil: number[]
  /** The fault that keeps replicas apart. */
  cause: number
  behind: KeysBehind[]
  apart: UnseenWrites[]
}

/** The keys whose last write is missing on the same replicas. */
export interface KeysBehind {
  lacking: number
  /** Those of them for which the coordinator `by` has a hint. It is -1 without hints, or if it holds no copy. */
  hinted: number
  by: number
  /** By class of keys, the share that is in this state. */
  readonly shares: number[]
}

/** The writes of one side of a partition, or of the time in which a replica was away. */
export interface UnseenWrites {
  /** The replicas that have them, or have met one that does. */
  seenBy: number
  /** The time in which the whole load brings as many writes, and the time in which they were acknowledged. */
  exposure: number
  window: number
  readonly cause: number
}

export interface ClockState {
  since: number
  /** The coordinators since then, and the share of the load that they acknowledge and answer. */
  writers: MemberIndex[]
  share: number
  /** By member, its offsets. `highest` is the highest time that its clock had shown before. */
  readonly offsets: { readonly since: number; readonly by: number; readonly highest: number }[][]
  /** The fault that stepped a clock last, and when. */
  cause: number
  steppedAt: number
}

export const firstLeaderless = ({ members }: Service): LeaderlessState => ({
  copysets: null,
  surroundings: '',
  awaySince: members.map(() => -1),
})

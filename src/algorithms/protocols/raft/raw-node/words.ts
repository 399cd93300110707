/**
 * The types of etcd's `raftpb` and `raft` packages that a `RawNode` shares with its application. No member has the id
 * 0.
 */

export type EntryType = 'EntryNormal' | 'EntryConfChange' | 'EntryConfChangeV2'

export interface SingleChange {
  readonly type: 'AddNode' | 'RemoveNode' | 'UpdateNode' | 'AddLearnerNode'
  readonly nodeId: number
}

/** A `ConfChange` when `v1`, else a `ConfChangeV2`; without changes it leaves a joint configuration. */
export interface ConfChange {
  readonly v1: boolean
  readonly transition: 'Auto' | 'JointImplicit' | 'JointExplicit'
  readonly changes: readonly SingleChange[]
  readonly context: string
}

export interface WireEntry {
  readonly term: number
  readonly index: number
  readonly type: EntryType
  readonly data: string
  readonly change: ConfChange | null
}

export interface ConfState {
  readonly voters: readonly number[]
  readonly learners: readonly number[]
  readonly votersOutgoing: readonly number[]
  readonly learnersNext: readonly number[]
  readonly autoLeave: boolean
}

export interface WireSnapshot {
  readonly data: string
  readonly metadata: { readonly confState: ConfState; readonly index: number; readonly term: number }
}

/** State that must be on disk before messages are sent. `vote` is 0 if there is none. */
export interface HardState {
  readonly term: number
  readonly vote: number
  readonly commit: number
}

export type StateType = 'StateFollower' | 'StateCandidate' | 'StateLeader' | 'StatePreCandidate'

export interface SoftState {
  readonly lead: number
  readonly raftState: StateType
}

export interface WireMessage {
  readonly type: string
  readonly to: number
  readonly from: number
  readonly term: number
  readonly logTerm: number
  readonly index: number
  readonly entries: readonly WireEntry[]
  readonly commit: number
  readonly vote: number
  readonly snapshot: WireSnapshot | null
  readonly reject: boolean
  readonly rejectHint: number
  readonly context: string
  /** For `MsgStorageAppend` and `MsgStorageApply`: the messages to deliver when the work is done. */
  readonly responses: readonly WireMessage[]
}

export interface ReadState {
  readonly index: number
  readonly requestCtx: string
}

export interface Ready {
  readonly softState: SoftState | null
  readonly hardState: HardState | null
  readonly readStates: readonly ReadState[]
  readonly entries: readonly WireEntry[]
  readonly snapshot: WireSnapshot | null
  readonly committedEntries: readonly WireEntry[]
  readonly messages: readonly WireMessage[]
  readonly mustSync: boolean
}

export interface ProgressStatus {
  readonly id: number
  readonly match: number
  readonly next: number
  readonly state: 'StateProbe' | 'StateReplicate' | 'StateSnapshot'
  readonly isLearner: boolean
  readonly paused: boolean
  readonly pendingSnapshot: number
  readonly recentActive: boolean
  readonly inflight: number
  readonly inflightFull: boolean
}

export interface BasicStatus {
  readonly id: number
  readonly hardState: HardState
  readonly lead: number
  readonly raftState: StateType
  readonly applied: number
  readonly leadTransferee: number
}

export interface NodeStatus extends BasicStatus {
  /** `voters`: the incoming, then the outgoing half. */
  readonly config: {
    readonly voters: readonly [readonly number[], readonly number[]]
    readonly learners: readonly number[]
    readonly learnersNext: readonly number[]
    readonly autoLeave: boolean
  }
  /** Progress of each member, in ascending order. Empty unless the node is the leader. */
  readonly progress: readonly ProgressStatus[]
}

/** Read access to the application's storage: etcd's `Storage`. It throws where etcd returns an error. */
export interface RawStorage {
  initialState(): { readonly hardState: HardState; readonly confState: ConfState }
  firstIndex(): number
  lastIndex(): number
  term(index: number): number
  /** Entries from `low` (inclusive) to `high` (exclusive). Returns at least one. */
  entries(low: number, high: number, maxSize: number): readonly WireEntry[]
  snapshot(): WireSnapshot
}

/** Receives the log lines of etcd's library, one line per call. */
export interface RawLogger {
  debug(line: string): void
  info(line: string): void
  warning(line: string): void
  error(line: string): void
}

/** etcd's `Config`. Sizes in bytes; 0 means no limit unless stated otherwise. */
export interface RawConfig {
  readonly id: number
  readonly electionTick: number
  readonly heartbeatTick: number
  readonly storage: RawStorage
  readonly applied?: number
  readonly asyncStorageWrites?: boolean
  /** 0 means one entry per message. Unlimited by default. */
  readonly maxSizePerMsg?: number
  /** Default: `maxSizePerMsg`. */
  readonly maxCommittedSizePerReady?: number
  readonly maxUncommittedEntriesSize?: number
  readonly maxInflightMsgs: number
  readonly maxInflightBytes?: number
  readonly checkQuorum?: boolean
  readonly preVote?: boolean
  readonly readOnlyOption?: 'safe' | 'lease-based'
  readonly disableProposalForwarding?: boolean
  readonly disableConfChangeValidation?: boolean
  readonly stepDownOnRemoval?: boolean
  readonly logger?: RawLogger
  /** Ticks to add to `electionTick` for one election timeout, from 0 to `below` (exclusive). Default: always 0. */
  readonly random?: (below: number) => number
}

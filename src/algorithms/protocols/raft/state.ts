import type { Effects, Plain } from '../contract.js'
import type { Outbox } from '../outbox.js'
import type { Sessions } from '../sessions.js'
import type { Configuration } from './configuration.js'
import type { Entry, RaftMessage, Snapshot } from './messages.js'

export type Role = 'follower' | 'pre-candidate' | 'candidate' | 'leader'

/**
 * Receives the log lines of etcd's library, word for word, so that its recorded runs can be compared with this core
 * (`raw-node/`). Without a journal it costs one check.
 */
export interface Journal {
  debug(line: string): void
  info(line: string): void
  warning(line: string): void
  error(line: string): void
  /** Ticks until the least election timeout has passed. */
  remainingTicks(): number
}

/** What the core asks of its host. The optional journal receives the log lines of etcd's library. */
export type Out = Effects<RaftMessage> & { readonly journal?: Journal }

/** What a leader knows about one process. Names and rules are those of etcd's `tracker.Progress`. */
export interface Progress {
  /** Whether it is a member of the configuration in use. */
  member: boolean
  match: number
  next: number
  /**
   * `probe`: searches for the last shared entry, one message at a time. `replicate`: pipelined. `snapshot`: waits for
   * one.
   */
  state: 'probe' | 'replicate' | 'snapshot'
  /** No entries are sent until an answer or a heartbeat. */
  paused: boolean
  pendingSnapshot: number
  /** The highest commit index that was sent to it. */
  sentCommit: number
  /**
   * Whether it was heard since the last check (etcd's `RecentActive`), and the heartbeats sent since its last answer,
   * up to the limit after which a leader steps down.
   */
  active: boolean
  silent: number
  /** Heartbeats sent while it waits for a snapshot. */
  waited: number
  /** Last round of reads that it answered, and the leader's clock when the last heartbeat that it answered was sent. */
  round: number
  reading: number
  /** Last index and bytes of each unanswered message with entries; kept only if some limit needs them. */
  inflight: number[]
  inflightSizes: number[]
  inflightBytes: number
  /** Numbers of the last requests that it forwarded, and a number below which all others are outdated. */
  handed: number[]
  handedBefore: number
}

/** A client's request whose entry at `index` is not yet applied. */
export interface Waiting {
  index: number
  term: number
  request: number
}

/**
 * A read in progress. At a leader it waits for `round`. At a follower (`round` -1) it waits for the leader's answer
 * while `index` is -1.
 */
export interface Read {
  request: number
  /** The process that asked for the index, or -1 for a client of this process. `context` names the read to it. */
  from: number
  context: Plain
  query: Plain
  index: number
  round: number
  age: number
}

/** A forwarded request, and how often the timer has gone off since (`age`, also of reads). */
export interface Forwarded {
  request: number
  age: number
}

/** A configuration and the index of its entry; for earlier ones, 0 or the index of the snapshot. */
export interface ConfigurationAt {
  readonly index: number
  readonly configuration: Configuration
}

/** The state of one server with the names of figure 2, and its requests in progress. */
export interface RaftState {
  self: number
  role: Role
  /** Peer believed to lead the current term, or -1. */
  leader: number
  /** Persistent. The values in memory are ahead of the disk by the unsynced writes in `outbox`. */
  currentTerm: number
  /** Peer, or -1. */
  votedFor: number
  /** True if term or vote differ from the last values written to disk; never between steps. */
  dirty: boolean
  /** `log[0]` has index `base + 1`. Earlier entries are in the snapshot. */
  log: Entry[]
  base: number
  baseTerm: number
  commitIndex: number
  lastApplied: number
  /** By process, as a candidate: `NO_ANSWER`, `GRANTED` or `REJECTED`. A set, so that a duplicate vote counts once. */
  votes: number[]
  /** The election was ordered by the previous leader (3.10). */
  told: boolean
  /** A leader was heard within the least election timeout (4.2.3). */
  sticky: boolean
  stickyArmed: boolean
  /** Sorted by index. The first is in force at the commit index, the last is in use. */
  configurations: ConfigurationAt[]
  /** The last configuration, and its members except this process, ascending. */
  configuration: Configuration
  peers: readonly number[]
  /** Index of the last entry that changes the configuration, or that a new leader treats as one. */
  changeIndex: number
  /** By process, as a leader. */
  progress: Progress[]
  /** Index of the first entry of a leader's term. */
  termStart: number
  /** Bytes of the leader's uncommitted commands, if a limit needs them. */
  uncommitted: number
  waiting: Waiting[]
  forwarded: Forwarded[]
  /** Number of the last request that it forwarded. */
  forwards: number
  reads: Read[]
  /** The last round of heartbeats that reads wait for. */
  round: number
  /** The member to which the leadership is being transferred, or -1, and the request of that order, or -1. */
  transfer: number
  transferRequest: number
  /** A member was told to start an election in this term, and may do so at any time, so no lease holds (6.4.1). */
  leaseBroken: boolean
  sessions: Sessions
  snapshot: Snapshot | null
  outbox: Outbox<RaftMessage>
  /** True if the host applies entries and configurations itself, and reports its progress (`RawNode`). */
  isHostDriven: boolean
}

/** The values of `votes`. */
export const NO_ANSWER = 0
export const GRANTED = 1
export const REJECTED = 2

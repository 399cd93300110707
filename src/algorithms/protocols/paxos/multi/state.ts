import type { Effects, Plain } from '../../contract.js'
import type { Outbox } from '../../outbox.js'
import type { Sessions } from '../../sessions.js'
import type { Configuration, Entry, EntryKind, MultiPaxosMessage, Snapshot } from './messages.js'

export type Out = Effects<MultiPaxosMessage>
export type Role = 'follower' | 'candidate' | 'leader'

/** What a leader knows about another process. */
export interface Peer {
  /** Heartbeats sent since the process last answered, counted up to the limit after which a leader steps down. */
  silent: number
  /**
   * Last slot up to which its disk holds all chosen entries, as far as a change of members needs it. This process has
   * an entry too.
   */
  known: number
  /** Last round of reads that it answered, and the leader's clock when the last heartbeat that it answered was sent. */
  round: number
  reading: number
}

/** A client's request at a leader that has no slot yet. `read`: a read that goes through the log. */
export interface Proposal {
  readonly request: number
  readonly kind: EntryKind
  readonly command: Plain
  readonly client: number
  readonly sequence: number
  readonly read: boolean
}

/** The client of a proposal whose slot is not yet executed. */
export interface Waiting {
  readonly slot: number
  readonly ballot: number
  readonly request: number
  readonly read: boolean
  readonly query: Plain
}

/** A read that waits for a round of heartbeats; round -1: until this leader serves. */
export interface Read {
  readonly request: number
  readonly query: Plain
  round: number
}

export interface MultiPaxosState {
  self: number
  role: Role
  /** The owner of ballot `promised`, if it is known to lead; else -1. */
  leader: number
  /** Acceptor, persistent. The memory is ahead of the disk by the unsynced writes in `outbox`. */
  promised: number
  /** True if `promised` differs from the last value written to disk. The next write or answer carries it. */
  dirty: boolean
  /** Accepted entries: `log[0]` is slot `base + 1`. Earlier ones are in the snapshot. */
  log: Entry[]
  base: number
  /** Learner: all slots up to this one are chosen, and the log holds the chosen entries. */
  chosen: number
  executed: number
  /** The configuration for slot `chosen + 1`, then later ones. */
  configurations: Configuration[]
  sessions: Sessions
  snapshot: Snapshot | null
  /** Witness: the slots that the leader last reported. */
  told: { readonly chosen: number; readonly last: number }
  /**
   * True while this process promises nothing to others, because the leader was heard within its lease or the process
   * has just started.
   */
  leased: boolean
  /** Highest ballot heard of. */
  highest: number

  /** Candidate and leader: its ballot, and a bit for each member that has promised it. */
  ballot: number
  promisedBy: number
  /** The highest-ballot values among the promises: `inherited[0]` is for slot `inheritedBase + 1`. */
  inherited: Entry[]
  inheritedBase: number

  /** Leader: the next slot to propose, and for each slot after `chosen` a bit for each member that has accepted it. */
  next: number
  acks: number[]
  /**
   * Slot of the first proposal that does not repeat an inherited entry. When it is chosen, everything chosen earlier is
   * known. 0: none yet.
   */
  barrier: number
  served: boolean
  /** No-ops are proposed up to this slot, so that a new configuration takes effect. */
  fillTo: number
  /** By process. */
  peers: Peer[]
  queue: Proposal[]
  waiting: Waiting[]
  reads: Read[]
  round: number
  /** The operator's order in progress: its slot (0: none yet), and its request (-1: none). */
  changeSlot: number
  changeRequest: number
  outbox: Outbox<MultiPaxosMessage>
}

export function bit(member: number): number {
  return 1 << member
}

export function hasBit(set: number, member: number): boolean {
  return ((set >> member) & 1) === 1
}

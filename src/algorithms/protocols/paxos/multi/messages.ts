import type { Quorum } from '../../../quorum/index.js'
import type { Plain, Session } from '../../contract.js'
import type { SessionEntry } from '../../sessions.js'
import type { PaxosQuorums } from '../quorums.js'

export type EntryKind = 'no-op' | 'command' | 'session' | 'change'

/** The proposal for one slot, with its ballot; ballot 0: nothing was accepted there. Never changed after creation. */
export interface Entry {
  readonly ballot: number
  readonly kind: EntryKind
  /** The client's command; for a change, the new members and their quorums. */
  readonly command: Plain
  /** The client's session; client -1: none. */
  readonly client: number
  readonly sequence: number
}

/**
 * The members that choose the slots from `from` on. A change at slot i is in force from slot i + α (Lamport 2001,
 * section 3; PMMC). So the configuration of a slot follows from commands that are chosen and executed before a member
 * may propose for it. Joint configurations, as in Raft, would not be safe here: they need entries to be chosen in
 * order, and slots are chosen one by one in any order.
 */
export interface Configuration {
  readonly from: number
  /** Ascending. */
  readonly members: readonly number[]
  readonly prepare: Quorum
  readonly accept: Quorum
}

/** Contents of an entry that changes the members. */
export interface Change {
  readonly members: readonly number[]
  readonly quorums: PaxosQuorums
}

/** The state after slot `index` was executed. */
export interface Snapshot {
  readonly index: number
  /** In force for slot `index` + 1, and those that follow. */
  readonly configurations: readonly Configuration[]
  readonly sessions: { readonly open: readonly SessionEntry[] }
  readonly machine: Plain
}

/** Phase 1a, for all slots from `slot` on, which is the first that the sender does not know to be chosen. */
export interface Prepare {
  readonly type: 'prepare'
  readonly ballot: number
  readonly slot: number
}

/**
 * Phase 1b for all those slots at once: the entries accepted from slot `slot` on. Those up to `chosen` are chosen.
 * Entries that the log has dropped are in the snapshot.
 */
export interface Promised {
  readonly type: 'promise'
  readonly ballot: number
  readonly slot: number
  readonly entries: readonly Entry[]
  readonly chosen: number
  readonly snapshot: Snapshot | null
}

/** Phase 2a for the slots from `slot` on; those up to `chosen` are chosen. */
export interface Accept {
  readonly type: 'accept'
  readonly ballot: number
  readonly slot: number
  readonly entries: readonly Entry[]
  readonly chosen: number
}

/** Phase 2b for the slots from `slot` to `last`. */
export interface Accepted {
  readonly type: 'accepted'
  readonly ballot: number
  readonly slot: number
  readonly last: number
}

/** The answer to a message of a ballot below the promise. */
export interface Refuse {
  readonly type: 'refuse'
  readonly ballot: number
  readonly promised: number
}

/** A heartbeat of the leader, which has proposed up to `last`. The answer repeats these values. */
export interface Heartbeat {
  readonly type: 'heartbeat'
  readonly ballot: number
  readonly chosen: number
  readonly last: number
  /** The round of waiting reads, and the leader's clock for leases, else -1. */
  readonly round: number
  readonly reading: number
}

export interface Heard {
  readonly type: 'heard'
  readonly ballot: number
  /**
   * The last slot that the follower knows to be chosen, and the last one up to which it has accepted every slot in this
   * ballot.
   */
  readonly chosen: number
  readonly matched: number
  readonly last: number
  readonly round: number
  readonly reading: number
}

/** A member that lags behind asks for the chosen entries from `slot` on. */
export interface Ask {
  readonly type: 'ask'
  readonly slot: number
}

/**
 * The chosen entries from `slot` on, or a snapshot where the log has dropped them. The sender knows all slots up to
 * `chosen`.
 */
export interface Learn {
  readonly type: 'learn'
  readonly slot: number
  readonly entries: readonly Entry[]
  readonly chosen: number
  readonly snapshot: Snapshot | null
}

export type MultiPaxosMessage = Prepare | Promised | Accept | Accepted | Refuse | Heartbeat | Heard | Ask | Learn

/** A slot at which nothing was accepted. */
export const noEntry: Entry = { ballot: 0, kind: 'no-op', command: null, client: -1, sequence: 0 }

export const noEntries: readonly Entry[] = []

export function makeEntry(ballot: number, kind: EntryKind, command: Plain, session: Session | null): Entry {
  return { ballot, kind, command, client: session?.client ?? -1, sequence: session?.sequence ?? 0 }
}

/** The same value in another ballot. */
export function inBallot(entry: Entry, ballot: number): Entry {
  const { kind, command, client, sequence } = entry
  return entry.ballot === ballot ? entry : { ballot, kind, command, client, sequence }
}

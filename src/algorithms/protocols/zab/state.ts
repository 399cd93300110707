import type { Plain, Stored } from '../contract.js'
import { newOutbox, type Outbox } from '../outbox.js'
import type { Channel } from './channel.js'
import { type ClientSessions, copyOf, noClientSessions, type SessionsData } from './client-sessions.js'
import type { ZabConfig } from './config.js'
import type { Ends, Notification, Role, Txn, Vote, ZabMessage } from './messages.js'
import { noZxid, type Zxid } from './zxid.js'

/**
 * A vote that is not acknowledged yet, sent as `QuorumCnxManager` does over TCP. Only the last vote for each peer is
 * kept. It is repeated until it has arrived, and once more when a peer answers again after it was given up
 * (`lastMessageSent`). If votes could be lost without a repeat, a process that hears others often enough would never
 * send its own again.
 */
export interface SentNotification {
  readonly notification: Notification
  /** Number of repeats. After the last one the peer counts as unreachable until it is heard. */
  repeats: number
}

/** `FastLeaderElection`'s variables. */
export interface Election {
  /** The logical clock. */
  round: number
  /** The proposed vote during an election; afterwards the vote that ended it. */
  vote: Vote
  /**
   * By process: its vote in this round, and the votes of followers and leaders in any round (`recvset`,
   * `outofelection`).
   */
  received: (Ballot | null)[]
  outside: (Ballot | null)[]
  /** Silence after which the vote is sent again. */
  wait: number
  /** True while a quorum agrees and the process waits for a better vote. */
  finalizing: boolean
  /** Number of notifications sent; by process, the unacknowledged one and the last received one. */
  told: number
  letters: (SentNotification | null)[]
  last: { life: number; number: number }[]
}

export type Ballot = Vote & Pick<Notification, 'state'>

/** As a learner. */
export interface Following {
  leader: number
  channel: Channel
  stage: 'connecting' | 'discovery' | 'synchronising' | 'new-leader' | 'up-to-date'
  /** From LEADERINFO. */
  epoch: number
  /** Number of attempts to connect. */
  tries: number
  /** Last index that is known to be committed, before UPTODATE allows to apply it. */
  committed: number
  /**
   * A snapshot and the transactions after it, until NEWLEADER. They replace the own history completely or not at all.
   */
  incoming: Incoming | null
  /** Sessions whose clients were heard since the last pong. */
  touched: number[]
}

export interface Incoming {
  readonly snapshot: Snapshot
  readonly txns: Txn[]
}

/** What a leader knows about one learner. */
export interface Learner {
  channel: Channel
  stage: 'connected' | 'informed' | 'waiting' | 'synchronising' | 'ready'
  last: Zxid
  /**
   * The last index that was sent to it before NEWLEADER, which its ACK-LD acknowledges; later, the last proposed index.
   */
  offered: number
  /** Pings since it was heard, and since it last acknowledged a proposal while one was outstanding. */
  silent: number
  behind: number
}

/** As a leader. */
export interface Leading {
  epoch: number
  stage: 'epoch' | 'accepting' | 'synchronising' | 'broadcasting'
  /** True when the epoch is on this leader's disk, so that LEADERINFO can be sent. */
  announced: boolean
  /** The leader's history at the start of its term, with which followers are compared. */
  currentEpoch: number
  last: Zxid
  /** Sets by process: those that reported their accepted epoch, accepted this one, and acknowledged NEWLEADER. */
  connected: number[]
  accepted: number[]
  acknowledged: number[]
  /** By process: the last index of this leader's history on its disk. */
  acked: number[]
  /** Last index of the history with which the term began. */
  initial: number
  counter: number
  learners: (Learner | null)[]
  /** By process: a connection that is granted and not used yet. */
  grants: (Ends | null)[]
  /** Every second ping is a tick. */
  halfTick: boolean
  syncs: { peer: number; number: number; index: number }[]
  expiries: Expiry[]
}

export interface Expiry {
  readonly client: number
  readonly timeout: number
  /** End of its bucket, on the leader's monotonic clock. */
  at: number
  closing: boolean
}

/** A client's request in progress. Its number is unique since the last start of the process. */
export interface Waiting {
  readonly number: number
  readonly request: number
  /** `read` is made, and `sync` done, when the answer to SYNC has come. */
  readonly kind: 'transaction' | 'read' | 'sync'
  readonly query: Plain
}

export interface ZabState {
  self: number
  /** Drawn at each start, to distinguish messages from before and after a restart. */
  life: number
  role: Role
  /** Durable, like log and snapshot. The values in memory are ahead of the disk by the unsynced writes in `outbox`. */
  acceptedEpoch: number
  currentEpoch: number
  /** The transaction with index i is at place i - 1 - `dropped`. */
  log: Txn[]
  dropped: number
  /** The last snapshot. */
  snapshotIndex: number
  snapshotZxid: Zxid
  /** Source for restoring the state machine at the start of the process; null afterwards. */
  captured: { readonly state: Plain } | null
  commitIndex: number
  lastApplied: number
  sessions: ClientSessions
  election: Election
  following: Following | null
  leading: Leading | null
  /** Connections opened and granted since the last start. */
  links: number
  asked: number
  waiting: Waiting[]
  outbox: Outbox<ZabMessage>
}

/** The snapshot as it is on disk. */
export interface Snapshot extends Zxid {
  readonly index: number
  readonly captured: Plain
  readonly sessions: SessionsData
}

export function storedSnapshot(stored: Stored): Snapshot | null {
  const { snapshot = null } = stored.values
  return snapshot as unknown as Snapshot | null
}

export function init(config: ZabConfig, self: number, stored: Stored): ZabState {
  const { acceptedEpoch = 0, currentEpoch = 0 } = stored.values as { acceptedEpoch?: number; currentEpoch?: number }
  const snapshot = storedSnapshot(stored)
  const { index = 0, epoch = 0, counter = 0 } = snapshot ?? {}
  const none = () => Array.from({ length: config.members }, () => null)
  return {
    self,
    life: 0,
    role: 'looking',
    acceptedEpoch,
    currentEpoch,
    log: (stored.log as unknown as readonly Txn[]).slice(),
    dropped: stored.dropped,
    snapshotIndex: index,
    snapshotZxid: { epoch, counter },
    captured: snapshot === null ? null : { state: snapshot.captured },
    commitIndex: index,
    lastApplied: index,
    sessions: snapshot === null ? noClientSessions() : copyOf(snapshot.sessions),
    election: {
      round: 0,
      vote: { leader: -1, zxid: noZxid, peerEpoch: 0, round: 0 },
      received: none(),
      outside: none(),
      wait: 0,
      finalizing: false,
      told: 0,
      letters: none(),
      last: Array.from({ length: config.members }, () => ({ life: 0, number: 0 })),
    },
    following: null,
    leading: null,
    links: 0,
    asked: 0,
    waiting: [],
    outbox: newOutbox(),
  }
}

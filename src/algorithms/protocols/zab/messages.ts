import type { Plain, Reply, Session } from '../contract.js'
import type { SessionsData } from './client-sessions.js'
import type { Zxid } from './zxid.js'

/** Contents of a transaction: it changes the state machine, or opens or closes a client's session. */
export type Action =
  | { readonly kind: 'command'; readonly command: Plain; readonly session: Session | null }
  | { readonly kind: 'open'; readonly timeout: number }
  | { readonly kind: 'close'; readonly client: number }

/**
 * The request: the member, a number for the time since its last start, and the number of the request. So only that
 * member answers it.
 */
export interface Origin {
  readonly member: number
  readonly life: number
  readonly number: number
}

/** A transaction. It never changes after creation, because logs and messages share it. */
export interface Txn extends Zxid {
  readonly action: Action
  readonly origin: Origin
}

/** `ServerState` of ZooKeeper's `QuorumPeer`. */
export type Role = 'looking' | 'following' | 'observing' | 'leading'

/** The process to follow, with its last transaction and epoch, and the round of the vote. */
export interface Vote {
  readonly leader: number
  readonly zxid: Zxid
  readonly peerEpoch: number
  /** `electionEpoch`, the logical clock of the round. */
  readonly round: number
}

/** A vote, with the role of its sender. */
export interface Notification extends Vote {
  readonly type: 'notification'
  readonly state: Role
  /** Number by which an outdated notification is recognised. */
  readonly life: number
  readonly number: number
}

/** Packets between a learner and its leader, in order, with the names of `Leader.java`; ACK-LD is the paper's name. */
export type Packet =
  /** Discovery: CEPOCH, NEWEPOCH and ACK-E of the paper. */
  | { readonly packet: 'FOLLOWERINFO'; readonly acceptedEpoch: number }
  | { readonly packet: 'LEADERINFO'; readonly epoch: number }
  /** `currentEpoch` -1: the epoch was accepted before, and this answer does not count. */
  | { readonly packet: 'ACKEPOCH'; readonly currentEpoch: number; readonly last: Zxid }
  /**
   * Synchronisation: the learner's log agrees with the leader's up to `index`, and its later transactions are removed.
   */
  | { readonly packet: 'DIFF' | 'TRUNC'; readonly index: number; readonly zxid: Zxid }
  | {
      readonly packet: 'SNAP'
      readonly index: number
      readonly zxid: Zxid
      readonly captured: Plain
      readonly sessions: SessionsData
    }
  | { readonly packet: 'NEWLEADER' | 'ACK-LD'; readonly epoch: number }
  /** All transactions up to `index` are committed: COMMIT-LD of the paper. */
  | { readonly packet: 'UPTODATE'; readonly index: number }
  /** Broadcast. The first of `txns` has this index. */
  | { readonly packet: 'PROPOSAL' | 'INFORM'; readonly index: number; readonly txns: readonly Txn[] }
  | { readonly packet: 'ACK' | 'COMMIT'; readonly index: number }
  /** A forwarded request of a client, and its result if it did not become a transaction. */
  | { readonly packet: 'REQUEST'; readonly number: number; readonly life: number; readonly action: Action }
  | { readonly packet: 'ANSWER'; readonly number: number; readonly reply: Reply }
  /** A question, which is answered when everything that was proposed before is committed. */
  | { readonly packet: 'SYNC'; readonly number: number }

/** The two numbers that identify a connection: the learner's, and the leader's (0: not accepted yet). */
export interface Ends {
  readonly link: number
  readonly grant: number
}

export type Segment = Ends &
  (
    | { readonly type: 'connect' | 'accept' | 'reset' }
    /** `heard`: the sender has received all packets up to this number. */
    | { readonly type: 'data'; readonly heard: number; readonly number: number; readonly body: Packet }
    | { readonly type: 'heard' | 'ping'; readonly heard: number }
    /** `touched`: sessions whose clients were heard since the last pong. */
    | { readonly type: 'pong'; readonly heard: number; readonly touched: readonly number[] }
  )

/** The notification with this number has arrived. */
export interface Told {
  readonly type: 'told'
  readonly life: number
  readonly number: number
}

export type ZabMessage = Notification | Told | Segment

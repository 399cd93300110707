import type { Plain } from '../contract.js'
import type { Sessions } from '../sessions.js'
import type { Configuration } from './configuration.js'

/**
 * `empty`: the first entry of a leader's term (section 8). `change`: changes the configuration. `session`: opens a
 * client's session (6.3). The state machine receives only commands, and null for all other kinds.
 */
export type EntryKind = 'command' | 'empty' | 'change' | 'session'

/** A log entry. It never changes after creation, because logs and messages share it. */
export interface Entry {
  readonly term: number
  readonly index: number
  readonly kind: EntryKind
  /** The client's command; for a change, a `ConfigurationChange`. */
  readonly command: Plain
  /** Session of the client's request (6.3); client -1: none. */
  readonly client: number
  readonly sequence: number
  /** Bytes of the command if some limit needs them, else 0. */
  readonly size: number
  readonly [key: string]: Plain
}

/** The state after entry `index`, which has term `term`: of the machine, and what the protocol adds to it (chapter 5). */
export interface Snapshot {
  readonly index: number
  readonly term: number
  readonly configuration: Configuration
  readonly sessions: Sessions
  readonly machine: Plain
}

/** The kinds of etcd's `raftpb`, and `MsgPropResp`, which reports the index of a forwarded request to the follower. */
export type MessageType =
  | 'MsgApp'
  | 'MsgAppResp'
  | 'MsgHeartbeat'
  | 'MsgHeartbeatResp'
  | 'MsgVote'
  | 'MsgVoteResp'
  | 'MsgPreVote'
  | 'MsgPreVoteResp'
  | 'MsgSnap'
  | 'MsgTimeoutNow'
  | 'MsgProp'
  | 'MsgPropResp'
  | 'MsgReadIndex'
  | 'MsgReadIndexResp'
  | 'MsgTransferLeader'

/**
 * Every message has all fields, in one shape, whatever its type:
 *
 * - `MsgApp`: `index` and `logTerm` of the entry before `entries`; `commit`.
 * - `MsgAppResp`: `index` up to which the logs are equal; with `reject` the one refused, and `rejectHint` with `logTerm` the
 *   last place where they might be. A message of an earlier term is refused with hint 0.
 * - `MsgHeartbeat`: `commit`, never beyond what the receiver is known to have.
 * - `MsgVote`, `MsgPreVote`: `index` and `logTerm` of the candidate's last entry; `context` marks a transfer.
 * - `MsgSnap`: `snapshot`. `MsgProp`: `entries`, and a `context` that identifies the answer. `MsgReadIndex`: the same `context`.
 *
 * `context` of an `MsgApp` or `MsgHeartbeat` comes back with the answer. A message without a term has `term` 0.
 */
export interface RaftMessage {
  readonly type: MessageType
  readonly to: number
  readonly from: number
  readonly term: number
  readonly logTerm: number
  readonly index: number
  readonly entries: readonly Entry[]
  readonly commit: number
  readonly reject: boolean
  readonly rejectHint: number
  readonly context: Plain
  readonly snapshot: Snapshot | null
}

export const noEntries: readonly Entry[] = []

/** The `context` of requests for votes during a transfer of leadership (3.10). */
export const transferContext = 'transfer'

/** Creates every message, so that all have one hidden class. A field that is left out is zero or empty, as in etcd. */
export function makeMessage({
  type,
  to,
  from,
  term = 0,
  logTerm = 0,
  index = 0,
  entries = noEntries,
  commit = 0,
  reject = false,
  rejectHint = 0,
  context = null,
  snapshot = null,
}: Pick<RaftMessage, 'type' | 'to' | 'from'> & Partial<RaftMessage>): RaftMessage {
  return { type, to, from, term, logTerm, index, entries, commit, reject, rejectHint, context, snapshot }
}

/** An entry has no term and index until a leader appends it, and no client outside a session. */
export function makeEntry({
  term = 0,
  index = 0,
  kind,
  command,
  client = -1,
  sequence = 0,
  size = 0,
}: Pick<Entry, 'kind' | 'command'> & Partial<Entry>): Entry {
  return { term, index, kind, command, client, sequence, size }
}

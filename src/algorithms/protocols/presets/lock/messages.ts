import type { Effects } from '../../contract.js'
import { describe as describeRaft, inWords as raftInWords } from '../../raft/format-message.js'
import type { RaftMessage } from '../../raft/messages.js'
import type { Position } from '../replication.js'

/** The lock as the store replicates it. */
export interface Lock {
  /** -1 while it is free. */
  readonly holder: number
  /** The fencing token: the number of times that the lock was acquired. */
  readonly token: number
  /** The member for which it was released, or -1. */
  readonly heir: number
}

export const freeLock = (): Lock => ({ holder: -1, token: 0, heir: -1 })

/** It grows with every change of the lock. */
export const revisionOf = ({ holder, token }: Lock): number => 2 * token + (holder < 0 ? 1 : 0)

export interface Ask {
  readonly type: 'ask'
  readonly serial: number
  readonly what: 'read' | 'renew' | 'acquire' | 'release'
  /** The request applies only to this state of the lock. */
  readonly revision: number
  readonly renewal: string
  readonly heir: number
  /** The sender has restarted, so a lock in its name belongs to its former session. */
  readonly newSession?: true
}

/** A probe of the agent `to` by the server `by`, or its answer. Any other server that gets one passes it on. */
export interface Ping {
  readonly type: 'ping' | 'ack'
  readonly by: number
  readonly to: number
}

export interface Answer {
  readonly type: 'lock'
  /** Of the request; 0 in a notification. */
  readonly serial: number
  readonly lock: Lock
  /** It changes with every renewal. */
  readonly renewal: string
}

export type LockMessage =
  | Ask
  | Answer
  | Ping
  | { readonly type: 'raft'; readonly body: RaftMessage }
  | { readonly type: 'stream'; readonly position: Position }
  | { readonly type: 'probe' }
  | { readonly type: 'state'; readonly leads: boolean; readonly position: Position }
  /** `request` is the client's request, or -1 for the holder's own work. */
  | { readonly type: 'write' | 'written' | 'fenced'; readonly token: number; readonly request: number }

export type Out = Effects<LockMessage>

export function describe(message: LockMessage): string {
  switch (message.type) {
    case 'raft':
      return `store: ${describeRaft(message.body)}`
    case 'ask':
      return `${message.what} lock`
    case 'lock':
      return message.lock.holder < 0 ? 'lock is free' : `lock is held, token ${message.lock.token}`
    case 'state':
      return message.leads ? 'is primary' : 'is replica'
    default:
      return 'token' in message ? `${message.type}, token ${message.token}` : message.type
  }
}

/** The same for the rows of a counterexample. */
export const inWords = (message: LockMessage): string =>
  message.type === 'raft' ? `store: ${raftInWords(message.body)}` : describe(message)

import type { Effects } from '../../contract.js'
import type { Position } from '../replication.js'

/** What a server says about itself. `master` is the server that it follows, or itself. */
export interface Info {
  readonly type: 'info'
  readonly master: number
  readonly attached: boolean
  readonly position: Position
  /** Time since it noticed the loss of its master. */
  readonly downFor: number
  readonly loading?: true
}

export type ToServer =
  /** A ping also stands for the clients of this sentinel, which it directs to `master`. */
  | { readonly type: 'ping'; readonly master: number; readonly epoch: number }
  | { readonly type: 'replicaof'; readonly master: number }
  | { readonly type: 'stream'; readonly position: Position }
  | { readonly type: 'get-info' | 'ack' }

export type ToSentinel =
  | Info
  /** `-LOADING` is a valid answer to a ping, and refuses a `replicaof`. */
  | { readonly type: 'pong' | 'loading' | 'refusal' }
  | { readonly type: 'hello'; readonly master: number; readonly configEpoch: number; readonly epoch: number }
  /** With an epoch above 0 it asks for a vote too. */
  | { readonly type: 'is-down'; readonly master: number; readonly epoch: number }
  | {
      readonly type: 'opinion'
      readonly master: number
      readonly down: boolean
      readonly vote: number
      readonly epoch: number
    }

export type SentinelMessage = ToServer | ToSentinel
export type Out = Effects<SentinelMessage>

const ofServers: ReadonlySet<string> = new Set(['ping', 'replicaof', 'stream', 'get-info', 'ack'])

export const isToServer = (message: SentinelMessage): message is ToServer => ofServers.has(message.type)

export function describe(message: SentinelMessage): string {
  switch (message.type) {
    case 'hello':
      return `hello e${message.configEpoch}`
    case 'is-down':
      return message.epoch === 0 ? 'is master down?' : `vote? e${message.epoch}`
    case 'opinion':
      return `master is ${message.down ? 'down' : 'up'}, voted in e${message.epoch}`
    default:
      return message.type
  }
}

/** The same for the rows of a counterexample. */
export function inWords(message: SentinelMessage): string {
  if (message.type === 'hello') return `hello with the configuration of epoch ${message.configEpoch}`
  if (message.type === 'is-down' && message.epoch > 0) return `vote for me in epoch ${message.epoch}?`
  if (message.type !== 'opinion') return describe(message)
  return `master is ${message.down ? 'down' : 'up'}${message.epoch === 0 ? '' : `, voted in epoch ${message.epoch}`}`
}

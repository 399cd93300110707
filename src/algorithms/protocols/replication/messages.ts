import { describeRead, type ReadMessage, type Version, valueText } from './reads.js'

/** The written values in their order, as the primary of `epoch` had them. */
export type Log = { readonly epoch: number; readonly values: readonly number[] }

/** What the controller knows of a member in an election. */
export interface Candidate {
  /** The epoch and the length of its log. */
  readonly position: Version['order']
  /** Whether it has followed a primary since its start. */
  readonly isReady: boolean
  readonly started: number
}

/** The messages of a primary, its replicas and their controller. */
export type PrimaryMessage =
  | ReadMessage
  /** The whole log, so that no message depends on an earlier one. It is also the heartbeat to the replicas. */
  | { readonly type: 'append'; readonly log: Log }
  | { readonly type: 'ack'; readonly epoch: number; readonly length: number }
  /** The primary's heartbeat to the controller, with the in-sync set that it wants. `names` is for descriptions. */
  | {
      readonly type: 'in-sync'
      readonly epoch: number
      readonly change: number
      readonly set: readonly number[]
      readonly names: string
    }
  | { readonly type: 'recorded'; readonly epoch: number; readonly change: number }
  /** Its receiver takes no more writes from an earlier epoch, and tells its position. */
  | { readonly type: 'fence'; readonly epoch: number }
  | { readonly type: 'position'; readonly epoch: number; readonly candidate: Candidate }
  | { readonly type: 'promote'; readonly epoch: number; readonly set: readonly number[] }

export function describe(message: PrimaryMessage): string {
  switch (message.type) {
    case 'append': {
      const { epoch, values } = message.log
      return values.length === 0 ? `heartbeat e${epoch}` : `append e${epoch} up to ${valueText(values.at(-1)!)}`
    }
    case 'ack':
      return `ack e${message.epoch} log ${message.length}`
    case 'in-sync':
      return `in-sync e${message.epoch} ${message.names}`
    case 'position':
      return `position e${message.epoch} log ${message.candidate.position[1]}`
    case 'recorded':
    case 'fence':
    case 'promote':
      return `${message.type} e${message.epoch}`
    default:
      return describeRead(message)
  }
}

/** The same for the rows of a counterexample. */
export function inWords(message: PrimaryMessage): string {
  const writes = (count: number): string => `has ${count} ${count === 1 ? 'write' : 'writes'}`
  switch (message.type) {
    case 'append': {
      const { epoch, values } = message.log
      return values.length === 0
        ? `heartbeat in epoch ${epoch}`
        : `append in epoch ${epoch}: up to ${valueText(values.at(-1)!)}`
    }
    case 'ack':
      return `ack in epoch ${message.epoch}: ${writes(message.length)}`
    case 'in-sync':
      return `in-sync set of epoch ${message.epoch}: ${message.names}`
    case 'position':
      return `position for epoch ${message.epoch}: ${writes(message.candidate.position[1])}`
    case 'recorded':
      return `recorded the in-sync set of epoch ${message.epoch}`
    case 'fence':
      return `fence: take no writes from before epoch ${message.epoch}`
    case 'promote':
      return `promote to primary of epoch ${message.epoch}`
    default:
      return describeRead(message)
  }
}

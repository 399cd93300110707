import type { Replication } from '../../../scenario/index.js'
import { maskOfAll } from '../services/views.js'

/** The copies of a service with a primary. Sets of members are bit masks, and a time or member of -1 means none. */
export interface PrimaryState {
  /** The members that keep data. A sentinel does not. */
  readonly holders: number
  /** The member to which clients send their writes, or sent them last. */
  primary: number
  /** What it does with a write, and since when. `absent`: it does not serve, or clients do not reach it. */
  mode: 'acknowledges' | 'stalls' | 'refuses' | 'absent'
  modeSince: number
  /** The in-sync set, with the primary. Without a fall-back it has all holders. */
  inSync: number
  /** With `eligibleBelow`: Kafka's eligible leader replicas, and the brokers that have crashed since they last streamed. */
  eligible?: number
  crashed?: number
  /** The replicas that have caught up and get each write after `lag`. */
  streaming: number
  /** The replicas whose answers take longer than any write waits. */
  late: number
  /** The members that led and served at the last update. */
  leading: number
  serving: number
  /** Whether the primary was shutting down then. */
  isClosing: boolean
  /** The replicas that got all writes when the primary stopped in order. A change to one of them is planned. */
  heirs: number
  /** Whether writes have been acknowledged with fewer copies than `acks` since the set was last large enough. */
  hasFallenBack: boolean
  /** The writes that are being acknowledged. Every update ends one flow and may begin the next. */
  readonly flow: { since: number; share: number; copies: number; wait: number }
  /** The acknowledged writes that some member may lack, oldest first. Those of the current flow are not among them. */
  stretches: WriteRange[]
  readonly members: ReplicaState[]
  /** With `maxLag`: when the primary last published its position; null while it does. */
  publishedAt: number | null
  /** The event for the next fall-back or end of a resynchronisation, and when it is due. */
  handle: number
  dueAt: number
}

export interface ReplicaState {
  /** Its term when it began to lead. Replicas follow the highest that they reach, however terms are raised later. */
  rank: number
  /** Whether it needs `resync` before it streams again, the last draw of that time, and when it ends. */
  mustCopy: boolean
  copyTime: number
  copiedAt: number
  /** With a `reconnectIntervalOf`: when it found the primary stopped, unless it has connected since. */
  disconnectedAt: number
  /** When it last began to stream. */
  streamsSince: number
  /** Since when it has not answered, and when it leaves the in-sync set for that. */
  silentSince: number
  leavesAt: number
  /** With `cutOff`: whether that wait applies, and whether the member was shutting down when it last ran. */
  isCutOff: boolean
  isClosing: boolean
  /** The last cause that kept it from answering, and the cause for which it began to lead. */
  cause: number
  movedBy: number
  /** The last delay of the messages from the primary. It still holds up those that were sent before `until`. */
  delay?: { readonly by: number; readonly since: number; until: number }
  /** Writes are on their way since its position was fixed `at` that time. It is `behind` the messages that arrive. */
  arriving?: { readonly at: number; readonly behind: number }
}

/** The writes that were acknowledged after `from`, up to and including `to`. */
export interface WriteRange {
  /** The primary that acknowledged them; -1 for several. */
  by: number
  readonly from: number
  to: number
  /** The members that certainly have them. Streaming ones are added when their connection ends. */
  has: number
  /** Their expected number, and the time in which they were being acknowledged. */
  writes: number
  window: number
  /** The share of the load that was acknowledged at the end. */
  share: number
}

/** The replicas that a write can wait for. */
export const answeringIn = ({ streaming, late }: PrimaryState): number => streaming & ~late

export function firstPrimary({ copies }: Replication): PrimaryState {
  const holders = maskOfAll(copies)
  // After a leading spread, V8 would give each of these objects a hidden class of its own.
  const firstReplica = (): ReplicaState => ({
    rank: -1,
    mustCopy: false,
    copyTime: 0,
    copiedAt: -1,
    disconnectedAt: -1,
    streamsSince: -1,
    silentSince: -1,
    leavesAt: -1,
    isCutOff: false,
    isClosing: false,
    cause: -1,
    movedBy: -1,
  })
  return {
    holders,
    primary: -1,
    mode: 'absent',
    modeSince: 0,
    inSync: holders,
    streaming: 0,
    leading: 0,
    serving: 0,
    late: 0,
    isClosing: false,
    heirs: 0,
    hasFallenBack: false,
    handle: -1,
    dueAt: -1,
    flow: { since: -1, share: 0, copies: 0, wait: 0 },
    stretches: [],
    publishedAt: null,
    members: Array.from({ length: copies }, firstReplica),
  }
}

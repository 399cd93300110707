import { type Majority, majority } from '../../quorum/index.js'
import type { Effects, Plain, Stored, Write } from '../contract.js'
import { newOutbox, type Outbox } from '../outbox.js'
import { newSessions, type Sessions } from '../sessions.js'
import { firstMembers, keepsDisk, type VsrConfig } from './config.js'
import type { Checkpoint, DoViewChange, Entry, Epoch, RecoveryResponse, Vector, VsrMessage } from './messages.js'

export type Out = Effects<VsrMessage>

/**
 * The paper's statuses and three more. `starting`: the flag `installed` is not on disk yet. `standby`: the process is
 * not a member. `transitioning`: a member waits for the initial state of its epoch.
 */
export type VsrStatus = 'starting' | 'recovering' | 'normal' | 'view-change' | 'transitioning' | 'standby'

/** What a primary knows about one process. */
export interface Progress {
  /** It has all operations up to this one, which therefore count towards a commit. */
  match: number
  /** The next operation to send. */
  next: number
  /**
   * For leases: the primary's clock when it sent the last message that was answered, and the number of messages since.
   */
  reading: number
  silent: number
}

/** A client's request whose operation is not yet executed. */
export interface Waiting {
  op: number
  request: number
}

/** A client's read, which waits for its own entry. */
export interface WaitingRead {
  op: number
  request: number
  query: Plain
}

/** Answers that a process collects after it has restarted empty, by process. */
export interface Gathered {
  /** `vector`: learns how often it has restarted. `state`: has reported that, and asks for the state. */
  phase: 'vector' | 'state'
  nonce: number
  vectors: (Vector | null)[]
  responses: (RecoveryResponse | null)[]
}

export interface VsrState {
  self: number
  /** True if the process was set up before, so that this is not its first start. */
  installed: boolean
  status: VsrStatus
  epoch: Epoch
  view: number
  /** The last view of this epoch in which the status was normal. */
  lastNormal: number
  /** `log[0]` is operation `base + 1`. Earlier operations are in the checkpoint. */
  log: Entry[]
  base: number
  checkpoint: Checkpoint | null
  /** Last committed and executed operation. */
  commit: number
  sessions: Sessions
  /**
   * By process, how often it is known to have restarted empty. Replaced and never changed, because messages share it.
   */
  vector: readonly number[]

  /** As a primary: the last operation of the log with which the view began, and the progress of the others. */
  viewStart: number
  progress: Progress[]
  waiting: Waiting[]
  reads: WaitingRead[]

  /** In a view change: the members that take part, whether this process has sent its log, and the logs that arrived. */
  taking: boolean[]
  did: boolean
  logs: (DoViewChange | null)[]

  /** True while a GETSTATE is not answered. */
  asking: boolean
  /** The next process to ask for the state of the epoch. */
  turn: number
  /** True if the primary was heard within the minimum view timeout. Its lease then relies on this process (6.3). */
  sticky: boolean
  /**
   * At a removed process: the members that have said that the new epoch continues without it, and whether they are
   * enough.
   */
  started: boolean[]
  retired: boolean
  recovery: Gathered | null
  /** Writes of the present step; empty between steps. */
  writes: Write[]
  outbox: Outbox<VsrMessage>
}

/** Values on disk beside the log and the checkpoint. Without a disk, only `installed`. */
export interface Place {
  readonly status: VsrStatus
  readonly epoch: Epoch
  readonly view: number
  readonly lastNormal: number
}

interface OnDisk {
  readonly installed?: boolean
  readonly place?: Place
  readonly checkpoint?: Checkpoint
}

export function init(config: VsrConfig, self: number, stored: Stored): VsrState {
  const { installed = false, place, checkpoint = null } = stored.values as unknown as OnDisk
  const members = [...firstMembers(config)].sort((a, b) => a - b)
  const first: Epoch = { epoch: 0, start: 0, startView: 0, members, previous: [] }
  const perProcess = <T>(value: T): T[] => Array.from({ length: config.members }, () => value)
  const restarts = installed && keepsDisk(config)
  return {
    self,
    installed,
    status: restarts ? (place?.status ?? (first.members.includes(self) ? 'normal' : 'standby')) : 'starting',
    epoch: place?.epoch ?? first,
    view: place?.view ?? 0,
    lastNormal: place?.lastNormal ?? 0,
    log: (stored.log as readonly Entry[]).slice(),
    base: stored.dropped,
    checkpoint,
    commit: checkpoint?.op ?? 0,
    sessions: checkpoint === null ? newSessions() : { open: checkpoint.sessions.open.slice() },
    vector: perProcess(0),
    viewStart: 0,
    progress: Array.from({ length: config.members }, () => ({ match: 0, next: 1, reading: -1, silent: 0 })),
    waiting: [],
    reads: [],
    taking: perProcess(false),
    did: false,
    logs: perProcess(null),
    asking: false,
    turn: 0,
    sticky: false,
    started: perProcess(false),
    retired: true,
    writes: [],
    recovery: null,
    outbox: newOutbox(),
  }
}

/** The primary of a view: the members take turns (section 4). */
export function primaryOf({ members }: Epoch, view: number): number {
  return members[view % members.length]
}

export function isMember({ epoch, self }: VsrState): boolean {
  return epoch.members.includes(self)
}

export function isPrimary({ status, epoch, view, self }: VsrState): boolean {
  return status === 'normal' && primaryOf(epoch, view) === self
}

export function quorumOf({ members }: Epoch): Majority {
  return majority(members)
}

/** Processes in a quorum: f + 1 of 2f + 1. */
export function quorumSize({ members }: Epoch): number {
  return Math.floor(members.length / 2) + 1
}

/** Views begin at 0 in each epoch (section 7). This number combines both, so that it only grows. */
const viewsInEpoch = 2 ** 20

export function termOf({ epoch }: Epoch, view: number): number {
  return epoch * viewsInEpoch + view
}

import type { Plain } from '../contract.js'
import type { Sessions } from '../sessions.js'

/**
 * `read`: a read that goes through the log (6.3). `change`: changes the configuration (section 7), always the last
 * entry of its epoch. `session`: opens a client's session. The state machine receives only commands, and null for all
 * other kinds.
 */
export type EntryKind = 'command' | 'read' | 'change' | 'session'

/**
 * An operation at its place in the log, with the epoch and view in which it got its number. Never changed after
 * creation.
 */
export interface Entry {
  readonly epoch: number
  readonly view: number
  readonly op: number
  readonly kind: EntryKind
  /** The client's command; for a change, a `Change`. */
  readonly command: Plain
  /** Session of the client's request; client -1: none. */
  readonly client: number
  readonly sequence: number
  readonly [key: string]: Plain
}

/** The members of the next epoch, ascending, and how often the primary knows each process to have restarted. */
export interface Change {
  readonly members: readonly number[]
  readonly vector: readonly number[]
  readonly [key: string]: Plain
}

/** The state of the machine and the client table after operation `op` (5.1). */
export interface Checkpoint {
  readonly op: number
  readonly sessions: Sessions
  readonly machine: Plain
}

/**
 * Entries after operation `base`, with a checkpoint of that operation or a later one if they do not begin at the first.
 */
export interface LogPart {
  readonly base: number
  readonly entries: readonly Entry[]
  readonly checkpoint: Checkpoint | null
}

/**
 * An epoch and the change that began it: operation `start`, which got its number in view `startView` of the previous
 * epoch. It has the members of both epochs.
 */
export interface Epoch {
  readonly epoch: number
  readonly start: number
  readonly startView: number
  readonly members: readonly number[]
  readonly previous: readonly number[]
}

interface InView {
  readonly epoch: number
  readonly view: number
}

/** `vector`: how often the sender knows each process to have restarted (Michael 2017, section 4.2). */
interface WithVector {
  readonly vector: readonly number[]
}

/**
 * Entries after operation `previous`. Without entries it only asks how far the backup is. `reading`: the primary's
 * clock, for leases.
 */
export interface Prepare extends InView {
  readonly type: 'PREPARE'
  readonly previous: number
  readonly entries: readonly Entry[]
  readonly commit: number
  readonly reading: number
}

/** The backup has all operations up to `op`, as 4.1 requires. */
export interface PrepareOk extends InView, WithVector {
  readonly type: 'PREPAREOK'
  readonly op: number
  readonly reading: number
}

export interface Commit extends InView {
  readonly type: 'COMMIT'
  readonly commit: number
  readonly reading: number
}

export interface StartViewChange extends InView, WithVector {
  readonly type: 'STARTVIEWCHANGE'
}

/** `lastNormal`: the last view in which the sender's status was normal. */
export interface DoViewChange extends InView, WithVector {
  readonly type: 'DOVIEWCHANGE'
  readonly lastNormal: number
  readonly log: LogPart
  readonly commit: number
}

export interface StartView extends InView {
  readonly type: 'STARTVIEW'
  readonly log: LogPart
  readonly commit: number
}

/** Asks for the entries after `op` in `view` or a later view. */
export interface GetState extends InView {
  readonly type: 'GETSTATE'
  readonly op: number
}

export interface NewState extends InView {
  readonly type: 'NEWSTATE'
  readonly log: LogPart
  readonly commit: number
}

/** Asks for a crash vector. From it a process that restarts empty learns how often it has restarted. */
export interface GetVector {
  readonly type: 'GETVECTOR'
  readonly nonce: number
}

export interface Vector extends WithVector {
  readonly type: 'VECTOR'
  readonly nonce: number
  readonly epoch: Epoch
}

export interface Recovery extends WithVector {
  readonly type: 'RECOVERY'
  readonly nonce: number
}

/** The primary of the view adds its log; from others it is null (4.3). */
export interface RecoveryResponse extends WithVector {
  readonly type: 'RECOVERYRESPONSE'
  readonly nonce: number
  readonly epoch: Epoch
  readonly view: number
  readonly log: LogPart | null
  readonly commit: number
}

export interface StartEpoch extends WithVector {
  readonly type: 'STARTEPOCH'
  readonly epoch: Epoch
}

export interface EpochStarted {
  readonly type: 'EPOCHSTARTED'
  readonly epoch: number
}

/** Messages between members of the same epoch, or between members of which one lags behind. */
export type EpochMessage =
  Prepare | PrepareOk | Commit | StartViewChange | DoViewChange | StartView | GetState | NewState

export type VsrMessage = EpochMessage | GetVector | Vector | Recovery | RecoveryResponse | StartEpoch | EpochStarted

export const noEntries: readonly Entry[] = []

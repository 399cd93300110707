import { type Distribution, quantile } from '../../../base/distributions/index.js'

/**
 * Viewstamped Replication: Liskov & Cowling, "Viewstamped Replication Revisited", MIT-CSAIL-TR-2012-021 (sections named
 * here are its own), with the recovery of Michael, Ports, Sharma & Szekeres, "Recovering Shared Objects Without Stable
 * Storage", DISC 2017. Durations in microseconds; the same for all members.
 */
export interface VsrConfig {
  /** Processes, members at first or later; they are numbered from 0. */
  readonly members: number
  /**
   * Members of the first configuration, ascending; all processes unless given. The primary of a view is member `view
   * mod n`.
   */
  readonly voters?: readonly number[]

  /**
   * A backup changes the view after a silence of its primary of this length, and every member after a view change that
   * takes so long.
   */
  readonly viewTimeout: Distribution
  /**
   * When a new timeout is drawn, which the paper does not say. `each-reset` (default): whenever the wait starts again.
   * `each-view`: when a process enters a view or starts; otherwise the old value is used again.
   */
  readonly redraw?: 'each-reset' | 'each-view'
  /** Period of an idle primary's COMMIT (section 4.1), and of messages that are repeated until they are answered. */
  readonly heartbeat: number

  /** Maximum number of entries in one PREPARE; 64 unless given. */
  readonly batch?: number
  /** Maximum number of entries sent to a backup before it acknowledges them; 256 unless given. */
  readonly window?: number
  /** Maximum number of uncommitted entries in a primary's log. Further requests are rejected; 1024 unless given. */
  readonly backlog?: number

  /** Operations executed between checkpoints (5.1); 0, the default: only when an operator orders one. */
  readonly checkpointEvery?: number
  /** Entries before a checkpoint that stay in the log for backups that lag slightly behind; 0 unless given. */
  readonly keepEntries?: number

  /**
   * `nothing` (default): a process restarts empty after a crash and asks the others, as in section 4.3. Its disk holds
   * one bit, which says that it has been a member before. `disk`: views and logs are written before any message about
   * them (a choice in 4.3 and 5.1), and any number of members can crash at once.
   */
  readonly keeps?: 'nothing' | 'disk'
  /**
   * How a process recovers without a disk. `crash-vector` (default): by crash-consistent quorums, as Michael et al.
   * `liskov`: as in section 4.3, which can lose acknowledged operations when messages from before the crash arrive
   * late.
   */
  readonly recovery?: 'crash-vector' | 'liskov'

  /**
   * `log` (default): a read goes through a round of PREPAREs like any request. `lease`: the primary's clock confirms it
   * (6.3).
   */
  readonly reads?: 'log' | 'lease'
  /** Largest rate error of a clock, a fraction, at which a lease read is safe; 0.001 unless given. */
  readonly driftBound?: number

  /** Maximum number of open client sessions, the client table of section 4; 1024 unless given. */
  readonly sessions?: number
}

export const defaultBatch = 64
export const defaultWindow = 256
export const defaultBacklog = 1024
export const defaultSessions = 1024
export const defaultDriftBound = 0.001

/** The shortest view timeout that can be drawn. */
export function leastViewTimeout({ viewTimeout }: VsrConfig): number {
  if (viewTimeout.kind === 'uniform') return viewTimeout.low
  if (viewTimeout.kind === 'constant') return viewTimeout.value
  return quantile(viewTimeout, 0)
}

/** Length of a lease on the primary's clock, if the slowest and the fastest clock are `driftBound` wrong (6.3). */
export function leaseDuration(config: VsrConfig): number {
  const drift = config.driftBound ?? defaultDriftBound
  return (leastViewTimeout(config) * (1 - drift)) / (1 + drift)
}

/** Whether every message of a process waits until its state is on disk. */
export function keepsDisk({ keeps = 'nothing' }: VsrConfig): boolean {
  return keeps === 'disk'
}

/** Whether a process without a disk recovers by crash vectors. */
export function hasVectors({ keeps = 'nothing', recovery = 'crash-vector' }: VsrConfig): boolean {
  return keeps === 'nothing' && recovery === 'crash-vector'
}

/** Members of the first configuration. */
export function firstMembers({ members, voters }: VsrConfig): readonly number[] {
  return voters ?? Array.from({ length: members }, (_, member) => member)
}

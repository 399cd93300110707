/** Role of a member. `promoting`: about to become primary. `backup`: all others. */
export type Part = 'primary' | 'promoting' | 'backup'

export const OUTDATED = 0
export const UP_TO_DATE = 1
export const PRIMARYS_OWN = 2

/** Rank of a member's copy in its epoch. It is on disk, because it decides which copy is best after all members went down together. */
export type Copy = typeof OUTDATED | typeof UP_TO_DATE | typeof PRIMARYS_OWN

/** Sent by every member to all others. A change of role is sent at once. */
export interface PrimaryBackupMessage {
  readonly type: 'heartbeat'
  /** The highest epoch that the sender has on its disk. */
  readonly epoch: number
  /** The epoch of the sender's copy before it led this one. A copy of that epoch is up to date. */
  readonly base: number
  readonly part: Part
  readonly copy: Copy
  /** True for a backup with an up-to-date copy that has not been away since, so that it can be promoted. */
  readonly ready: boolean
  /** Of a backup: the highest epoch of a leader that it does not suspect. Absent if it knows of none. */
  readonly follows?: number
  /** With `elect`: the lowest rank takes over. */
  readonly rank?: number
  /** True while the failure of the sender is announced. */
  readonly warned?: true
  /** The member that a primary has handed over to. */
  readonly heir?: number
}

export function describe(message: PrimaryBackupMessage): string {
  const more = `${message.warned ? ' warned' : ''}${message.heir === undefined ? '' : ` heir ${message.heir}`}`
  return `heartbeat e${message.epoch} ${message.part}${message.ready ? ' ready' : ''} copy ${message.copy}${more}`
}

const COPIES = ['an outdated copy', 'an up-to-date copy', "the primary's copy"] as const

/** The same for the rows of a counterexample. */
export function inWords({ epoch, part, ready, copy, warned, heir }: PrimaryBackupMessage): string {
  const more = [ready && 'ready', warned && 'warned', heir !== undefined && `hands over to member ${heir}`]
  return [`heartbeat in epoch ${epoch}: ${part} with ${COPIES[copy]}`, ...more.filter(Boolean)].join(', ')
}

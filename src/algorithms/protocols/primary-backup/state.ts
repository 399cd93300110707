import type { Stored, Write } from '../contract.js'
import { newOutbox, type Outbox } from '../outbox.js'
import type { ElectionRule, PrimaryBackupConfig } from './config.js'
import { type Copy, OUTDATED, type Part, type PrimaryBackupMessage, UP_TO_DATE } from './messages.js'

/** Flags are numbers, because the fingerprints of runs contain them. */
export const NO = 0
export const YES = 1

/** The stages of a copy from the primary. A copy that is `COPIED` waits for a sign that the primary is still alive. */
export const NOT_COPYING = 0
export const COPYING = 1
export const COPIED = 2

/** The epoch of a peer before its first heartbeat. */
export const UNHEARD = -1

export interface PrimaryBackupState {
  self: number
  part: Part
  /** The highest known epoch, persistent together with `copy`; 0 before the first. */
  epoch: number
  copy: Copy
  /** The highest epoch on this member's disk, which its heartbeats carry. */
  syncedEpoch: number
  /** As a leader: the epoch of its copy before this one. */
  base: number
  /** `YES` when the epoch of the present promotion is on disk. From then on heartbeats carry it. */
  announced: number
  /** The epoch in which a primary will continue, while it is being written; 0 for none. */
  raising: number
  /** True while a leader listens for the leader of a higher epoch, before it raises its own. */
  listens?: boolean
  /** `YES` while this member's copy allows a promotion. */
  ready: number
  /** Peer believed to be primary or promoting, or -1. */
  leader: number
  /** The stage of its copy from the primary. */
  resyncing: number
  /** `YES` once the promotion time has passed; serving begins when the epoch is synced too. */
  promoted: number
  /** By peer: `YES` while the failure detector suspects it. */
  suspected: number[]
  /** By peer, from its last heartbeat: its epoch, whether it is primary or promoting, whether it is ready, and its copy. */
  peerEpoch: number[]
  peerLeads: number[]
  peerReady: number[]
  peerCopy: number[]
  /** By peer, from its last heartbeat: the epoch of the leader that it follows, or 0. */
  peerFollows: number[]
  /** A bit for each member whose failure is announced, this one included; absent before the first warning. */
  warned?: number
  /** True once an operator has announced its restart. It then counts as warned until it stops. */
  isLeaving?: boolean
  /** True while the promotion is over, and the clients have not yet learnt of it. */
  awaitsClients?: boolean
  /** Of a primary that has stopped serving: who follows, and whether the time of the hand-over has passed. */
  handOver?: { readonly heir: number; isDone: boolean }
  outbox: Outbox<PrimaryBackupMessage>
  /** Only with `elect`. */
  election?: Election
  /** True while this member would take over, and its host does not let it. */
  waits?: boolean
}

export const isWarned = ({ warned = 0 }: PrimaryBackupState, member: number): boolean => (warned & (1 << member)) !== 0

export const isServing = ({ part, handOver }: PrimaryBackupState): boolean =>
  part === 'primary' && handOver === undefined

/** What a member keeps for `elect`. `election.ts` has the rules. */
export interface Election {
  readonly rule: ElectionRule
  rank: number
  /** Of `random`: the lot for `epoch`, which may not be on disk yet. */
  lot: number
  /** Of `newest`: `YES` while this member follows a primary, so that its rank is not final. */
  follows: number
  /** By peer, from its last heartbeat. */
  peerRank: number[]
}

/** Comes before every rank, so that members wait for the real one. */
export const UNKNOWN = Number.MIN_SAFE_INTEGER

function firstElection({ members, elect: rule }: PrimaryBackupConfig, { values }: Stored): Election | null {
  if (rule === undefined) return null
  const { epoch = 0, lot = 0, position = 0 } = values as { epoch?: number; lot?: number; position?: number }
  const rank = rule === 'random' ? epoch + lot : 0 - position
  return { rule, rank, lot, follows: NO, peerRank: Array.from({ length: members }, () => UNKNOWN) }
}

export function init(config: PrimaryBackupConfig, self: number, stored: Stored): PrimaryBackupState {
  const { epoch = 0, copy = UP_TO_DATE } = stored.values as { epoch?: number; copy?: Copy }
  const all = (value: number): number[] => {
    // `Array.from` and `fill` would take longer than the rest of a restart.
    const list: number[] = []
    while (list.length < config.members) list.push(value)
    return list
  }
  const election = firstElection(config, stored)
  return {
    self,
    part: 'backup',
    epoch,
    copy,
    syncedEpoch: epoch,
    base: 0,
    announced: NO,
    raising: 0,
    // Before the first epoch there are no writes that a copy could lack.
    ready: epoch === 0 ? YES : NO,
    leader: -1,
    resyncing: NOT_COPYING,
    promoted: NO,
    suspected: all(NO),
    peerEpoch: all(UNHEARD),
    peerLeads: all(NO),
    peerReady: all(NO),
    peerCopy: all(OUTDATED),
    peerFollows: all(0),
    outbox: newOutbox(),
    ...(election !== null && { election }),
  }
}

export function epochWrites(state: PrimaryBackupState): Write[] {
  return [
    { kind: 'put', key: 'epoch', value: state.epoch },
    { kind: 'put', key: 'copy', value: state.copy },
  ]
}

/**
 * The member's next epoch above `epoch`. Epochs are pairs (round, member) in one number, so that no two members share
 * one. Within a round the more preferred member has the higher epoch.
 */
export function nextEpoch(epoch: number, member: number, members: number): number {
  return (Math.floor(epoch / members) + 1) * members + (members - 1 - member)
}

/** The member that has led an epoch. It is the inverse of `nextEpoch`. */
export const leaderOfEpoch = (epoch: number, members: number): number => members - 1 - (epoch % members)

/**
 * The heartbeat intervals for which a leader listens before it takes the leader of a higher epoch to be gone. A backup
 * hears that leader within one interval and says so within the next. The third allows for the messages on their way.
 */
export const INTERVALS_TO_LISTEN = 3

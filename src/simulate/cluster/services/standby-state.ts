import type { Service } from '../../../scenario/index.js'
import type { ChargeSets } from '../../tallies/index.js'

/** Members are given by their places in `of`. A time is -1 while nothing waits for it. */
export interface StandbyState {
  /** The member that serves or is being promoted; -1 before the first choice. */
  active: number
  /** The member that served last, to which clients still send during a promotion. */
  served: number
  promoting: boolean
  /** When the outage of the active member is detected, and when its promotion ends. */
  suspectedAt: number
  promotedAt: number
  /** For each member, whether it has missed writes, and when it has copied them. */
  readonly stale: boolean[]
  readonly copiedAt: number[]
  /** The causes of the current failover, and of the last one that was not a failback. */
  causes: ChargeSets
  movedBy: ChargeSets
  /** The event for the earliest of these times, and when it is due. */
  handle: number
  dueAt: number
  /** Only with `elect`: for each member, since when it is up, and since when it has missed writes if it is stale. */
  readonly history?: { readonly upSince: number[]; readonly staleSince: number[] }
}

export const firstStandby = ({ of: members = [], standby }: Service): StandbyState => ({
  active: -1,
  served: 0,
  promoting: false,
  suspectedAt: -1,
  promotedAt: -1,
  stale: members.map(() => false),
  copiedAt: members.map(() => -1),
  causes: [],
  movedBy: [],
  handle: -1,
  dueAt: -1,
  ...(standby?.elect && { history: { upSince: members.map(() => -1), staleSince: members.map(() => -1) } }),
})

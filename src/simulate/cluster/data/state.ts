import { hasPrimary, type Service } from '../../../scenario/index.js'
import type { ReplicationTally } from '../../tallies/index.js'
import { firstLeaderless, type LeaderlessState } from './leaderless/state.js'
import { firstPrimary, type PrimaryState } from './primary-state.js'

declare module '../world/state.js' {
  interface WorldState {
    /** For each service; null without `replication`. Absent if no service has it. */
    readonly data?: (DataState | null)[]
  }
}

export interface DataState {
  readonly tally: ReplicationTally
  /** Absent if every member takes writes. */
  readonly withPrimary?: PrimaryState
  readonly leaderless?: LeaderlessState
}

export function firstData(service: Service): DataState | null {
  if (service.replication === undefined) return null
  // After a leading spread, V8 would give each tally a hidden class of its own.
  const tally: ReplicationTally = {
    acknowledged: 0,
    lost: 0,
    lostBy: [],
    losses: [],
    fallenBack: 0,
    asynchronous: 0,
    fallBacks: 0,
    waited: 0,
    conflicts: 0,
    reads: service.replication.load.map(() => ({ answered: 0, stale: 0 })),
  }
  return hasPrimary(service)
    ? { tally, withPrimary: firstPrimary(service.replication) }
    : { tally, leaderless: firstLeaderless(service) }
}

/** Adds lost writes to a tally, under their cause. */
export function countLost(tally: ReplicationTally, cause: number, writes: number): void {
  if (writes === 0) return
  tally.lost += writes
  const known = tally.lostBy.find(one => one.cause === cause)
  if (known !== undefined) known.writes += writes
  else tally.lostBy = [...tally.lostBy, { cause, writes }].sort((a, b) => a.cause - b.cause)
}

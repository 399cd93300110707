/** Replicas that get their writes late, or answer too late. A random delay counts with its least value. */
import { quantile } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { waitLimitsOf } from '../../../scenario/index.js'
import { delayingFaults, linkFault } from '../network/cuts.js'
import type { MemberIndex } from '../world/indices.js'
import type { ReplicaState } from './primary-state.js'
import { maskOf, type ReplicaSet } from './replica-set.js'
import { endsOf, slowedTrip } from './trips.js'

/** The replicas that no write can wait for, and those of them that are too slow to stay in the in-sync set. */
export interface LateReplicas {
  readonly late: number
  readonly silent: number
}

const NONE: LateReplicas = { late: 0, silent: 0 }

export function lateReplicasOf(set: ReplicaSet): LateReplicas {
  const { world, state, service, replication } = set
  const { networkFaults, nodes } = world.state
  if (networkFaults.length === 0 && service.members.every(n => nodes[n].slows.length === 0)) return NONE
  const { fallBack, timeout } = waitLimitsOf(replication, 1)
  const trips = state.members.map((_, m) => (m === state.primary ? 0 : slowedTrip(set, m)))
  const beyond = (limit: number): number => maskOf(trips.length, m => trips[m] > limit)
  return { late: beyond(Math.min(fallBack, timeout)), silent: beyond(fallBack) }
}

/** The time up to which the messages of the primary have arrived at a replica. */
export function receivedUpTo({ delay }: ReplicaState, now: number): number {
  if (delay === undefined || (delay.until >= 0 && now >= delay.until + delay.by)) return now
  return Math.max(delay.since, now - delay.by)
}

/** Notes the beginning and the end of a delay from the primary to a replica. */
export function noteDelay(set: ReplicaSet, m: MemberIndex): void {
  const { world, state } = set
  const replica = state.members[m]
  const { delay } = replica
  if (delay === undefined && world.state.networkFaults.length === 0) return
  const ends = m === state.primary ? null : endsOf(set, m)
  const faults = ends === null ? [] : delayingFaults(world, ...ends)
  const by = Math.min(world.plan.to, Math.round(sum(faults.map(f => quantile(linkFault(world, f).delay!, 0)))))
  const since = receivedUpTo(replica, world.now)
  if (by > 0) replica.delay = { by, since, until: -1 }
  else if (since === world.now) delete replica.delay
  else if (delay!.until < 0) delay!.until = world.now
}

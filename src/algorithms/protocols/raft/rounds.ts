import { committedIndex } from '../../quorum/index.js'
import type { Plain } from '../contract.js'
import { endOfLease } from '../leases.js'
import { leaseDuration, type RaftConfig } from './config.js'
import { quorumOf } from './configuration.js'
import type { Out, Progress, RaftState } from './state.js'

// A leader's messages carry the current round of reads (6.4) and, for leases, the leader's clock (6.4.1). Answers echo
// both, so the leader knows when the answered message was sent.

/** The context of a leader's message, which the follower echoes. Null if neither a read nor a lease needs it. */
export function contextOf(config: RaftConfig, state: RaftState, out: Out): Plain {
  if (config.reads === 'lease' && config.ways !== 'etcd') return [state.round, out.clock()]
  return state.reads.length > 0 && state.round > 0 ? state.round : null
}

/** Records the answer to a message that carried `context`. */
export function noteContext(progress: Progress, context: Plain): void {
  if (typeof context === 'number') progress.round = Math.max(progress.round, context)
  if (!Array.isArray(context)) return
  const [round, reading] = context as readonly number[]
  progress.round = Math.max(progress.round, round)
  progress.reading = Math.max(progress.reading, reading)
}

/** The last round that a quorum has answered; the leader itself answers each at once. */
export function confirmedRound({ configuration, progress, self, round }: RaftState): number {
  return committedIndex(quorumOf(configuration), member => (member === self ? round : progress[member].round))
}

/**
 * Whether the leader's lease is valid. A quorum has then heard the leader so recently that its members refuse to vote
 * (4.2.3), for any clock drift within the bound. A transfer of leadership ends the lease.
 */
export function holdsLease(config: RaftConfig, state: RaftState, out: Out): boolean {
  return config.reads === 'lease' && out.clock() < leasedUntil(config, state)
}

/**
 * The end of the lease by the leader's clock; 0 without a lease. etcd's has no end while the leader checks its quorum.
 */
export function leasedUntil(config: RaftConfig, state: RaftState): number {
  if (config.reads !== 'lease' || state.leaseBroken) return 0
  if (config.ways === 'etcd') return config.checkQuorum === true ? Number.MAX_SAFE_INTEGER : 0
  return endOfLease(quorumOf(state.configuration), state.self, state.progress, leaseDuration(config))
}

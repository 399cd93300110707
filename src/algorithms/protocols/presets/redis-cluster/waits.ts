/** What a node waits for by its clock. These waits go on during a leap, while its pings stand still. */
import { RETRANSMISSION } from '../tcp.js'
import { electionTimeout, isCandidate } from './election.js'
import { mastersOf, type Peer, type ShardConfig, type ShardState } from './state.js'

export const isLate = (now: number, { waitingSince }: Peer): boolean => now - (waitingSince ?? now) > RETRANSMISSION

/** The times until the limits of `watch`, `onGossip` and `campaign` are reached. */
export function deadlinesOf(config: ShardConfig, me: ShardState, hasQuorum: boolean): number[] {
  const { now, peers, failedAt, election } = me
  // Reports travel with pings to random nodes, so no time is long enough to be sure that all have arrived.
  if (hasQuorum && mastersOf(me.saved).some((m, s) => peers[m].suspected && failedAt[s] === null)) return [0]
  const times: number[] = []
  for (const peer of peers)
    if (isLate(now, peer)) times.push(Math.max(peer.waitingSince!, peer.heardAt) + config.timeout)
  for (const at of failedAt) if (at !== null) times.push(at + 2 * config.timeout)
  if (election !== null && isCandidate(config, me)) times.push(election.at, election.at + 2 * electionTimeout(config))
  return times.map(time => time - now)
}

export function passWaits(me: ShardState, time: number): void {
  const { now, peers, failedAt, votedAt } = me
  for (const [s, master] of mastersOf(me.saved).entries()) {
    votedAt[s] -= time
    if (failedAt[s] !== null) failedAt[s] -= time
    // A peer that answers repeats its report for as long as the master is silent.
    for (const peer of peers) if (isLate(now, peer) || !peers[master].suspected) peer.reportedAt[s] -= time
  }
  if (me.election !== null) me.election.at -= time
  for (const peer of peers) {
    if (!isLate(now, peer)) continue
    peer.waitingSince! -= time
    peer.heardAt -= time
  }
}

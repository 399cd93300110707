import type { Status } from '../../../algorithms/protocols/index.js'
import { isQuorum, membersOf, type Quorum } from '../../../algorithms/quorum/index.js'
import type { ServiceState } from './state.js'
import { bitCount, hasBit, type View } from './views.js'

/** The status that each member reports; null while the member is down. */
export type Statuses = readonly (Status | null)[]

/**
 * Updates the current quorums of a service from the statuses of its processes. The serving member with the highest term
 * is authoritative; without one, the member with the highest commit index. While no process runs, the last known
 * quorums remain.
 */
export function learnQuorums(state: Pick<ServiceState, 'quorum' | 'elects'>, statuses: Statuses): void {
  let best: Status | null = null
  for (const status of statuses) if (status !== null && (best === null || isNewer(status, best))) best = status
  if (best === null) return
  state.quorum = best.quorum ?? null
  state.elects = best.elects ?? state.quorum
}

function isNewer(one: Status, other: Status): boolean {
  if (one.serving !== other.serving) return one.serving
  if (one.serving && one.term !== other.term) return one.term > other.term
  return one.commitIndex > other.commitIndex
}

/**
 * Returns the view without members that are still recovering state that they lost in a crash. Such members run, but do
 * not answer other members.
 */
export function withoutRecovering(view: View, statuses: Statuses): View {
  const active = statuses.reduce((mask, status, m) => (status?.recovering === true ? mask & ~(1 << m) : mask), -1)
  if (active === -1) return view
  const peers = view.peers.map((mask, m) => (hasBit(active, m) ? mask & active : 0))
  return { live: view.live & active, reachable: view.reachable & active, peers }
}

/**
 * Whether proposals of member `m` are committed. The member must exchange messages with a quorum. No member of this
 * quorum may have left it or promised a higher term. Whether another leader could be elected does not matter.
 */
export function commits(view: View, m: number, statuses: Statuses, quorum: Quorum | null): boolean {
  const term = statuses[m]?.term ?? 0
  const follows = (other: number): boolean => {
    if (!hasBit(view.peers[m], other)) return false
    const status = statuses[other]
    return status === null || (status.term <= term && status.leftLeader !== true)
  }
  if (quorum !== null) return isQuorum(quorum, follows)
  let followers = 0
  for (let other = 0; other < statuses.length; other++) if (follows(other)) followers++
  return 2 * followers > statuses.length
}

/**
 * Returns the members that exchange messages with a quorum, themselves included. Only members that belong to a quorum
 * can lead.
 */
export function inQuorum(view: View, members: number, quorum: Quorum | null): number {
  let mask = 0
  if (quorum === null) {
    for (let m = 0; m < members; m++) if (2 * bitCount(view.peers[m]) > members) mask |= 1 << m
    return mask
  }
  for (const m of membersOf(quorum)) {
    if (m < members && hasBit(view.live, m) && isQuorum(quorum, other => hasBit(view.peers[m], other))) mask |= 1 << m
  }
  return mask
}

/** Whether two quorums are equal as data. */
export function sameQuorum(one: Quorum | undefined, other: Quorum | undefined): boolean {
  return one === other || (one !== undefined && other !== undefined && sameData(one, other))
}

function sameData(one: unknown, other: unknown): boolean {
  if (one === other) return true
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return false
  const keys = Object.keys(one)
  if (keys.length !== Object.keys(other).length) return false
  for (const key of keys) if (!sameData(one[key as never], other[key as never])) return false
  return true
}

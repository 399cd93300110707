/** Acknowledged writes that are gone, because a member without them takes the writes. */
import { standbyOf } from '../../../scenario/index.js'
import { falseSuspicion } from '../services/charges.js'
import { hasJob } from '../services/manual-failover.js'
import { hasBit } from '../services/views.js'
import type { MemberIndex } from '../world/indices.js'
import { fixPositions, positionOf } from './positions.js'
import type { WriteRange } from './primary-state.js'
import { electsByVotes, keepsWrites, membersIn, nameOf, type ReplicaSet } from './replica-set.js'
import { rivalsOf } from './replicas.js'
import { countLost } from './state.js'
import { candidatesOf, hasCandidates } from './succession.js'

/** Loses the stretches that `isLost` selects, as one event. An unplanned change of primary is one even without any. */
export function loseWrites(
  set: ReplicaSet,
  isLost: (one: WriteRange) => boolean,
  by: number,
  isFailover: boolean,
): void {
  const { world, s, state, tally, service } = set
  const lost = state.stretches.filter(isLost)
  if (lost.length === 0 && !isFailover) return
  state.stretches = state.stretches.filter(one => !isLost(one))
  if (world.state.stage !== 'measuring') return
  const cause = by < 0 ? falseSuspicion(world.plan) : by
  const writes = lost.reduce((sum, one) => sum + one.writes, 0)
  const window = lost.reduce((sum, one) => sum + one.window, 0)
  tally.losses.push({ at: world.now - world.plan.from, window, writes, cause })
  countLost(tally, cause, writes)
  for (const one of lost) world.hooks.writesLost?.(world, s, one, cause)
  if (lost.length === 0 || !world.trace.story) return
  const { from, by: first } = lost[0]
  const { to } = lost[lost.length - 1]
  const of = nameOf(set, first < 0 ? state.primary : first)
  world.trace.record(world.now, 'story', service.id, 'writes-lost', {
    service: service.id,
    of,
    writes,
    window,
    from,
    to,
  })
}

/** Loses what was erased, when the primary that had it serves again or measuring ends. */
export function loseErased(set: ReplicaSet): void {
  loseWrites(set, ({ has }) => has === 0, set.state.members[set.state.primary].cause, false)
}

/**
 * Counts at the end of measuring what a failover or a split brain that has begun is going to lose. Otherwise a short
 * horizon would hide the loss.
 */
export function losePending(set: ReplicaSet): void {
  const { state, live, leading } = set
  if (state.primary < 0) return
  const heir = keepsWrites(set) ? -1 : heirOf(set)
  if (heir < 0) return loseErased(set)
  fixPositions(set)
  const { cause } = state.members[state.primary]
  const by = hasBit(leading, heir) ? state.members[heir].movedBy : cause
  // The winner of an election has yet to catch up.
  const sources = electsByVotes(set.service) && !hasBit(leading, heir) ? set.peers[heir] & live : 1 << heir
  loseWrites(set, ({ has }) => (has & sources) === 0, by, false)
}

/** The member that is taking the place of the primary, or would next; -1 if none is. */
function heirOf(set: ReplicaSet): MemberIndex {
  const { world, s, state, live, leading, service } = set
  const { members, primary } = state
  const [rival] = membersIn(hasBit(leading, primary) ? rivalsOf(set) : leading).sort(
    (a, b) => members[b].rank - members[a].rank,
  )
  if (rival !== undefined || hasBit(live, primary)) return rival ?? -1
  // A pause may end before anyone notices it.
  if (hasBit(leading, primary) && !hasJob(world.state.services[s].manual)) return -1
  const standby = standbyOf(service)
  const ready = membersIn(live).filter(m => !members[m].mustCopy)
  const able = hasCandidates(set)
    ? membersIn(live).filter(m => hasBit(candidatesOf(set, m), m))
    : ready.length > 0 || standby?.stale === 'refuse'
      ? ready
      : membersIn(live)
  if (standby?.elect !== 'newest') return able[0] ?? -1
  return able.reduce((best, m) => (best < 0 || positionOf(state, m) > positionOf(state, best) ? m : best), -1)
}

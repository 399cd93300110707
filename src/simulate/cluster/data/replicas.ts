/** The replicas of a primary: who streams, who catches up, and who leaves the in-sync set. */
import { sample } from '../../../base/random/index.js'
import { limitsCandidates, reconnectIntervalOf, refusesStale, standbyOf } from '../../../scenario/index.js'
import { bitCount, hasBit } from '../services/views.js'
import { DATA_DUE } from '../world/events.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { lateReplicasOf, noteDelay } from './delays.js'
import { lacksWrites } from './positions.js'
import { answeringIn, type PrimaryState } from './primary-state.js'
import { drawWait, lacksControllers, watchReplica } from './products.js'
import { awaitedOf } from './queries.js'
import { causeOf, diskStallsOf, faultsOf, maskOf, membersIn, type ReplicaSet, streamOf } from './replica-set.js'

/** The members that lead and began after the primary. */
export const rivalsOf = ({ state: { members, primary }, leading }: ReplicaSet): number =>
  leading & maskOf(members.length, m => members[m].rank > members[primary].rank)

/** The members that exchange messages with the primary, can sync, do not lead, and reach no later leader. */
export function followersOf(set: ReplicaSet): number {
  const { state, leading, peers } = set
  if (state.primary < 0 || !hasBit(leading, state.primary)) return 0
  const rivals = rivalsOf(set)
  return (
    peers[state.primary] &
    ~leading &
    maskOf(state.members.length, m => (peers[m] & rivals) === 0 && diskStallsOf(set, m).length === 0)
  )
}

/** Brings the replicas up to the current time. The positions of those that no longer follow are fixed. */
export function advanceReplicas(set: ReplicaSet): void {
  const { world, state, live, leading, service } = set
  const followers = followersOf(set)
  const isLed = hasBit(live & leading, state.primary)
  const { late, silent } = lateReplicasOf(set)
  state.late = late
  for (const [m, replica] of state.members.entries()) {
    noteDelay(set, m)
    if (service.of !== undefined) replica.mustCopy &&= hasBit(live, m)
    else replica.mustCopy ||= !world.state.nodes[service.members[m]].running
    if (set.replication.cutOff !== undefined) watchReplica(set, m)
    if (reconnectIntervalOf(service) > 0) watchConnection(set, m, followers)
    if (!hasBit(followers, m)) {
      replica.copiedAt = -1
    } else if (!hasBit(state.streaming, m) && hasCaughtUp(set, m)) {
      state.streaming |= 1 << m
      replica.streamsSince = world.now
    }
    const answers = hasBit(state.streaming & ~silent, m)
    if (answers) state.inSync |= 1 << m
    if (m === state.primary && isLed) replica.mustCopy = false
    if (m === state.primary ? isLed : answers) replica.silentSince = replica.leavesAt = -1
    else if (replica.silentSince < 0 && (isLed || !hasBit(live, m))) noteSilence(set, m, world.now)
    if (hasBit(state.streaming, m)) replica.cause = -1
    else if (m === state.primary || !hasBit(followers, m)) noteCause(set, m)
  }
  if (mayShrink(set)) shrinkSet(set)
}

/**
 * A replica that times out may take a copy with it that an election counts on. Then the replicas that lack those writes
 * leave too, or one of them would pass for safe.
 */
function shrinkSet(set: ReplicaSet): void {
  const { state, replication } = set
  const before = state.inSync
  for (const m of membersIn(before)) if (hasTimedOut(set, m)) leaveSet(state, m)
  if (state.inSync === before) return
  const behind = membersIn(state.inSync & ~state.streaming).filter(m => lacksWrites(state, m))
  const size = bitCount(state.inSync)
  if (size - behind.length < Math.min(replication.acks, size)) for (const m of behind) leaveSet(state, m)
}

function noteCause(set: ReplicaSet, m: MemberIndex): void {
  const { primary, members } = set.state
  const cause = causeOf(faultsOf(set, m, m === primary ? -1 : primary))
  if (cause >= 0) members[m].cause = cause
}

/** A replica that outlives its primary tries to connect at once, which fails, and then at fixed intervals. */
function watchConnection(set: ReplicaSet, m: MemberIndex, followers: number): void {
  const { world, state, service } = set
  const replica = state.members[m]
  const runs = (member: MemberIndex): boolean => world.state.nodes[service.members[member]].running
  if (m === state.primary || !runs(m)) replica.disconnectedAt = -1
  else if (replica.disconnectedAt < 0) replica.disconnectedAt = runs(state.primary) ? -1 : world.now
  else if (hasBit(followers, m) && nextReconnect(set, m) === world.now) replica.disconnectedAt = -1
}

/** The time of the next attempt of a replica to connect, which may be now; -1 if it is connected. */
function nextReconnect({ world, state, service }: ReplicaSet, m: MemberIndex): number {
  const { disconnectedAt } = state.members[m]
  if (disconnectedAt < 0) return -1
  const interval = reconnectIntervalOf(service)
  return disconnectedAt + interval * Math.max(1, Math.ceil((world.now - disconnectedAt) / interval))
}

function hasCaughtUp(set: ReplicaSet, m: MemberIndex): boolean {
  const { world, s, state, service } = set
  const replica = state.members[m]
  const resync = standbyOf(service)?.resync
  if (replica.disconnectedAt >= 0 || (lacksControllers(set) && !hasBit(state.inSync, m))) return false
  if (replica.mustCopy && resync !== undefined) {
    if (replica.copiedAt < 0) {
      if (!hasBit(set.serving, state.primary)) return false
      replica.copyTime = Math.min(world.plan.to + 1, Math.round(sample(resync, streamOf(set, m, 'resync'))))
      replica.copiedAt = world.now + replica.copyTime
    }
    if (replica.copiedAt > world.now) return false
  }
  replica.mustCopy = false
  replica.copiedAt = -1
  // A standby between services has its own time for a member that was down.
  return world.state.services[s].standby?.stale[m] !== true
}

/** Whether the current fault is one that `start: steady` has found active. It began long ago. */
export const isInitialFault = ({ plan, now, currentSource }: World): boolean =>
  now === plan.from && plan.scenario.start === 'steady' && (plan.sources[currentSource]?.lifetime ?? null) !== null

/** Notes since when a member has not answered, and draws when it leaves the set. */
export function noteSilence(set: ReplicaSet, m: MemberIndex, since: number): void {
  const { world, state, replication } = set
  const replica = state.members[m]
  replica.silentSince = since
  if (replication.fallBack === undefined || !limitsCandidates(replication)) return
  const isOld = isInitialFault(world)
  const wait = isOld ? 0 : drawWait(set, m)
  replica.leavesAt = Math.min(world.plan.to + 1, Math.round(since + wait))
}

/** Only a primary that gets writes changes the set. After a clean election, the former primary cannot. */
function mayShrink(set: ReplicaSet): boolean {
  if (!hasBit(set.serving & set.reachable, set.state.primary) || lacksControllers(set)) return false
  return !refusesStale(set.service) || rivalsOf(set) === 0
}

function hasTimedOut({ world, state }: ReplicaSet, m: MemberIndex): boolean {
  const { leavesAt } = state.members[m]
  return leavesAt >= 0 && leavesAt <= world.now
}

function leaveSet(state: PrimaryState, m: MemberIndex): void {
  state.inSync &= ~(1 << m)
  state.members[m].mustCopy = !hasBit(state.streaming, m)
}

/** What the primary does with a write now. */
export function modeOf({ world, s, state, replication, serving, reachable }: ReplicaSet): PrimaryState['mode'] {
  if (state.primary < 0 || !hasBit(serving & reachable, state.primary)) return 'absent'
  if (bitCount(state.inSync) < replication.minAcks) return 'refuses'
  const { among, count } = awaitedOf(world, s)
  return bitCount(among & answeringIn(state)) >= count ? 'acknowledges' : 'stalls'
}

/** Updates the service again at the next fall-back, reconnection, end of a resynchronisation, or arrival of delayed writes. */
export function setTimer(set: ReplicaSet): void {
  const { world, s, state } = set
  let due = -1
  for (const [m, { leavesAt, copiedAt, disconnectedAt, delay, arriving }] of state.members.entries()) {
    const arrivesAt = arriving && delay ? arriving.at + delay.by : -1
    const connectsAt = disconnectedAt >= 0 && hasBit(followersOf(set), m) ? nextReconnect(set, m) : -1
    for (const time of [hasBit(state.inSync, m) ? leavesAt : -1, connectsAt, copiedAt, arrivesAt])
      if (time > world.now && (due < 0 || time < due)) due = time
  }
  if (due === state.dueAt) return
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.dueAt = due
  state.handle = due < 0 ? -1 : world.scheduleWithin(due, DATA_DUE, s)
}

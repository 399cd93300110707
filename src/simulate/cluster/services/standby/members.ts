/**
 * The rules of `algorithms/protocols/primary-backup`, solved for their times. Every message arrives, after a known
 * latency, so what a member knows follows from when its peers started and stopped. The draws come from the streams of
 * the protocol's processes, so a trial has the same failovers with and without messages.
 */
import { INTERVALS_TO_LISTEN, leaderOfEpoch, nextEpoch } from '../../../../algorithms/protocols/index.js'
import { sample } from '../../../../base/random/index.js'
import type { MemberIndex } from '../../world/indices.js'
import type { Streams } from '../../world/streams.js'
import { firstHeartbeat, type Heartbeats, lastHeartbeat } from './heartbeats.js'
import type { StandbyPlan } from './plan.js'

export interface StandbyMember extends Heartbeats {
  runs: boolean
  startedAt: number
  stoppedAt: number
  /** As in `PrimaryBackupState`. A stopped member keeps them, because its peers still believe them. */
  epoch: number
  copy: 0 | 1 | 2
  isReady: boolean
  /** Whether it was the leader when it stopped. */
  hasLed: boolean
  /** When its copy from the primary is complete, or -1 if none has begun. */
  readyAt: number
}

export interface StandbyMembers {
  readonly members: readonly StandbyMember[]
  /** The running member that is primary or promoting, or -1. The next three fields are valid while there is one. */
  leader: MemberIndex
  /** The epoch of its copy before the present one, and when it first sends the present one. */
  base: number
  announcedAt: number
  servesAt: number
}

/** Starts all members at time 0, and promotes the first as soon as it has heard the others. */
export function startMembers(plan: StandbyPlan, streams: Streams): StandbyMembers {
  const members: StandbyMember[] = []
  let heardAt = 0
  for (let m = 0; m < plan.nodes.length; m++) {
    const passed = streams.of('process', plan.id, plan.nodes[m], 'phase:heartbeat').unit() * plan.heartbeat
    const phase = Math.round(plan.heartbeat - passed) - plan.heartbeat
    members.push({
      phase,
      extra: [0],
      runs: true,
      startedAt: 0,
      stoppedAt: 0,
      epoch: 0,
      copy: 1,
      isReady: true,
      hasLed: false,
      readyAt: -1,
    })
    heardAt = Math.max(heardAt, plan.latencies[m][0])
  }
  const group: StandbyMembers = { members, leader: -1, base: 0, announcedAt: 0, servesAt: 0 }
  const promotedAt = promote(plan, streams, group, 0, heardAt)
  // If the first leader already serves when the others hear of it, they may have missed writes.
  if (promotedAt < group.announcedAt) for (const member of members) member.isReady = false
  return group
}

export function startMember({ members }: StandbyMembers, m: MemberIndex, now: number): void {
  const member = members[m]
  member.runs = true
  member.startedAt = member.phase = now
  member.extra = [now]
  member.isReady = member.hasLed = false
  member.readyAt = -1
}

export function stopMember(group: StandbyMembers, m: MemberIndex, now: number): void {
  const member = group.members[m]
  member.runs = false
  member.stoppedAt = now
  if (m !== group.leader) return
  member.hasLed = true
  group.leader = -1
  for (const other of group.members) other.readyAt = -1
}

/** Returns when the time of the promotion has passed. The member serves once its new epoch is on disk too. */
export function promote(
  plan: StandbyPlan,
  streams: Streams,
  group: StandbyMembers,
  m: MemberIndex,
  now: number,
): number {
  const member = group.members[m]
  const promotedAt = Math.round(now + draw(plan, streams, m, 'promotion'))
  group.leader = m
  group.base = member.epoch
  group.announcedAt = now + plan.syncs[m]
  group.servesAt = Math.max(group.announcedAt, promotedAt)
  member.epoch = nextEpoch(member.epoch, m, group.members.length)
  member.copy = 2
  member.extra.push(group.announcedAt, group.servesAt)
  return promotedAt
}

/**
 * A member with a higher epoch makes the leader continue above it, once the leader has heard of that and written it. If
 * the leader of that epoch does not run, the present one first listens for it.
 */
export function raiseEpoch(plan: StandbyPlan, group: StandbyMembers, now: number): void {
  const { members } = group
  const leader = members[group.leader]
  for (let m = 0; m < members.length; m++) {
    if (!members[m].runs || members[m].epoch <= leader.epoch) continue
    group.base = leader.epoch
    const listening = members[leaderOfEpoch(members[m].epoch, members.length)].runs ? 0 : INTERVALS_TO_LISTEN
    group.announcedAt =
      heardAt(plan, group, m, group.leader, now) + listening * plan.heartbeat + plan.syncs[group.leader]
    leader.epoch = nextEpoch(members[m].epoch, group.leader, members.length)
    leader.extra.push(group.announcedAt)
    leader.extra.sort((a, b) => a - b)
  }
}

/** Lets the backups do what they do before `time`: enter the leader's epoch, and copy its data if they have missed writes. */
export function followLeader(plan: StandbyPlan, streams: Streams, group: StandbyMembers, time: number): void {
  const { members, leader } = group
  for (let m = 0; m < members.length; m++) {
    const member = members[m]
    if (m === leader || !member.runs) continue
    if (member.epoch < members[leader].epoch) {
      if (heardAt(plan, group, leader, m, group.announcedAt) >= time) continue
      member.isReady &&= member.epoch === group.base
      member.copy = member.isReady ? 1 : 0
      member.epoch = members[leader].epoch
    }
    if (member.isReady) continue
    if (member.readyAt < 0) {
      // One heartbeat of the primary begins the copy, and the first one after its end confirms it.
      const beginsAt = heardAt(plan, group, leader, m, Math.max(group.servesAt, group.announcedAt))
      if (beginsAt >= time) continue
      const endsAt = beginsAt + Math.max(1, Math.round(draw(plan, streams, m, 'resync')))
      member.readyAt = heardAt(plan, group, leader, m, endsAt - plan.latencies[leader][m])
    }
    if (member.readyAt >= time) continue
    member.isReady = true
    member.copy = 1
    member.extra.push(member.readyAt)
  }
}

/** The running member that takes over when there is no leader, or -1 if none runs. */
export function successorOf({ members }: StandbyMembers): MemberIndex {
  let best = -1
  for (let m = 0; m < members.length; m++)
    if (members[m].runs && (best < 0 || isBetter(members[m], members[best]))) best = m
  return best
}

/**
 * When member `m` knows that no peer leads or comes before it. It must hear the running peers, and suspect those stopped
 * ones that could be in its way.
 */
export function takeOverAt(plan: StandbyPlan, group: StandbyMembers, m: MemberIndex): number {
  const { members } = group
  const self = members[m]
  let time = self.startedAt
  for (let p = 0; p < members.length; p++) {
    if (p === m) continue
    const peer = members[p]
    if (peer.runs) {
      time = Math.max(time, heardAt(plan, group, p, m, peer.startedAt))
      continue
    }
    const lastAt = lastHeartbeat(peer, plan.heartbeat, peer.stoppedAt) + plan.latencies[p][m]
    const comesFirst = p < m ? !isBetter(self, peer) : isBetter(peer, self)
    const isInTheWay = lastAt < self.startedAt ? !self.isReady : peer.hasLed || comesFirst
    if (isInTheWay) time = Math.max(time, Math.max(lastAt, self.startedAt) + plan.timeout)
  }
  return time
}

/** When member `m` first asks its host whether to take over, from `time` on. It does when it starts or hears a backup. */
export function asksAt(plan: StandbyPlan, group: StandbyMembers, m: MemberIndex, time: number): number {
  const { members } = group
  let first = members[m].startedAt >= time ? members[m].startedAt : Number.POSITIVE_INFINITY
  for (let p = 0; p < members.length; p++)
    if (p !== m && members[p].runs) first = Math.min(first, heardAt(plan, group, p, m, time - plan.latencies[p][m]))
  return first
}

/** When `to` receives the first heartbeat that `from` sends at `time` or later. It misses those before its start. */
function heardAt(
  plan: StandbyPlan,
  { members }: StandbyMembers,
  from: MemberIndex,
  to: MemberIndex,
  time: number,
): number {
  const latency = plan.latencies[from][to]
  return firstHeartbeat(members[from], plan.heartbeat, Math.max(time, members[to].startedAt - latency)) + latency
}

/** Ready members are equal. Among the others, the higher epoch wins, and then the better copy. */
function isBetter(a: StandbyMember, b: StandbyMember): boolean {
  if (a.isReady || b.isReady) return !b.isReady
  return a.epoch === b.epoch ? a.copy > b.copy : a.epoch > b.epoch
}

const timers = { promotion: 'timer:promote', resync: 'timer:resync' } as const

function draw(plan: StandbyPlan, streams: Streams, m: MemberIndex, what: keyof typeof timers): number {
  const distribution = plan[what]
  return distribution.kind === 'constant'
    ? distribution.value
    : sample(distribution, streams.of('process', plan.id, plan.nodes[m], timers[what]))
}

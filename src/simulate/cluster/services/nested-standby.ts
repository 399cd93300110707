/**
 * Failover between whole services. No heartbeat is simulated: the detector suspects the active member when its silence
 * has passed since a last heartbeat, which came at a random time within one period before the outage. A member that
 * returns is heard at once.
 */
import { sample } from '../../../base/random/index.js'
import type { ChargePhase } from '../../../base/units/index.js'
import { type NestedStandby, silenceUntilSuspicion } from '../../../scenario/index.js'
import { ascending, type ChargeSets, disjunction } from '../../tallies/index.js'
import { SWITCH } from '../world/events.js'
import type { ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { type OwnCondition, startUp } from './charges.js'
import { beginFailover, cutFailoverShort, endFailover } from './decisions.js'
import { enterStep } from './failover-steps.js'
import { allowStart, awaitPerson, dismissPerson, tryFailover } from './manual-failover.js'
import { askData } from './replicated.js'
import type { StandbyState } from './standby-state.js'
import type { ServiceState } from './state.js'
import { hasBit } from './views.js'

/** A service with its settings and the states of its members. */
interface Group {
  readonly world: World
  readonly s: ServiceIndex
  readonly standby: NestedStandby
  readonly state: ServiceState
  readonly own: StandbyState
  readonly members: readonly ServiceState[]
}

/** Advances the failover of a service to the current time, and returns its condition. */
export function standbyCondition(world: World, s: ServiceIndex, standby: NestedStandby): OwnCondition {
  const state = world.state.services[s]
  const members = world.plan.scenario.services[s].of!.map(member => world.state.services[member])
  const group: Group = { world, s, standby, state, own: state.standby!, members }
  if (group.own.active < 0) chooseFirst(group)
  if (group.own.dueAt <= world.now) group.own.dueAt = -1
  for (const [m, { up }] of members.entries()) if (!up) group.own.copiedAt[m] = -1
  if (group.own.history !== undefined) noteStarts(group, group.own.history.upSince)
  const sets = replaceLost(group) ?? finishPromotion(group) ?? serve(group)
  if (state.manual !== undefined && sets.length === 0) dismissPerson(world, s, 'open')
  return { up: sets.length === 0, sets }
}

/** With `start: steady` the preferred member may be down from the beginning. Its failover is then long over. */
function chooseFirst({ world, own, members }: Group): void {
  const first = members.findIndex(member => member.up || isStarting(world, member))
  own.active = own.served = Math.max(0, first)
  if (first > 0) own.movedBy = members[0].charges
}

/** Whether a member elects its first leader in the warm-up, which must not start a failover. */
const isStarting = ({ state, plan }: World, { charges }: ServiceState): boolean =>
  state.stage === 'warm-up' && charges.every(set => set.every(({ cause }) => cause === startUp(plan)))

/** Detects an outage of the active member, and promotes another one. Returns null if the active member is then up. */
function replaceLost(group: Group): ChargeSets | null {
  const { world, s, standby, state, own, members } = group
  const active = members[own.active]
  if (active.up) {
    own.suspectedAt = -1
    return null
  }
  if (isStarting(world, active)) return active.charges
  own.causes = active.charges
  own.promotedAt = -1
  if (own.suspectedAt < 0) {
    const sinceHeartbeat = streamOf(group, 'detection').unit() * standby.monitor.heartbeat
    own.suspectedAt = Math.round(world.now + silenceUntilSuspicion(standby.monitor) - sinceHeartbeat)
    if (state.ownUp) beginFailover(world, state)
    if (state.ownUp && state.manual !== undefined) state.lostAt = world.now
    enterStep(world, state, 'detect')
  }
  const allowed = askData(world, 'findCandidates', s, -1)
  const candidates = allowed === null ? candidatesOf(group) : [...members.keys()].filter(m => hasBit(allowed, m))
  if (candidates.length === 0) {
    // A failover that needs a repair is not measured as a failover.
    state.failoverSince = -1
    if (state.manual !== undefined) allowStart(world, s)
    return disjunction(...members.flatMap(({ up, charges }, m) => (!up && mayServe(group, m) ? [charges] : [])))
  }
  if (!hasCome(group, own.suspectedAt)) return inPhase(own.causes, 'detect')
  if (state.manual !== undefined && !tryFailover(world, s)) {
    enterStep(world, state, 'agree')
    return inPhase(own.causes, awaitPerson(world, s, own.active)!)
  }
  own.movedBy = own.causes
  promote(group, elect(group, candidates))
  return null
}

const mayServe = ({ standby, own }: Group, m: number): boolean => standby.stale !== 'refuse' || !own.stale[m]

/** The members that are up and have all writes, or else those that are up and may serve without them. */
function candidatesOf(group: Group): number[] {
  const { own, members } = group
  const up = [...members.keys()].filter(m => members[m].up && mayServe(group, m))
  const current = up.filter(m => !own.stale[m])
  return current.length > 0 ? current : up
}

/** Chooses among candidates by the rule of `elect`. Of equal ones the first wins. */
function elect(group: Group, candidates: readonly number[]): number {
  const { world, s, standby, own } = group
  if (standby.elect === 'random') return candidates[streamOf(group, 'election').below(candidates.length)]
  const { upSince, staleSince } = own.history ?? {}
  if (upSince === undefined || staleSince === undefined) return candidates[0]
  const positionOf = (m: number): number =>
    askData(world, 'findPosition', s, m) ?? (own.stale[m] ? staleSince[m] : Number.POSITIVE_INFINITY)
  const rankOf = (m: number): number => (standby.elect === 'oldest' ? upSince[m] : -positionOf(m))
  return candidates.reduce((best, m) => (rankOf(m) < rankOf(best) ? m : best))
}

/** Notes when members come up. In the warm-up they count as equally old. */
function noteStarts({ world, members }: Group, upSince: number[]): void {
  const now = world.state.stage === 'warm-up' ? 0 : world.now
  for (const [m, { up }] of members.entries()) upSince[m] = !up ? -1 : upSince[m] < 0 ? now : upSince[m]
}

function promote({ world, s, own }: Group, m: number): void {
  own.active = m
  own.promoting = true
  own.suspectedAt = own.promotedAt = -1
  if (!world.trace.story) return
  const { services } = world.plan.scenario
  world.trace.record(world.now, 'story', services[s].id, 'managed', {
    said: `promotes ${services[services[s].of![m]].id}`,
  })
}

/** Returns null if no promotion is left. One that an outage has interrupted begins again. */
function finishPromotion(group: Group): ChargeSets | null {
  const { world, standby, state, own } = group
  if (!own.promoting) {
    // The member has returned before it was suspected.
    cutFailoverShort(world, state)
    return null
  }
  if (own.promotedAt < 0) {
    const learning = standby.clientsLearn === undefined ? 0 : sample(standby.clientsLearn, streamOf(group, 'learn'))
    own.promotedAt = endOf(world, sample(standby.promotion, streamOf(group, 'promotion')) + learning)
    enterStep(world, state, 'promote')
  }
  if (!hasCome(group, own.promotedAt)) return inPhase(own.causes, 'restore')
  own.promoting = false
  own.served = own.active
  own.stale[own.active] = false
  own.copiedAt[own.active] = -1
  endFailover(world, state)
  return null
}

/** While the active member serves, the others miss its writes or copy them. A preferred one may then take over. */
function serve(group: Group): ChargeSets {
  const { world, standby, own, members } = group
  for (const [m, member] of members.entries()) {
    if (own.history !== undefined && !own.stale[m]) own.history.staleSince[m] = world.now
    if (!member.up) {
      own.stale[m] ||= !isStarting(world, member)
    } else if (own.stale[m]) {
      if (own.copiedAt[m] < 0) own.copiedAt[m] = endOf(world, sample(standby.resync, streamOf(group, 'resync')))
      own.stale[m] = !hasCome(group, own.copiedAt[m])
    }
  }
  const preferred = standby.failback ? preferredOf(group) : own.active
  if (preferred >= own.active) return []
  own.causes = own.movedBy
  promote(group, preferred)
  return finishPromotion(group) ?? []
}

/** A failback needs the last writes of the active member. */
function preferredOf(group: Group): number {
  const peers = askData(group.world, 'findPeers', group.s, group.own.active)
  return candidatesOf(group).find(m => peers === null || hasBit(peers, m))!
}

const streamOf = ({ world, s }: Group, purpose: string) =>
  world.streams.of('standby', world.plan.scenario.services[s].id, purpose)

/** A wait beyond the horizon is cut, because states hold no infinite numbers. */
const endOf = ({ now, plan }: World, length: number): number => Math.min(plan.to + 1, Math.round(now + length))

/** Whether `time` has come. Otherwise the service is updated again then, at the latest. */
function hasCome({ world, s, own }: Group, time: number): boolean {
  if (time <= world.now) return true
  if (own.dueAt >= 0 && own.dueAt <= time) return false
  if (own.dueAt >= 0 && own.handle >= 0) world.sim.cancel(own.handle)
  own.dueAt = time
  own.handle = world.scheduleWithin(time, SWITCH, s)
  return false
}

const inPhase = (sets: ChargeSets, phase: ChargePhase): ChargeSets =>
  sets.map(set => ascending(set.map(({ cause }) => cause)).map(cause => ({ cause, phase })))

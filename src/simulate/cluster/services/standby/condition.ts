/** The condition of a standby without messages. It charges an outage as `protocol-service.ts` does. */
import type { FailoverStep } from '../../../../algorithms/protocols/index.js'
import type { ChargePhase } from '../../../../base/units/index.js'
import { ascending, type ChargeSets } from '../../../tallies/index.js'
import type { MemberIndex, ServiceIndex } from '../../world/indices.js'
import type { World } from '../../world/world.js'
import { startUp } from '../charges.js'
import { beginFailover, cutFailoverShort, endFailover } from '../decisions.js'
import { enterStep } from '../failover-steps.js'
import { allowStart, awaitPerson, dismissPerson, tryFailover } from '../manual-failover.js'
import type { ServiceWorld } from '../service-world.js'
import {
  asksAt,
  followLeader,
  promote,
  raiseEpoch,
  startMember,
  startMembers,
  stopMember,
  successorOf,
  takeOverAt,
} from './members.js'
import type { NodeStandbyState } from './state.js'

export const startStandby = ({ plan, streams }: ServiceWorld, s: ServiceIndex): NodeStandbyState => ({
  group: startMembers(plan.standbys![s]!, streams),
  served: -1,
  epoch: 0,
  isUp: false,
  causes: [startUp(plan)],
  failedAt: -1,
  dueAt: -1,
  handle: -1,
})

/** Notes that member `m` starts, or that fault `source` stops it. It may do both in one event. */
export function changeMember(
  world: ServiceWorld,
  s: ServiceIndex,
  m: MemberIndex,
  runs: boolean,
  source: number,
): void {
  const standby = world.state.services[s].nodeStandby!
  const { group } = standby
  if (group.leader >= 0) followLeader(world.plan.standbys![s]!, world.streams, group, world.now)
  if (runs) return startMember(group, m, world.now)
  if (standby.isUp && m === group.leader) standby.causes = [source]
  stopMember(group, m, world.now)
}

const UP: ChargeSets = []
const phases: { readonly [S in FailoverStep]?: ChargePhase } = { detect: 'detect', agree: 'decide', promote: 'restore' }

/**
 * Advances a standby to the current time, or to the end of the warm-up, and returns the causes of its outage.
 *
 * @param faults the causes if none of its nodes runs, and otherwise empty
 * @param manualWorld the world, if the failovers of this service can fail
 */
export function nodeStandbyCondition(
  world: ServiceWorld,
  s: ServiceIndex,
  faults: ChargeSets,
  manualWorld: World | null,
): ChargeSets {
  const state = world.state.services[s]
  const standby = state.nodeStandby!
  const { group } = standby
  standby.dueAt = -1
  if (group.leader < 0 && faults.length === 0) chooseLeader(world, s, standby, manualWorld)
  if (group.leader >= 0) {
    raiseEpoch(world.plan.standbys![s]!, group, world.now)
    if (group.servesAt <= Math.max(world.now, world.plan.from)) {
      // A primary that restarts before another member takes over has not failed over.
      if (group.leader === standby.served) cutFailoverShort(world, state)
      endFailover(world, state)
      if (manualWorld !== null) dismissPerson(manualWorld, s, 'open')
      standby.served = group.leader
      standby.epoch = group.members[group.leader].epoch
      standby.isUp = true
      standby.failedAt = -1
      return UP
    }
    standby.dueAt = group.servesAt
  }
  if (standby.isUp) {
    state.lostAt = world.now
    beginFailover(world, state)
    standby.isUp = false
  }
  if (manualWorld !== null && faults.length > 0) allowStart(manualWorld, s)
  const waitsFor = manualWorld === null ? null : awaitPerson(manualWorld, s, standby.served)
  if (faults.length > 0) {
    // A failover that needs a repair is not measured as a failover.
    state.failoverSince = -1
    standby.causes = ascending(faults.flat().map(({ cause }) => cause))
    return faults
  }
  const step = group.leader >= 0 ? 'promote' : waitsFor !== null || hasLaterEpoch(standby) ? 'agree' : 'detect'
  enterStep(world, state, step)
  const phase = (step === 'agree' ? waitsFor : null) ?? phases[step]!
  return [standby.causes.map(cause => ({ cause, phase }))]
}

/** Promotes the successor if its time has come. After a failed failover, the member that served last may serve again. */
function chooseLeader(
  world: ServiceWorld,
  s: ServiceIndex,
  standby: NodeStandbyState,
  manualWorld: World | null,
): void {
  const { now, streams } = world
  const plan = world.plan.standbys![s]!
  const { group, served } = standby
  let next = successorOf(group)
  let time = takeOverAt(plan, group, next)
  const mayFail = manualWorld !== null && next !== served
  if (mayFail && time <= now && standby.failedAt < 0 && !tryFailover(manualWorld, s)) standby.failedAt = now
  if (standby.failedAt >= 0 && !tryFailover(manualWorld!, s)) {
    if (!group.members[served].runs) return
    time = Math.min(next === served ? time : Number.POSITIVE_INFINITY, asksAt(plan, group, served, standby.failedAt))
    next = served
  }
  if (time <= now) promote(plan, streams, group, next, now)
  else standby.dueAt = time
}

/** Whether a running member knows of a promotion since the service was last up. */
function hasLaterEpoch({ group, epoch }: NodeStandbyState): boolean {
  for (const member of group.members) if (member.runs && member.epoch > epoch) return true
  return false
}

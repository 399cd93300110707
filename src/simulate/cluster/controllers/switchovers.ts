/**
 * A rolling restart of a standby takes the primary last, once the running standbys have caught up. If the standby states
 * its `hand-over`, the primary then moves its role first.
 */
import { type Status, traitsFor } from '../../../algorithms/protocols/index.js'
import { followsReplication, type Restart, standbyOf, switchesOver } from '../../../scenario/index.js'
import { isStreaming } from '../data/queries.js'
import { isLive } from '../fleet/nodes.js'
import { nodeOf, nodesOf } from '../fleet/placement.js'
import { stepProcess } from '../processes/step.js'
import { noteDisturbance } from '../services/charges.js'
import { statusesOf } from '../services/protocol-service.js'
import type { MemberIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { RestartState, Turn } from './state.js'

/** Above the request numbers of clients and operators. The order has no reply. */
const REQUEST = Number.MAX_SAFE_INTEGER

/** Whether a member runs, and is the primary or becomes it. One that hangs cannot hand over. */
function leads(world: World, s: ServiceIndex, m: MemberIndex): boolean {
  const { status } = world.state.processes[world.plan.firstProcess[s] + m]
  const { leading } = traitsFor(world.plan.scenario.services[s].redundancy)!.roles
  return status !== null && leading.includes(status.role) && isLive(world, nodeOf(world, s, m))
}

/** Takes those of the waiting members whose turn begins now. The primary goes alone, when all others are done. */
export function takeNextMembers(world: World, restart: Restart, { waiting, turns }: RestartState): MemberIndex[] {
  const room = restart.atOnce - turns.length
  if (world.plan.scenario.services[restart.service].redundancy.kind !== 'standby') return waiting.splice(0, room)
  if (turns.some(({ stage }) => stage === 'switching')) return []
  const standbys = waiting.filter(m => !leads(world, restart.service, m))
  const next = standbys.length + turns.length > 0 ? standbys.slice(0, room) : waiting.slice(0, 1)
  for (const member of next) waiting.splice(waiting.indexOf(member), 1)
  return next
}

/** Whether the member of a turn must wait before it stops. */
export const mustWait = (world: World, restart: Restart, cause: number, turn: Turn): boolean =>
  awaitsStandbys(world, restart.service, turn.member) || awaitHandOver(world, restart, cause, turn)

/** Whether member `m` is a primary, and a running standby has yet to catch up with it. */
function awaitsStandbys(world: World, s: ServiceIndex, m: MemberIndex): boolean {
  const service = world.plan.scenario.services[s]
  if (service.redundancy.kind !== 'standby' || !leads(world, s, m)) return false
  const statuses = statusesOf(world, s, service)
  const isBehind = (status: Status | null, other: MemberIndex): boolean => {
    if (status === null || !isLive(world, nodeOf(world, s, other)) || leads(world, s, other)) return false
    const follows = statuses[m]!.role === 'primary' && status.leader === m && status.pending === 0
    return !follows || (followsReplication(service) && !isStreaming(world, s, other))
  }
  return statuses.some(isBehind)
}

/** Whether a restart of service `s` waits for its primary to be ready. */
export const isSwitching = ({ state, plan }: World, s: ServiceIndex): boolean =>
  state.restarts.some(
    ({ turns }, r) => plan.scenario.restarts![r].service === s && turns.some(({ stage }) => stage === 'switching'),
  )

/**
 * Tells the member of a turn that it is about to stop, and returns whether it must hand over before that. Its protocol
 * waits until a standby is up to date. If none runs, there is nothing to wait for.
 */
function awaitHandOver(world: World, { service: s }: Restart, cause: number, turn: Turn): boolean {
  const service = world.plan.scenario.services[s]
  if (!switchesOver(service)) return false
  const p = world.plan.firstProcess[s] + turn.member
  const nodes = nodesOf(world, s)
  const { state } = world.state.processes[p]
  // A standby needs the order only against a failback. A process that has started again has forgotten it.
  const isPrimary = leads(world, s, turn.member)
  const mayLead = isPrimary || standbyOf(service)!.failback === true
  if (
    mayLead &&
    state !== null &&
    isLive(world, nodes[turn.member]) &&
    (state as { isLeaving?: boolean }).isLeaving !== true
  ) {
    noteDisturbance(world, s, cause)
    stepProcess(world, p, { kind: 'operate', id: REQUEST, operation: traitsFor(service.redundancy)!.orders.leave! })
  }
  return isPrimary && nodes.some((n, m) => m !== turn.member && isLive(world, n))
}

/** Adds the rolling restarts for which the primary of a service begins to hand over now. */
export function findSwitchovers(world: World, s: ServiceIndex, by: number[]): void {
  const { leader, handedOverAt } = world.state.services[s]
  if (handedOverAt !== world.now || !switchesOver(world.plan.scenario.services[s])) return
  const isLeaving = ({ member, stage }: Turn): boolean =>
    member === leader && (stage === 'switching' || stage === 'leaving')
  for (const [r, { turns }] of world.state.restarts.entries()) {
    if (world.plan.scenario.restarts![r].service === s && turns.some(isLeaving))
      by.push(world.plan.firstCause.controllers + r)
  }
}

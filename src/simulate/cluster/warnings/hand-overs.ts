/** Moves the leadership away from warned members. */
import { type Plain, traitsFor } from '../../../algorithms/protocols/index.js'
import { membersOf } from '../../../algorithms/quorum/index.js'
import { isProtocol, mayLead } from '../../../scenario/index.js'
import { isLive } from '../fleet/nodes.js'
import { memberOn, nodeOf, nodesOf, servicesOn } from '../fleet/placement.js'
import { leaderOf } from '../processes/leader.js'
import { stepProcess } from '../processes/step.js'
import { noteDisturbance } from '../services/charges.js'
import { hasCome } from '../world/alarm.js'
import type { MemberIndex, NodeIndex, ServiceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { causeOfWarning, isOfWarnings, type Prevention } from './state.js'

/** The wait before an order to transfer is repeated. It doubles each time. */
const firstRetry = 1_000_000

/** Above the request numbers of clients and operators. Replies are ignored. */
const requestNumber = Number.MAX_SAFE_INTEGER

export function moveLeadership(world: World, s: ServiceIndex, own: Prevention): void {
  const { warn, transfer } = traitsFor(world.plan.scenario.services[s].redundancy)!.orders
  if (warn !== undefined) tellMembers(world, s, own, warn)
  else orderTransfer(world, s, own, transfer!)
}

function giveOrder(world: World, s: ServiceIndex, m: MemberIndex, operation: Plain): void {
  world.state.prevention!.services[s].changedAt = world.now
  stepProcess(world, world.plan.firstProcess[s] + m, { kind: 'operate', id: requestNumber, operation })
}

/** A process that is down or paused is told when it runs again. */
function tellMembers(
  world: World,
  s: ServiceIndex,
  { warned, handled }: Prevention,
  warn: (on: boolean) => Plain,
): void {
  for (const [m, n] of nodesOf(world, s).entries()) {
    const isWarned = warned.includes(m)
    if (isWarned === handled.includes(m) || !isLive(world, n)) continue
    if (isWarned) handled.push(m)
    else handled.splice(handled.indexOf(m), 1)
    giveOrder(world, s, m, warn(isWarned))
  }
}

function orderTransfer(world: World, s: ServiceIndex, own: Prevention, transfer: (to: number) => Plain): void {
  const service = world.plan.scenario.services[s]
  const leader = leaderOf(world, s, n => isLive(world, n)) - world.plan.firstProcess[s]
  if (leader < 0) return
  if (!own.warned.includes(leader)) {
    own.orders = 0
    return
  }
  const { quorum } = world.state.services[s]
  const voters =
    quorum === null || traitsFor(service.redundancy)!.orders.change === undefined ? null : membersOf(quorum)
  const heirs = (voters ?? [...service.members.keys()]).filter(
    m => mayLead(service, m) && world.state.nodes[nodeOf(world, s, m)].serving && !own.warned.includes(m),
  )
  const { alarm } = world.state.prevention!
  if (heirs.length === 0 || (own.orders > 0 && !hasCome(world, alarm, own.retryAt))) return
  own.retryAt = world.now + firstRetry * (1 << Math.min(own.orders, 20))
  hasCome(world, alarm, own.retryAt)
  noteDisturbance(world, s, causeOfWarning(world, s, leader))
  giveOrder(world, s, leader, transfer(heirs[own.orders++ % heirs.length]))
}

/** Adds the cause of an outage that begins because the warned leader hands over. */
export function findHandOver(world: World, s: ServiceIndex, by: number[]): void {
  const own = world.state.prevention?.services[s]
  const { leader, handedOverAt } = world.state.services[s]
  if (own?.warned.includes(leader) && (own.orders > 0 || handedOverAt === world.now))
    by.push(causeOfWarning(world, s, leader))
}

/** Counts a change of the leader that a warning has caused. The failback after it is one too. */
export function countHandOver(world: World, s: ServiceIndex, own: Prevention): void {
  const { leader, movedBy } = world.state.services[s]
  if (leader === own.leader) return
  own.leader = leader
  own.orders = 0
  if (movedBy.some(cause => isOfWarnings(world.plan, cause))) own.tally.handOvers++
}

/** A process forgets its warning. If it was handing over, the rest of the outage is charged to its fault. */
export function noteStop(world: World, n: NodeIndex): void {
  for (const s of servicesOn(world, n)) {
    const own = world.state.prevention!.services[s]
    if (own === undefined || !isProtocol(world.plan.scenario.services[s].redundancy)) continue
    const m = memberOn(world, s, n)
    const state = world.state.services[s]
    if (own.handled.includes(m)) own.handled.splice(own.handled.indexOf(m), 1)
    const isHandingOver = !state.ownUp && state.initiators.some(cause => isOfWarnings(world.plan, cause))
    if (isHandingOver && state.leader === m && world.currentSource >= 0) state.initiators = [world.currentSource]
  }
}

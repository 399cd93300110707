/** Replaces lost voters by spares, one at a time. A change needs a leader that can commit it. */
import { traitsFor } from '../../../algorithms/protocols/index.js'
import { membersOf } from '../../../algorithms/quorum/index.js'
import { isHalted, isLive } from '../fleet/nodes.js'
import { nodesOf } from '../fleet/placement.js'
import { separatorsOf } from '../network/cuts.js'
import { leaderOf } from '../processes/leader.js'
import { stepProcess } from '../processes/step.js'
import { release, stop, traceNode } from '../supervisors/life.js'
import { hasCome, wake } from '../world/alarm.js'
import type { MemberIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { ReplacementState } from './state.js'

const retryInterval = 1_000_000

/** Above the request numbers of clients and operators. The controller reads the quorum, and ignores replies. */
const requestNumber = Number.MAX_SAFE_INTEGER

function votersOf(world: World, { service }: ReplacementState): readonly MemberIndex[] {
  const { quorum } = world.state.services[service]
  return quorum === null ? [...nodesOf(world, service).keys()] : membersOf(quorum)
}

/** Stops the members that begin without a vote. */
export function parkSpares(world: World, state: ReplacementState): void {
  for (const [m, n] of nodesOf(world, state.service).entries()) {
    if (votersOf(world, state).includes(m)) continue
    state.spares.push(m)
    stop(world, n, state.cause, 0)
  }
}

export function continueReplacing(world: World, state: ReplacementState): void {
  const voters = votersOf(world, state)
  for (const [m, n] of nodesOf(world, state.service).entries()) {
    if (world.state.nodes[n].serving || !voters.includes(m) || state.gone.includes(m)) state.lostAt[m] = -1
    else if (state.lostAt[m] < 0) state.lostAt[m] = world.now
  }
  if (!world.state.services[state.service].ownUp) return
  const { change } = state
  if (change === null) return begin(world, state)
  if (!hasCome(world, world.state.control, change.askAt)) return
  if (voters.length === change.voters.length && voters.every(m => change.voters.includes(m)))
    return retire(world, state, change.lost)
  change.askAt = world.now + retryInterval
  wake(world, world.state.control, change.askAt)
  const { redundancy } = world.plan.scenario.services[state.service]
  const operation = traitsFor(redundancy)!.orders.change!(change.voters, voters)
  const leader = leaderOf(world, state.service, n => isLive(world, n))
  if (leader >= 0) stepProcess(world, leader, { kind: 'operate', id: requestNumber, operation })
}

function begin(world: World, state: ReplacementState): void {
  const { members, replacement } = world.plan.scenario.services[state.service]
  const { after, remove } = replacement!
  const isUsable = (n: number): boolean =>
    isHalted(world, n) && world.state.nodes[n].holds.length === 1 && separatorsOf(world, n).length === 0
  const lost = state.lostAt.findIndex(since => since >= 0 && hasCome(world, world.state.control, since + after))
  const place = state.spares.findIndex(m => isUsable(members[m]))
  if (lost < 0 || place < 0) return
  const [spare] = state.spares.splice(place, 1)
  const voters = [...votersOf(world, state).filter(m => m !== lost || !remove), spare].sort((a, b) => a - b)
  state.change = { lost, voters, askAt: world.now }
  traceNode(world, members[spare], `replaces ${world.endpointName(members[lost])}`)
  release(world, members[spare], state.cause)
  wake(world, world.state.control)
}

/** A removed member is a spare after its repair. One that still votes never returns. */
function retire(world: World, state: ReplacementState, lost: MemberIndex): void {
  const n = nodesOf(world, state.service)[lost]
  const votes = votersOf(world, state).includes(lost)
  state.change = null
  state[votes ? 'gone' : 'spares'].push(lost)
  traceNode(world, n, votes ? 'is gone, and still counts towards the quorum' : 'is removed')
  stop(world, n, state.cause + (votes ? 1 : 0), 0)
  wake(world, world.state.control)
}

import { trueTime } from '../fleet/clocks.js'
import { nodesOf } from '../fleet/placement.js'
import { isCut } from '../network/cuts.js'
import { linkIndex } from '../network/links.js'
import { monitorOf } from '../processes/peers.js'
import type { ProcessState, TimerState } from '../processes/state.js'
import { configOf, protocolOf } from '../services/protocols.js'
import { hasBit } from '../services/views.js'
import { HEARD, HEARTBEAT, MESSAGE, PEER_CHECK, TIMER, WATCH } from '../world/events.js'
import type { GroupIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { Cadence } from './cadence.js'
import type { LeapGroup } from './group.js'
import { moveBelief } from './move-belief.js'
import { runsPaused } from './pauses.js'
import { processesOf } from './processes.js'
import { eachWay, listenersOf, membersOf } from './ways.js'

/** For each member of the group: by how many microseconds and rounds its events are moved. */
interface Moves {
  readonly by: number[]
  readonly rounds: number[]
}

/**
 * Moves every cadence by a number of its own rounds, together with its next round, its messages in flight, the timers
 * that it resets, and the detector state that it feeds. A process without a cadence moves with its leader.
 *
 * @returns the shift of each member in microseconds
 */
export function moveCadences(
  world: World,
  g: GroupIndex,
  group: LeapGroup,
  mask: number,
  cadences: readonly Cadence[],
  rounds: readonly number[],
): readonly number[] {
  const state = world.state.groups[g]
  const moves = moveRounds(world, group, cadences, rounds)
  const least = cadences.reduce((by, { member }) => Math.min(by, moves.by[member]), Number.POSITIVE_INFINITY)
  if (state.left.length > 0) {
    for (const cadence of cadences) {
      eachWay(world, group, cadence, way => {
        state.left[way] -= Math.min(state.left[way], moves.rounds[cadence.member])
      })
    }
  }
  if (group.kind === 'watch') moveWatch(world, group, moves)
  else moveService(world, group, mask, cadences, moves)
  moveLastArrivals(world, group, moves)
  state.leapt += least
  state.leaps++
  if (world.trace.detail) world.trace.record(world.now, 'detail', group.label, 'leap', { by: least })
  return moves.by
}

function moveRounds(world: World, group: LeapGroup, cadences: readonly Cadence[], rounds: readonly number[]): Moves {
  const moves: Moves = { by: [], rounds: [] }
  for (let m = membersOf(world, group).length; m > 0; m--) {
    moves.by.push(0)
    moves.rounds.push(0)
  }
  for (let i = 0; i < cadences.length; i++) {
    const { member, node, tick, interval, rounds: counter } = cadences[i]
    counter.count += rounds[i]
    moves.rounds[member] = rounds[i]
    moves.by[member] = trueTime(world, node, counter.base + counter.count * interval) - tick
  }
  return moves
}

function moveWatch(world: World, group: LeapGroup, moves: Moves): void {
  const { index } = group
  const { members, observers, monitor } = world.plan.watches[index]
  for (const [o, observer] of observers.entries()) {
    if (runsPaused(world, observer)) continue
    for (const m of members.keys()) {
      const pair = world.state.watches[index].pairs[o * members.length + m]
      if (pair.handle >= 0) moveBelief(world, group, monitor, pair.detector!, m, observer, moves.by[m], moves.rounds[m])
    }
  }
  world.sim.shiftTargets(index, index, (kind, _, a) => {
    if (kind === HEARTBEAT) return moves.by[a]
    if (kind === WATCH && runsPaused(world, observers[Math.floor(a / members.length)])) return 0
    return kind === HEARD || kind === WATCH ? moves.by[a % members.length] : 0
  })
}

function moveService(world: World, group: LeapGroup, mask: number, cadences: readonly Cadence[], moves: Moves): void {
  const service = world.plan.scenario.services[group.index]
  const first = world.plan.firstProcess[group.index]
  const protocol = protocolOf(service)
  const monitor = monitorOf(world, group.index)
  const nodes = nodesOf(world, group.index)
  const processes = processesOf(world, group)
  const last = first + service.members.length - 1
  const names = new Array<string | undefined>(service.members.length)
  for (const { member, name } of cadences) names[member] = name
  for (let m = 0; m < service.members.length; m++) {
    if (!hasBit(mask, m) || names[m] !== undefined) continue
    const followed = processes[m].status!.leader
    // An outsider follows no one, and its group has one leader.
    const leader = followed >= 0 ? followed : cadences.find(({ member }) => processes[member].status!.serving)!.member
    moves.by[m] = moves.by[leader]
    moves.rounds[m] = moves.rounds[leader]
    names[m] = names[leader] ?? ''
  }
  world.sim.shiftTargets(first, last, (kind, target, a) => {
    const m = target - first
    if (!hasBit(mask, m)) return 0
    if (kind === TIMER) return shiftOfTimer(world, group, processes[m], processes[m].timers[a], moves.by[m])
    const isHeard = kind === MESSAGE || (kind === PEER_CHECK && !isCut(world, nodes[a], nodes[m]))
    return isHeard && hasBit(mask, a) ? moves.by[a] : 0
  })
  for (let m = 0; m < service.members.length; m++) {
    if (!hasBit(mask, m)) continue
    const process = processes[m]
    protocol.advance(configOf(service), process.state!, names[m]!, moves.rounds[m])
    for (const timer of process.timers) {
      const by = shiftOfTimer(world, group, process, timer, moves.by[m])
      timer.armedAt += by
      if (timer.due >= 0) timer.due += by
    }
    if (process.peers === null || monitor === null) continue
    for (const [other, peer] of process.peers.entries()) {
      const { by, rounds } = moves
      if (peer.handle >= 0 && !isCut(world, nodes[other], nodes[m]))
        moveBelief(world, group, monitor, peer.detector, other, nodes[m], by[other], rounds[other])
    }
  }
}

/** Returns by how much a timer moves when its process moves by `by`. */
function shiftOfTimer(
  { now }: World,
  { skips }: LeapGroup,
  { status }: ProcessState,
  timer: TimerState,
  by: number,
): number {
  if (timer.period > 0) return by
  // In a group that skips waits, heartbeats set no timer but their own.
  if (skips === 'waits') return 0
  if (status!.leader >= 0 || timer.due < 0) return by
  // No heartbeat resets the timer of an outsider. It repeats itself, and so keeps its own phase.
  const length = Math.max(1, Math.round(timer.value))
  return Math.max(0, Math.ceil((now + by - timer.due) / length)) * length
}

/** Moves the last arrival times of links, which keep messages in order. */
export function moveLastArrivals(world: World, group: LeapGroup, { by }: Pick<Moves, 'by'>): void {
  const { lastArrival } = world.state
  const listeners = listenersOf(world, group)
  const members = membersOf(world, group)
  for (let m = 0; m < members.length; m++) {
    const from = members[m]
    if (by[m] === 0) continue
    for (const to of listeners) {
      const last = lastArrival[linkIndex(world, group.channel, from, to)]
      if (last !== undefined) last.at += by[m]
    }
  }
}

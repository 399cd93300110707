import { nodesOf } from '../fleet/placement.js'
import { monitorOf } from '../processes/peers.js'
import type { TimerState } from '../processes/state.js'
import { isElectable } from '../services/protocol-service.js'
import { configOf, protocolOf } from '../services/protocols.js'
import { hasBit, viewOf } from '../services/views.js'
import { hasOpenRequests } from '../traffic/log-clients.js'
import { MESSAGE, PEER_CHECK, REFUSAL, TIMER } from '../world/events.js'
import type { GroupIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { nextBoundary } from './boundary.js'
import { usualFinalBeats } from './final-beats.js'
import type { LeapGroup } from './group.js'
import { moveLastArrivals } from './move.js'
import { moveBelief } from './move-belief.js'
import { needsLongerBacklog, runsPaused } from './pauses.js'
import { processesOf } from './processes.js'
import { isDisturbed } from './steady-members.js'

/**
 * Checks a group whose members may have any number of periods. Once it only repeats itself, its timers and messages are
 * moved by the same time, to just before the next boundary or the end of a wait.
 *
 * @returns the time of the next check
 */
export function checkStandstill(world: World, g: GroupIndex, group: LeapGroup, settles: number): number {
  const { now } = world
  const state = world.state.groups[g]
  const { period } = group
  const soon = now + period
  // The clock of a paused member runs on, so that it finds its leases and timeouts expired when it wakes.
  const unpaused = nodesOf(world, group.index).reduce(
    (mask, n, m) => (runsPaused(world, n) ? mask : mask | (1 << m)),
    0,
  )
  const processes = processesOf(world, group).filter((_, m) => hasBit(unpaused, m))
  const isUpset = isDisturbed(world, group) || needsLongerBacklog(world, group)
  const isBusy = isUpset || hasOpenRequests(world, group.index) || processes.some(({ unsynced }) => unsynced.length > 0)
  const serves = processes.some(({ status }) => status?.serving) && processes.every(({ status }) => !status?.pending)
  if (isUpset) state.changedUntil = now
  let boundary = Math.min(nextBoundary(world, group), world.tools.nextVisit)
  if (boundary > soon) {
    // The first `settles` lets a change set its timers. The second tells them from those that are set again and again.
    if (isBusy || now - state.changedUntil < (serves ? 1 : 2) * settles) return soon
    boundary = Math.min(boundary, endOfWaits(world, group, settles))
    const by = (Math.floor((Math.min(boundary, world.tools.leapsUntil) - now) / period) - usualFinalBeats) * period
    if (by <= 0) return soon
    standStill(world, g, unpaused, by)
  }
  // The members need time to notice what happens at the boundary.
  state.changedUntil = Math.max(soon, boundary)
  return state.changedUntil
}

/** Whether a timer runs towards its end, and is not one that polls or heartbeats set again. */
const isWait = ({ now }: World, { period, due, value }: TimerState, settles: number): boolean =>
  period === 0 && due >= 0 && due - value < now - settles

/** The first end of a timer or deadline that a member waits for. One that has just passed may not have had its effect. */
function endOfWaits(world: World, group: LeapGroup, settles: number): number {
  const service = world.plan.scenario.services[group.index]
  const { deadlines } = protocolOf(service)
  const hasQuorum = isElectable(world, group.index, service)
  let end = Number.POSITIVE_INFINITY
  for (const [m, { state, timers }] of processesOf(world, group).entries()) {
    if (state === null || runsPaused(world, service.members[m])) continue
    for (const timer of timers) if (isWait(world, timer, settles)) end = Math.min(end, timer.due)
    const speed = 1 + world.state.nodes[service.members[m]].drift
    for (const left of deadlines?.(configOf(service), state, hasQuorum) ?? [])
      if (left > -settles) end = Math.min(end, world.now + left / speed)
  }
  return end
}

/**
 * Moves the messages of the members in the mask by the same time, their failure detectors for each other, and their
 * timers except those that they wait for. No other live member may have a link to them.
 */
export function standStill(world: World, g: GroupIndex, mask: number, by: number): void {
  const group = world.plan.groups[g]
  const { settles = Number.POSITIVE_INFINITY } = group
  const seen = world.tools.leapWatcher?.wants(g, world.now + by) ? world.snapshot() : null
  const service = world.plan.scenario.services[group.index]
  const first = world.plan.firstProcess[group.index]
  const nodes = nodesOf(world, group.index)
  const shifts = nodes.map((_, m) => (hasBit(mask, m) ? by : 0))
  const processes = processesOf(world, group)
  const monitor = monitorOf(world, group.index)
  world.sim.shiftTargets(first, first + nodes.length - 1, (kind, target, a) => {
    const m = target - first
    if (kind === TIMER) return isWait(world, processes[m].timers[a], settles) ? 0 : shifts[m]
    if (kind === PEER_CHECK) return hasBit(mask, a) ? shifts[m] : 0
    return kind === MESSAGE ? shifts[a] : kind === REFUSAL ? shifts[m] : 0
  })
  for (const [m, node] of nodes.entries()) {
    const { state, timers, peers } = processes[m]
    if (state === null || !hasBit(mask, m)) continue
    const local = by * (1 + world.state.nodes[node].drift)
    if (group.settles !== undefined) protocolOf(service).advance(configOf(service), state, '', local / group.period)
    for (const timer of timers) {
      if (isWait(world, timer, settles)) continue
      timer.base += local
      timer.armedAt += by
      if (timer.due >= 0) timer.due += by
    }
    if (peers === null || monitor === null) continue
    for (const [other, { handle, detector }] of peers.entries()) {
      if (handle >= 0 && hasBit(mask, other))
        moveBelief(world, group, monitor, detector, other, node, by, Math.floor(by / group.period))
    }
  }
  moveLastArrivals(world, group, { by: shifts })
  world.hooks.skipped?.(world, group, world.now + by)
  // The share of skipped time is that of the whole group.
  if ((viewOf(world, group.index).live & ~mask) === 0) {
    world.state.groups[g].leapt += by
    world.state.groups[g].leaps++
    if (world.trace.detail) world.trace.record(world.now, 'detail', group.label, 'leap', { by })
  }
  if (seen !== null) world.tools.leapWatcher?.see(g, seen, shifts)
}

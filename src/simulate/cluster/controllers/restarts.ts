import { sample } from '../../../base/random/index.js'
import type { Restart } from '../../../scenario/index.js'
import { nodeOf } from '../fleet/placement.js'
import { markDisturbed, release, stop } from '../supervisors/life.js'
import { carryOutOrder } from '../traffic/balancer-orders.js'
import { hasCome, wake } from '../world/alarm.js'
import type { World } from '../world/world.js'
import type { Turn } from './state.js'
import { mustWait, takeNextMembers } from './switchovers.js'

/** Continues rolling restart `r`. A round that is due during another one follows it. */
export function continueRestart(world: World, r: number): void {
  const restart = world.plan.scenario.restarts![r]
  const { control, restarts } = world.state
  const state = restarts[r]
  const cause = world.plan.firstCause.controllers + r
  for (const turn of state.turns) advance(world, restart, cause, turn)
  state.turns = state.turns.filter(({ stage }) => stage !== 'done')
  const isIdle = state.turns.length + state.waiting.length === 0
  if (isIdle && hasCome(world, control, world.plan.from + (restart.times[state.next] ?? Infinity))) {
    state.next++
    for (const member of restart.members) state.waiting.push(member)
  }
  for (const member of takeNextMembers(world, restart, state)) {
    const turn: Turn = { member, stage: 'switching', until: world.now, drainAt: -1 }
    state.turns.push(turn)
    leaveWhenReady(world, restart, cause, turn)
  }
}

function leaveWhenReady(world: World, restart: Restart, cause: number, turn: Turn): void {
  if (mustWait(world, restart, cause, turn)) return
  turn.stage = 'leaving'
  turn.until = world.now + restart.preStop
  turn.drainAt = world.now + drawLag(world, restart)
  wake(world, world.state.control)
}

function advance(world: World, restart: Restart, cause: number, turn: Turn): void {
  const { control, nodes } = world.state
  const n = nodeOf(world, restart.service, turn.member)
  const tellBalancer = (kind: 'drain' | 'maintenance' | 'ready'): void => {
    markDisturbed(world, n, cause)
    if (restart.drain !== false) carryOutOrder(world, restart.service, cause, { kind, members: [turn.member] })
  }
  const enter = (stage: Turn['stage'], length = 0): void => {
    turn.stage = stage
    turn.until = world.now + length
    wake(world, control)
  }
  if (turn.drainAt >= 0 && hasCome(world, control, turn.drainAt)) {
    turn.drainAt = -1
    // A drain of HAProxy keeps the users that have a cookie, and those must leave a member that stops.
    tellBalancer(world.plan.scenario.services[restart.service].balancer?.sticky ? 'maintenance' : 'drain')
  }
  if (!hasCome(world, control, turn.until)) return
  if (turn.stage === 'switching') {
    leaveWhenReady(world, restart, cause, turn)
  } else if (turn.stage === 'leaving') {
    // A failover may have made it the primary since its turn began.
    if (mustWait(world, restart, cause, turn)) return
    stop(world, n, cause)
    enter('stopping')
  } else if (turn.stage === 'stopping' && !nodes[n].running) {
    enter('down', draw(world, restart, 'down'))
  } else if (turn.stage === 'down') {
    release(world, n, cause)
    enter('starting')
  } else if (turn.stage === 'starting' && nodes[n].running) {
    enter('joining', drawLag(world, restart))
  } else if (turn.stage === 'joining' && turn.drainAt < 0) {
    tellBalancer('ready')
    enter('pausing', restart.pause)
  } else if (turn.stage === 'pausing') {
    enter('done')
  }
}

const drawLag = (world: World, restart: Restart): number =>
  restart.drain === false ? 0 : draw(world, restart, 'endpointLag')

const draw = (world: World, restart: Restart, what: 'endpointLag' | 'down'): number =>
  Math.round(sample(restart[what], world.streams.of('restart', restart.id, what)))

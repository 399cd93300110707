import { sample } from '../../../base/random/index.js'
import { bootWithin, stopNode } from '../fleet/nodes.js'
import { FAULTS_FIRST, STEP, STRIKE } from '../world/events.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { refreshAging } from './aging.js'
import { activate, deactivate } from './effects.js'
import type { Standing } from './equilibrium/standing.js'
import { drawSteady } from './equilibrium/steady-start.js'
import { lifeStream, repairStream } from './streams.js'

declare module '../world/part.js' {
  interface Hooks {
    /** The repair of fault `source` enters its next step. */
    repairStep(world: World, source: SourceIndex): void
  }
}

/**
 * Starts the ageing of every fault source when measuring begins, either new or in equilibrium, as the scenario says.
 */
export function beginSources(world: World): void {
  const begun = drawSteady(world)
  const steady = new Map<SourceIndex, { readonly standing: Standing; readonly m: number }>()
  for (const { clocks, standing } of begun) {
    for (let m = 0; m < clocks.members.length; m++) steady.set(clocks.members[m].source, { standing, m })
  }
  for (const [s, source] of world.plan.sources.entries()) {
    const found = steady.get(s)
    if (source.lifetime === null) {
      scheduleNextTime(world, s)
    } else if (found === undefined) {
      startLifetime(world, s, sample(source.lifetime, lifeStream(world, s)))
    } else {
      // Faults begin one after the other, so that each is charged for the outages it begins.
      world.currentSource = s
      const { standing, m } = found
      if (standing.active === m) strike(world, s, standing.step, standing.rest)
      else startLifetime(world, s, standing.left[m])
      world.settle()
    }
  }
  for (const { clocks, standing } of begun) {
    if (standing.boot === 0) continue
    world.currentSource = standing.after
    stopNode(world, clocks.node)
    bootWithin(world, clocks.node, standing.after, standing.boot)
    world.settle()
  }
}

/** Begins a fault when a lifetime ends or a scheduled time is reached. */
export function onStrike(world: World, s: SourceIndex): void {
  world.currentSource = s
  const state = world.state.sources[s]
  if (world.plan.sources[s].times.length > 0) {
    const ending = state.handle
    scheduleNextTime(world, s)
    if (state.step >= 0) return extend(world, s, ending)
    state.due = world.now
  } else {
    state.handle = -1
  }
  strike(world, s, 0, -1)
}

/** Extends an active fault whose next scheduled time is reached. The fault ends at the later of both ends. */
function extend(world: World, s: SourceIndex, ending: number): void {
  const state = world.state.sources[s]
  const until = world.now + sample(world.plan.sources[s].repair[state.step].law, repairStream(world, s))
  state.handle = ending
  if (until <= state.due) return
  if (ending >= 0) world.sim.cancel(ending)
  state.due = until
  state.handle = world.scheduleWithin(until, STEP, s, FAULTS_FIRST)
}

/** Ends the current repair step. */
export function onStep(world: World, s: SourceIndex): void {
  world.currentSource = s
  const state = world.state.sources[s]
  state.handle = -1
  enterStep(world, s, state.step + 1, -1)
}

function strike(world: World, s: SourceIndex, step: number, residual: number): void {
  const state = world.state.sources[s]
  state.left = -1
  if (residual >= 0) state.due = world.now
  const source = world.plan.sources[s]
  if (world.trace.story)
    world.trace.record(world.now, 'story', source.label, 'fault', { step: source.repair[step].name })
  state.step = step
  activate(world, s)
  enterStep(world, s, step, residual)
}

/** Enters a repair step, and skips steps that take no time. */
function enterStep(world: World, s: SourceIndex, step: number, residual: number): void {
  const state = world.state.sources[s]
  const source = world.plan.sources[s]
  let at = step
  for (; at < source.repair.length; at++) {
    state.due += at === step && residual >= 0 ? residual : sample(source.repair[at].law, repairStream(world, s))
    if (Math.round(state.due) > world.now) break
  }
  if (at === source.repair.length) return finish(world, s)
  state.step = at
  if (world.trace.story && step > 0) {
    world.trace.record(world.now, 'story', source.label, 'repair-step', { step: source.repair[at].name })
  }
  state.handle = world.scheduleWithin(state.due, STEP, s, FAULTS_FIRST)
  world.hooks.repairStep?.(world, s)
}

function finish(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  const source = world.plan.sources[s]
  const carried = state.due - world.now
  if (world.trace.story) world.trace.record(world.now, 'story', source.label, 'repaired')
  state.step = -1
  if (source.lifetime !== null) {
    state.left = Math.max(0, sample(source.lifetime, lifeStream(world, s)) + carried)
  }
  deactivate(world, s)
  refreshAging(world, s)
}

function startLifetime(world: World, s: SourceIndex, length: number): void {
  world.state.sources[s].left = length
  refreshAging(world, s)
}

function scheduleNextTime(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  const { times } = world.plan.sources[s]
  if (state.next >= times.length) return
  const at = world.plan.from + times[state.next]
  state.next++
  state.handle = world.scheduleWithin(at, STRIKE, s, FAULTS_FIRST)
}

/** A fault from its beginning, through the steps of its repair, to its end. */
import type { Distribution } from '../../../base/distributions/index.js'
import { sample } from '../../../base/random/index.js'
import { drawTime } from '../world/bias.js'
import { FAULTS_FIRST, STEP } from '../world/events.js'
import type { SourceIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import { refreshAgeing, scheduleNextTime, setLifetime } from './ageing.js'
import { activate, deactivate } from './effects.js'
import { advanceVictims, beginShock } from './shocks.js'
import { chanceStream, lifeStream, repairStream } from './streams.js'
import { beginWait, lastWaitOf, type RepairId, UNKNOWN_END } from './waits.js'

declare module '../world/part.js' {
  interface Hooks {
    /** The repair of fault `source` enters its next step. */
    repairStep(world: World, source: SourceIndex): void
  }
}

/** Begins a fault when a lifetime ends or a scheduled time is reached. */
export function onStrike(world: World, s: SourceIndex): void {
  world.currentSource = s
  const state = world.state.sources[s]
  const { lifetime, probability, hits } = world.plan.sources[s]
  if (lifetime === null) scheduleNextTime(world, s)
  const happens = probability === undefined || chanceStream(world, s).unit() < probability
  if (!happens || hits !== undefined) {
    if (lifetime !== null) awaitNext(world, s, lifetime)
    if (happens && hits !== undefined) beginShock(world, s, hits)
    return
  }
  if (lifetime === null) {
    if (state.stage === 'repairing') return extendStep(world, s)
    state.due = world.now
  }
  state.handle = -1
  if (lastWaitOf(world.plan.sources[s]) >= 0) world.hooks.repairBegan?.(world, { source: s, victim: -1 })
  beginFault(world, s, 0, null)
}

/** Begins the next lifetime at once, after an occurrence that takes no time. */
function awaitNext(world: World, s: SourceIndex, lifetime: Distribution): void {
  const state = world.state.sources[s]
  state.handle = -1
  setLifetime(world, s, Math.max(0, sample(lifetime, lifeStream(world, s)) + state.due - world.now))
  refreshAgeing(world, s)
}

/** Ends the current repair step. */
export function onStep(world: World, s: SourceIndex): void {
  world.currentSource = s
  const state = world.state.sources[s]
  if (state.shock !== undefined) {
    state.shock.handle = -1
    return advanceVictims(world, s)
  }
  state.handle = -1
  beginStep(world, s, state.step + 1, null)
}

/** Begins a fault in repair step `step`. `rest` is what remains of a step that began before the trial. */
export function beginFault(world: World, s: SourceIndex, step: number, rest: number | null): void {
  const state = world.state.sources[s]
  const { label, repair } = world.plan.sources[s]
  if (rest !== null) state.due = world.now
  if (world.trace.story) world.trace.record(world.now, 'story', label, 'fault', { step: repair[step].name })
  state.stage = 'repairing'
  state.step = step
  activate(world, s)
  beginStep(world, s, step, rest)
}

/** Begins a repair step at once and draws its end. Skips steps that take no time, and ends the fault after the last. */
function beginStep(world: World, s: SourceIndex, step: number, rest: number | null): void {
  const state = world.state.sources[s]
  const { label, repair } = world.plan.sources[s]
  let at = step
  for (; at < repair.length; at++) {
    const { law: distribution, waits } = repair[at]
    if (at === step && rest !== null) state.due = Math.min(UNKNOWN_END, state.due + rest)
    else if (waits === undefined) state.due += drawTime(world, distribution, repairStream(world, s), s, at)
    else if (beginWait(world, s, -1, waits)) state.due = UNKNOWN_END
    if (Math.round(state.due) > world.now) break
  }
  if (at === repair.length) return endFault(world, s)
  state.stage = 'repairing'
  state.step = at
  if (world.trace.story && step > 0 && repair[at].waits === undefined)
    world.trace.record(world.now, 'story', label, 'repair-step', { step: repair[at].name })
  state.handle = world.scheduleWithin(state.due, STEP, s, FAULTS_FIRST)
  world.hooks.repairStep?.(world, s)
}

/**
 * Extends an active fault whose next scheduled time is reached. The fault ends at the later of both ends. A repair in
 * phases begins again, but waits for nothing twice.
 */
function extendStep(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  const first = lastWaitOf(world.plan.sources[s]) + 1
  if (state.step < first) return
  if (world.plan.sources[s].repair.length > first + 1) {
    if (state.handle >= 0) world.sim.cancel(state.handle)
    state.handle = -1
    state.due = world.now
    return beginStep(world, s, first, null)
  }
  const until = world.now + sample(world.plan.sources[s].repair[state.step].law, repairStream(world, s))
  if (until <= state.due) return
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.due = until
  state.handle = world.scheduleWithin(until, STEP, s, FAULTS_FIRST)
}

/** Lets the current step of a repair end later, because its person has turned to other work. */
export function postponeRepair(world: World, { source, victim }: RepairId, by: number): void {
  const state = world.state.sources[source]
  if (state.shock !== undefined) {
    state.shock.repairs.find(({ node }) => node === victim)!.due += by
    return advanceVictims(world, source)
  }
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.due += by
  state.handle = world.scheduleWithin(state.due, STEP, source, FAULTS_FIRST)
}

function endFault(world: World, s: SourceIndex): void {
  const state = world.state.sources[s]
  const { label, lifetime } = world.plan.sources[s]
  // The error of rounding the end of the repair is carried into the lifetime.
  const carried = state.due - world.now
  if (world.trace.story) world.trace.record(world.now, 'story', label, 'repaired')
  state.step = -1
  if (lifetime === null) state.stage = 'idle'
  else setLifetime(world, s, Math.max(0, sample(lifetime, lifeStream(world, s)) + carried))
  deactivate(world, s)
  refreshAgeing(world, s)
}

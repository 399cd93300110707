import { stopArrivals } from '../traffic/arrivals.js'
import { LAST, WINDOW } from '../world/events.js'
import type { Part } from '../world/part.js'
import type { World } from '../world/world.js'
import { samplingOf } from './plan.js'
import { noteArrival } from './queues.js'
import { decide } from './schedule.js'
import { isIdle, tallyOfSpan } from './spans.js'
import { firstSampling, planOf, stateOf } from './state.js'
import { noteFailure } from './trouble.js'

/**
 * Sampled traffic within a trial. Requests change no state of a node, so they need to arrive only in windows: around
 * changes, and at random times between them. Each window stands for the time that is like it.
 */
export const sampling: Part = {
  name: 'sampling',
  isUsed: plan => plan.sampling !== null,
  plan: plan => ({ sampling: samplingOf(plan) }),
  state: ({ sampling: planned, scenario }) =>
    planned === null ? {} : { sampling: firstSampling(scenario.services.length) },
  tools: world => ({
    sampler:
      world.plan.sampling === null
        ? null
        : {
            noteArrival: () => noteArrival(world),
            noteFailure: request => noteFailure(world, request),
            tallyOf: request => tallyOfSpan(stateOf(world), request),
            isIdle: () => isIdle(stateOf(world)),
          },
  }),
  events: { [WINDOW]: onWindow },
  hooks: {
    start(world) {
      if (world.plan.sampling === null) return
      for (const w of planOf(world).load.workloads) stopArrivals(world, w)
      setAlarm(world, 0)
    },
    measure: world => noteChange(world, 'major'),
    faultApplied(world, source, active) {
      if (world.plan.sampling === null) return
      stateOf(world).cause = `${planOf(world).kinds[source]} ${active ? 'begins' : 'ends'}`
      noteChange(world, 'major')
    },
    nodeChanged: world => noteChange(world, 'minor'),
    machineChanged: world => noteChange(world, 'minor'),
    servingChanged: world => noteChange(world, 'minor'),
    settle(world) {
      if (world.plan.sampling === null) return
      const { up } = stateOf(world)
      for (let s = 0; s < up.length; s++) {
        if (up[s] === world.state.services[s].up) continue
        up[s] = !up[s]
        noteChange(world, 'major')
      }
    },
    findBoundaries(world, { kind, index }, at) {
      if (kind !== 'service' || world.plan.sampling?.needingHeartbeats.includes(index) !== true) return
      const state = stateOf(world)
      // Only the next request of a client is known in advance. Calls come at any time.
      const isCalled = world.plan.scenario.workloads.some(w => w.service === index && w.caller !== undefined)
      const maySkip = state.phase === 'steady' && (state.mode === 'off' || !isCalled)
      at.push(maySkip ? Math.min(state.until, state.openFrom) : world.now)
    },
    skipped(world, { kind, index }, until) {
      if (kind !== 'service' || world.plan.sampling?.needingHeartbeats.includes(index) !== true) return
      stateOf(world).skippedUntil = Math.max(stateOf(world).skippedUntil, until)
    },
  },
}

function noteChange(world: World, change: 'major' | 'minor'): void {
  if (world.plan.sampling === null || world.state.stage !== 'measuring') return
  const state = stateOf(world)
  state.changedAt = world.now
  if (state.change === null) setAlarm(world, world.now)
  if (state.change !== 'major') state.change = change
}

/** The event runs last, so that it sees all changes of its microsecond. */
function setAlarm(world: World, at: number): void {
  const state = stateOf(world)
  if (state.handle >= 0) world.sim.cancel(state.handle)
  state.handle = at < world.plan.to ? world.scheduleWithin(at, WINDOW, 0, LAST) : -1
}

function onWindow(world: World): void {
  const state = stateOf(world)
  state.handle = -1
  state.busyEvents = busyEventsOf(world)
  state.seenEvents = world.sim.dispatched
  decide(world)
  setAlarm(world, world.now < state.openFrom ? Math.min(state.until, state.openFrom) : state.until)
}

/** Lets all requests of a new world arrive from `time` on, for a chart. The trial is the same up to their lead-in. */
export function showRequests(world: World, time: number): void {
  stateOf(world).openFrom = Math.max(0, time - planOf(world).full.leadIn)
}

function busyEventsOf(world: World): number {
  const state = stateOf(world)
  return state.busyEvents + (isIdle(state) ? 0 : world.sim.dispatched - state.seenEvents)
}

/** A trial has about this many times the windows that it has at its very start. */
const MOST_GROWTH = 20

/**
 * The events of a whole trial, extrapolated from those so far. The first time of each kind always gets requests, so the
 * start of a sampled trial is much busier than the rest.
 */
export function expectedEvents(world: World): number {
  const scale = world.plan.to / Math.max(1, world.now)
  const busy = world.plan.sampling === null ? 0 : busyEventsOf(world)
  const steady = world.sim.dispatched - busy
  const growth = Math.min(scale, MOST_GROWTH)
  // A few events between the first windows do not give a rate either.
  return busy * growth + steady * (steady < busy / MOST_GROWTH ? growth : scale)
}

import { lateness, nextTick, trueTime } from '../fleet/clocks.js'
import { noteChange } from '../network/beats-ahead.js'
import { TIMER } from '../world/events.js'
import type { NodeIndex, ProcessIndex } from '../world/indices.js'
import type { World } from '../world/world.js'
import type { TimerState } from './state.js'
import { stepProcess } from './step.js'
import { traceTimer } from './tracing.js'

/**
 * Sets a timer to `due`. An earlier standing event remains in the queue and is scheduled again when it fires. So an
 * election timer that every heartbeat moves costs no queue operations and leaves no dead events.
 */
export function setTimer(world: World, p: ProcessIndex, timer: TimerState, due: number): void {
  timer.due = due
  if (timer.late) timer.late = false
  if (timer.handle >= 0 && timer.armedAt <= due) return
  if (timer.handle >= 0) world.sim.cancel(timer.handle)
  arm(world, p, timer)
}

function arm(world: World, p: ProcessIndex, timer: TimerState): void {
  const { machine, state } = world.tools.hosts[p]
  const index = state.timers.indexOf(timer)
  timer.armedAt = timer.due
  timer.handle = world.sim.schedule(timer.due, TIMER, p, index, machine.incarnation)
}

/** Handles the standing event of a timer. */
export function onTimer(world: World, p: ProcessIndex, index: number): void {
  const { node, state, ahead, period } = world.tools.hosts[p]
  const timer = state.timers[index]
  timer.handle = -1
  if (timer.due < 0) return
  if (world.now < timer.due || postpone(world, node, timer)) return arm(world, p, timer)
  if (timer.period > 0) {
    timer.count = nextTick(world, node, timer, timer.period)
    const local = timer.base + timer.count * timer.period
    timer.due = trueTime(world, node, local)
    arm(world, p, timer)
  } else {
    timer.due = -1
  }
  if (world.trace.detail) traceTimer(world, p, timer.name, timer.period)
  world.tools.beating = timer.period > 0
  stepProcess(world, p, { kind: 'timer', name: timer.name })
  world.tools.beating = false
  // What follows from the end of a long wait may show only at the next poll.
  if (ahead !== null && timer.due < 0 && timer.value > period) noteChange(ahead, world.now)
}

/**
 * Delays a due timer once by the timer slack of its node. Returns false when the timer fires now. During the delay the
 * protocol can still set the timer again. A cadence is never delayed.
 */
function postpone(world: World, node: NodeIndex, timer: TimerState): boolean {
  if (timer.period > 0 || timer.late) return false
  const late = lateness(world, node)
  if (late === 0) return false
  timer.due = world.now + late
  timer.late = true
  return true
}

export function cancelTimers(world: World, p: ProcessIndex): void {
  const { timers } = world.state.processes[p]
  for (const timer of timers) if (timer.handle >= 0) world.sim.cancel(timer.handle)
  timers.length = 0
}

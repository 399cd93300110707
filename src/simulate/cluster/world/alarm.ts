import type { World } from './world.js'

/** One standing event for a controller, at the earliest time that it waits for. */
export interface Alarm {
  readonly kind: number
  /** -1 while it is not set. The handler of the event resets it. */
  handle: number
  at: number
}

/** Makes the alarm go off at `time` at the latest. */
export function wake(world: World, alarm: Alarm, time = world.now): void {
  if (time > world.plan.to || (alarm.handle >= 0 && alarm.at <= time)) return
  if (alarm.handle >= 0) world.sim.cancel(alarm.handle)
  alarm.at = Math.max(world.now, Math.ceil(time))
  alarm.handle = world.scheduleWithin(alarm.at, alarm.kind, 0)
}

/**
 * Resets an alarm that serves several services, and goes off after any change in the world. Most such looks find
 * nothing to do, so the summary of a trial does not count them as events.
 */
export function beginLook({ state }: World, alarm: Alarm): void {
  alarm.handle = -1
  state.looks++
}

/** Whether `time` has come. Otherwise the alarm is set for it. */
export function hasCome(world: World, alarm: Alarm, time: number): boolean {
  if (time > world.now) wake(world, alarm, time)
  return time <= world.now
}

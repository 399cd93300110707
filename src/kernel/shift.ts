import { assert, KernelLimitError } from './errors.js'
import type { Entry } from './event-list.js'
import { type EventQueue, MAX_TIME } from './event-queue.js'
import { EventView } from './event-view.js'

/** Returns by how many µs a pending event is delayed; 0 leaves it in place. */
export type ShiftBy = (kind: number, target: number, a: number, b: number, payload: unknown, time: number) => number

/** Delays pending events of a queue. Returns those that moved with their new times, in their previous order. */
export function shifted(queue: EventQueue, by: ShiftBy): Entry[] {
  const { slots, pending, registers } = queue
  const sequence = registers.sequence
  const view = new EventView()
  const moved: Entry[] = []
  for (const entry of queue.entries()) {
    const { time, slot } = entry
    slots.look(slot, view)
    const delay = by(view.kind, view.target, view.a, view.b, view.payload, time)
    if (delay === 0) continue
    if (!(Number.isInteger(delay) && delay > 0 && delay <= MAX_TIME - time)) refuseShift(time, delay)
    entry.time += delay
    moved.push(entry)
  }
  assert(queue.pending === pending && registers.sequence === sequence, 'a shift that neither schedules nor cancels')
  queue.rekey(moved)
  return moved
}

function refuseShift(time: number, delay: number): never {
  const fields = { time, delay: String(delay) }
  if (!Number.isInteger(delay)) {
    throw new KernelLimitError(
      'time-not-integer',
      `the delay of an event must be a whole number of µs, not ${delay}`,
      fields,
    )
  }
  if (delay < 0)
    throw new KernelLimitError('time-in-past', `an event must not move to an earlier time, by ${delay} µs`, fields)
  throw new KernelLimitError('max-time', `an event moved beyond 2^53 µs (285 years)`, fields)
}

import { assert } from './errors.js'
import { EventQueue, MAX_PRIORITY, MIN_PRIORITY, NEW_EVENT } from './event-queue.js'
import { Hash64 } from './hash.js'
import type { PendingColumns } from './pending-columns.js'
import { copyPlain } from './plain.js'

/** The complete state of a kernel as JSON-safe data. Equal histories give equal snapshots. */
export interface KernelSnapshot {
  version: 2
  now: number
  dispatched: number
  sequence: number
  /** The two lanes of the fingerprint. */
  lanes: [number, number]
  maxEvents: number
  maxPending: number
  pending: PendingColumns
  /** Generations by slot. With `free` they keep existing handles valid, and determine future ones. */
  generations: number[]
  free: number[]
}

/** Restores the pending events of a snapshot. Throws KernelAssertionError if they contradict each other. */
export function queueOf(snapshot: KernelSnapshot): EventQueue {
  const { pending, generations, free, sequence, now } = snapshot
  const count = pending.time.length
  assert(isInt32(snapshot.lanes[0]) && isInt32(snapshot.lanes[1]), 'a fingerprint of two 32-bit integers')
  assert(Number.isSafeInteger(sequence) && sequence >= 0, 'a sequence number')
  for (const column of Object.values(pending)) assert(column.length === count, 'columns of equal length')
  const taken = new Uint8Array(generations.length)
  for (const slot of free) {
    assert(Number.isInteger(slot) && slot >= 0 && slot < taken.length, 'a free slot in range')
    assert(taken[slot]++ === 0, 'a slot that is listed as free once')
  }
  for (let i = 0; i < count; i++) {
    const slot = pending.slot[i]
    assert(taken[slot]++ === 0, 'a slot that has one event or is free')
    assert(Number.isSafeInteger(pending.time[i]) && pending.time[i] >= now, 'no pending event before now')
    assert(pending.sequence[i] < sequence, 'sequence numbers below the next')
    assert(isInt32(pending.kind[i]) && isInt32(pending.target[i]), 'kind and target that are 32-bit integers')
    assert(Number.isFinite(pending.a[i]) && Number.isFinite(pending.b[i]), 'finite a and b')
    assert(pending.priority[i] >= MIN_PRIORITY && pending.priority[i] <= MAX_PRIORITY, 'a priority in range')
  }
  const queue = new EventQueue(snapshot.maxPending)
  queue.restoreSlots(generations, pending.slot, free)
  queue.setHistory(new Hash64(snapshot.lanes[0], snapshot.lanes[1]))
  queue.setDispatched(snapshot.dispatched)
  queue.now = now
  for (let i = 0; i < count; i++) {
    NEW_EVENT[0] = pending.time[i]
    NEW_EVENT[1] = pending.a[i]
    NEW_EVENT[2] = pending.b[i]
    queue.setSequence(pending.sequence[i])
    const slot = queue.insert(pending.kind[i], pending.target[i], copyPlain(pending.payload[i]), pending.priority[i])
    if (pending.background[i] & 1) queue.toBackground(slot)
  }
  queue.setSequence(sequence)
  return queue
}

function isInt32(value: number): boolean {
  return (value | 0) === value
}

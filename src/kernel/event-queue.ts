import { type KernelLimit, KernelLimitError } from './errors.js'
import { type Entry, EventList } from './event-list.js'
import { EventSlots, MAX_SLOTS } from './event-slots.js'
import { EventTree } from './event-tree.js'
import type { EventView } from './event-view.js'
import { emptyColumns, type PendingColumns } from './pending-columns.js'
import { Registers } from './registers.js'

/** 2^53 µs is 285 years. */
const LAST_TIME = Number.MAX_SAFE_INTEGER
export const MAX_TIME = LAST_TIME
/** Priority and sequence share a number: order = priority × 2^44 + sequence. */
const SEQUENCES = 2 ** 44
export const MIN_PRIORITY = -128
export const MAX_PRIORITY = 127
/** Half of the slots. The other half replaces slots whose generations are used up. */
export const MAX_PENDING = MAX_SLOTS / 2 - 64
/** A queue keeps its keys in a list until it needs more slots than these, and in a tree from then on. */
const LIST_SLOTS = 32

/** The pending events: their keys in order, and slots with their data. A cancelled event leaves both at once. */
export class EventQueue {
  readonly registers = new Registers()
  private readonly list = new EventList(this.registers)
  /** Replaces the list. The path of an event calls each by its own name, which V8 inlines better than `keys`. */
  tree: EventTree | null = null
  slots = new EventSlots()
  /** Number of pending events, and the number of those that do not keep a run alive. */
  pending = 0
  background = 0
  readonly maxPending: number

  constructor(maxPending: number) {
    if (!(Number.isInteger(maxPending) && maxPending >= 1 && maxPending <= MAX_PENDING)) {
      throw new KernelLimitError('bad-option', `maxPending must be an integer from 1 to ${MAX_PENDING}`, {
        maxPending: String(maxPending),
      })
    }
    this.maxPending = maxPending
  }

  private get keys(): EventList | EventTree {
    return this.tree ?? this.list
  }

  /**
   * Inserts the event whose time, a and b are in `registers`, and leaves its handle there. `background` is 0 or 1.
   *
   * Its checks make it too long for V8 to inline (460 bytes of bytecode), which is intended. Its caller is then short
   * enough to be inlined wherever a handler schedules, and no double is boxed on the way.
   */
  insert(kind: number, target: number, payload: unknown, priority: number, background: number): void {
    const { registers, slots } = this
    const { now, time, a, b, sequence } = registers
    const fits =
      time >= now &&
      time <= LAST_TIME &&
      Math.floor(time) === time &&
      (kind | 0) === kind &&
      (target | 0) === target &&
      // x - x is 0 for finite numbers, and otherwise NaN, which equals nothing.
      a - a === b - b &&
      this.pending < this.maxPending &&
      sequence < SEQUENCES
    if (!fits) {
      const at = { time: String(time), now }
      if (!Number.isInteger(time))
        throw refusal('time-not-integer', `the time of an event must be a whole number of µs, not ${time}`, at)
      if (time < now) throw refusal('time-in-past', `an event at ${time} µs is before the present, ${now} µs`, at)
      if (time > LAST_TIME) throw refusal('max-time', `an event at ${time} µs is beyond 2^53 µs (285 years)`, at)
      if ((kind | 0) !== kind || (target | 0) !== target) {
        const fields = { kind: String(kind), target: String(target) }
        throw refusal('not-int32', 'kind and target must be 32-bit integers', fields)
      }
      if (!Number.isFinite(a) || !Number.isFinite(b)) {
        throw refusal('not-finite', 'a and b must be finite numbers', { a: String(a), b: String(b) })
      }
      const { maxPending } = this
      if (this.pending >= maxPending) {
        throw refusal('max-pending', `more than ${maxPending} events pending`, { maxPending, now })
      }
      throw refusal('max-sequence', 'more than 2^44 events scheduled', { maxSequence: SEQUENCES, now })
    }
    registers.order = priority === 0 ? sequence : sequence + priorityOrder(priority)
    const slot = slots.take()
    slots.fill(slot, kind, target, payload, background, registers)
    registers.sequence = sequence + 1
    registers.handle = slots.handle(slot)
    this.pending++
    if (background !== 0) this.background++
    // Adding 0 turns -0 into 0. JSON does the same, and a restored run must not differ.
    registers.time = time + 0
    if (this.tree !== null) this.tree.insert(slot)
    else if (slot < LIST_SLOTS) this.list.insert(slot)
    else this.useTree().insert(slot)
  }

  /** Returns the slot of the next event and puts its time into the registers, or returns -1 if none is pending. */
  next(): number {
    return this.tree === null ? this.list.top() : this.tree.top()
  }

  /** Removes the event that `next()` returned and copies it into the view. Its slot is free afterwards. */
  remove(slot: number, view: EventView): void {
    this.pending--
    if (this.slots.takeOut(slot, view) === 1) this.background--
    if (this.tree === null) this.list.remove()
    else this.tree.remove(slot)
  }

  /** Cancels an event. Returns whether it was pending. */
  cancel(handle: number): boolean {
    const { slots } = this
    const slot = slots.find(handle)
    if (slot < 0) return false
    this.pending--
    this.background -= slots.background(slot)
    slots.drop(slot)
    this.keys.delete(slot)
    return true
  }

  clone(): EventQueue {
    const copy = new EventQueue(this.maxPending)
    copy.slots = this.slots.clone()
    copy.registers.now = this.registers.now
    copy.registers.sequence = this.registers.sequence
    if (this.tree !== null) copy.tree = this.tree.clone(copy.registers)
    else copy.insertKeys(this.entries())
    copy.pending = this.pending
    copy.background = this.background
    return copy
  }

  /** The keys of all pending events, in the order in which they will run. */
  entries(): Entry[] {
    if (this.tree === null) return this.list.entries()
    const entries: Entry[] = []
    this.tree.forEach((time, order, slot) => {
      entries.push({ time, order, slot })
    })
    return entries.sort((x, y) => x.time - y.time || x.order - y.order)
  }

  /** Gives pending events new keys. */
  rekey(entries: readonly Entry[]): void {
    for (const { slot } of entries) this.keys.delete(slot)
    this.insertKeys(entries)
  }

  private insertKeys(entries: readonly Entry[]): void {
    const { keys, registers } = this
    // The last comes first, so that a list finds each place early.
    for (let i = entries.length - 1; i >= 0; i--) {
      registers.time = entries[i].time
      registers.order = entries[i].order
      keys.insert(entries[i].slot)
    }
  }

  /** Moves the keys into a tree, unless they are in one. */
  private useTree(): EventTree {
    if (this.tree !== null) return this.tree
    const { registers } = this
    const { time, order } = registers
    const entries = this.entries()
    this.tree = new EventTree(registers)
    this.insertKeys(entries)
    registers.time = time
    registers.order = order
    return this.tree
  }

  /** The pending events in the format of a snapshot, which does not contain the layout of the tree. */
  columns(): PendingColumns {
    const { slots } = this
    const columns = emptyColumns()
    for (const { time, order, slot } of this.entries()) {
      const priority = Math.floor(order / SEQUENCES)
      columns.time.push(time)
      columns.priority.push(priority)
      columns.sequence.push(order - priority * SEQUENCES)
      columns.slot.push(slot)
      slots.toColumns(slot, columns)
    }
    return columns
  }

  /** Restores row i of `columns()` into its slot. The caller sets the sequence. */
  place(i: number, columns: PendingColumns): void {
    const { slots, registers } = this
    const slot = columns.slot[i]
    slots.fromColumns(slot, i, columns, registers)
    this.pending++
    this.background += slots.background(slot)
    registers.time = columns.time[i] + 0
    registers.order = columns.priority[i] * SEQUENCES + columns.sequence[i]
    if (slots.count > LIST_SLOTS) this.useTree()
    this.keys.insert(slot)
  }
}

function refusal(limit: KernelLimit, message: string, fields: Record<string, number | string>): KernelLimitError {
  return new KernelLimitError(limit, message, fields)
}

/** The part of an event's order that stands for its priority. */
function priorityOrder(priority: number): number {
  if (Number.isInteger(priority) && priority >= MIN_PRIORITY && priority <= MAX_PRIORITY) return priority * SEQUENCES
  const message = `a priority must be an integer from ${MIN_PRIORITY} to ${MAX_PRIORITY}`
  throw new KernelLimitError('priority-range', message, { priority: String(priority) })
}

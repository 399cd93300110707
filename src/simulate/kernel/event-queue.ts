import { KernelAssertionError, type KernelLimit, KernelLimitError } from './errors.js'
import { EventCalendar } from './event-calendar.js'
import { MAX_SLOTS } from './event-slots.js'
import { type EventHandler, EventView } from './event-view.js'
import { Hash64, MULTIPLIERS } from './hash.js'
import { emptyColumns, type PendingColumns } from './pending-columns.js'
import { copyPlain, freezePlain } from './plain.js'
import { LAYOUT } from './slot-layout.js'
import { TargetIndex } from './target-index.js'

const { SLOT_MASK, DOUBLES, TIME, ORDER, A, B, WORDS, NEXT, STATE, KIND, TARGET } = LAYOUT
const { BACKGROUND, USED, WITH_DATA, FLAGS } = LAYOUT
/** The state of a slot has its generation above its flags. */
const FLAG_BITS = 3
const NEXT_GENERATION = FLAGS + 1

/** Time, a and b of the event to insert. V8 would box them on its heap if they were arguments. */
const newEvent = new Float64Array(new ArrayBuffer(24))
export const NEW_EVENT = newEvent
/** The words of a and b. */
const newEventBits = new Int32Array(newEvent.buffer, 8)
/** Turns time, a and b into the words of the fingerprint. */
const hashed = new Float64Array(3)
const hashedBits = new Int32Array(hashed.buffer)
const NEVER = Number.POSITIVE_INFINITY
const [M1, M2] = MULTIPLIERS

/** 2^53 µs is 285 years. */
const LAST_TIME = Number.MAX_SAFE_INTEGER
export const MAX_TIME = LAST_TIME
/** Priority and sequence share a number: order = priority × 2^44 + sequence. */
const SEQUENCES = 2 ** 44
export const MIN_PRIORITY = -128
export const MAX_PRIORITY = 127
/** Half of the slots. The other half replaces slots whose generations are used up. */
export const MAX_PENDING = MAX_SLOTS / 2 - 64

/**
 * The pending events, and their dispatch. Slots, calendar and queue are layers of one object, because V8 checks the
 * type of every further object on the path of an event.
 */
export class EventQueue extends EventCalendar {
  /** Number of pending events that do not keep a run alive. */
  background = 0
  /** How many sequence numbers were used up by cancelled events, or are only reserved. */
  private unused = -0
  /** The generation of the slot that `insert` returned last. */
  generation = 0
  /** The state of the fingerprint. */
  private lane1 = 0
  private lane2 = 0
  /** `dispatch` counts down a small integer. `counted` is the number of dispatched events when that is 0. */
  private counted = -0
  private left = 0
  /** Whether `insert` deep-freezes payloads. */
  isFreezing = false
  private view = new EventView()
  /** Null until the first search, so that a run without shifts does not pay for it. */
  private targets: TargetIndex | null = null
  readonly maxPending: number

  constructor(maxPending: number) {
    super()
    if (!(Number.isInteger(maxPending) && maxPending >= 1 && maxPending <= MAX_PENDING)) {
      throw new KernelLimitError('bad-option', `maxPending must be an integer from 1 to ${MAX_PENDING}`, {
        maxPending: String(maxPending),
      })
    }
    this.maxPending = maxPending
    this.now = 0
    this.sequence = 0
    this.counted = 0
    this.unused = 0
    this.setHistory(new Hash64())
  }

  /** A copy of the fingerprint's state. */
  history(): Hash64 {
    return new Hash64(this.lane1, this.lane2)
  }

  setHistory({ lanes }: Hash64): void {
    this.lane1 = lanes[0]
    this.lane2 = lanes[1]
  }

  get dispatched(): number {
    return this.counted - this.left
  }

  /** Number of pending events, foreground and background. Deriving it is cheaper than updating a counter. */
  get pending(): number {
    return this.sequence - this.unused - this.dispatched
  }

  /** Sets the number of dispatched events, and keeps that of pending ones. */
  setDispatched(dispatched: number): void {
    this.unused -= dispatched - this.dispatched
    this.counted = dispatched + this.left
  }

  /** Sets the next sequence number, and keeps the number of pending events. */
  setSequence(sequence: number): void {
    this.unused += sequence - this.sequence
    this.sequence = sequence
  }

  /**
   * Inserts the event whose time, a and b are in NEW_EVENT, and returns its slot.
   *
   * Its checks make it too long for V8 to inline (460 bytes of bytecode), which is intended. Its caller is then short
   * enough to be inlined wherever a handler schedules, and no double is boxed on the way.
   */
  insert(kind: number, target: number, payload: unknown, priority: number): number {
    const { now, sequence } = this
    // Adding 0 turns -0 into 0. JSON does the same, and a restored run must not differ.
    const time = newEvent[0] + 0
    const fits =
      time >= now &&
      time <= LAST_TIME &&
      Math.floor(time) === time &&
      (kind | 0) === kind &&
      (target | 0) === target &&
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
      throw refusal('max-sequence', 'more than 2^44 events scheduled', { maxSequence: SEQUENCES, now })
    }

    const order = priority === 0 ? sequence : sequence + priorityOrder(priority)
    if (this.free < 0) {
      this.checkData(payload)
      this.addSlot()
      // Starts again, because V8 would otherwise save every number across the call for all events.
      return this.insert(kind, target, payload, priority)
    }

    // The event takes the first free slot, whose state then counts one more generation.
    const { doubles, words } = this
    const slot = this.free & SLOT_MASK
    const word = slot * WORDS
    const double = slot * DOUBLES
    doubles[double + TIME] = time
    doubles[double + ORDER] = order
    let stateChange = NEXT_GENERATION + USED
    if ((newEventBits[0] | newEventBits[1] | newEventBits[2] | newEventBits[3]) !== 0 || payload !== null) {
      this.checkData(payload)
      doubles[double + A] = newEvent[1] + 0
      doubles[double + B] = newEvent[2] + 0
      if (payload !== null) this.payloads[slot] = payload
      stateChange += WITH_DATA
    }
    words[word + KIND] = kind
    words[word + TARGET] = target
    const state = (words[word + STATE] + stateChange) | 0
    words[word + STATE] = state
    this.free = words[word + NEXT]
    this.generation = state >>> FLAG_BITS
    this.sequence = sequence + 1
    this.enter(slot, time)
    this.targets?.note(slot)
    return slot
  }

  /** Checks a, b and the payload. It must run before the queue changes, so that a refused event leaves no trace. */
  private checkData(payload: unknown): void {
    // x - x is 0 for finite numbers, and otherwise NaN, which equals nothing.
    if (newEvent[1] - newEvent[1] !== newEvent[2] - newEvent[2]) throw notFinite()
    if (this.isFreezing) freezePlain(payload)
  }

  /** Makes the event of a slot a background event, and returns the slot. */
  toBackground(slot: number): number {
    this.words[slot * WORDS + STATE] |= BACKGROUND
    this.background++
    return slot
  }

  /** Only a new slot can exceed the limit, because every free one was pending together with all others. */
  protected override addSlot(): void {
    const { maxPending, now } = this
    if (this.pending >= maxPending) {
      throw refusal('max-pending', `more than ${maxPending} events pending`, { maxPending, now })
    }
    super.addSlot()
  }

  /**
   * Dispatches the first event of the front, which must be prepared. Continues up to `count` events in all, until the
   * next is after `end`, or until only background events are pending.
   */
  dispatch(handler: EventHandler, count: number, end: number): void {
    this.counted += count - this.left
    let left = count | 0
    this.left = left
    const last = +end
    do {
      if (this.frontTime < this.now) throw new KernelAssertionError('kernel invariant broken: time must not go back')
      const { words } = this
      const slot = this.front & SLOT_MASK
      const word = slot * WORDS
      const state = words[word + STATE]
      if ((state & BACKGROUND) !== 0) {
        // The first event always runs, because `step` dispatches background events too.
        if (left !== count && this.pending === this.background) return
        this.background--
      }
      const { view } = this
      const kind = (view.kind = words[word + KIND])
      const target = (view.target = words[word + TARGET])
      hashed[0] = view.time = this.now = this.frontTime

      // Four steps of `Hash64.pair`, from here to the handler. As a call they would use up what V8 inlines into one
      // function.
      let lane2 = Math.imul(this.lane2 ^ hashedBits[1], M2)
      let lane1 = (Math.imul(this.lane1 ^ hashedBits[0], M1) + ((lane2 << 13) | (lane2 >>> 19))) | 0
      lane2 = Math.imul(lane2 ^ target ^ ((lane1 << 18) | (lane1 >>> 14)), M2)
      lane1 = (Math.imul(lane1 ^ kind, M1) + ((lane2 << 13) | (lane2 >>> 19))) | 0

      // The event leaves the queue before its handler runs, which may then use its slot again.
      const next = words[word + NEXT]
      this.release(slot, state)
      this.front = next
      this.frontTime = next < 0 ? NEVER : this.doubles[(next & SLOT_MASK) * DOUBLES + TIME]

      if ((state & WITH_DATA) === 0) {
        view.a = view.b = 0
        view.payload = null
        // The same steps as below, with words of 0.
        lane2 = Math.imul(lane2 ^ ((lane1 << 18) | (lane1 >>> 14)), M2)
        lane1 = (Math.imul(lane1, M1) + ((lane2 << 13) | (lane2 >>> 19))) | 0
        lane2 ^= (lane1 << 18) | (lane1 >>> 14)
      } else {
        hashed[1] = view.a = this.doubles[slot * DOUBLES + A]
        hashed[2] = view.b = this.doubles[slot * DOUBLES + B]
        view.payload = this.payloads[slot]
        this.payloads[slot] = null
        lane2 = Math.imul(lane2 ^ hashedBits[3] ^ ((lane1 << 18) | (lane1 >>> 14)), M2)
        lane1 = (Math.imul(lane1 ^ hashedBits[2], M1) + ((lane2 << 13) | (lane2 >>> 19))) | 0
        lane2 ^= hashedBits[5] ^ ((lane1 << 18) | (lane1 >>> 14))
        lane1 ^= hashedBits[4]
      }
      lane2 = Math.imul(lane2, M2)
      lane1 = (Math.imul(lane1, M1) + ((lane2 << 13) | (lane2 >>> 19))) | 0
      this.lane1 = lane1
      this.lane2 = lane2 ^ ((lane1 << 18) | (lane1 >>> 14))
      this.left = left = (left - 1) | 0

      handler(view)
      if (left === 0) return
      if (this.frontTime >= this.heap.earliest) this.refill()
    } while (this.frontTime <= last)
  }

  /** Cancels an event. Returns whether it was pending. */
  cancel(handle: number): boolean {
    const slot = this.find(handle)
    if (slot < 0) return false
    const state = this.words[slot * WORDS + STATE]
    this.background -= state & BACKGROUND
    this.unused++
    this.delete(slot)
    this.payloads[slot] = null
    this.release(slot, state)
    return true
  }

  /** The slots of the pending events with a target from `first` to `last`, in the order in which they will run. */
  slotsOfTargets(first: number, last: number): number[] {
    this.targets ??= new TargetIndex(this)
    return this.targets.find(first, last)
  }

  clone(): EventQueue {
    const copy = new EventQueue(this.maxPending)
    copy.copy(this)
    copy.view = new EventView()
    copy.targets = null
    return copy
  }

  /** The pending events in the format of a snapshot. */
  columns(): PendingColumns {
    const columns = emptyColumns()
    const view = new EventView()
    for (const slot of this.sorted()) {
      const order = this.order(slot)
      const priority = Math.floor(order / SEQUENCES)
      this.look(slot, view)
      columns.time.push(view.time)
      columns.priority.push(priority)
      columns.sequence.push(order - priority * SEQUENCES)
      columns.slot.push(slot)
      columns.kind.push(view.kind)
      columns.target.push(view.target)
      columns.a.push(view.a)
      columns.b.push(view.b)
      columns.background.push(this.words[slot * WORDS + STATE] & BACKGROUND)
      columns.payload.push(copyPlain(view.payload))
    }
    return columns
  }
}

function refusal(limit: KernelLimit, message: string, fields: Record<string, number | string>): KernelLimitError {
  return new KernelLimitError(limit, message, fields)
}

const notFinite = (): KernelLimitError =>
  refusal('not-finite', 'a and b must be finite numbers', { a: String(newEvent[1]), b: String(newEvent[2]) })

/** The part of an event's order that stands for its priority. */
function priorityOrder(priority: number): number {
  if (Number.isInteger(priority) && priority >= MIN_PRIORITY && priority <= MAX_PRIORITY) return priority * SEQUENCES
  const message = `a priority must be an integer from ${MIN_PRIORITY} to ${MAX_PRIORITY}`
  throw new KernelLimitError('priority-range', message, { priority: String(priority) })
}

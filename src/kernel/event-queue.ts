import { KernelAssertionError, type KernelLimit, KernelLimitError } from './errors.js'
import { EventCalendar } from './event-calendar.js'
import { MAX_SLOTS } from './event-slots.js'
import { type EventHandler, EventView } from './event-view.js'
import { Hash64, MULTIPLIERS } from './hash.js'
import { emptyColumns, type PendingColumns } from './pending-columns.js'
import { copyPlain } from './plain.js'
import { LAYOUT } from './slot-layout.js'

const { SLOT_MASK, DOUBLES, TIME, ORDER, A, B, WORDS, NEXT, STATE, KIND, TARGET } = LAYOUT
const { BACKGROUND, USED, WITH_PAYLOAD, FLAGS } = LAYOUT

/** Time, a and b of the event to insert. V8 would box them on its heap if they were arguments. */
const given = new Float64Array(new ArrayBuffer(24))
export const NUMBERS = given
/** Turns time, a and b into the words of the fingerprint. */
const hashed = new Float64Array(3)
const bits = new Int32Array(hashed.buffer)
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
  /** Number of pending events that keep a run alive, and the number of the others. */
  foreground = 0
  background = 0
  /** The generation of the slot that `insert` returned last. */
  generation = 0
  /** The state of the fingerprint. */
  private lane1 = 0
  private lane2 = 0
  /** The last time of the running `dispatch`. */
  private end = -0
  /** `dispatch` counts down a small integer. `counted` is the number of dispatched events when that is 0. */
  counted = -0
  private left = 0
  private view = new EventView()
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

  /**
   * Inserts the event whose time, a and b are in NUMBERS, and returns its slot. `background` is 0 or 1.
   *
   * Its checks make it too long for V8 to inline (460 bytes of bytecode), which is intended. Its caller is then short
   * enough to be inlined wherever a handler schedules, and no double is boxed on the way.
   */
  insert(kind: number, target: number, payload: unknown, priority: number, background: number): number {
    const { now, sequence } = this
    // Adding 0 turns -0 into 0. JSON does the same, and a restored run must not differ.
    const time = given[0] + 0
    const a = given[1] + 0
    const b = given[2] + 0
    const fits =
      time >= now &&
      time <= LAST_TIME &&
      Math.floor(time) === time &&
      (kind | 0) === kind &&
      (target | 0) === target &&
      // x - x is 0 for finite numbers, and otherwise NaN, which equals nothing.
      a - a === b - b &&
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
      throw refusal('max-sequence', 'more than 2^44 events scheduled', { maxSequence: SEQUENCES, now })
    }
    const order = priority === 0 ? sequence : sequence + priorityOrder(priority)
    if (this.free < 0) this.addSlot()
    const { doubles, words } = this
    const slot = this.free & SLOT_MASK
    const word = slot * WORDS
    const double = slot * DOUBLES
    let state = (words[word + STATE] + (FLAGS + 1 + USED)) | background
    if (payload !== null) {
      this.payloads[slot] = payload
      state |= WITH_PAYLOAD
    }
    const free = words[word + NEXT]
    words[word + STATE] = state
    words[word + KIND] = kind
    words[word + TARGET] = target
    doubles[double + TIME] = time
    doubles[double + ORDER] = order
    doubles[double + A] = a
    doubles[double + B] = b
    this.free = free
    this.sequence = sequence + 1
    this.generation = state >>> 3
    if (background === 0) this.foreground++
    else this.background++
    this.enter(slot, time)
    return slot
  }

  /** Only a new slot can exceed the limit, because every free one was pending together with all others. */
  protected override addSlot(): void {
    const { maxPending, now } = this
    if (this.foreground + this.background >= maxPending) {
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
    this.left = count | 0
    this.end = end
    do {
      if (this.frontTime < this.now) throw new KernelAssertionError('kernel invariant broken: time must not go back')
      const { doubles, words, view } = this
      const slot = this.front & SLOT_MASK
      const word = slot * WORDS
      const state = words[word + STATE]
      const kind = words[word + KIND]
      const target = words[word + TARGET]
      const next = words[word + NEXT]
      this.release(slot, state)
      hashed[0] = view.time = this.now = this.frontTime
      hashed[1] = view.a = doubles[slot * DOUBLES + A]
      hashed[2] = view.b = doubles[slot * DOUBLES + B]
      this.frontTime = next < 0 ? Infinity : doubles[(next & SLOT_MASK) * DOUBLES + TIME]
      this.front = next
      view.kind = kind
      view.target = target
      if ((state & WITH_PAYLOAD) === 0) {
        view.payload = null
      } else {
        view.payload = this.payloads[slot]
        this.payloads[slot] = null
      }
      if ((state & BACKGROUND) === 0) this.foreground--
      else this.background--
      this.left--

      // Four steps of `Hash64.pair`. As a call they would use up what V8 inlines into one function.
      let y = Math.imul(this.lane2 ^ bits[1], M2)
      let x = (Math.imul(this.lane1 ^ bits[0], M1) + ((y << 13) | (y >>> 19))) | 0
      y = Math.imul(y ^ target ^ ((x << 18) | (x >>> 14)), M2)
      x = (Math.imul(x ^ kind, M1) + ((y << 13) | (y >>> 19))) | 0
      y = Math.imul(y ^ bits[3] ^ ((x << 18) | (x >>> 14)), M2)
      x = (Math.imul(x ^ bits[2], M1) + ((y << 13) | (y >>> 19))) | 0
      y = Math.imul(y ^ bits[5] ^ ((x << 18) | (x >>> 14)), M2)
      x = (Math.imul(x ^ bits[4], M1) + ((y << 13) | (y >>> 19))) | 0
      this.lane1 = x
      this.lane2 = y ^ ((x << 18) | (x >>> 14))

      handler(view)
      if (this.left === 0 || this.foreground === 0) return
      if (this.frontTime >= this.heap.earliest) this.refill()
    } while (this.frontTime <= this.end)
  }

  /** Cancels an event. Returns whether it was pending. */
  cancel(handle: number): boolean {
    const slot = this.find(handle)
    if (slot < 0) return false
    const state = this.words[slot * WORDS + STATE]
    if ((state & BACKGROUND) === 0) this.foreground--
    else this.background--
    this.delete(slot)
    this.payloads[slot] = null
    this.release(slot, state)
    return true
  }

  clone(): EventQueue {
    const copy = new EventQueue(this.maxPending)
    copy.copy(this)
    copy.view = new EventView()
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

/** The part of an event's order that stands for its priority. */
function priorityOrder(priority: number): number {
  if (Number.isInteger(priority) && priority >= MIN_PRIORITY && priority <= MAX_PRIORITY) return priority * SEQUENCES
  const message = `a priority must be an integer from ${MIN_PRIORITY} to ${MAX_PRIORITY}`
  throw new KernelLimitError('priority-range', message, { priority: String(priority) })
}

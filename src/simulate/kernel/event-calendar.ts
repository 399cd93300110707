import { shapeFor } from './calendar-shape.js'
import { EventHeap } from './event-heap.js'
import { EventSlots } from './event-slots.js'
import { LAYOUT } from './slot-layout.js'
import { Ties } from './ties.js'

const { SLOT_MASK, DOUBLES, TIME, ORDER, WORDS, NEXT } = LAYOUT
const NEVER = Number.POSITIVE_INFINITY
const NO_BUCKETS = new Int32Array(0)

/** A search of a list gives up after this many steps, and the heap takes over. */
const MOST_STEPS = 24
/** The cost of an event in the heap, in steps through a list. */
const HEAP_STEPS = 8
/** Up to this many pending events need no buckets. */
const FEW = 8
/** A short run ends before it takes this many steps, and never pays for buckets. */
const LEAST_ALLOWANCE = 2048
/** The mean number of steps for an event above which the shape is chosen again, without buckets and with them. */
const LIST_TOLERANCE = 2.5
const TOLERANCE = 0.4

/**
 * The order of pending events: a calendar queue with a heap for what does not fit. An event is in one of
 * three places.
 *
 * - The front is a sorted list of events before `limit`. With few events it is all there is.
 * - Buckets of equal width cover the `span` of time from `limit` on, as a ring. Each is a sorted list. The first that
 *   has events becomes the front when that is empty.
 * - The heap has events that were beyond the buckets or met a long list.
 *
 * The shape affects only speed, and is not part of a snapshot.
 */
export class EventCalendar extends EventSlots {
  /** The clock, and the next sequence number. */
  now = -0
  sequence = -0
  /** The first slot of the front and its time, or -1 and infinity. */
  protected front = -1
  frontTime = NEVER
  private limit = NEVER
  private span = -0
  /** The width of a bucket in µs, and its inverse. V8 stores -0 as a double. */
  private width = -0
  private scale = -0
  /** A bit for each bucket that has events. From `firsts` on, the first slot of each such bucket. */
  private table = NO_BUCKETS
  private firsts = 0
  /** The number of buckets minus 1, the bucket that begins at `limit`, and the number of those with events. */
  private mask = -1
  private cursor = 0
  private filled = 0
  /** Steps that may be taken between two reviews of the shape, those left, and the sequence number at the last. */
  private allowance = LEAST_ALLOWANCE
  private credit = LEAST_ALLOWANCE
  private reviewed = -0
  /** The number of slots when the buckets were chosen. */
  private shapedFor = 0
  protected heap = new EventHeap(this)
  private ties = new Ties(this)

  override get bytes(): number {
    return super.bytes + this.table.byteLength + 8 * this.heap.items.length
  }

  /** Inserts a slot that has this time. */
  protected enter(slot: number, time: number): void {
    if (time < this.limit) {
      if (time < this.frontTime) {
        this.words[slot * WORDS + NEXT] = this.front
        this.front = slot
        this.frontTime = time
        return
      }
      const { words, front } = this
      const second = (front & SLOT_MASK) * WORDS + NEXT
      if (words[second] < 0 && time > this.frontTime) {
        words[second] = slot
        words[slot * WORDS + NEXT] = -1
        return
      }
      this.front = this.link(front, slot)
    } else if (time < this.limit + this.span) {
      const { table } = this
      const bucket = (time * this.scale) & this.mask
      const bits = table[bucket >>> 5]
      const bit = 1 << bucket
      if ((bits & bit) === 0) {
        table[bucket >>> 5] = bits | bit
        table[(this.firsts + bucket) | 0] = slot
        this.words[slot * WORDS + NEXT] = -1
        this.filled = (this.filled + 1) | 0
        return
      }
      const at = this.firsts + bucket
      table[at] = this.link(table[at], slot)
    } else {
      this.overflow(slot)
    }
    if (this.credit < 0) this.review()
  }

  /** Makes the next event the first of the front. An event must be pending. */
  prepare(): void {
    if (this.credit < 0) this.review()
    if (this.frontTime >= this.heap.earliest) this.refill()
  }

  protected setFront(slot: number): void {
    this.front = slot
    this.frontTime = slot < 0 ? NEVER : this.doubles[(slot & SLOT_MASK) * DOUBLES + TIME]
  }

  protected delete(slot: number): void {
    if (this.heap.has(slot)) return this.heap.delete(slot)
    const time = this.doubles[slot * DOUBLES + TIME]
    if (time < this.limit) {
      this.setFront(this.unlink(this.front, slot))
      return
    }
    const { table } = this
    const bucket = (time * this.scale) & this.mask
    const first = this.unlink(table[this.firsts + bucket], slot)
    table[this.firsts + bucket] = first
    if (first >= 0) return
    table[bucket >>> 5] ^= 1 << bucket
    this.filled--
  }

  /** Gives a pending event a new time. */
  retime(slot: number, time: number): void {
    this.delete(slot)
    this.doubles[slot * DOUBLES + TIME] = time
    this.enter(slot, time)
  }

  /** The slots of all pending events, in the order in which they will run. */
  sorted(): number[] {
    const { table, mask } = this
    const all: number[] = []
    this.appendList(this.front, all)
    for (let i = 0, bucket = this.cursor; i < this.filled; i++) {
      bucket = this.filledFrom(bucket)
      this.appendList(table[this.firsts + bucket], all)
      bucket = (bucket + 1) & mask
    }
    const { items } = this.heap
    return items.length === 0 ? all : all.concat(items).sort((x, y) => this.compare(x, y))
  }

  /** Takes the state of another calendar, including the fields of a subclass, and shares no array with it. */
  protected copy(from: this): void {
    const { heap, ties } = this
    heap.items = from.heap.items.slice()
    heap.earliest = from.heap.earliest
    Object.assign(this, from, { heap, ties, table: from.table.slice() })
    this.copySlots(from)
  }

  /** Inserts a slot into a list that is not empty. Returns the first slot of the list. */
  private link(first: number, slot: number): number {
    const { doubles, words } = this
    const time = doubles[slot * DOUBLES + TIME]
    let before = -1
    let after = first
    let steps = 0
    let passed = -1
    do {
      let other = after & SLOT_MASK
      const otherTime = doubles[other * DOUBLES + TIME]
      if (otherTime > time) break
      if (otherTime === time && doubles[other * DOUBLES + ORDER] > doubles[slot * DOUBLES + ORDER]) break
      if (otherTime === passed) other = this.ties.skip(other, slot) & SLOT_MASK
      else if (otherTime < time) this.credit--
      passed = otherTime
      before = other * WORDS + NEXT
      after = words[before]
    } while (++steps < MOST_STEPS && after >= 0)
    if (steps === MOST_STEPS) {
      this.overflow(slot)
      return first
    }
    words[slot * WORDS + NEXT] = after
    if (before < 0) return slot
    words[before] = slot
    if (passed === time) this.ties.note(slot)
    return first
  }

  /** Deletes a slot from a list. Returns the first slot of the list, or -1. */
  private unlink(first: number, slot: number): number {
    const { words } = this
    const after = words[slot * WORDS + NEXT]
    if (first === slot) return after
    let before = first * WORDS + NEXT
    for (let steps = 0; words[before] !== slot; steps++) {
      const next = words[before]
      if (steps < MOST_STEPS) {
        before = next * WORDS + NEXT
      } else {
        // A list can grow without limit at its beginning. No later search shall pass this event again.
        words[before] = words[next * WORDS + NEXT]
        this.overflow(next)
      }
    }
    words[before] = after
    return first
  }

  private overflow(slot: number): void {
    this.credit -= HEAP_STEPS
    this.heap.insert(slot)
  }

  /**
   * If the front is empty, the next bucket with events replaces it. An earlier event of the heap comes first. Call it
   * only if the front has no event before the first of the heap.
   */
  protected refill(): void {
    const { earliest } = this.heap
    if (this.front < 0 && this.filled > 0 && earliest >= this.limit) {
      const { table, cursor, mask, width } = this
      // The next 32 buckets. Shifts count modulo 32.
      const bits = (table[cursor >>> 5] >>> cursor) | ((table[((cursor + 32) & mask) >>> 5] << 1) << ~cursor)
      const skipped = bits === 0 ? (this.filledFrom(cursor) - cursor) & mask : lowestBit(bits)
      const bucket = (cursor + skipped) & mask
      const start = this.limit + skipped * width
      if (start <= earliest) {
        table[bucket >>> 5] ^= 1 << bucket
        const first = table[(this.firsts + bucket) | 0]
        const time = this.doubles[(first & SLOT_MASK) * DOUBLES + TIME]
        this.filled = (this.filled - 1) | 0
        this.cursor = (bucket + 1) & mask
        this.limit = start + width
        this.front = first
        this.frontTime = time
        if (time < earliest) return
      }
    }
    this.mergeHeap()
  }

  /** The first bucket with events, from this one on around the ring. There must be one. */
  private filledFrom(from: number): number {
    const { table } = this
    let bucket = from
    let bits = table[bucket >>> 5] >> bucket
    while (bits === 0) {
      bucket = ((bucket | 31) + 1) & this.mask
      bits = table[bucket >>> 5]
      this.credit--
    }
    return (bucket + lowestBit(bits)) | 0
  }

  /** Moves the first event of the heap to the front, if it is the next to run. The queue may be empty. */
  private mergeHeap(): void {
    const { heap, front } = this
    const slot = heap.items[0]
    if (heap.earliest === NEVER || (front >= 0 && this.compare(front, slot) < 0)) return
    if (heap.earliest >= this.limit) this.turnTo(heap.earliest)
    heap.delete(slot)
    this.words[slot * WORDS + NEXT] = front
    this.setFront(slot)
  }

  /** Lets the front end with the bucket of this time. */
  private turnTo(time: number): void {
    const next = Math.floor(time * this.scale) + 1
    this.cursor = next & this.mask
    this.limit = next * this.width
  }

  /**
   * Chooses a new shape if events took too many steps, or if the buckets were chosen for far fewer events. The allowance
   * keeps the cost of that below theirs.
   */
  private review(): void {
    const { sequence } = this
    const tolerance = this.mask < 0 ? LIST_TOLERANCE : TOLERANCE
    const isOutgrown = this.mask >= 0 && this.count > 2 * this.shapedFor
    if (isOutgrown || this.allowance > tolerance * (sequence - this.reviewed)) this.reshape()
    this.reviewed = sequence
    this.allowance = LEAST_ALLOWANCE + 16 * this.count
    this.credit = this.allowance
  }

  private reshape(): void {
    const { doubles, now } = this
    const pending = this.used()
    if (pending.length <= FEW) {
      if (this.mask < 0) return
      this.mask = -1
      this.table = NO_BUCKETS
      this.limit = NEVER
    } else {
      const distances = new Float64Array(pending.length)
      for (let i = 0; i < pending.length; i++) distances[i] = doubles[pending[i] * DOUBLES + TIME] - now
      const { buckets, width } = shapeFor(distances)
      this.shapedFor = this.count
      this.mask = (buckets - 1) | 0
      this.firsts = buckets >> 5
      this.table = new Int32Array(this.firsts + buckets)
      this.width = width
      this.span = buckets * width
      this.scale = 1 / width
      this.turnTo(now)
    }
    this.enterAgain(pending)
  }

  /** Inserts all pending events into empty buckets. The last comes first, so that sorted ones need no search. */
  private enterAgain(slots: readonly number[]): void {
    const { credit } = this
    this.setFront(-1)
    this.filled = 0
    this.heap.clear()
    this.ties.clear()
    for (let i = slots.length - 1; i >= 0; i--) {
      this.credit = MOST_STEPS + HEAP_STEPS
      this.enter(slots[i], this.doubles[slots[i] * DOUBLES + TIME])
    }
    this.credit = credit
  }
}

const lowestBit = (bits: number): number => 31 - Math.clz32(bits & (0 - bits))

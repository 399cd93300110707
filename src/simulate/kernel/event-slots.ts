import { assert } from './errors.js'
import type { EventView } from './event-view.js'
import { LAYOUT } from './slot-layout.js'

const { SLOT_MASK, DOUBLES, TIME, ORDER, A, B, WORDS, NEXT, STATE, KIND, TARGET, USED, WITH_DATA, FLAGS } = LAYOUT

/** A handle is generation × 2^24 + slot: 16.7 million slots, each used half a billion times and then retired. */
const SLOTS = SLOT_MASK + 1
export const MAX_SLOTS = SLOTS
const MAX_GENERATION = 2 ** 29 - 1
const FIRST_CAPACITY = 64

/**
 * The data of each pending event, by slot. Freed slots are reused, the last one first. The generation of a slot grows
 * with each use, so no two events of a run have the same handle.
 */
export class EventSlots {
  doubles = new Float64Array(DOUBLES * FIRST_CAPACITY)
  words = new Int32Array(this.doubles.buffer)
  payloads: unknown[] = new Array(FIRST_CAPACITY).fill(null)
  /** Number of slots that were ever used. Their indices are below it. */
  count = 0
  /** First slot of the list of free ones, or -1. */
  free = -1

  /** Size of the arrays in bytes. A reference to a payload counts as eight. */
  get bytes(): number {
    return this.doubles.byteLength + 8 * this.payloads.length
  }

  /** Makes a new slot the only free one. Throws KernelAssertionError when all 2^24 are used up. */
  protected addSlot(): void {
    assert(this.count < SLOTS, 'slots are not used up')
    if (this.count === this.payloads.length) this.grow()
    this.free = this.count++
    this.words[this.free * WORDS + NEXT] = -1
  }

  /** Frees a slot that has this state, and no payload. */
  protected release(slot: number, state: number): void {
    const { words } = this
    const generation = state & ~FLAGS
    words[slot * WORDS + STATE] = generation
    // All bits of the last generation are set.
    if (generation === ~FLAGS) return
    words[slot * WORDS + NEXT] = this.free
    this.free = slot
  }

  /** Copies a slot into the view. */
  look(slot: number, view: EventView): void {
    const { words, doubles } = this
    view.time = doubles[slot * DOUBLES + TIME]
    view.kind = words[slot * WORDS + KIND]
    view.target = words[slot * WORDS + TARGET]
    const hasData = (words[slot * WORDS + STATE] & WITH_DATA) !== 0
    view.a = hasData ? doubles[slot * DOUBLES + A] : 0
    view.b = hasData ? doubles[slot * DOUBLES + B] : 0
    view.payload = this.payloads[slot]
  }

  order(slot: number): number {
    return this.doubles[slot * DOUBLES + ORDER]
  }

  /** Returns -1 if the event of `slot` runs before that of `other`, otherwise 1. */
  compare(slot: number, other: number): number {
    const { doubles } = this
    const later = doubles[slot * DOUBLES + TIME] - doubles[other * DOUBLES + TIME]
    return later < 0 || (later === 0 && this.order(slot) < this.order(other)) ? -1 : 1
  }

  /** The slot of a pending event, or -1 if the handle's event has run, was cancelled or never existed. */
  find(handle: number): number {
    const slot = handle & SLOT_MASK
    if (slot >= this.count) return -1
    const state = this.words[slot * WORDS + STATE]
    return (state & USED) !== 0 && (state >>> 3) * SLOTS + slot === handle ? slot : -1
  }

  /** The slots of all pending events, by number. */
  protected used(): number[] {
    const used: number[] = []
    for (let slot = 0; slot < this.count; slot++) if ((this.words[slot * WORDS + STATE] & USED) !== 0) used.push(slot)
    return used
  }

  /** Appends the slots of the list that begins with `first` to an array, and returns the array. */
  appendList(first: number, all: number[]): number[] {
    for (let slot = first; slot >= 0; slot = this.words[slot * WORDS + NEXT]) all.push(slot)
    return all
  }

  protected copySlots(from: EventSlots): void {
    this.doubles = from.doubles.slice()
    this.words = new Int32Array(this.doubles.buffer)
    this.payloads = from.payloads.slice()
  }

  /** The generation of every slot that was ever used. */
  generations(): number[] {
    return Array.from({ length: this.count }, (_, slot) => this.words[slot * WORDS + STATE] >>> 3)
  }

  /**
   * Restores slots with these generations and none in use. The next events get the slots of `pending` with their
   * generations, and later ones get the slots of `free`.
   */
  restoreSlots(generations: readonly number[], pending: readonly number[], free: readonly number[]): void {
    for (const generation of generations) {
      assert(Number.isInteger(generation) && generation >= 1 && generation <= MAX_GENERATION, 'a generation in range')
      this.addSlot()
      this.words[this.free * WORDS + STATE] = generation << 3
    }
    this.free = -1
    for (const slot of pending) this.words[slot * WORDS + STATE] -= 1 << 3
    for (const slot of pending.concat(free).reverse()) this.release(slot, this.words[slot * WORDS + STATE])
  }

  private grow(): void {
    const capacity = Math.min(SLOTS, 2 * this.payloads.length)
    const doubles = new Float64Array(DOUBLES * capacity)
    doubles.set(this.doubles)
    this.doubles = doubles
    this.words = new Int32Array(doubles.buffer)
    while (this.payloads.length < capacity) this.payloads.push(null)
  }
}

import type { EventSlots } from './event-slots.js'
import { LAYOUT } from './slot-layout.js'

const { DOUBLES, TIME, WORDS, NEXT, STATE, USED } = LAYOUT
const BITS = 8

/**
 * Shortcuts past events of equal time, which no bucket can separate. Constant delays make many. A shortcut may be out
 * of date, so it is checked before each use.
 */
export class Ties {
  /** By a hash of the time, the slot that last joined others of that time, or -1. Null until there is one. */
  private latest: Int32Array | null = null
  private isClear = true
  private readonly slots: EventSlots

  constructor(slots: EventSlots) {
    this.slots = slots
  }

  note(slot: number): void {
    this.isClear = false
    this.latest ??= new Int32Array(1 << BITS).fill(-1)
    this.latest[placeOf(this.slots.doubles[slot * DOUBLES + TIME])] = slot
  }

  /** Returns a later slot in the list of `from` that is before `inserted`, or `from` if none is known. */
  skip(from: number, inserted: number): number {
    const { slots, latest } = this
    const { doubles, words } = slots
    const time = doubles[from * DOUBLES + TIME]
    const to = latest === null ? -1 : latest[placeOf(time)]
    if (to < 0 || doubles[to * DOUBLES + TIME] !== time) return from
    const isListed = (words[to * WORDS + STATE] & USED) !== 0 && words[to * WORDS + NEXT] >= -1
    return isListed && slots.order(from) < slots.order(to) && slots.compare(to, inserted) < 0 ? to : from
  }

  /** Must be called before lists are rebuilt, because pending events are in no list then. */
  clear(): void {
    if (!this.isClear) this.latest?.fill(-1)
    this.isClear = true
  }
}

const placeOf = (time: number): number => Math.imul(time, 0x9e3779b1) >>> (32 - BITS)

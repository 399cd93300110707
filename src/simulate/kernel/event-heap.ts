import type { EventSlots } from './event-slots.js'
import { LAYOUT } from './slot-layout.js'

const { SLOT_MASK, DOUBLES, TIME, ORDER, WORDS, NEXT } = LAYOUT

/** A binary heap of slots, by time and order. Each slot stores its position, so that it can be deleted. */
export class EventHeap {
  /** The time of the first event, or infinity. */
  earliest = Number.POSITIVE_INFINITY
  /** The slots. The first event is at index 0. */
  items: number[] = []
  private readonly slots: EventSlots

  constructor(slots: EventSlots) {
    this.slots = slots
  }

  has(slot: number): boolean {
    return this.slots.words[slot * WORDS + NEXT] < -1
  }

  insert(slot: number): void {
    this.rise(slot, this.items.push(slot) - 1)
  }

  /** Moves the gap down to a leaf, and lets the last item rise from there. That needs one comparison a level. */
  delete(slot: number): void {
    const { items } = this
    const { doubles, words } = this.slots
    const last = items.pop()!
    const size = items.length
    if (size === 0) this.earliest = Number.POSITIVE_INFINITY
    if (last === slot) return
    let gap = -2 - words[slot * WORDS + NEXT]
    for (let child = 2 * gap + 1; child < size; child = 2 * gap + 1) {
      if (child + 1 < size) child += before(doubles, items[child + 1], items[child])
      const moved = items[child] & SLOT_MASK
      items[gap] = moved
      words[moved * WORDS + NEXT] = -2 - gap
      gap = child
    }
    this.rise(last, gap)
  }

  clear(): void {
    if (this.items.length > 0) this.items.length = 0
    this.earliest = Number.POSITIVE_INFINITY
  }

  private rise(slot: number, from: number): void {
    const { items } = this
    const { doubles, words } = this.slots
    let gap = from
    while (gap > 0) {
      const parent = (gap - 1) >> 1
      const moved = items[parent] & SLOT_MASK
      if (before(doubles, slot, moved) === 0) break
      items[gap] = moved
      words[moved * WORDS + NEXT] = -2 - gap
      gap = parent
    }
    items[gap] = slot
    words[slot * WORDS + NEXT] = -2 - gap
    this.earliest = doubles[items[0] * DOUBLES + TIME]
  }
}

/** 1 if the event of `slot` runs first, otherwise 0. Adding a number avoids a branch that cannot be predicted. */
const before = (doubles: Float64Array, slot: number, other: number): number => {
  const x = (slot & SLOT_MASK) * DOUBLES
  const y = (other & SLOT_MASK) * DOUBLES
  const time = doubles[x + TIME]
  const otherTime = doubles[y + TIME]
  return time === otherTime ? +(doubles[x + ORDER] < doubles[y + ORDER]) : +(time < otherTime)
}

import type { Registers } from './registers.js'

/** The key of a pending event, and the slot with its data. */
export interface Entry {
  time: number
  /** Priority and sequence in one number. */
  order: number
  slot: number
}

class Link {
  time = Number.POSITIVE_INFINITY
  order = -0
  readonly slot: number
  next: Link = this

  constructor(slot: number) {
    this.slot = slot
  }
}

/**
 * A sorted list of (time, order, slot). It is faster than `EventTree` for a few dozen entries, because most new
 * events are among the next to run. It also has no keys to renew after a leap of the clock.
 */
export class EventList {
  private readonly registers: Registers
  /** The list is a ring through this link, whose infinite time ends every search. */
  private readonly ends = new Link(-1)
  /** Links by slot. */
  private readonly links = [new Link(0)]

  constructor(registers: Registers) {
    this.registers = registers
  }

  /** Inserts `slot`, which must be empty, at the time and order in the registers. */
  insert(slot: number): void {
    if (slot >= this.links.length) this.grow(slot)
    const link = this.links[slot]
    const { time, order } = this.registers
    let before = this.ends
    let after = before.next
    while (after.time <= time && (after.time < time || after.order < order)) {
      before = after
      after = after.next
    }
    link.time = time
    link.order = order
    link.next = after
    before.next = link
  }

  /** Returns the slot of the smallest entry and puts its time into the registers, or returns -1 if there is none. */
  top(): number {
    const first = this.ends.next
    this.registers.next = first.time
    return first.slot
  }

  /** Removes the smallest entry. */
  remove(): void {
    const ends = this.ends
    ends.next = ends.next.next
  }

  /** Deletes the entry of a slot, which must have one. */
  delete(slot: number): void {
    const link = this.links[slot]
    let before = this.ends
    while (before.next !== link) before = before.next
    before.next = link.next
  }

  /** All entries, the smallest first. */
  entries(): Entry[] {
    const entries: Entry[] = []
    for (let link = this.ends.next; link.slot >= 0; link = link.next) {
      entries.push({ time: link.time, order: link.order, slot: link.slot })
    }
    return entries
  }

  private grow(slot: number): void {
    while (this.links.length <= slot) this.links.push(new Link(this.links.length))
  }
}

import { Registers } from './registers.js'

/**
 * Keys count µs from `base` up to this one, 18 minutes. Later times share a key with all others in the same 17 seconds.
 */
const NEAR = 2 ** 30
const FAR_SCALE = 1 / 2 ** 24
/** A leaf without an event has this key plus its slot, so that empty leaves never tie. No time has such a key. */
const EMPTY = 0x7f00_0000
/** The base is renewed only when the clock is this far ahead of it. */
const STALE = 2 ** 29
/** Index of the root's key. A node has two words, key and slot. Its children are four adjacent nodes or four leaves. */
const ROOT = 6
const FIRST_CAPACITY = 64
/** From this index of the first leaf on, the lowest levels do not fit into the cache of a core. */
const LARGE = 2 ** 15

/**
 * A 4-ary winner tree of (time, order, slot): slot s is leaf s, and each node holds the smallest of its four children,
 * so the root holds the smallest of all (Knuth, TAOCP 3, 5.4.1). Orders are unique, so the order is total. Entries must
 * not be earlier than the clock.
 *
 * A replay compares a leaf's new entry with the winners beside its path. It is fast because it is predictable. The path
 * follows from the slot, so that all of it is fetched from memory at once. Neither its length nor the choice of the
 * smallest is a branch. A heap waits at every level for the previous comparison, and mispredicts where to stop. With
 * 10^2, 10^4 and 10^6 events it took 35, 70 and 300 ns an event, where this tree takes 23, 33 and 170.
 *
 * To choose with a few integer operations, nodes compare keys of 31 bits: an entry's distance from a base near the
 * clock. If two keys are equal, the exact times and orders decide.
 *
 * `remove` leaves the leaf and its winners unchanged. The removed event usually schedules another one, which gets its
 * slot, so one replay serves both. Until then the removed entry still wins, which is harmless because no entry is
 * smaller.
 */
export class EventTree {
  /** Time and order by slot, at 2 × slot. The time is +Infinity for an empty slot. */
  private exact = new Float64Array(0)
  /** The nodes from the root on, then the keys of the leaves. */
  private keys = new Int32Array(0)
  private capacity = 0
  /** Where the parents of the leaves begin in `keys`, and where the leaves begin. */
  private parents = 0
  private leaves = 0
  readonly registers: Registers
  /** The time from which keys count. V8 stores -0 as a double. */
  private base = -0
  /** The slot of the removed entry that is still in the tree, or -1. */
  private removed = -1
  /** Number of comparisons since the last new base in which keys were equal and times were not. */
  private blurred = 0
  /** Has no meaning. It keeps the compiler from removing the reads of `prefetch`. */
  fetched = 0

  constructor(registers: Registers = new Registers()) {
    this.registers = registers
    this.clear(FIRST_CAPACITY)
    this.emptyKeys()
  }

  /** Size of the arrays in bytes. */
  get bytes(): number {
    return this.exact.byteLength + this.keys.byteLength
  }

  /** Inserts `slot`, which must be empty, at the time and order in the registers. */
  insert(slot: number): void {
    if (slot >= this.capacity) this.grow(slot)
    const { registers } = this
    const exact = this.exact
    const { time } = registers
    exact[slot << 1] = time
    exact[(slot << 1) | 1] = registers.order
    const distance = time - this.base
    const key = keyOf(distance)
    if (slot === this.removed) {
      this.removed = -1
      this.replay(slot, key)
    } else {
      this.lift(slot, key)
    }
  }

  /** Returns the slot of the smallest entry and puts its time into the registers, or returns -1 if there is none. */
  top(): number {
    if (this.removed >= 0) this.settle()
    const keys = this.keys
    const key = keys[ROOT]
    if (key >= EMPTY) return -1
    const slot = keys[ROOT + 1]
    this.registers.next = this.exact[slot << 1]
    if (this.leaves >= LARGE) this.prefetch(slot)
    return slot
  }

  /** Removes the smallest entry, after `top()` has returned it. No later entry may be before its time. */
  remove(slot: number): void {
    if (this.blurred >> 1 > this.capacity) this.rebase()
    this.removed = slot
  }

  /** Deletes the entry of a slot, which must have one. */
  delete(slot: number): void {
    const keys = this.keys
    this.exact[2 * slot] = Number.POSITIVE_INFINITY
    if (keys[this.parents + ((slot >> 2) << 1) + 1] === slot) this.replay(slot, EMPTY + slot)
    else keys[this.leaves + slot] = EMPTY + slot
  }

  /** Visits every entry, in the order of slots. */
  forEach(visit: (time: number, order: number, slot: number) => void): void {
    const exact = this.exact
    for (let slot = 0; 2 * slot < exact.length; slot++) {
      if (exact[2 * slot] === Number.POSITIVE_INFINITY || slot === this.removed) continue
      visit(exact[2 * slot], exact[2 * slot + 1], slot)
    }
  }

  /** A copy that uses the given registers, which must be a copy too. */
  clone(registers: Registers): EventTree {
    const copy = new EventTree(registers)
    copy.exact = this.exact.slice()
    copy.keys = this.keys.slice()
    copy.capacity = this.capacity
    copy.base = this.base
    copy.parents = this.parents
    copy.leaves = this.leaves
    copy.removed = this.removed
    copy.blurred = this.blurred
    return copy
  }

  /** Reads what the next replay needs, so that the processor waits for it and for the event's data at once. */
  private prefetch(slot: number): void {
    const keys = this.keys
    const parent = this.parents + ((slot >> 2) << 1)
    const second = above(parent)
    this.fetched = keys[this.leaves + slot] ^ keys[parent] ^ keys[second] ^ keys[above(second)]
  }

  /** Removes the entry that `remove` left in the tree. */
  private settle(): void {
    const slot = this.removed
    this.removed = -1
    this.exact[2 * slot] = Number.POSITIVE_INFINITY
    this.replay(slot, EMPTY + slot)
  }

  /** Gives a leaf a key, and updates the winners above it. */
  private replay(slot: number, key: number): void {
    const keys = this.keys
    const leaf = (this.leaves + slot) | 0
    keys[leaf] = key | 0
    const k1 = keys[leaf ^ 1]
    const k2 = keys[leaf ^ 2]
    const k3 = keys[leaf ^ 3]
    // The sign of a difference is used as a mask. `at` has the bits to flip in the own index to get the winner's.
    const d12 = (k2 - k1) | 0
    const of12 = (k1 + (d12 & (d12 >> 31))) | 0
    const d3 = (k3 - of12) | 0
    const own = (of12 + (d3 & (d3 >> 31)) - key) | 0
    const at = ((1 - (d12 >> 31)) | (d3 >> 31)) & (own >> 31) & 3
    const least = (key + (own & (own >> 31))) | 0
    const isTie = own === 0 || (d12 === 0 && k1 === least) || (d3 === 0 && k3 === least)
    const parent = (this.parents + ((slot >> 2) << 1)) | 0
    const tied = climb(keys, parent, least, isTie ? this.firstLeaf(slot, least) | 0 : slot ^ at)
    if (tied > ROOT) this.climbTied(tied)
  }

  /** Continues a replay from a node that has a tie among its siblings. */
  private climbTied(from: number): void {
    const keys = this.keys
    for (let node = from; node > ROOT; ) {
      const least = Math.min(keys[node], keys[node ^ 2], keys[node ^ 4], keys[node ^ 6])
      node = climb(keys, above(node), least, this.firstWinner(node, least))
    }
  }

  /** Gives an empty leaf a key, and updates the nodes above it up to the first that it does not win. */
  private lift(slot: number, key: number): void {
    const keys = this.keys
    keys[this.leaves + slot] = key
    let node = this.parents + ((slot >> 2) << 1)
    while (node >= ROOT && (key < keys[node] || (key === keys[node] && this.isBefore(slot, keys[node + 1])))) {
      keys[node] = key
      keys[node + 1] = slot
      node = above(node)
    }
  }

  /** The first of four leaves with this key. */
  private firstLeaf(slot: number, key: number): number {
    let first = -1
    for (let i = slot & ~3; i < (slot & ~3) + 4; i++) {
      if (this.keys[this.leaves + i] === key && (first < 0 || this.isBefore(i, first))) first = i
    }
    return first
  }

  /** The winner of the first of four nodes with this key. */
  private firstWinner(node: number, key: number): number {
    const keys = this.keys
    if (key >= EMPTY) return keys[node + 1]
    let first = -1
    for (let i = node & ~7; i < (node & ~7) + 8; i += 2) {
      if (keys[i] === key && (first < 0 || this.isBefore(keys[i + 1], first))) first = keys[i + 1]
    }
    return first
  }

  private isBefore(slot: number, other: number): boolean {
    const exact = this.exact
    const time = exact[2 * slot]
    const otherTime = exact[2 * other]
    if (time === otherTime) return exact[2 * slot + 1] < exact[2 * other + 1]
    this.blurred++
    return time < otherTime
  }

  /** Moves the base to the clock if the clock is far ahead of it. */
  private rebase(): void {
    const { registers } = this
    this.blurred = 0
    if (registers.next - this.base < STALE) return
    this.base = registers.next
    this.refill(this.exact)
  }

  private grow(slot: number): void {
    let capacity = this.exact.length
    while (capacity <= 2 * slot) capacity *= 2
    const exact = this.exact
    this.clear(capacity / 2)
    this.refill(exact)
  }

  private clear(capacity: number): void {
    let bottom = ROOT / 2
    for (let width = 1; width < capacity; width *= 4) bottom = 4 * (bottom - 2)
    const parents = (bottom >> 2) + 2
    this.capacity = capacity | 0
    this.parents = parents << 1
    this.leaves = 2 * ((parents + (capacity >> 2) + 3) & ~3)
    this.keys = new Int32Array(this.leaves + capacity)
    this.exact = new Float64Array(2 * capacity).fill(Number.POSITIVE_INFINITY)
  }

  private emptyKeys(): void {
    const keys = this.keys
    const leaves = this.leaves
    // Nodes get the highest keys, which differ among siblings too.
    for (let node = 0; node < leaves; node++) keys[node] = 2 ** 31 - 1 - (node & 7)
    for (let leaf = leaves; leaf < keys.length; leaf++) keys[leaf] = EMPTY + (leaf - leaves)
  }

  private refill(exact: Float64Array): void {
    const removed = this.removed
    this.exact.set(exact)
    if (removed >= 0) this.exact[2 * removed] = Number.POSITIVE_INFINITY
    this.removed = -1
    this.emptyKeys()
    for (let slot = 0; 2 * slot < exact.length; slot++) {
      const distance = this.exact[2 * slot] - this.base
      if (distance !== Number.POSITIVE_INFINITY) this.lift(slot, keyOf(distance))
    }
  }
}

const above = (node: number): number => ((node >> 3) << 1) + 4

/**
 * Gives a node a key and a slot, and updates the winners above it. Returns the root, or the node at which equal keys
 * stopped it. The loop has no call, after which V8 would check the array again at every level.
 */
const climb = (keys: Int32Array, from: number, key: number, slot: number): number => {
  let node = from | 0
  let least = key | 0
  keys[node] = least
  keys[node | 1] = slot | 0
  while (node > ROOT) {
    const k1 = keys[node ^ 2]
    const k2 = keys[node ^ 4]
    const k3 = keys[node ^ 6]
    const d12 = (k2 - k1) | 0
    const of12 = (k1 + (d12 & (d12 >> 31))) | 0
    const d3 = (k3 - of12) | 0
    const own = (of12 + (d3 & (d3 >> 31)) - least) | 0
    least = (least + (own & (own >> 31))) | 0
    if (own === 0 || (d12 === 0 && k1 === least) || (d3 === 0 && k3 === least)) break
    const at = ((2 ^ (d12 >> 31)) | (d3 >> 31)) & (own >> 31) & 6
    const winner = keys[node ^ at ^ 1]
    node = above(node)
    keys[node] = least
    keys[node | 1] = winner
  }
  return node
}

/** The key of a distance from the base. It grows with the distance, and is below EMPTY. */
const keyOf = (distance: number): number => (distance < NEAR ? distance : NEAR + distance * FAR_SCALE) | 0

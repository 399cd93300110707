import { mix } from './catalogue.js'

/** Lists of whole numbers in one block of memory, which the garbage collector need not visit. */
export class Lists {
  #numbers = new Int32Array(1 << 12)
  #ends = new Int32Array(1 << 8)
  size = 0

  /** Numbers in all lists. */
  get weight(): number {
    return this.#ends[this.size]
  }

  add(list: readonly number[]): void {
    const start = this.weight
    while (start + list.length > this.#numbers.length) this.#numbers = doubled(this.#numbers)
    if (this.size + 1 === this.#ends.length) this.#ends = doubled(this.#ends)
    for (let i = 0; i < list.length; i++) this.#numbers[start + i] = list[i]
    this.#ends[++this.size] = start + list.length
  }

  at(index: number): number[] {
    const list: number[] = []
    for (let i = this.#ends[index]; i < this.#ends[index + 1]; i++) list.push(this.#numbers[i])
    return list
  }

  equals(index: number, list: readonly number[]): boolean {
    const start = this.#ends[index]
    if (this.#ends[index + 1] - start !== list.length) return false
    for (let i = 0; i < list.length; i++) if (this.#numbers[start + i] !== list[i]) return false
    return true
  }
}

function doubled(old: Int32Array): Int32Array<ArrayBuffer> {
  const larger = new Int32Array(2 * old.length)
  larger.set(old)
  return larger
}

/** A set of such lists. It compares whole lists, so no state is lost to a collision of hashes. */
export class ListSet {
  readonly lists = new Lists()
  /** Open addressing: pairs of a hash and an index from 1. */
  #slots = new Int32Array(1 << 10)

  /** Returns whether the list is new. */
  add(list: readonly number[]): boolean {
    let hash = 0
    for (let i = 0; i < list.length; i++) hash = mix(hash, list[i])
    const slot = this.#find(hash, list)
    if (this.#slots[slot + 1] !== 0) return false
    this.lists.add(list)
    this.#slots[slot] = hash
    this.#slots[slot + 1] = this.lists.size
    if (4 * this.lists.size > this.#slots.length) this.#grow()
    return true
  }

  #find(hash: number, list: readonly number[] | null): number {
    const slots = this.#slots
    const mask = slots.length - 2
    let slot = (hash ^ (hash >>> 14)) & mask
    while (
      slots[slot + 1] !== 0 &&
      !(slots[slot] === hash && list !== null && this.lists.equals(slots[slot + 1] - 1, list))
    )
      slot = (slot + 2) & mask
    return slot
  }

  #grow(): void {
    const old = this.#slots
    this.#slots = new Int32Array(2 * old.length)
    for (let i = 0; i < old.length; i += 2) {
      if (old[i + 1] === 0) continue
      const slot = this.#find(old[i], null)
      this.#slots[slot] = old[i]
      this.#slots[slot + 1] = old[i + 1]
    }
  }
}

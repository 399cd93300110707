/** Tracks the entries that the application has received and applied, as etcd's `raftLog` does. */
export class Applying {
  /** Index of the last entry that the application has received. */
  given: number
  paused = false
  #size = 0
  readonly #most: number

  /** @param most maximum bytes of entries that are delivered and not yet applied */
  constructor(applied: number, most: number) {
    this.given = applied
    this.#most = most
  }

  /** Bytes that may still be delivered. */
  get room(): number {
    return this.#most - this.#size
  }

  /** Marks entries up to `index` as delivered. Delivery pauses if further entries do not fit. */
  accept(index: number, size: number, available: number): void {
    this.given = index
    this.#size += size
    this.paused = this.#size >= this.#most || index < available
  }

  applied(index: number, size: number): void {
    this.given = Math.max(this.given, index)
    this.#size = Math.max(0, this.#size - size)
    this.paused = this.#size >= this.#most
  }
}

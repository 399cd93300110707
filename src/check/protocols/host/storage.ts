import type { HeldOutput, Plain, Stored, Write } from '../../../algorithms/protocols/index.js'

/** The writes of one `persist`. */
export interface Unsynced {
  readonly token: number
  readonly writes: readonly Write[]
  /** With `hold`: the messages and replies that wait for these writes. */
  readonly held?: HeldOutput[]
}

/** A disk in memory. Writes wait until `sync` is called, and `crash` loses those that still wait. */
export class MemoryStorage {
  readonly unsynced: Unsynced[] = []
  readonly #values: { [key: string]: Plain }
  readonly #log: Plain[]
  #dropped: number

  constructor(stored: Stored = { values: {}, dropped: 0, log: [] }) {
    this.#values = { ...stored.values }
    this.#log = [...stored.log]
    this.#dropped = stored.dropped
  }

  /** The outputs of the last write with `hold`; null if none waits. */
  get held(): HeldOutput[] | null {
    for (let i = this.unsynced.length - 1; i >= 0; i--) {
      const { held } = this.unsynced[i]
      if (held !== undefined) return held
    }
    return null
  }

  persist(token: number, writes: readonly Write[]): void {
    this.unsynced.push({ token, writes })
  }

  /** Completes the oldest `persist` and returns its token; null if none waits. */
  sync(): number | null {
    const oldest = this.unsynced.shift()
    if (oldest === undefined) return null
    for (const write of oldest.writes) this.#write(write)
    return oldest.token
  }

  crash(): void {
    this.unsynced.length = 0
  }

  /** What is synced, as `init` receives it. */
  stored(): Stored {
    return { values: { ...this.#values }, dropped: this.#dropped, log: [...this.#log] }
  }

  #write(write: Write): void {
    if (write.kind === 'put') {
      this.#values[write.key] = write.value
    } else if (write.kind === 'append') {
      this.#log.length = Math.max(0, write.from - this.#dropped)
      for (const entry of write.entries) this.#log.push(entry)
    } else if (write.before > this.#dropped) {
      this.#log.splice(0, write.before - this.#dropped)
      this.#dropped = write.before
    }
  }
}

import type { Input, Plain } from '../../../algorithms/protocols/index.js'

/** Writes have this id and command, plus their number. It differs from small numbers that a protocol applies itself. */
const FIRST_ID = 1_000_000
/** The state of a state machine that has applied no write. */
const EMPTY = -1

interface Written {
  readonly weight: number
  /** Number of writes that had been sent when this one was acknowledged. */
  acknowledged: number
  /** The state that applying it last led to. Members with the same history share it. */
  state: number
}

/** The writes of one trial, and the state machines that apply them. A state is a node in the tree of histories. */
export class WriteBook {
  readonly #writes: Written[] = []
  readonly #states: { readonly before: number; readonly write: number }[] = []
  readonly #machines: number[] = []
  readonly #leads: (member: number) => boolean
  /** The newest write that a leader has applied, and the state of that leader. */
  #newest = -1
  #final = EMPTY

  constructor(leads: (member: number) => boolean) {
    this.#leads = leads
  }

  /** Whether writes were sent, and no member applied any. */
  get ignored(): boolean {
    return this.#writes.length > 0 && this.#states.length === 0
  }

  request(weight: number): Input<Plain> {
    const id = FIRST_ID + this.#writes.length
    this.#writes.push({ weight, acknowledged: Infinity, state: EMPTY })
    return { kind: 'request', id, command: id }
  }

  reply(id: number, reply: Plain): void {
    const written = this.#writes[id - FIRST_ID]
    if (written === undefined || (reply as { readonly kind?: Plain } | null)?.kind !== 'done') return
    written.acknowledged = Math.min(written.acknowledged, this.#writes.length)
  }

  apply(member: number, command: Plain): void {
    if (typeof command !== 'number') return
    const write = command - FIRST_ID
    const written = this.#writes[write]
    if (written === undefined) return
    const before = this.#machines[member]
    if (written.state === EMPTY || this.#states[written.state].before !== before)
      written.state = this.#states.push({ before, write }) - 1
    this.#machines[member] = written.state
    if ((write <= this.#newest && before !== this.#final) || !this.#leads(member)) return
    this.#newest = Math.max(this.#newest, write)
    this.#final = written.state
  }

  capture(member: number): Plain {
    return this.#machines[member]
  }

  /** Anything that `capture` did not return empties the state machine. */
  restore(member: number, captured: Plain): void {
    this.#machines[member] = typeof captured === 'number' && captured in this.#states ? captured : EMPTY
  }

  /**
   * Counts the writes that were acknowledged before the newest applied one was sent, and weighs those that the leader
   * lacks. A linearizable service has all of them. Later writes may still be under way.
   */
  tally(): { readonly checked: number; readonly lost: number } {
    const kept = new Set<number>()
    for (let at = this.#final; at !== EMPTY; at = this.#states[at].before) kept.add(this.#states[at].write)
    let checked = 0
    let lost = 0
    for (const [write, { acknowledged, weight }] of this.#writes.entries()) {
      if (acknowledged > this.#newest) continue
      checked++
      if (!kept.has(write)) lost += weight
    }
    return { checked, lost }
  }
}

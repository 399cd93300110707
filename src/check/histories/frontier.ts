import type { Position } from './machines/machine.js'

/** What a search knows of an operation. */
export interface Entry {
  readonly start: number
  readonly end: number
  readonly readOnly: boolean
  /** The same number for operations with the same actions. */
  readonly kind: number
}

/** Tracks which operations real time allows next. Operations are taken back in the reverse order of placing. */
export class Frontier implements Position {
  readonly placed: Uint8Array
  now = 0
  /** The number of leading returns whose operations are placed. */
  settled = 0
  private readonly entries: readonly Entry[]
  private readonly returns: readonly number[]
  private readonly ranks: Int32Array
  // Two rings in the order of calls: required operations that are not placed, and kinds of optional ones that are left.
  private readonly next: Int32Array
  private readonly previous: Int32Array
  private readonly equalOps = new Map<number, { readonly ops: readonly number[]; used: number }>()

  /** Entries are in the order of their calls. `ops` are those that take part. */
  constructor(entries: readonly Entry[], ops: readonly number[]) {
    const { length } = entries
    this.entries = entries
    this.placed = new Uint8Array(length).fill(1)
    for (const op of ops) this.placed[op] = 0
    this.ranks = new Int32Array(length)
    this.next = new Int32Array(length + 2)
    this.previous = new Int32Array(length + 2)
    const required = ops.filter(op => entries[op].end !== Infinity)
    const optional = Map.groupBy(
      ops.filter(op => entries[op].end === Infinity),
      op => entries[op].kind,
    )
    for (const [kind, same] of optional) this.equalOps.set(kind, { ops: same, used: 0 })
    this.link([length, ...required])
    this.link([length + 1, ...[...optional.values()].map(same => same[0])])
    this.returns = required.sort((a, b) => entries[a].end - entries[b].end)
    for (let rank = 0; rank < required.length; rank++) this.ranks[required[rank]] = rank
    this.advance()
  }

  /** The required operations that can be next, earliest return first. They determine which ones are placed. */
  required(): number[] {
    const { entries, next, ranks } = this
    const ops: number[] = []
    for (let op = next[entries.length]; op < entries.length && entries[op].start < this.now; op = next[op]) {
      // Calls and returns have nearly the same order, so insertion is faster than `sort`.
      let place = ops.length
      for (; place > 0 && ranks[ops[place - 1]] > ranks[op]; place--) ops[place] = ops[place - 1]
      ops[place] = op
    }
    return ops
  }

  /** Infinite beyond the last return. */
  timeOfReturn(rank: number): number {
    return rank < this.returns.length ? this.entries[this.returns[rank]].end : Infinity
  }

  /** The optional operations that can be next, one of each kind. */
  optional(): number[] {
    const { entries, next } = this
    const found: number[] = []
    for (let op = next[entries.length + 1]; op < entries.length && entries[op].start < this.now; op = next[op]) {
      const { ops, used } = this.equalOps.get(entries[op].kind)!
      if (entries[ops[used]].start < this.now) found.push(ops[used])
    }
    return found
  }

  place(op: number): void {
    this.placed[op] = 1
    const equalOps = this.entries[op].end === Infinity ? this.equalOps.get(this.entries[op].kind) : undefined
    if (equalOps !== undefined && ++equalOps.used < equalOps.ops.length) return
    const node = equalOps?.ops[0] ?? op
    this.next[this.previous[node]] = this.next[node]
    this.previous[this.next[node]] = this.previous[node]
    this.advance()
  }

  takeBack(op: number): void {
    this.placed[op] = 0
    const equalOps = this.entries[op].end === Infinity ? this.equalOps.get(this.entries[op].kind) : undefined
    if (equalOps === undefined) this.settled = Math.min(this.settled, this.ranks[op])
    else if (equalOps.used-- < equalOps.ops.length) return
    const node = equalOps?.ops[0] ?? op
    this.next[this.previous[node]] = node
    this.previous[this.next[node]] = node
    this.advance()
  }

  private advance(): void {
    const { returns } = this
    while (this.settled < returns.length && this.placed[returns[this.settled]] === 1) this.settled++
    this.now = this.timeOfReturn(this.settled)
  }

  private link(ring: readonly number[]): void {
    for (let i = 0; i < ring.length; i++) {
      const node = ring[i]
      this.next[node] = ring[(i + 1) % ring.length]
      this.previous[this.next[node]] = node
    }
  }
}

import type { Effects, Input, Plain, Reply, Stored, Write } from '../../../algorithms/protocols/index.js'
import { describeMessage } from '../../../algorithms/protocols/index.js'
import { unsupported } from '../../../check/protocols/index.js'
import {
  type AdaptedProtocol,
  adapt,
  type Binding,
  copyOf,
  drawBelow,
  type MemberStatus,
  type Running,
  requireFields,
  requireFunctions,
} from './binding.js'

/** Work that a core has ready. The adapter does it in the order of these fields. */
export interface Batch<M> {
  /** Sent before the writes are synced. */
  readonly early?: readonly { readonly to: number; readonly message: M }[]
  /** Synced together. Everything below waits for that. */
  readonly writes?: readonly Write[]
  readonly messages?: readonly { readonly to: number; readonly message: M }[]
  /** Replaces the state machine by one that was captured after entry `index`. */
  readonly restore?: { readonly index: number; readonly captured: Plain }
  /** `command` is null in entries of the protocol itself. `request` is the id that `propose` was given. */
  readonly committed?: readonly { readonly index: number; readonly command: Plain; readonly request?: number }[]
  /** Each read is answered when entry `index` has been applied. */
  readonly reads?: readonly { readonly request: number; readonly index: number }[]
  /** Tells the core that the batch is done. */
  advance?(): void
}

/** A core without timers, network or disk. `propose` and `read` return a reply only to reject the request. */
export interface TickCore<M> {
  tick(): void
  step(message: M, from: number): void
  /** Null if there is no work. It is not called while a batch waits for the disk. */
  ready(): Batch<M> | null
  status(): MemberStatus
  propose?(command: Plain, request: number): Reply | undefined
  read?(request: number): Reply | undefined
  operate?(operation: Plain): Reply
}

export interface TickHost<C> {
  readonly config: C
  readonly self: number
  /** The disk at the start. */
  readonly stored: Stored
  /** The state of the state machine, for a snapshot. */
  capture(): Plain
}

export interface TickBinding<C, M> extends Binding<C, M> {
  /** Microseconds between two ticks. */
  period(config: C): number
  /** Called at the first start and after every crash. */
  start(host: TickHost<C>): TickCore<M>
}

/** Turns a core in the style of etcd's `RawNode` (tick, step, ready, advance) into a protocol. */
export function tickProtocol<C, M>(binding: TickBinding<C, M>): AdaptedProtocol<C, M> {
  requireFields(binding, ['period', 'start'])
  requireFunctions(binding, 'the binding', ['period', 'start', ...(binding.describe === undefined ? [] : ['describe'])])
  const init = (config: C, self: number, stored: Stored) =>
    new ReadyLoop(binding, { config, self, stored: copyOf(stored) })
  return { ...adapt(binding, init), describe: message => describeMessage(binding, message) }
}

const MOST_BATCHES = 10_000
const RANDOM_VALUES = 1_000_000

/** The real `Math.random` during a step. A time limit skips `finally`, and then the next step restores it. */
let displaced: (() => number) | null = null

class ReadyLoop<C, M> implements Running<M> {
  readonly #binding: TickBinding<C, M>
  readonly #host: TickHost<C>
  readonly #proposed = new Set<number>()
  readonly #reads = new Map<number, { readonly query: Plain; index: number }>()
  readonly #random = (): number => drawBelow(this.#out, 'random', RANDOM_VALUES) / RANDOM_VALUES
  member!: TickCore<M>
  #out!: Effects<M>
  #syncing: Batch<M> | null = null
  #token = 0
  #applied = 0

  constructor(binding: TickBinding<C, M>, place: Omit<TickHost<C>, 'capture'>) {
    this.#binding = binding
    this.#host = { ...place, capture: () => copyOf(this.#out.capture()) }
  }

  status(): MemberStatus | null {
    return this.member?.status() ?? null
  }

  step(input: Input<M>, out: Effects<M>): void {
    this.#out = out
    // A step is synchronous, so no other code sees the replacement.
    displaced ??= Math.random
    Math.random = this.#random
    try {
      // Foreign code may change what it receives, and the host may deliver the same object twice.
      this.#take(input.kind === 'timer' || input.kind === 'stored' ? input : copyOf(input))
      this.#work()
    } finally {
      Math.random = displaced
      displaced = null
    }
  }

  #take(input: Input<M>): void {
    const core = this.member
    if (input.kind === 'start') {
      this.#start()
    } else if (input.kind === 'timer') {
      core.tick()
    } else if (input.kind === 'message') {
      core.step(input.message, input.from)
    } else if (input.kind === 'stored') {
      this.#finish(this.#syncing!)
    } else if (input.kind === 'request') {
      const rejection = core.propose ? core.propose(input.command, input.id) : unsupported('propose')
      if (rejection) this.#out.reply(input.id, rejection)
      else this.#proposed.add(input.id)
    } else if (input.kind === 'read') {
      const rejection = core.read ? core.read(input.id) : unsupported('read')
      if (rejection) this.#out.reply(input.id, rejection)
      else this.#reads.set(input.id, { query: input.query, index: Infinity })
    } else if (input.kind === 'operate') {
      this.#out.reply(input.id, core.operate ? core.operate(input.operation) : unsupported('operate'))
    }
  }

  #start(): void {
    const period = this.#binding.period(this.#host.config)
    if (!(Number.isFinite(period) && period >= 1)) {
      throw new RangeError(`\`period\` must return at least 1 microsecond, not ${period}`)
    }
    const core = this.#binding.start(this.#host)
    requireFunctions(core, 'the result of `start`', ['tick', 'step', 'ready', 'status'])
    this.member = core
    this.#out.every('tick', period)
  }

  #work(): void {
    for (let count = 0; this.#syncing === null; count++) {
      const batch = this.member.ready()
      if (!batch) return
      if (count === MOST_BATCHES) {
        throw new Error(`\`ready\` returned ${MOST_BATCHES} batches in one step; return null when there is no work`)
      }
      this.#send(batch.early)
      if (batch.writes?.length) {
        this.#syncing = batch
        this.#out.persist(++this.#token, copyOf(batch.writes))
      } else {
        this.#finish(batch)
      }
    }
  }

  #finish(batch: Batch<M>): void {
    const out = this.#out
    this.#syncing = null
    this.#send(batch.messages)
    if (batch.restore) {
      out.restore(batch.restore.index, copyOf(batch.restore.captured))
      this.#applied = batch.restore.index
    }
    for (const { index, command, request } of batch.committed ?? []) {
      const result = out.apply(index, copyOf(command))
      this.#applied = index
      if (request !== undefined && this.#proposed.delete(request)) out.reply(request, { kind: 'done', index, result })
    }
    this.#answerReads(batch.reads)
    batch.advance?.()
  }

  #answerReads(confirmed: Batch<M>['reads'] = []): void {
    for (const { request, index } of confirmed) {
      const read = this.#reads.get(request)
      if (read) read.index = Math.min(read.index, index)
    }
    for (const [request, { query, index }] of this.#reads) {
      if (index > this.#applied) continue
      this.#reads.delete(request)
      this.#out.reply(request, { kind: 'done', index: 0, result: this.#out.read(query) })
    }
  }

  #send(messages: Batch<M>['messages'] = []): void {
    for (const { to, message } of messages) this.#out.send(to, copyOf(message))
  }
}

import type { Effects, Input, Plain, Stored, Write } from '../../../algorithms/protocols/index.js'
import { SeedTree, type Stream } from '../../../base/random/index.js'
import { unsupported } from '../../../check/protocols/index.js'
import type { Kernel } from '../simulated-node/system.js'
import { copyOf, drawBelow, type MemberStatus, type Running, requireFunctions } from './binding.js'
import type { CallbackBinding, CallbackHost, CallbackMember } from './callback-binding.js'
import { decode, encode } from './encoding.js'
import type { EventLoop, LoopOwner } from './event-loop.js'
import { isPacket } from './packets.js'
import { Timers } from './timers.js'

/** What all processes of a protocol share. */
export interface Program<C, M> {
  readonly binding: CallbackBinding<C, M>
  readonly loop: EventLoop
  /** The folders that exist on every disk. */
  readonly folders: readonly string[]
  load(): { start(host: CallbackHost<C, M>): CallbackMember<M> | Promise<CallbackMember<M>> }
}

export const SOCKET_TIMER = 'tcp-timeout'

/** The keys under which a host stores the files begin with this. */
const FILE = '$file '

const SEEDS = 1_000_000

const PEER: MemberStatus = { role: 'peer', term: 0, leader: -1, serving: true }

/** One process of `callbackProtocol`, from its start to its crash. */
export class CallbackProcess<C, M> implements Running<M>, LoopOwner {
  readonly kernel: Kernel
  /** Undefined until `start` has returned or resolved. */
  member: CallbackMember<M> | undefined
  readonly #program: Program<C, M>
  readonly #config: C
  readonly #stored: Stored
  readonly #timers: Timers
  readonly #syncing = new Map<number, () => void>()
  #out!: Effects<Plain>
  #status: MemberStatus | null = null
  #seeds: SeedTree | null = null
  #token = 0

  constructor(program: Program<C, M>, config: C, self: number, stored: Stored) {
    const values = Object.entries(stored.values)
    this.#program = program
    this.#config = config
    this.#stored = { ...stored, values: Object.fromEntries(values.filter(([key]) => !key.startsWith(FILE))) }
    this.#timers = new Timers(
      () => this.#out,
      (delay, name) => program.binding.timer?.(config, delay, name),
    )
    const files = values.flatMap(([key, value]) => (key.startsWith(FILE) ? [[key.slice(FILE.length), value]] : []))
    this.kernel = this.#kernelOf(self, Object.fromEntries(files))
  }

  status(): MemberStatus | null {
    return this.#status
  }

  unreached(): string[] {
    return [...this.kernel.reached].flatMap(([place, isReached]) => (isReached ? [] : [place]))
  }

  step(input: Input<M>, out: Effects<M>): void {
    const { loop } = this.#program
    this.#out = out as Effects<Plain>
    loop.turn(
      this,
      () => this.#take(input),
      () => {
        // The status of a lease depends on the clock, which can be read only during a step.
        if (this.member !== undefined) this.#status = this.member.status ? this.member.status() : PEER
        loop.inside.flush()
      },
    )
  }

  rejected(reason: unknown): void {
    if (this.member?.rejected) this.member.rejected(reason)
    else if (!this.#program.loop.inside.reportRejection(reason)) throw reason
  }

  #take(input: Input<M>): void {
    const { inside } = this.#program.loop
    if (input.kind === 'start') this.#start()
    else if (input.kind === 'message') {
      if (isPacket(input.message)) inside.deliver(input.from, input.message)
      else this.#receive(input.message, input.from)
    } else if (input.kind === 'timer') {
      if (input.name === SOCKET_TIMER) inside.wake()
      else this.#timers.fire(input.name)
    } else if (input.kind === 'stored') this.#synced(input.token)
    else if (input.kind === 'request') this.#ask('request', input.command, input.id)
    else if (input.kind === 'read') this.#ask('read', input.query, input.id)
    else if (input.kind === 'operate') this.#ask('operate', input.operation, input.id)
  }

  #start(): void {
    const { loop, binding, load } = this.#program
    const started = load().start(this.#host())
    const adopt = (member: unknown): void => {
      // The default status would make every member a leader.
      if (binding.leaders !== 'several') requireFunctions(member, 'the result of `start`', ['status'])
      this.member = member ?? {}
    }
    if (typeof (started as Promise<unknown> | undefined)?.then !== 'function') adopt(started)
    else loop.inside.settled(started, adopt, reason => loop.fail(reason))
  }

  /** A member that is still starting does not listen yet. */
  #receive(message: M, from: number): void {
    if (this.member === undefined) return
    requireFunctions(this.member, 'a member that is sent messages', ['receive'])
    this.member.receive!(this.#inward(message), from)
  }

  #synced(last: number): void {
    for (const [token, done] of this.#syncing) {
      if (token > last) return
      this.#syncing.delete(token)
      done()
    }
  }

  #ask(kind: 'request' | 'read' | 'operate', content: Plain, id: number): void {
    if (this.member?.[kind]) this.member[kind](this.#inward(content), id)
    else if (this.member !== undefined) this.#out.reply(id, unsupported(kind))
  }

  /** A copy that belongs to the context, so that `instanceof Array` holds there. */
  #inward<T>(value: T): T {
    return decode(value, this.#program.loop.inside.realm)
  }

  #persist(writes: readonly Write[], hold: boolean, done?: () => void): void {
    const token = ++this.#token
    if (done) this.#syncing.set(token, done)
    if (hold) this.#out.persist(token, writes, { hold })
    else this.#out.persist(token, writes)
  }

  #host(): CallbackHost<C, M> {
    const { self, names } = this.kernel
    return {
      ...this.#inward({ config: this.#config, self, names, stored: this.#stored }),
      send: (to, message) => this.#out.send(to, encode(message)),
      persist: writes => {
        let synced: () => void
        this.#persist(encode(writes) as Write[], false, () => synced())
        return this.#program.loop.inside.promise(resolve => (synced = resolve))
      },
      apply: (index, command) => this.#inward(this.#out.apply(index, copyOf(command))),
      read: query => this.#inward(this.#out.read(copyOf(query))),
      capture: () => this.#inward(this.#out.capture()),
      restore: (index, captured) => this.#out.restore(index, copyOf(captured)),
      reply: (request, reply) => this.#out.reply(request, copyOf(reply)),
      note: (what, value) => this.#out.note(what, encode(value)),
    }
  }

  #kernelOf(self: number, records: Kernel['records']): Kernel {
    const { members = 0 } = (this.#config ?? {}) as { readonly members?: number }
    let life: number | undefined
    /** A story records every draw, and one UUID takes thirty numbers. So the host draws only a seed. */
    const numbers = (name: () => string): (() => number) => {
      let stream: Stream | undefined
      return () => {
        this.#seeds ??= new SeedTree(String(drawBelow(this.#out, 'seed', SEEDS)))
        return (stream ??= this.#seeds.stream(name())).unit()
      }
    }
    const kernel: Kernel = {
      self,
      names: Array.from({ length: Math.max(members, self + 1) }, (_, m) => `member-${m}`),
      folders: this.#program.folders,
      records,
      reached: new Map(),
      life: () => (life ??= this.#out.starts?.() ?? Math.round(this.#out.clock())),
      now: () => this.#out.clock() / 1000,
      date: () => (this.#out.wallClock?.() ?? this.#out.clock()) / 1000,
      random: numbers(() => String(self)),
      unique: numbers(() => `${self} ${kernel.life()}`),
      choose: (purpose, count) => drawBelow(this.#out, purpose, count),
      setTimer: (...given) => this.#timers.set(...given),
      clearTimer: handle => this.#timers.clear(handle),
      wakeAfter: delay => {
        if (delay === null) this.#out.cancel(SOCKET_TIMER)
        else this.#out.after(SOCKET_TIMER, { kind: 'constant', value: Math.max(1, Math.round(delay * 1000)) })
      },
      send: (to, packet) => this.#out.send(to, { ...packet }),
      store: (changed, label, hold, done) => {
        // Counterexamples name a call by its write, so even one that changes nothing has one.
        const entries = Object.entries(copyOf({ last: null, ...changed }))
        this.#persist(
          entries.map(([key, value]) => ({ kind: 'put', key: FILE + key, value, label })),
          hold,
          done,
        )
      },
      tell: text => this.#out.note('', text),
    }
    return kernel
  }
}

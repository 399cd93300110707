import { fileURLToPath } from 'node:url'
import type { Effects, Input, Plain, Reply, Stored, Write } from '../../../algorithms/protocols/index.js'
import { SeedTree, type Stream } from '../../../base/random/index.js'
import { unsupported } from '../../../check/protocols/index.js'
import {
  type AdaptedProtocol,
  adapt,
  type Binding,
  copyOf,
  drawBelow,
  type MemberStatus,
  type Running,
  requireFunctions,
} from './binding.js'
import { EventLoop, type LoopOwner } from './event-loop.js'
import { type Evaluated, Modules } from './modules.js'
import { type TimerFacts, Timers } from './timers.js'

/** The network, disk and state machine of one process. It stays valid until the process crashes. */
export interface CallbackHost<C, M>
  extends Pick<Effects<M>, 'send' | 'apply' | 'read' | 'capture' | 'restore' | 'note'> {
  readonly config: C
  readonly self: number
  /** The disk at the start. */
  readonly stored: Stored
  /** Resolves when the writes are synced. */
  persist(writes: readonly Write[]): Promise<void>
  reply(request: number, reply: Reply): void
}

/** What `start` of the entry file returns. All functions except `status` may be asynchronous. */
export interface CallbackMember<M> {
  receive(message: M, from: number): void
  /** Called at the end of every step. */
  status(): MemberStatus
  request?(command: Plain, request: number): void
  read?(query: Plain, request: number): void
  operate?(operation: Plain, request: number): void
  /** Takes unhandled rejections. Without this function the step throws them. */
  rejected?(reason: unknown): void
}

export interface CallbackBinding<C, M> extends Binding<C, M> {
  /** A CommonJS file that exports `start(host)`. It runs under the virtual clock, with all that it requires. */
  readonly entry: URL
  /** Substitutes by the name given to `require`: the URL of a file to load, or the exports themselves. */
  readonly replace?: Readonly<Record<string, unknown>>
  /** True if no module keeps state outside the objects of a member. Modules are then evaluated only once. */
  readonly shareModules?: boolean
  /** Describes a timer from its delay in milliseconds and the name of its callback. */
  timer?(config: C, delay: number, callback: string): TimerFacts | undefined
}

interface Program<C, M> {
  readonly binding: CallbackBinding<C, M>
  readonly loop: EventLoop
  load(): { start(host: CallbackHost<C, M>): CallbackMember<M> }
}

type Place<C> = Pick<CallbackHost<C, unknown>, 'config' | 'self' | 'stored'>

/** Turns code with timers, callbacks and promises into a protocol. */
export function callbackProtocol<C, M>(binding: CallbackBinding<C, M>): AdaptedProtocol<C, M> {
  if (!(binding?.entry instanceof URL)) {
    throw new TypeError("`entry` must be a URL, such as new URL('member.cjs', import.meta.url)")
  }
  const loop = new EventLoop()
  const modules = new Modules(loop, binding.replace ?? {})
  const file = fileURLToPath(binding.entry)
  const shared: Evaluated = new Map()
  const load: Program<C, M>['load'] = () => {
    const exported = modules.load(file, binding.shareModules ? shared : new Map())
    requireFunctions(exported, `the exports of ${file}`, ['start'])
    return exported as ReturnType<typeof load>
  }
  // Shared modules belong to no process. Otherwise the first run would differ from its replay.
  if (binding.shareModules) loop.turn(LOADING, load)
  return adapt(
    binding,
    (config, self, stored) => new CallbackProcess({ binding, loop, load }, { config, self, stored }),
  )
}

function refuseWhileLoading(): never {
  throw new Error('a module uses a timer or a random number while it loads; remove `shareModules`')
}

const LOADING: LoopOwner = {
  timers: new Timers(refuseWhileLoading, refuseWhileLoading),
  now: () => 0,
  random: refuseWhileLoading,
  rejected(reason) {
    throw reason
  },
}

const SEEDS = 1_000_000

class CallbackProcess<C, M> implements Running<M>, LoopOwner {
  readonly timers: Timers
  readonly #program: Program<C, M>
  readonly #place: Place<C>
  readonly #syncing = new Map<number, () => void>()
  member!: CallbackMember<M>
  #out!: Effects<M>
  #status: MemberStatus | null = null
  #stream: Stream | null = null
  #token = 0

  constructor(program: Program<C, M>, place: Place<C>) {
    this.#program = program
    this.#place = place
    this.timers = new Timers(
      () => this.#out,
      (delay, name) => program.binding.timer?.(place.config, delay, name),
    )
  }

  status(): MemberStatus | null {
    return this.#status
  }

  step(input: Input<M>, out: Effects<M>): void {
    const { loop } = this.#program
    this.#out = out
    // The status of a lease depends on the clock, which can be read only during a step.
    loop.turn(
      this,
      () => this.#take(input),
      () => {
        this.#status = this.member.status()
      },
    )
  }

  now(): number {
    return this.#out.clock() / 1000
  }

  /** A story records every draw, and one UUID takes thirty numbers. So the host draws only a seed. */
  random(): number {
    this.#stream ??= new SeedTree(String(drawBelow(this.#out, 'seed', SEEDS))).stream(String(this.#place.self))
    return this.#stream.unit()
  }

  rejected(reason: unknown): void {
    if (!this.member.rejected) throw reason
    this.member.rejected(reason)
  }

  #take(input: Input<M>): void {
    if (input.kind === 'start') {
      this.member = this.#program.load().start(this.#host())
      requireFunctions(this.member, 'the result of `start`', ['receive', 'status'])
    } else if (input.kind === 'message') this.member.receive(this.#inward(input.message), input.from)
    else if (input.kind === 'timer') this.timers.fire(input.name)
    else if (input.kind === 'stored') this.#synced(input.token)
    else if (input.kind === 'request') this.#ask('request', input.command, input.id)
    else if (input.kind === 'read') this.#ask('read', input.query, input.id)
    else if (input.kind === 'operate') this.#ask('operate', input.operation, input.id)
  }

  #synced(last: number): void {
    for (const [token, resolve] of this.#syncing) {
      if (token > last) return
      this.#syncing.delete(token)
      resolve()
    }
  }

  #ask(kind: 'request' | 'read' | 'operate', content: Plain, id: number): void {
    if (this.member[kind]) this.member[kind](this.#inward(content), id)
    else this.#out.reply(id, unsupported(kind))
  }

  /** A copy that belongs to the context, so that `instanceof Array` holds there. */
  #inward<T>(value: T): T {
    return this.#program.loop.inside.parse(JSON.stringify(value) ?? 'null') as T
  }

  #host(): CallbackHost<C, M> {
    return {
      ...this.#inward(this.#place),
      send: (to, message) => this.#out.send(to, copyOf(message)),
      persist: writes => {
        const token = ++this.#token
        this.#out.persist(token, copyOf(writes))
        return this.#program.loop.inside.promise(resolve => this.#syncing.set(token, resolve))
      },
      apply: (index, command) => this.#inward(this.#out.apply(index, copyOf(command))),
      read: query => this.#inward(this.#out.read(copyOf(query))),
      capture: () => this.#inward(this.#out.capture()),
      restore: (index, captured) => this.#out.restore(index, copyOf(captured)),
      reply: (request, reply) => this.#out.reply(request, copyOf(reply)),
      note: (what, value) => this.#out.note(what, copyOf(value)),
    }
  }
}

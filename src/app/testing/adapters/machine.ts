import type { Effects, Input, Plain, Stored, Write } from '../../../algorithms/protocols/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import { SeedTree, type Stream } from '../../../base/random/index.js'
import {
  ARM_KILL,
  allowLoading,
  CheckError,
  DISARM_KILL,
  type ExitEffects,
  KILL,
  MemoryStorage,
  type ProcessPhase,
  RESET,
  RESTART,
  START,
  START_LATE,
  type StepAccount,
  unsupported,
} from '../../../check/protocols/index.js'
import type { Kernel } from '../simulated-node/system.js'
import { copyOf, drawBelow, type MemberStatus, type Running, requireFunctions } from './binding.js'
import type { CallbackBinding, CallbackHost, CallbackMember } from './callback-binding.js'
import { decode, encode } from './encoding.js'
import { uncaughtError } from './errors.js'
import type { EventLoop, LoopOwner } from './event-loop.js'
import type { Evaluated } from './modules.js'
import { NO_EFFECTS, NOTHING_STORED } from './no-effects.js'
import { isPacket } from './packets.js'
import type { ProjectFiles } from './project-files.js'
import { Timers } from './timers.js'

export interface Entry<C, M> {
  start(host: CallbackHost<C, M>): CallbackMember<M> | Promise<CallbackMember<M>>
}

/** What all machines of a protocol share. */
export interface Program<C, M> {
  readonly binding: CallbackBinding<C, M>
  readonly loop: EventLoop
  readonly files: ProjectFiles
  /** Evaluates the modules of a process. `use` gets their entry, at once unless one has a top-level `await`. */
  load(modules: Evaluated, use: (entry: Entry<C, M>) => void): void
}

export const SOCKET_TIMER = 'tcp-timeout'

/** The keys under which a host stores the files begin with this. */
const FILE = '$file '

const SEEDS = 1_000_000
/** An armed kill strikes before one in so many of the synchronous calls that change files. */
const KILL_ODDS = 3

/** Microseconds until a late machine starts its process, and until a supervisor starts the next one. */
const START_DELAY: Distribution = { kind: 'uniform', low: 0, high: 100_000 }
const RESTART_DELAY: Distribution = { kind: 'exponential', mean: 50_000 }

const PEER: MemberStatus = { role: 'peer', term: 0, leader: -1, serving: true }

/** A member of `callbackProtocol` from one loss of power to the next. Its files and connections outlive its processes. */
export class Machine<C, M> implements Running<M>, LoopOwner {
  /** Undefined until `start` has returned or resolved. */
  member: CallbackMember<M> | undefined
  phase: ProcessPhase = 'running'
  account: StepAccount = { event: null, isNoticed: true }
  isKillArmed = false
  /** Those that its last process has evaluated. */
  modules: Evaluated = new Map()
  readonly #kernel: Kernel
  /** Code that catches the error of `process.exit` runs on until the step ends. It then acts on this spare machine. */
  #afterExit: Machine<C, M> | null = null
  readonly #program: Program<C, M>
  readonly #config: C
  /** What `host.persist` has written, for the next process. */
  readonly #storage: MemoryStorage
  readonly #syncing = new Map<number, () => void>()
  /** The messages of `host.send` that wait for a late start; null after it. */
  #mailbox: (() => void)[] | null = null
  #timers: Timers
  #out: Effects<Plain> & ExitEffects = NO_EFFECTS
  #status: MemberStatus | null = null
  #seeds: SeedTree | null = null
  #token = 0
  #restartsAtSync = false

  constructor(program: Program<C, M>, config: C, self: number, stored: Stored) {
    const values = Object.entries(stored.values)
    const ownValues = Object.fromEntries(values.filter(([key]) => !key.startsWith(FILE)))
    const files = values.flatMap(([key, value]) => (key.startsWith(FILE) ? [[key.slice(FILE.length), value]] : []))
    this.#program = program
    this.#config = config
    this.#storage = new MemoryStorage({ ...stored, values: ownValues })
    this.#timers = this.#newTimers()
    this.#kernel = this.#kernelOf(self, Object.fromEntries(files))
  }

  get kernel(): Kernel {
    return this.#afterExit?.kernel ?? this.#kernel
  }

  get hasExited(): boolean {
    return this.#afterExit !== null
  }

  status(): MemberStatus | null {
    return this.#status
  }

  unreached(): string[] {
    return [...this.#kernel.reached].flatMap(([place, isReached]) => (isReached ? [] : [place]))
  }

  startLate(): void {
    this.phase = 'unstarted'
    this.#mailbox = []
  }

  step(input: Input<M>, out: Effects<M>): void {
    const { loop } = this.#program
    this.#out = out as Effects<Plain>
    this.#afterExit = null
    this.account = { event: null, isNoticed: true }
    if (this.member === undefined) allowLoading()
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

  uncaught(error: unknown): void {
    if (error instanceof CheckError) throw error
    try {
      if (!this.#program.loop.inside.reportException(error)) throw error
    } catch (last) {
      throw uncaughtError(last)
    }
  }

  #take(input: Input<M>): void {
    if (input.kind === 'start' && this.phase === 'running') {
      this.#start()
    } else if (input.kind === 'message') {
      if (isPacket(input.message)) this.#program.loop.inside.deliver(input.from, input.message)
      else this.#receive(input.message, input.from)
    } else if (input.kind === 'timer') {
      this.#fire(input.name)
    } else if (input.kind === 'stored') {
      this.#synced(input.token)
    } else if (input.kind === 'request') {
      this.#ask('request', input.command, input.id)
    } else if (input.kind === 'read') {
      this.#ask('read', input.query, input.id)
    } else if (input.kind === 'operate') {
      this.#ask('operate', input.operation, input.id)
    }
  }

  #fire(name: string): void {
    const { inside } = this.#program.loop
    switch (name) {
      case SOCKET_TIMER:
        return inside.wake()
      case START_LATE:
        this.account = { event: 'waits for its process', isNoticed: false }
        return this.#out.after(START, START_DELAY)
      case START:
        this.account.event = 'starts'
        return this.#start()
      case RESTART:
        return this.#restart()
      case KILL:
        this.account.event = 'has its process killed; its machine runs on'
        return this.#end()
      case ARM_KILL:
      case DISARM_KILL:
        this.isKillArmed = name === ARM_KILL
        this.account.isNoticed = false
        return
      case RESET:
        return inside.resetConnection()
      default:
        return this.#timers.fire(name)
    }
  }

  #start(): void {
    const { loop, load } = this.#program
    const fail = (error: unknown): void => loop.fail(uncaughtError(error))
    this.phase = 'running'
    this.modules = new Map()
    const run = (entry: Entry<C, M>): void => {
      const started = entry.start(this.#host())
      if (typeof (started as Promise<unknown> | undefined)?.then !== 'function') this.#adopt(started)
      else loop.inside.settled(started, member => this.#adopt(member), fail)
    }
    // A listener of `uncaughtException` must not hide that the program never started.
    try {
      load(this.modules, run)
    } catch (error) {
      fail(error)
    }
  }

  #adopt(member: unknown): void {
    const { binding, loop } = this.#program
    if (this.hasExited) return
    // The default status would make every member a leader.
    if (binding.leaders !== 'several') requireFunctions(member, 'the result of `start`', ['status'])
    this.member = member ?? {}
    for (const deliver of this.#mailbox ?? []) loop.inside.immediate(deliver)
    this.#mailbox = null
  }

  /** `host.stored` is what was synced, so a process waits for the last `host.persist` of the one before. */
  #restart(): void {
    this.#restartsAtSync = this.#storage.unsynced.length > 0
    this.account = { event: 'starts a new process', isNoticed: !this.#restartsAtSync }
    if (!this.#restartsAtSync) this.#start()
  }

  #end(): void {
    this.#program.loop.inside.endProcess()
    this.#timers.clearAll()
    this.#timers = this.#newTimers()
    this.#syncing.clear()
    this.#kernel.process = { number: this.#kernel.process.number + 1 }
    this.phase = 'ended'
    this.member = undefined
    this.#status = null
    this.#mailbox = null
    this.#out.after(RESTART, RESTART_DELAY)
  }

  #exit(how: string): never {
    if (!this.hasExited) {
      this.#out.exits?.()
      this.#kernel.tell(`ends by ${how}`)
      this.#program.loop.omissions.add(`a process ended by ${how}, and was started again`)
    }
    return this.#endWithinStep()
  }

  #mayBeKilled(call: string): void {
    if (!this.isKillArmed || drawBelow(this.#out, 'kill', KILL_ODDS) > 0) return
    this.isKillArmed = false
    this.#kernel.tell(`is killed before ${call}; its machine runs on`)
    this.#endWithinStep()
  }

  #endWithinStep(): never {
    if (!this.hasExited) {
      this.#end()
      this.#program.loop.inside.flush()
      this.#out = NO_EFFECTS
      this.#afterExit = new Machine(this.#program, this.#config, this.#kernel.self, NOTHING_STORED)
    }
    throw new Error('the process has ended')
  }

  /** A member that is still starting does not listen yet. */
  #receive(message: M, from: number): void {
    if (this.member === undefined) return void this.#mailbox?.push(() => this.#receive(message, from))
    requireFunctions(this.member, 'a member that is sent messages', ['receive'])
    this.member.receive!(this.#inward(message), from)
  }

  #synced(last: number): void {
    this.account.isNoticed = false
    while (this.#storage.unsynced[0]?.token <= last) this.#storage.sync()
    if (this.#restartsAtSync) return this.#restart()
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

  #persistForProgram(given: readonly Write[]): Promise<void> {
    let resolve: () => void
    const promise = this.#program.loop.inside.promise(fulfil => (resolve = fulfil))
    if (this.hasExited) return promise
    const writes = encode(given) as Write[]
    this.#persist(writes, false, () => {
      this.account.isNoticed = true
      resolve()
    })
    this.#storage.persist(this.#token, writes)
    return promise
  }

  #newTimers(): Timers {
    return new Timers(
      () => this.#out,
      (delay, name) => this.#program.binding.timer?.(this.#config, delay, name),
    )
  }

  #host(): CallbackHost<C, M> {
    const { self, names } = this.#kernel
    return {
      ...this.#inward({ config: this.#config, self, names, stored: this.#storage.stored() }),
      send: (to, message) => this.#out.send(to, encode(message)),
      persist: writes => this.#persistForProgram(writes),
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
    const { binding, files } = this.#program
    let life: number | undefined
    /** A counterexample records every draw, and one UUID takes thirty numbers. So the host draws only a seed. */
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
      env: binding.env ?? {},
      files,
      records,
      reached: new Map(),
      process: { number: 0 },
      openConnections: 0,
      account: () => this.account,
      life: () => (life ??= this.#out.starts?.() ?? Math.round(this.#out.clock())),
      now: () => this.#out.clock() / 1000,
      date: () => (this.#out.wallClock?.() ?? this.#out.clock()) / 1000,
      timestamp: () => this.#out.timestamp?.(),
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
        const writes = Object.entries(changed).map(
          ([key, value]): Write => ({ kind: 'put', key: FILE + key, value, label }),
        )
        this.#persist(writes, hold, done)
      },
      mayBeKilled: call => this.#mayBeKilled(call),
      exit: how => this.#exit(how),
      tell: text => this.#out.note('', text),
    }
    return kernel
  }

  get isConnected(): boolean {
    return this.#kernel.openConnections > 0
  }
}

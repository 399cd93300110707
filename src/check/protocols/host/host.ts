import type { Effects, HeldOutput, Input, Plain, Reply, Stored } from '../../../algorithms/protocols/index.js'
import { membersOf } from '../../../algorithms/quorum/index.js'
import type { Distribution } from '../../../base/distributions/index.js'
import { CheckError } from '../check-error.js'
import type { Subject } from '../subject.js'
import { requireStatus, shown } from './contract.js'
import { copyData } from './copy-data.js'
import { describe } from './describe.js'
import { type EffectsHost, effectsOf } from './effects.js'
import { activity, isTooSlow } from './guard.js'
import { endProcess, type Member, newMember, type Timer, timerOf } from './member.js'
import { ARM_KILL, DISARM_KILL, isTimerStep, KILL, RESET, type Runtime, runtimeOf, START_LATE } from './runtime.js'
import type { Judge, Scheduler } from './scheduler.js'
import {
  CONTRACT,
  type Envelope,
  KEY,
  type Observation,
  STATE_INVARIANT,
  type Step,
  UNCAUGHT_EXCEPTION,
} from './step.js'
import { violationOf } from './step-error.js'
import { commandFor } from './workload.js'

/** A client that repeats its write until it is answered. */
interface ClientSession {
  /** The number that the protocol gave it; null until then, and after the protocol has closed it. */
  client: number | null
  sequence: number
  value: number
  answered: boolean
}

/** More effects in one step mean an endless loop, which would fill the memory before a time limit ends it. */
const MOST_EFFECTS = 100_000

const OWN_BUG = 'this is a bug in the built-in protocol, and not in the scenario'

/** Runs the members of a protocol step by step. It has no queue of events: every strategy and replay brings its own order. */
export class Host implements EffectsHost {
  now = 0
  subject: Subject
  readonly drift: readonly number[]
  readonly members: readonly Member[]
  readonly steps: Step[] = []
  readonly envelopes: Envelope[] = []
  readonly sessions = new Map<number, ClientSession>()
  /** The draws during the start. */
  draws: readonly number[] = []
  requests = 0
  /** The highest value that a client asked to write. */
  written = 0
  /** By value: the step that first asked to write it. */
  readonly values = new Map<number, Step>()
  reconfigured = false
  usesClock = false
  usesWallClock = false
  /** The last step in which a user's own code read a clock; -1 for the start, and null if it read none. */
  lastTimestamp: number | null = null
  usesDisk = false
  forgetsTimers = false
  scheduler: Scheduler
  readonly judge: Judge
  readonly runtime: Runtime | undefined
  /** The members whose step `START_LATE` is still to come. No property is judged before. */
  readonly late = new Set<number>()
  readonly #effects: readonly Effects<unknown>[]
  readonly #inSession = new Map<number, Step>()
  /** By roaming client: its last request, and the context that it carries. It ignores answers to earlier requests. */
  readonly #roaming = new Map<number, { request: number; context: Plain }>()
  #effectCount = 0
  #clockReads = 0

  constructor(subject: Subject, drift: readonly number[], scheduler: Scheduler, judge: Judge) {
    this.subject = subject
    this.drift = drift
    this.scheduler = scheduler
    this.judge = judge
    this.runtime = runtimeOf(subject.protocol)
    this.members = subject.names.map((_, m) => newMember(drift[m] ?? 0))
    this.#effects = subject.names.map((_, m) => effectsOf(this, m))
  }

  start(late: readonly number[] = []): void {
    for (const m of this.runtime === undefined ? [] : late) this.late.add(m)
    for (const m of this.members.keys()) if (this.judge.violation === null) this.#boot(m)
    if (this.late.size === 0) this.#judgeStart()
  }

  #judgeStart(): void {
    for (const m of this.members.keys()) if (this.judge.violation === null) this.judge.checkStep(this.members, m, 0)
  }

  /** Whether a step is a timer that the search fires without its being set. */
  isInjected(step: Pick<Step, 'kind' | 'member'> & { readonly text?: string }): boolean {
    return this.runtime !== undefined && isTimerStep(step, START_LATE, KILL, ARM_KILL, DISARM_KILL, RESET)
  }

  /** Executes a step now. `obstacle` says whether that is possible. */
  perform(step: Step): void {
    const before = this.members[step.member].status
    step.at = this.now
    step.index = this.steps.length
    this.steps.push(step)
    this.#execute(step, step.member, this.members[step.member])
    const broken = this.judge.violation?.property
    const isHalfDone = broken === CONTRACT || broken === UNCAUGHT_EXCEPTION
    if (this.late.delete(step.member)) {
      if (this.late.size === 0) this.#judgeStart()
    } else if (!isHalfDone) {
      this.judge.checkStep(this.members, step.member, this.now)
    }
    this.scheduler.stepped?.(step, before)
  }

  /** The voters as a member knows them. */
  votersAt(m: number): readonly number[] {
    const quorum = this.members[m].status?.quorum
    return quorum === undefined ? [...this.members.keys()] : membersOf(quorum)
  }

  describe(envelope: Envelope): string {
    return (envelope.text ??= describe(this.subject, envelope.message))
  }

  #execute(step: Step, m: number, member: Member): void {
    const { orders } = this.subject.traits
    const { peer } = step
    switch (step.kind) {
      case 'receive':
        step.envelope!.deliveries += 1
        if (member.suspects[peer]) {
          member.suspects[peer] = false
          this.tell(m, { kind: 'trust', peer })
        }
        return this.tell(m, { kind: 'message', from: peer, message: step.envelope!.message })
      case 'timer': {
        const timer = timerOf(member, step.text)
        if (timer?.repeats) this.arm(m, timer)
        else if (timer !== undefined) timer.since = -1
        return this.tell(m, { kind: 'timer', name: step.text })
      }
      case 'sync':
        return this.#sync(m)
      case 'crash':
        for (const timer of member.timers) timer.since = -1
        member.storage.crash()
        endProcess(member)
        member.phase = 'running'
        member.state = member.status = null
        member.paused = false
        member.timers = []
        member.suspects = []
        return
      case 'restart':
        return this.#boot(m)
      case 'pause':
      case 'resume':
        member.paused = step.kind === 'pause'
        member.resumed = this.now
        return
      case 'clock-step':
        member.offset += step.value
        return
      case 'suspect':
        member.suspects[peer] = true
        return this.tell(m, { kind: 'suspect', peer })
      case 'write':
        return this.#write(step)
      case 'read':
        return this.tell(m, {
          kind: 'read',
          id: this.#ask(step, 'read'),
          query: step.operation?.key ?? KEY,
          ...this.#contextOf(step),
        })
      case 'open-session':
        this.sessions.set(step.session, { client: null, sequence: 0, value: 0, answered: true })
        return this.#order(step, this.subject.opensSession)
      case 'snapshot':
        return this.#order(step, orders.snapshot!)
      case 'transfer':
        return this.#order(step, orders.transfer!(peer))
      case 'members':
        this.reconfigured = true
        return this.#order(step, orders.change!(step.members, this.votersAt(m)))
    }
  }

  #sync(m: number): void {
    const { storage } = this.members[m]
    const { held } = storage.unsynced[0]
    this.tell(m, { kind: 'stored', token: storage.sync()! }, held)
  }

  #contextOf({ operation }: Step): { readonly context: Plain } | null {
    if (!this.subject.workload?.isRoaming) return null
    return { context: this.#roaming.get(operation?.client ?? 0)?.context ?? null }
  }

  #boot(m: number): void {
    const member = this.members[m]
    member.started = member.resumed = this.now
    member.starts += 1
    member.suspects = this.members.map(() => false)
    this.tell(m, { kind: 'start' })
  }

  #ask(step: Step, what: 'write' | 'read' | 'order'): number {
    const id = this.requests++
    const client = step.operation?.client ?? 0
    if (client > 0) this.#roaming.set(client, { request: id, context: this.#roaming.get(client)?.context ?? null })
    if (step.session > 0) this.#inSession.set(id, step)
    this.observe({ kind: 'asked', member: step.member, id, what, value: step.value, operation: step.operation })
    return id
  }

  #order(step: Step, operation: Plain): void {
    if (operation !== null) this.tell(step.member, { kind: 'operate', id: this.#ask(step, 'order'), operation })
  }

  #write(step: Step): void {
    const { value } = step
    if (!this.values.has(value)) this.values.set(value, step)
    this.written = Math.max(this.written, value)
    const { workload } = this.subject
    const id = this.#ask(step, 'write')
    const command = workload === null ? { key: KEY, value } : commandFor(workload, step)
    const session = this.sessions.get(step.session)
    if (session === undefined) return this.tell(step.member, { kind: 'request', id, command, ...this.#contextOf(step) })
    if (session.value !== value) Object.assign(session, { value, sequence: session.sequence + 1, answered: false })
    this.tell(step.member, {
      kind: 'request',
      id,
      command,
      ...this.#contextOf(step),
      session: { client: session.client!, sequence: session.sequence },
    })
  }

  /** `released` is what waited for the sync that the input reports. */
  tell(m: number, first: Input<unknown>, released?: readonly HeldOutput[]): void {
    const { subject } = this
    const { protocol, config } = subject
    const member = this.members[m]
    let input = first
    this.#clockReads = 0
    this.#effectCount = 0
    try {
      for (;;) {
        activity.begin(subject.names, m, input)
        if (released !== undefined && input === first) this.#release(m, released)
        if (input.kind === 'start') {
          activity.calls(': `init`')
          member.state = protocol.init(config, m, storedOf(subject, member))
          if (this.late.has(m)) this.runtime!.startLate(member.state)
          activity.calls()
        }
        protocol.step(config, member.state, input, this.#effects[m])
        if (this.#clockReads-- === 0) break
        input = { kind: 'clock', reading: Math.round(this.now * member.rate) + member.offset }
      }
      const phase = this.runtime?.phaseOf(member.state) ?? 'running'
      if (phase === 'ended') endProcess(member)
      member.phase = phase
      activity.calls(': `status`')
      member.status = requireStatus(protocol.status(config, member.state), this.members.length)
      const broken = subject.brokenInvariant?.(config, member.state) ?? null
      if (broken !== null)
        this.judge.violation ??= { property: STATE_INVARIANT, message: `${subject.names[m]}: ${broken}`, help: OWN_BUG }
    } catch (error) {
      if (isTooSlow(error)) throw error
      this.judge.violation ??= violationOf(error, subject, m, member.state)
    }
  }

  hold(member: number, output: HeldOutput): boolean {
    const { held } = this.members[member].storage
    if (held === null) return false
    this.#count()
    // The result of a reply may be a part of the state, which goes on changing.
    held.push('to' in output ? output : { id: output.id, reply: copyData(output.reply) })
    return true
  }

  #release(member: number, outputs: readonly HeldOutput[]): void {
    for (const output of outputs) {
      if ('to' in output) this.send(member, output.to, output.message)
      else this.observe({ kind: 'replied', member, id: output.id, reply: output.reply })
    }
  }

  #count(): void {
    if (++this.#effectCount <= MOST_EFFECTS) return
    throw new CheckError(
      'the step does not end: it has more than 100,000 effects',
      'look for a loop whose condition never changes',
    )
  }

  send(from: number, to: number, message: unknown): void {
    this.#count()
    const envelope = {
      from,
      to,
      message,
      at: this.now,
      origin: this.steps.length - 1,
      ordinal: this.#effectCount,
      deliveries: 0,
      text: null,
      shape: null,
    }
    this.envelopes.push(envelope)
    this.scheduler.sent?.(envelope)
  }

  arm(member: number, timer: Timer): void {
    this.#count()
    timer.since = this.now
    timer.version += 1
    this.scheduler.timerSet?.(member, timer)
  }

  persisted(member: number): void {
    this.#count()
    this.usesDisk = true
    this.scheduler.persisted?.(member)
  }

  observe(observation: Observation): void {
    this.#count()
    if (observation.kind === 'replied') this.#replied(observation.id, observation.reply as Reply | null)
    this.judge.observe(observation)
    this.scheduler.observed?.(observation)
  }

  #replied(id: number, reply: Reply | null): void {
    if (!(Number.isInteger(id) && id >= 0 && id < this.requests)) {
      throw new CheckError(
        `\`reply\` was given ${shown(id)} as the request`,
        'give it the `id` of the input that it answers',
      )
    }
    for (const client of this.#roaming.values()) {
      if (client.request !== id) continue
      client.request = -1
      if (reply?.kind === 'done' && reply.context !== undefined)
        client.context = JSON.parse(JSON.stringify(reply.context))
    }
    const step = this.#inSession.get(id)
    const session = step && this.sessions.get(step.session)
    if (step === undefined || session?.value !== step.value) return
    if (reply?.kind === 'refused') session.client = null
    if (reply?.kind !== 'done') return
    session.answered = true
    if (step.kind === 'open-session' && typeof reply.result === 'number') session.client = reply.result
  }

  draw(distribution: Distribution): number {
    this.#count()
    const value = this.scheduler.draw(distribution)
    const holder = this.steps.at(-1) ?? this
    if (holder.draws.length === 0) holder.draws = [value]
    else (holder.draws as number[]).push(value)
    return value
  }

  takesTimestamp(): void {
    if (this.subject.module !== null) this.lastTimestamp = this.steps.length - 1
  }

  readsClock(which: 'monotonic' | 'wall' | 'input'): void {
    this.usesClock = true
    this.usesWallClock ||= which !== 'monotonic'
    // The simulated runtime of a Node program reads the clock for itself too, and reports the readings of the program.
    if (this.runtime === undefined) this.takesTimestamp()
    if (which !== 'input') return
    this.#count()
    this.#clockReads += 1
  }
}

/** A user's protocol gets a copy. If it changed the values on its disk, they would survive a crash without a write. */
function storedOf({ module }: Subject, { storage }: Member): Stored {
  return module === null ? storage.stored() : copyData(storage.stored())
}

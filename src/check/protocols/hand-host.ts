import {
  type AnyProtocol,
  type Input,
  type Plain,
  type Protocol,
  type Status,
  type Stored,
  traitsFor,
} from '../../algorithms/protocols/index.js'
import { quantile } from '../../base/distributions/index.js'
import { Host } from './host/host.js'
import { dueAfter, earliest, timerOf } from './host/member.js'
import { obstacle } from './host/obstacle.js'
import type { Judge } from './host/scheduler.js'
import { type Envelope, receiving, type Step, stepOf } from './host/step.js'
import { MemoryStorage } from './host/storage.js'
import { plainSubject } from './subject.js'

export interface HandOptions {
  /** What the disk of each member holds at the start. */
  readonly disks?: readonly (Stored | undefined)[]
}

export interface InFlight<M> {
  readonly from: number
  readonly to: number
  readonly message: M
}

const MOST_STEPS = 100_000

/**
 * Drives the members of a protocol by hand. Nothing happens by itself: messages wait for `deliver`, writes for `sync`,
 * and timers for `fire` or `advance`. A random draw gives the median of its distribution. A step that cannot happen throws.
 */
export class HandHost<C extends { readonly members: number }, S, M> {
  /** The first answer to each request, by its id. */
  readonly replies = new Map<number, Plain>()
  readonly #host: Host
  #flying: Envelope[] = []

  constructor(protocol: Omit<Protocol<C, S, M>, 'advance' | 'describe'>, config: C, { disks = [] }: HandOptions = {}) {
    if (!(Number.isInteger(config?.members) && config.members > 0))
      throw new TypeError('the configuration must have `members`, a positive whole number')
    const names = Array.from({ length: config.members }, (_, m) => `member ${m}`)
    const judge: Judge = {
      violation: null,
      observe: one => {
        if (one.kind === 'replied' && !this.replies.has(one.id)) this.replies.set(one.id, one.reply)
      },
      checkStep() {},
    }
    const subject = plainSubject(protocol as AnyProtocol, config, traitsFor({ kind: 'own' })!, names)
    this.#host = new Host(
      subject,
      [],
      { draw: distribution => quantile(distribution, 0.5), sent: envelope => this.#flying.push(envelope) },
      judge,
    )
    for (const [m, member] of this.#host.members.entries()) member.storage = new MemoryStorage(disks[m])
    this.#host.start()
    this.#throwIfBroken()
  }

  /** Microseconds since the start. */
  get now(): number {
    return this.#host.now
  }

  /** The messages that were sent, and neither delivered nor dropped. */
  get messages(): readonly InFlight<M>[] {
    return this.#flying.map(({ from, to, message }) => ({ from, to, message: message as M }))
  }

  /** Null while the member is down, like `status`. */
  state(member: number): S | null {
    return this.#host.members[member].state as S | null
  }

  status(member: number): Status | null {
    return this.#host.members[member].status
  }

  stored(member: number): Stored {
    return this.#host.members[member].storage.stored()
  }

  /** The names of the timers that are set. */
  timers(member: number): string[] {
    return this.#host.members[member].timers.filter(({ since }) => since >= 0).map(({ name }) => name)
  }

  /** Delivers the waiting messages that match, but not their answers. Those to a member that is down are lost. */
  deliver(which: (message: InFlight<M>) => boolean = () => true): void {
    for (const envelope of this.#take(which)) if (this.status(envelope.to) !== null) this.#perform(receiving(envelope))
  }

  drop(which: (message: InFlight<M>) => boolean = () => true): void {
    this.#take(which)
  }

  /** Syncs what a member has written so far. */
  sync(member: number): void {
    for (let left = this.#host.members[member].storage.unsynced.length; left > 0; left--)
      this.#perform(stepOf('sync', member))
  }

  /** Delivers and syncs until nothing waits. */
  settle(): void {
    const { members, steps } = this.#host
    const last = steps.length + MOST_STEPS
    while (this.#flying.length > 0 || members.some(({ storage }) => storage.unsynced.length > 0)) {
      if (steps.length > last) throw new Error('the members still send or write after 100,000 steps')
      for (const m of members.keys()) this.sync(m)
      this.deliver()
    }
  }

  /** Lets one timer go off, at its earliest time. Other timers wait, even if they are due before. */
  fire(member: number, name: string): void {
    const host = this.#host
    const timer = timerOf(host.members[member], name)
    if (timer !== undefined && timer.since >= 0) host.now = Math.max(host.now, earliest(host.members[member], timer))
    this.#perform(stepOf('timer', member, { text: name }))
  }

  /** Lets microseconds pass. Timers go off after the median of their distributions. */
  advance(time: number): void {
    if (!(Number.isFinite(time) && time >= 0)) throw new TypeError('the time must be a number of microseconds')
    const host = this.#host
    const end = host.now + time
    for (;;) {
      const [first] = host.members
        .flatMap((member, m) =>
          member.timers
            .filter(({ since }) => since >= 0)
            .map(timer => ({ m, timer, at: dueAfter(member, timer, quantile(timer.law, 0.5)) })),
        )
        .sort((a, b) => a.at - b.at)
      if (first === undefined || first.at > end) break
      host.now = Math.max(host.now, first.at)
      this.fire(first.m, first.timer.name)
    }
    host.now = end
  }

  crash(member: number): void {
    this.#perform(stepOf('crash', member))
  }

  restart(member: number): void {
    this.#perform(stepOf('restart', member))
  }

  /** Gives a member any input, such as a request or a message that no member sent. */
  tell(member: number, input: Input<M>): void {
    if (this.status(member) === null) throw new Error(`member ${member} is down`)
    this.#host.requests = Infinity
    this.#host.tell(member, input)
    this.#throwIfBroken()
  }

  #take(which: (message: InFlight<M>) => boolean): Envelope[] {
    const taken = new Set(this.#flying.filter(envelope => which(envelope as InFlight<M>)))
    this.#flying = this.#flying.filter(envelope => !taken.has(envelope))
    return [...taken]
  }

  #perform(step: Step): void {
    const why = obstacle(this.#host, step, this.now)
    if (why !== null) throw new Error(`member ${step.member} ${why}`)
    this.#host.perform(step)
    this.#throwIfBroken()
  }

  #throwIfBroken(): void {
    const { violation } = this.#host.judge
    if (violation !== null) throw new Error(`${violation.message}; ${violation.help}`)
  }
}

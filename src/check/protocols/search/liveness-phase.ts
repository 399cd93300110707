import type { Reply } from '../../../algorithms/protocols/index.js'
import { SeedTree } from '../../../base/random/index.js'
import type { ClientOperation } from '../../../scenario/index.js'
import { forgets, isOut, tolerates } from '../host/budget.js'
import type { Host } from '../host/host.js'
import { earliest, type Member } from '../host/member.js'
import { DISARM_KILL, isRuntimeTimer } from '../host/runtime.js'
import { isUnsupported, KEY, type Observation, stepOf } from '../host/step.js'
import { operationOn, writesOf } from '../host/workload.js'
import { decidesOnce } from '../subject.js'
import { LONGEST_PAUSE } from './long-pauses.js'
import { ROAMING_CLIENTS } from './operations.js'
import { RandomChoices } from './random-choices.js'
import { START_WINDOW, TimedHost } from './timed-host.js'

/** Steps for each member after which a group that still does not work counts as stuck. */
const MOST_STEPS = 20_000

/** A group that keeps its pace gets so many of its longest waits all the same, unless they take too many steps. */
const LEAST_WAITS = 20
const MOST_WAITING_STEPS = 400_000
/** More steps than so many times those without faults are a storm. */
const STORM = 4

/** The group must work again within so many of its longest waits. Random time-outs can need several attempts. */
export const RECOVERY = 200

/** A recovery may need several timestamps to expire, one after the other. */
const MOST_LONG_WAITS = 3

/** Microseconds in which TCP gives up on a peer, after the first probe or retransmission that has no answer. */
const RUNTIME_MARGIN = 52_000_000

const seeds = new SeedTree('calm')

/**
 * The time after the last fault. Its course depends only on the steps before it, so a schedule need not list it.
 * Members stay down as far as the budget allows.
 */
export class LivenessPhase {
  /** The first value that is written in this time. */
  readonly fresh: number
  wrote = false
  read = false
  /** Whether a read returned a value that was written in this time. */
  readFresh = false
  /** Whether a read returned nothing, and whether two reads had different results. */
  readNothing = false
  readChanged = false
  /** Whether a write was answered with a rejection. */
  rejected = false
  /** The requests for which the binding of an adapter has no function. */
  readonly unsupported = new Set<string>()
  #firstResult: string | undefined
  readonly #host: Host
  readonly line: TimedHost
  readonly #asked = new Map<number, Extract<Observation, { kind: 'asked' }>>()
  /** Of a stated workload: each operation on each key, and a read of each roaming client, until it succeeds. */
  #unanswered: ClientOperation[] = []
  /** The step and the time at which the steps were last renewed, and the step at which they run out. */
  #firstStep = 0
  #began = 0
  #lastStep = 0
  #tries = 0

  constructor(host: Host, loses: boolean) {
    this.#host = host
    this.fresh = host.written + 1
    host.now = host.steps.at(-1)?.at ?? 0
    this.renewSteps()
    const { workload } = host.subject
    if (workload !== null) {
      this.#unanswered = (['read', ...writesOf(workload)] as const).flatMap(op =>
        workload.keys.map(key => ({ ...operationOn(op, key), expected: op === 'release' ? this.fresh : 0 })),
      )
    }
    const line = new TimedHost(host, new RandomChoices(seeds.stream()))
    this.line = line
    host.scheduler = { ...line.fair(), observed: observation => this.#observed(observation) }
    // Messages from before a restart may have arrived while their receiver was down.
    const restarts = host.members.map((_, m) =>
      host.steps.findLastIndex(({ kind, member }) => kind === 'restart' && member === m),
    )
    for (const envelope of host.envelopes) {
      if (loses && envelope.from !== envelope.to) continue
      const { status } = host.members[envelope.to]
      if (envelope.deliveries === 0 && status !== null && envelope.origin >= restarts[envelope.to])
        line.deliverInOrder(envelope, line.moment())
    }
    const down: Member[] = []
    for (const [m, member] of host.members.entries()) {
      for (const timer of member.timers) {
        timer.drawn = -1
        if (timer.since >= 0) line.setTimer(m, timer)
      }
      for (const _ of member.storage.unsynced) line.sync(m, line.moment())
      if (member.paused) line.attempt(stepOf('resume', m))
      if (host.runtime !== undefined) line.attempt(stepOf('timer', m, { text: DISARM_KILL }))
      if (member.status !== null) continue
      // The budget is that of the first configuration.
      if (!host.reconfigured && tolerates(host.subject.budget, [...down, member])) down.push(member)
      else line.attempt(stepOf('restart', m))
    }
    // A member without a disk uses up the budget until it has recovered.
    const { budget } = host.subject
    const recovering = (): Member[] =>
      host.members.filter(member => member.status !== null && isOut(member) && forgets(budget, member))
    while (down.length > 0 && !tolerates(budget, [...down, ...recovering()]))
      line.attempt(stepOf('restart', host.members.indexOf(down.pop()!)))
    this.awaitRestarts(down)
    // A context may name a write that only a member which stays down has.
    if (workload?.isRoaming && down.length === 0)
      this.#unanswered.push(...ROAMING_CLIENTS.map(client => ({ ...operationOn('read', KEY), client })))
  }

  /** Machines of a Node program restart a millisecond apart. Lets that time pass for all that need not stay `down`. */
  awaitRestarts(down: readonly Member[] = []): void {
    const { members, runtime } = this.#host
    const isAwaited = (member: Member): boolean => member.status === null && !down.includes(member)
    const until = this.#host.now + START_WINDOW
    while (runtime !== undefined && members.some(isAwaited) && this.#goesOn() && this.line.advance(until));
  }

  /** Allows as many further steps as at the beginning. */
  renewSteps(): void {
    const { steps, members, subject, now } = this.#host
    this.#firstStep = steps.length
    this.#began = now
    this.#lastStep = steps.length + Math.max(MOST_STEPS * members.length, 20 * subject.behaviour.pace)
  }

  /**
   * The time until the last timer of the runtime goes off, and the group has recovered from that; 0 without one. Node
   * ends some waits by itself, such as that of `fetch` after five minutes, and a program may rely on that.
   */
  runtimeWait(): number {
    const { members, subject, now } = this.#host
    const dues = members.flatMap(member =>
      member.timers
        .filter(({ name, since }) => since >= 0 && isRuntimeTimer(subject.protocol, name))
        .map(timer => earliest(member, timer)),
    )
    return dues.length === 0 ? 0 : Math.max(now, ...dues) - now + RUNTIME_MARGIN + LEAST_WAITS * subject.longestWait
  }

  /**
   * Further time for a module that reads a clock, whose recovery may wait for a timestamp. Each value is a time to wait,
   * after the clock has advanced in a pause of all members. Where the budget forbids pauses, that time is waited out.
   */
  *furtherWaits(): Generator<number> {
    const { lastTimestamp, subject } = this.#host
    const mayPause = subject.budget.pauses !== false
    for (let left = lastTimestamp === null ? 0 : mayPause ? MOST_LONG_WAITS : 1; left > 0 && this.#goesOn(); left--) {
      const paused = mayPause ? this.line.pauseAll(LONGEST_PAUSE) : []
      if (paused === null) return
      for (const m of paused) this.line.attempt(stepOf('resume', m))
      this.renewSteps()
      yield mayPause ? LEAST_WAITS * subject.longestWait : LONGEST_PAUSE
    }
  }

  /** Lets time pass. Returns false if a property broke or the steps ran out before. */
  wait(length: number): boolean {
    const until = this.#host.now + Math.ceil(length)
    while (this.#goesOn() && this.line.advance(until));
    if (this.#goesOn()) this.#host.now = until
    return this.#goesOn()
  }

  #goesOn(): boolean {
    const { judge, steps, subject } = this.#host
    if (judge.violation !== null) return false
    if (steps.length < this.#lastStep) return true
    const stepsOfWait = subject.behaviour.pace * (subject.longestWait / subject.timeout)
    return Math.max(stepsOfWait, steps.length - this.#firstStep) < MOST_WAITING_STEPS && this.isCutShort
  }

  /** Whether the steps ran out during what may be one long wait, such as a promotion, and not in a storm of messages. */
  get isCutShort(): boolean {
    const { steps, now, subject } = this.#host
    const elapsed = now - this.#began
    const usual = subject.behaviour.pace * (elapsed / subject.timeout)
    const isCalm = steps.length - this.#firstStep <= STORM * usual
    return steps.length >= this.#lastStep && elapsed < LEAST_WAITS * subject.longestWait && isCalm
  }

  /** Runs until `isDone`, for at most `length`. `poke` is called in between, ever more rarely. */
  run(length: number, isDone: () => boolean, poke: () => void): void {
    const host = this.#host
    const end = host.now + length
    const { tick, timeout } = host.subject
    for (let wait = Math.max(8 * tick, timeout / 8); host.now < end && this.#goesOn() && !isDone(); wait *= 1.1) {
      poke()
      this.wait(wait)
    }
  }

  /** Asks the members that serve. Every other time it asks one more, in turn, because not every protocol has a leader. */
  ask(kind: 'write' | 'read'): void {
    const host = this.#host
    const { workload } = host.subject
    const usual = workload && operationOn(kind === 'read' ? kind : writesOf(workload)[0], KEY)
    const open = this.#unansweredOf(kind)
    const turn = (this.#tries++ / 2) % host.members.length
    for (const [m, { status }] of host.members.entries()) {
      const operation = open[(m + this.#tries) % open.length] ?? usual
      if (status?.serving || m === turn)
        this.line.attempt(stepOf(kind, m, { value: kind === 'write' ? host.written + 1 : 0, operation }))
    }
  }

  /** The requests of a kind that have not succeeded, in words. */
  lackOf(kind: 'write' | 'read'): string {
    const [first] = this.#unansweredOf(kind)
    if (first === undefined) return `no ${kind} succeeds`
    return `no \`${first.op}\` of ${first.key} succeeds${first.client > 0 ? ` with the context of client ${first.client}` : ''}`
  }

  #unansweredOf(kind: 'write' | 'read'): ClientOperation[] {
    return this.#unanswered.filter(({ op }) => (op === 'read') === (kind === 'read'))
  }

  #observed(observation: Observation): void {
    if (observation.kind === 'asked') this.#asked.set(observation.id, observation)
    if (observation.kind !== 'replied') return
    const reply = observation.reply as Reply | null
    const { what, operation } = this.#asked.get(observation.id) ?? {}
    if (operation && reply?.kind === 'done') {
      this.#unanswered = this.#unanswered.filter(
        ({ op, key, client }) =>
          op !== operation.op || key !== operation.key || (client > 0 && client !== operation.client),
      )
    }
    if (what !== undefined && isUnsupported(reply)) this.unsupported.add(what)
    if (what === 'write') {
      this.wrote ||=
        (reply?.kind === 'done' && this.#unansweredOf(what).length === 0) ||
        (reply?.kind === 'refused' && decidesOnce(this.#host.subject))
      this.rejected ||= ['redirect', 'unknown', 'busy', 'refused'].includes(reply?.kind ?? '')
    }
    if (what !== 'read' || reply?.kind !== 'done') return
    const result = JSON.stringify(reply.result ?? null)
    this.read = this.#unansweredOf(what).length === 0
    if ((operation?.key ?? KEY) !== KEY) return
    this.readNothing ||= result === 'null'
    this.readChanged ||= result !== (this.#firstResult ??= result)
    this.readFresh ||=
      typeof reply.result === 'number' && reply.result >= this.fresh && reply.result <= this.#host.written
  }
}

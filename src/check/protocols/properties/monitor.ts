import type { Reply } from '../../../algorithms/protocols/index.js'
import { shown, thrown } from '../host/contract.js'
import { activity } from '../host/guard.js'
import { latest, type Member } from '../host/member.js'
import { writeText } from '../host/operation.js'
import type { Judge } from '../host/scheduler.js'
import { CONTRACT, KEY, type Observation, type Violation } from '../host/step.js'
import { decidesOnce, type Subject } from '../subject.js'
import { askedIn, mayTakeEffect } from './calls.js'
import { Conditions } from './conditions.js'
import { Copies } from './copies.js'
import { ACKNOWLEDGED, ALONE, APPLIED, READ_BACK, SERVED, STARTED } from './exercise.js'
import { conflictOf, type Ledger, newLedger } from './ledger.js'
import { HistoryRecorder } from './recorder.js'

type Of<K> = Extract<Observation, { kind: K }>

const ASKS_QUORUM =
  'if a leader asks a quorum before every answer, this is harmless: declare it with `aloneUntil: () => 0`'

/** A command in words. */
export const commandText = (command: number | string): string =>
  typeof command === 'string' ? command : command === 0 ? 'a no-op' : `${KEY}=${command}`

/** Checks the safety properties of one run while it happens. */
export class Monitor implements Judge {
  violation: Violation | null = null
  /** Whether two members served at once, even if that is allowed. */
  overlapped = false
  /** The events of `exercise.ts` that have happened. */
  events = 0
  /** One step can break several properties. `violation` is the first. */
  readonly broken: string[] = []
  readonly ledger: Ledger
  readonly conditions: Conditions
  readonly #subject: Subject
  readonly #copies: Copies | null
  readonly #recorder: HistoryRecorder | null
  /** The member that answered a client in this step. */
  #answered = -1

  constructor(subject: Subject, ledger = newLedger()) {
    this.#subject = subject
    this.ledger = ledger
    this.conditions = new Conditions(subject, ledger, violation => this.#note(violation))
    this.#copies = subject.model && new Copies(subject)
    this.#recorder = subject.keepsHistory ? new HistoryRecorder(subject, (ledger.history ??= []), this) : null
  }

  /** A command in words, with its operation and key. */
  textOf(command: number | string): string {
    const call = command === 0 ? undefined : this.ledger.history?.find(({ value }) => value === command)
    return call === undefined ? commandText(command) : writeText(askedIn(call))
  }

  /** Whether a value of a client was applied. That makes the protocol a store, whatever its other runs show. */
  get appliesWrites(): boolean {
    return this.ledger.commands.some(command => typeof command === 'number')
  }

  fail(property: string, message: string, help?: string): void {
    if (property !== CONTRACT && !this.#subject.properties.has(property)) return
    this.#note({ property, message, help })
  }

  #note(violation: Violation): void {
    this.violation ??= violation
    if (!this.broken.includes(violation.property)) this.broken.push(violation.property)
  }

  observe(observation: Observation): void {
    if (observation.kind === 'applied') this.#applied(observation)
    else if (observation.kind === 'replied') this.#replied(observation)
    else this.#asked(observation)
  }

  checkStep(members: readonly Member[], moved: number, now: number): void {
    const { protocol, invariants, properties } = this.#subject
    if (members[moved].status?.serving && protocol.leaders !== 'several') this.#serves(members, moved, now)
    this.#answered = -1
    const loss = this.#copies !== null && properties.has('durability') ? this.#copies.lossAfter(members, moved) : null
    if (loss !== null) this.fail('durability', loss)
    if (protocol.isStarting && members.every(({ state }) => state !== null && !protocol.isStarting!(state)))
      this.events |= STARTED
    if (invariants.length > 0) {
      for (const [name, text] of this.conditions.unmet(invariants, members, now))
        this.fail(name, text || 'the invariant is false')
    }
    this.conditions.noteReached(members, now)
  }

  #asked(asked: Of<'asked'>): void {
    const { id, what, value, member } = asked
    const { ledger } = this
    const call = ++ledger.moment
    ledger.requests[id] = {
      what,
      value,
      call,
      place: what === 'order' ? undefined : this.#recorder?.begin(member, asked, call),
    }
    if (what !== 'write') return
    ledger.values[value] ??= { open: 0, applied: false, acknowledged: false, lastCall: call, firstReturn: -1 }
    ledger.values[value].open += 1
  }

  #replied({ member, id, reply: given }: Of<'replied'>): void {
    const { ledger } = this
    const request = ledger.requests[id]
    const reply = given as Reply | null
    // A client takes the first answer.
    ledger.requests[id] = null
    if (!request || request.what === 'order') return
    const name = this.#subject.names[member]
    const written = ledger.values[request.value]!
    const isRejected = ['redirect', 'busy', 'refused'].includes(reply?.kind ?? '')
    const call =
      reply?.kind === 'done' ? this.#recorder?.answer(request.place!, name, reply.result, ++ledger.moment) : undefined
    if (isRejected && (request.what === 'read' || written.open === 1)) this.#recorder?.reject(request.place!, name)
    if (decidesOnce(this.#subject)) return
    if (reply?.kind === 'done') {
      ledger.moment += 1
      this.#answered = member
      // A read, or a `cas` that finds another value, leaves nothing that could be lost.
      if (this.#subject.workload !== null && !mayTakeEffect(call!)) return
      if (request.what === 'read') return this.#read(name, reply.result ?? 0, request.call)
      written.acknowledged = true
      this.events |= ACKNOWLEDGED
      this.#copies?.acknowledge({ value: request.value, began: request.call, ended: ledger.moment, by: member })
      // A write that is repeated in a session is one operation, which began with its first request.
      conflictOf(ledger, request.value, 0)
    } else if (request.what === 'write' && isRejected) {
      written.open -= 1
      if (written.open === 0 && written.applied)
        this.fail('validity', `${name} rejects ${this.textOf(request.value)}, which was applied`)
    }
  }

  #read(name: string, value: unknown, call: number): void {
    const { properties, behaviour } = this.#subject
    const judgesAge = this.#copies !== null && properties.has('fresh-reads')
    if (!(judgesAge || properties.has('linearizable')) || !(behaviour.isStore || this.appliesWrites)) return
    if ((this.events & READ_BACK) === 0 && this.ledger.values.some(written => written?.acknowledged))
      this.events |= READ_BACK
    const missed = judgesAge ? this.#copies.missedBy(value as number, call) : null
    if (missed !== null) this.fail('fresh-reads', `${name} answers a read with ${missed}`)
    if (!properties.has('linearizable')) return
    if (typeof value !== 'number' || !this.ledger.values[value]?.open) {
      return this.fail(
        'linearizable',
        `${name} answers a read with ${shown(value)}, which was never written`,
        behaviour.help,
      )
    }
    const newer = conflictOf(this.ledger, value, call)
    if (newer < 0) return
    const stale = value === 0 ? 'the initial value' : commandText(value)
    this.fail(
      'linearizable',
      `${name} answers a read with ${stale}, which ${commandText(newer)} had replaced before the read began`,
      behaviour.help,
    )
  }

  #applied({ member, index, command, keys, count, after }: Of<'applied'>): void {
    const { ledger } = this
    const { commands, indices, reached } = ledger
    const does = (): string => `${this.#subject.names[member]} applies ${this.textOf(command)} at index ${index}`
    ledger.reached = Math.max(reached, index)
    if (command !== 0) this.events |= APPLIED
    // The run goes on after a failure of a property that is not selected. So each test must stand by itself.
    if (index <= after) this.fail('agreement', `${does()}, after it applied index ${after}`)
    const stray = keys && this.#unrequestedKey(command, keys)
    if (stray) this.fail('validity', `${does()}, but to the key ${stray}`)
    if (count < commands.length) {
      const known = commands[count]
      if (command === 0 ? index < indices[count] : command === known && index === indices[count]) return
      const where = indices[count] === index ? 'there' : `at index ${indices[count]}`
      // At a lower index the lost command could still follow, so `agreement` describes that case better.
      const replaces = index >= indices[count] || !this.#subject.properties.has('agreement')
      if (typeof known === 'number' && command !== known && replaces && ledger.values[known]?.acknowledged) {
        this.fail(
          'durability',
          `${does()}, and so loses ${this.textOf(known)}, which was applied ${where} and acknowledged`,
        )
      }
      this.fail('agreement', `${does()}, but the next command was ${this.textOf(known)} ${where}`)
      if (count > 0 && commands.lastIndexOf(command, count - 1) >= 0)
        this.fail('validity', `${does()}, for the second time`)
    } else if (command !== 0) {
      if (index <= reached) this.fail('agreement', `${does()}, where no command was applied before`)
      if (typeof command === 'number' && ledger.values[command]?.applied)
        this.fail('validity', `${does()}, for the second time`)
      commands.push(command)
      indices.push(index)
    }
    if (command === 0) return
    const written = typeof command === 'number' ? ledger.values[command] : null
    if (!written) {
      return this.fail(
        'validity',
        `${does()}, which no client requested`,
        'apply `null` for entries that are not commands of clients',
      )
    }
    if (written.open === 0) this.fail('validity', `${does()}, which was rejected`)
    written.applied = true
  }

  /** Only keys are compared, because a primary may replicate the effect of a `cas` as a `write`. */
  #unrequestedKey(command: number | string, keys: readonly string[]): string | undefined {
    const call = this.ledger.history?.findLast(({ value }) => value === command)
    return call && keys.find(key => !(call.write?.includes(key) ?? call.key === key))
  }

  /** A protocol without terms always says 0. Its members may serve one after another. */
  servesIn(term: number, m: number): void {
    const { names, traits, properties } = this.#subject
    this.events |= SERVED
    const first = term === 0 || !properties.has('one-leader') ? m : (this.ledger.served[term] ??= m)
    if (first !== m) this.fail('one-leader', `${names[first]} and ${names[m]} both serve in ${traits.round} ${term}`)
  }

  #serves(members: readonly Member[], m: number, now: number): void {
    const { names } = this.#subject
    if (this.#subject.module !== null && !(this.events & ALONE) && this.#alone(members[m], m, now, false))
      this.events |= ALONE
    const { term } = members[m].status!
    this.servesIn(term, m)
    for (let other = 0; other < members.length; other++) {
      const { status } = members[other]
      if (other === m || !status?.serving) continue
      const older = status.term < term ? [other] : status.term > term ? [m] : [other, m]
      if (!this.#acts(members, m, now) || !this.#acts(members, other, now)) continue
      const both = `${names[other]} and ${names[m]} serve at the same time`
      if (older.length === 2 && this.#subject.budget.drift === null) this.fail('one-leader', both)
      if (!older.every(one => this.#alone(members[one], one, now))) continue
      this.overlapped = true
      if (older.length === 2) this.fail('one-leader', both)
      const { protocol, module } = this.#subject
      this.fail('one-at-a-time', both, module !== null && protocol.aloneUntil === undefined ? ASKS_QUORUM : undefined)
    }
  }

  /** A member that is paused or has a time-out to handle may be about to step down. It counts only if it answers a client. */
  #acts(members: readonly Member[], m: number, now: number): boolean {
    const { protocol, budget } = this.#subject
    if (protocol.aloneUntil !== undefined || budget.drift === null || this.#answered === m) return true
    const member = members[m]
    return !member.paused && member.timers.every(timer => timer.since < 0 || latest(member, timer) > now)
  }

  /** Whether a member answers clients without asking a quorum. A wrong `aloneUntil` fails the run if it `isNeeded`. */
  #alone({ state, rate }: Member, m: number, now: number, isNeeded = true): boolean {
    const { protocol, config, names, module } = this.#subject
    if (protocol.aloneUntil === undefined) return true
    let problem: string
    try {
      activity.calls(': `aloneUntil`')
      const until = protocol.aloneUntil(config, state)
      if (typeof until === 'number' && !Number.isNaN(until)) return now * rate < until
      problem = `returned ${shown(until)}`
    } catch (error) {
      problem = `threw ${thrown(error, module)}`
    }
    if (isNeeded)
      this.fail(CONTRACT, `${names[m]}: \`aloneUntil\` ${problem}`, 'return a reading of `out.clock()`, or 0')
    return false
  }
}

/** The property of the first violation, and all others that are broken; none without a violation. */
export const brokenProperties = ({ violation, broken }: Monitor): string[] =>
  violation === null ? [] : [...new Set([violation.property, ...broken])]

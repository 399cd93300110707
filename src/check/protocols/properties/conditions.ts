import { stripVTControlCharacters } from 'node:util'
import type { ClientCall, MemberView, Stored } from '../../../algorithms/protocols/index.js'
import { shown, thrown } from '../host/contract.js'
import { activity } from '../host/guard.js'
import type { Member } from '../host/member.js'
import { CONTRACT, type Violation } from '../host/step.js'
import type { NamedConditions, Subject } from '../subject.js'
import type { Ledger } from './ledger.js'

type NamedCondition = NamedConditions[number]

/** Stands in for a history that is not recorded, so that a condition cannot take it for an empty one. */
const unrecorded = new Proxy<readonly ClientCall[]>([], {
  get() {
    throw new Error('the history is recorded only for a function with three plain parameters')
  },
})

const MOST_CHARACTERS = 300

/** Asks a module's own conditions during one run, and keeps the memory of each. */
export class Conditions {
  /** The conditions of `sometimes` that have been true. */
  readonly reached: string[] = []
  readonly #subject: Subject
  readonly #ledger: Ledger
  readonly #onError: (violation: Violation) => void
  readonly #memories = new Map<string, object>()

  /** @param onError gets an error of a condition itself, which says nothing about the protocol */
  constructor(subject: Subject, ledger: Ledger, onError: (violation: Violation) => void) {
    this.#subject = subject
    this.#ledger = ledger
    this.#onError = onError
  }

  /** The first condition that has put something into its memory. */
  get remembering(): string | undefined {
    return [...this.#memories].find(([, memory]) => Reflect.ownKeys(memory).length > 0)?.[0]
  }

  /** The conditions that do not hold, each with its own text, if it gave one. */
  unmet(conditions: NamedConditions, members: readonly Member[], now: number): [name: string, text: string][] {
    const views = viewsOf(this.#subject, members, now)
    const unmet: [string, string][] = []
    for (const condition of conditions) {
      const [name] = condition
      const found = this.#ask(condition, views, members)
      if (found === null || found.answer === true) continue
      const { answer } = found
      if (answer === false || typeof answer === 'string') unmet.push([name, answer || ''])
      else this.#refuse(name, `returned ${shown(answer)}`, 'return true, false, or a text that says what is wrong')
    }
    return unmet
  }

  /** Asks the conditions of `sometimes` that have not been true yet. */
  noteReached(members: readonly Member[], now: number): void {
    const { sometimes } = this.#subject
    if (this.reached.length === sometimes.length) return
    const views = viewsOf(this.#subject, members, now)
    for (const condition of sometimes) {
      const [name] = condition
      const answer = this.reached.includes(name) ? false : this.#ask(condition, views, members)?.answer
      if (answer === true) this.reached.push(name)
      // `state?.holder && …` gives undefined while a member is down, which plainly means no.
      else if (answer && typeof answer !== 'string')
        this.#refuse(name, `returned ${shown(answer)}`, 'return true or false')
    }
  }

  /** Looks at a condition at a time when it is not due. So it gets a copy of its memory, and an error in it breaks nothing. */
  peek([name, condition]: NamedCondition, members: readonly Member[], now: number): boolean {
    const views = viewsOf(this.#subject, members, now)
    try {
      activity.callsInvariant(name)
      const memory = structuredClone(this.#memories.get(name) ?? {})
      return condition(views, this.#subject.config, this.#history(), memory) === true
    } catch {
      return false
    }
  }

  /** A copy, because a condition may reverse or sort it in place. */
  #history(): readonly ClientCall[] {
    return this.#ledger.history?.slice() ?? unrecorded
  }

  /** A failed assertion answers with its message. Null after any other error. */
  #ask(
    [name, condition]: NamedCondition,
    views: readonly MemberView<unknown>[],
    members: readonly Member[],
  ): { readonly answer: unknown } | null {
    let memory = this.#memories.get(name)
    if (memory === undefined) this.#memories.set(name, (memory = {}))
    try {
      activity.callsInvariant(name)
      return { answer: condition(views, this.#subject.config, this.#history(), memory) }
    } catch (error) {
      const { name: kind, message } = (error ?? {}) as Partial<Error>
      if (kind === 'AssertionError') return { answer: inOneLine(String(message ?? '')) }
      // A condition for runs without crashes need not expect a member without a state.
      if (members.some(({ phase }) => phase === 'unstarted')) return null
      const isDown = views.some(({ state }) => state === null)
      const help = isDown ? '`state` and `status` are null while a member is down' : 'correct the condition'
      this.#refuse(name, `threw ${thrown(error, this.#subject.module)}`, help)
      return null
    }
  }

  #refuse(name: string, what: string, help: string): void {
    const kind = this.#subject.invariants.some(([own]) => own === name) ? 'invariant' : 'condition'
    this.#onError({ property: CONTRACT, message: `the ${kind} \`${name}\` ${what}`, help, isOfCondition: true })
  }
}

/** The message of an assertion may have a coloured difference of many lines. */
const inOneLine = (message: string): string =>
  stripVTControlCharacters(message).replace(/\s+/g, ' ').trim().slice(0, MOST_CHARACTERS)

/** The members as the functions of a module see them. */
export const viewsOf = ({ names }: Subject, members: readonly Member[], now: number): MemberView<unknown>[] =>
  members.map((member, m) => new View(names[m], member, now))

class View implements MemberView<unknown> {
  readonly name: string
  readonly state: unknown
  readonly status: Member['status']
  readonly paused: boolean
  readonly clock: number
  readonly #member: Member

  constructor(name: string, member: Member, now: number) {
    this.name = name
    // A machine without a process is down for all that a condition can ask.
    this.state = member.phase === 'running' ? member.state : null
    this.status = member.phase === 'running' ? member.status : null
    this.paused = member.paused
    this.clock = now * member.rate
    this.#member = member
  }

  /** A getter, because the copy is costly and few invariants need it. */
  get stored(): Stored {
    return this.#member.storage.stored()
  }
}

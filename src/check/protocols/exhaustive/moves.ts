import type { HeldOutput, Stored } from '../../../algorithms/protocols/index.js'
import { type Distribution, quantile } from '../../../base/distributions/index.js'
import { byText } from '../../../base/numerics/index.js'
import { CheckError } from '../check-error.js'
import { audit } from '../host/audit.js'
import { isOut } from '../host/budget.js'
import { Host } from '../host/host.js'
import { type Machine, type Member, newMember } from '../host/member.js'
import type { Judge } from '../host/scheduler.js'
import { type Envelope, type Observation, receiving, type Step, type Violation } from '../host/step.js'
import { MemoryStorage, type Unsynced } from '../host/storage.js'
import type { Subject } from '../subject.js'
import { Catalogue } from './catalogue.js'

/** A member as plain data, without any times. */
export interface Local {
  readonly self: number
  readonly state: unknown
  readonly stored: Stored
  readonly unsynced: readonly Unsynced[]
  /** The timers that are set, in order of name, each with whether it repeats. */
  readonly timers: readonly (readonly [name: string, repeats: boolean])[]
  readonly machine: Machine
  readonly suspects: boolean[]
  /** Only where the budget depends on it, because it tells states apart. */
  readonly crashedAs?: string
}

export type SentMessage = Pick<Envelope, 'from' | 'to' | 'message'>

/** What one step does. It depends only on the member's own state, so it is computed once for all states of the group. */
export interface Move {
  readonly id: number
  readonly step: Step
  /** The member afterwards, and the messages that it sent, as numbers of the catalogues. */
  readonly local: number
  readonly sent: readonly number[]
  readonly observations: readonly Observation[]
  readonly violation: Violation | null
}

/** Each of the first draws of a step is tried with a low and a high value. */
const BRANCHING_DRAWS = 3
const QUANTILES = [0.01, 0.99]
const anyLength: Distribution = { kind: 'constant', value: 1 }

/** Messages that wait for a sync are a set, like those that were sent. A timer could otherwise add to them without end. */
function asSet(held: readonly HeldOutput[]): HeldOutput[] {
  const texts = new Set(held.filter(one => 'to' in one).map(one => JSON.stringify(one)))
  return [...[...texts].sort(byText).map(text => JSON.parse(text)), ...held.filter(one => 'id' in one)]
}

/** Steps single members. */
export class Moves {
  readonly locals = new Catalogue<Local>()
  readonly messages = new Catalogue<SentMessage>()
  readonly all: Move[] = []
  /** By message. */
  readonly receivers: number[] = []
  /** Whether the protocol drew a random number. */
  drew = false
  readonly #subject: Subject
  readonly #members: Member[] = []
  readonly #known: Map<number | string, readonly Move[]>[] = []

  constructor(subject: Subject) {
    this.#subject = subject
  }

  /** A member for reading. */
  member(local: number): Member {
    return (this.#members[local] ??= this.#load(this.locals.values[local]))
  }

  onMessage(local: number, sentMessage: number): readonly Move[] {
    const known = this.#known[local]?.get(sentMessage)
    if (known !== undefined) return known
    return this.on(local, sentMessage, () =>
      receiving({
        ...this.messages.copyOf(sentMessage),
        at: 0,
        origin: -1,
        ordinal: 0,
        deliveries: 0,
        text: null,
        shape: null,
      }),
    )
  }

  /** `key` identifies the step among those of this member. `request` is the id that a client's request gets. */
  on(local: number, key: number | string, makeStep: () => Step, request = 0): readonly Move[] {
    const known = (this.#known[local] ??= new Map())
    if (known.has(key)) return known.get(key)!
    const moves: Move[] = []
    for (let choice = 0, choices = 1; choice < choices; choice++) {
      const move = audit(this.#subject, subject => this.#compute(subject, local, makeStep(), choice, request))
      choices = Math.max(choices, 1 << Math.min(BRANCHING_DRAWS, move.step.draws.length))
      if (move.local === local && move.sent.length + move.observations.length === 0 && move.violation === null) continue
      this.all.push(move)
      moves.push(move)
    }
    known.set(key, moves)
    return moves
  }

  /** The numbers of the messages that were sent in a host, in ascending order. */
  sentIn(host: Host): number[] {
    const { budget } = this.#subject
    if (host.usesClock && budget.drift !== null) {
      throw new CheckError('exhaustive search has no time, but the protocol reads its clock', 'use another --strategy')
    }
    const ids = host.envelopes.map(({ from, to, message }) => {
      const id = this.messages.idOf({ from, to, message })
      this.receivers[id] = to
      return id
    })
    return [...new Set(ids)].sort((a, b) => a - b)
  }

  localIn(host: Host, self: number): number {
    const member = host.members[self]
    const { state, storage, timers, machine, suspects, crashedAs } = member
    const set = timers.filter(({ since }) => since >= 0).sort((a, b) => (a.name < b.name ? -1 : 1))
    return this.locals.idOf({
      self,
      state,
      stored: storage.stored(),
      unsynced: storage.unsynced.map(write =>
        write.held === undefined ? write : { ...write, held: asSet(write.held) },
      ),
      timers: set.map(({ name, repeats }) => [name, repeats]),
      machine,
      suspects,
      ...(this.#subject.budget.roles !== undefined && isOut(member) && { crashedAs }),
    })
  }

  #compute(subject: Subject, local: number, step: Step, choice: number, request: number): Move {
    const observations: Observation[] = []
    const judge: Judge = { violation: null, observe: one => observations.push(one), checkStep() {} }
    const draw = (distribution: Distribution): number => {
      this.drew = true
      return quantile(distribution, QUANTILES[(choice >> step.draws.length) & 1])
    }
    const host = new Host(subject, [], { draw }, judge)
    Object.assign(host.members[step.member], this.#load(this.locals.copyOf(local)))
    // The member may answer any earlier request, and their number is not part of its state.
    host.requests = step.kind === 'write' || step.kind === 'read' ? request : Infinity
    host.forgetsTimers = true
    host.perform(step)
    const { violation } = judge
    const after =
      violation === null ? { local: this.localIn(host, step.member), sent: this.sentIn(host) } : { local, sent: [] }
    return { id: this.all.length, step, ...after, observations, violation }
  }

  #load({ state, stored, unsynced, timers, machine, suspects, crashedAs = '' }: Local): Member {
    const { protocol, config } = this.#subject
    const storage = new MemoryStorage(stored)
    storage.unsynced.push(...unsynced)
    return {
      ...newMember(0),
      state,
      status: state === null ? null : protocol.status(config, state),
      storage,
      machine,
      suspects,
      crashedAs,
      timers: timers.map(([name, repeats]) => ({ name, repeats, law: anyLength, since: 0, drawn: -1, version: 0 })),
    }
  }
}

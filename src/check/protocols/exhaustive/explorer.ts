import { quantile } from '../../../base/distributions/index.js'
import type { Scope } from '../../../results/index.js'
import type { ClientOperation } from '../../../scenario/index.js'
import { CheckError } from '../check-error.js'
import { Player, type RunTimeline, type Setting } from '../counterexample/player.js'
import { keptStateError } from '../host/audit.js'
import { mayCrash } from '../host/budget.js'
import { Host } from '../host/host.js'
import { earliest, type Member, timerOf } from '../host/member.js'
import { obstacle } from '../host/obstacle.js'
import { type Step, stepOf, type Violation } from '../host/step.js'
import { operationsOf } from '../host/workload.js'
import { READ_FINALLY, WRITE_UNSHOWN } from '../properties/exercise.js'
import { type Ledger, newLedger } from '../properties/ledger.js'
import { Monitor } from '../properties/monitor.js'
import { settle } from '../search/settle.js'
import { isOwnCondition, type Subject } from '../subject.js'
import { Catalogue } from './catalogue.js'
import { type Move, Moves } from './moves.js'
import { CRASHES, insert, LEDGER, MEMBERS, READS, Representatives, WRITES } from './symmetry.js'
import { ListSet, Lists } from './tables.js'

/** Bounds on memory, about 1 GB in all: parts of members' states, moves, and numbers in the states of the group. */
const MOST_PARTS = 40_000_000
const MOST_MOVES = 500_000
const MOST_NUMBERS = 130_000_000

/**
 * Breadth-first search over all states within a scope. Messages are a set that only grows, as in models in TLA+. So
 * each can arrive late, twice or never. There is no time: a timer that is set can go off in any state.
 */
export class Explorer {
  /** All runs of up to so many steps are checked. */
  depth = 0
  steps = 0
  /** The events that exercise properties. */
  events = 0
  /** The conditions of `sometimes` that were true in some state. */
  readonly reached = new Set<string>()
  /** The bounds of the scope that left out a state. */
  readonly cuts = new Set<'terms' | 'depth'>()
  failure: { readonly violation: Violation; readonly path: readonly Step[] } | null = null
  readonly moves: Moves
  readonly representatives: Representatives | null
  readonly #subject: Subject
  readonly #scope: Scope
  readonly #ledgers = new Catalogue<Ledger>()
  readonly #seen = new ListSet()
  /** The states as they were reached, and for each the state and the move before it. */
  readonly #states: Lists
  readonly #origins = new Lists()
  /** By ledger and move: the next ledger, or the property that the move breaks. */
  readonly #entries: Map<number, number | Violation>[] = []
  readonly #plainMoves: (readonly Move[])[] = []
  /** By value: what a client can ask for. */
  readonly #operations: (ClientOperation | null)[][] = []
  /** States that follow an acknowledgement or a later crash, and wait for `recover`. */
  readonly atRisk: number[] = []
  /** The same without their messages, which a recovery does not get. */
  readonly #risks = new ListSet()
  #next = 0
  #levelEnd = 1

  constructor(subject: Subject, scope: Scope, symmetric: boolean) {
    const { traits, config, names } = subject
    this.#subject = subject
    this.#scope = scope
    this.moves = new Moves(subject)
    this.representatives =
      symmetric && traits.symmetry
        ? new Representatives(traits.symmetry, config, names.length, this.moves, this.#ledgers)
        : null
    this.#states = this.representatives === null ? this.#seen.lists : new Lists()
    const monitor = new Monitor(subject)
    const host = new Host(subject, [], { draw: distribution => quantile(distribution, 0.5) }, monitor)
    host.start()
    this.events = monitor.events
    this.#noteConditions(monitor)
    if (monitor.violation !== null) {
      this.failure = { violation: monitor.violation, path: [] }
    } else {
      this.#add(
        [
          this.#ledgers.idOf(monitor.ledger),
          0,
          0,
          0,
          ...names.map((_, m) => this.moves.localIn(host, m)),
          ...this.moves.sentIn(host),
        ],
        -1,
      )
    }
  }

  get states(): number {
    return this.#states.size
  }

  get isComplete(): boolean {
    return this.#next === this.states || this.cuts.has('depth')
  }

  get isOver(): boolean {
    const { locals, messages, all } = this.moves
    const isFull =
      locals.weight + messages.weight + this.#ledgers.weight > MOST_PARTS ||
      all.length > MOST_MOVES ||
      this.#states.weight > MOST_NUMBERS
    return this.failure !== null || this.isComplete || this.states > this.#scope.states || isFull
  }

  /** Takes all steps from the next `count` states. */
  expand(count: number): void {
    for (let i = 0; i < count && !this.isOver; i++) {
      if (this.depth === this.#scope.depth) this.cuts.add('depth')
      else this.#expand(this.#states.at(this.#next))
      if (this.cuts.has('depth') || this.failure !== null || ++this.#next < this.#levelEnd || this.isComplete) continue
      this.#levelEnd = this.states
      this.depth += 1
    }
  }

  /** The failing run with times. */
  timeline(): RunTimeline {
    const { path, violation } = this.failure!
    const player = this.#play(path)
    if (player !== null && isOwnCondition(this.#subject, violation.property) && !this.#breaksAtEnd(path, player))
      throw keptStateError(violation.property, this.#subject)
    const host = player?.host
    if (host !== undefined) return { ...this.#setting, draws: host.draws, steps: host.steps }
    throw new CheckError(
      `exhaustive search broke \`${violation.property}\` by steps that cannot happen once time passes`,
      'use another --strategy',
    )
  }

  /** The search has seen all earlier states of a path pass, so a condition that keeps no state breaks only in the last. */
  #breaksAtEnd(path: readonly Step[], { monitor }: Player): boolean {
    const { property } = this.failure!.violation
    return (
      monitor.broken.includes(property) &&
      (path.length === 0 || !this.#play(path.slice(0, -1))?.monitor.broken.includes(property))
    )
  }

  /** Lets time pass without faults from one state. A lost write is one that never returns, which no single state shows. */
  recover(state: number): void {
    const path = this.#pathTo(state)
    const player = this.#play(path)
    if (player === null) return
    settle(player.host, player.monitor, true)
    const { violation, events } = player.monitor
    this.events |= events & (READ_FINALLY | WRITE_UNSHOWN)
    if (violation !== null) this.failure ??= { violation, path }
  }

  get #setting(): Setting {
    return { drift: this.#subject.names.map(() => 0), draws: [], lateTimers: true, loses: true }
  }

  /** Null if the steps cannot happen once time passes. */
  #play(path: readonly Step[]): Player | null {
    const player = new Player(this.#subject, this.#setting)
    const { host } = player
    for (const given of path) {
      const step = stepOf(given.kind, given.member, given)
      const member = host.members[step.member]
      const timer = step.kind === 'timer' ? timerOf(member, step.text) : undefined
      const at = Math.max(host.now, timer === undefined ? 0 : earliest(member, timer))
      const text = JSON.stringify(given.envelope?.message)
      const like =
        given.envelope === null
          ? []
          : player.sentOn(step.peer, step.member).filter(({ message }) => JSON.stringify(message) === text)
      step.envelope = like.find(({ deliveries }) => deliveries === 0) ?? like[0] ?? null
      if ((step.kind === 'receive' && step.envelope === null) || obstacle(host, step, at) !== null) return null
      player.perform(step, at, given.draws)
    }
    return player
  }

  #expand(state: readonly number[]): void {
    const { moves } = this
    const scope = this.#scope
    const members = this.#subject.names.map((_, m) => moves.member(state[MEMBERS + m]))
    const take = (list: readonly Move[], counter = -1): void => {
      for (const move of list) if (this.failure === null) this.#take(state, members, move, counter)
    }
    for (let i = MEMBERS + members.length; i < state.length; i++) {
      const m = moves.receivers[state[i]]
      if (members[m].status !== null) take(moves.onMessage(state[MEMBERS + m], state[i]))
    }
    const request = state[WRITES] + state[READS]
    for (let m = 0; m < members.length; m++) {
      const local = state[MEMBERS + m]
      take(
        (this.#plainMoves[local] ??= this.#ownSteps(members[m], m).flatMap((step, i) =>
          moves.on(local, `own ${i}`, () => ({ ...step })),
        )),
      )
      if (members[m].status === null) continue
      if (state[CRASHES] < scope.crashes && mayCrash(this.#subject, members, m)) {
        take(
          moves.on(local, 'crash', () => stepOf('crash', m)),
          CRASHES,
        )
      }
      const value = state[WRITES] + 1
      const ask = (kind: 'write' | 'read', value: number, counter: number): void => {
        const operations = (this.#operations[value] ??= operationsOf(this.#subject.workload, value))
        for (const [i, operation] of operations.entries()) {
          // Negative keys cannot be those of messages.
          const key = -1 - request - 1024 * (value + 1024 * i)
          take(
            moves.on(local, key, () => stepOf(kind, m, { value, operation }), request),
            counter,
          )
        }
      }
      if (value <= scope.writes) ask('write', value, WRITES)
      if (state[READS] < scope.reads) ask('read', 0, READS)
    }
  }

  /** The steps that a member can take whatever the others do. */
  #ownSteps({ status, timers, storage, suspects }: Member, m: number): Step[] {
    if (status === null) return [stepOf('restart', m)]
    const trusted =
      this.#subject.silence === 0 ? [] : [...suspects.keys()].filter(peer => peer !== m && !suspects[peer])
    return [
      ...(storage.unsynced.length > 0 ? [stepOf('sync', m)] : []),
      ...timers.map(({ name }) => stepOf('timer', m, { text: name })),
      ...trusted.map(peer => stepOf('suspect', m, { peer })),
    ]
  }

  #take(state: readonly number[], members: readonly Member[], move: Move, counter: number): void {
    this.steps += 1
    if (move.violation !== null) return this.#fail(move.violation, move)
    const m = move.step.member
    const moved = this.moves.member(move.local)
    if ((moved.status?.term ?? 0) > this.#scope.terms) return void this.cuts.add('terms')
    const serves = moved.status?.serving === true
    const ledger = move.observations.length === 0 && !serves ? state[LEDGER] : this.#enter(state[LEDGER], move, moved)
    if (typeof ledger !== 'number') return this.#fail(ledger, move)
    const next = state.slice()
    next[LEDGER] = ledger
    next[MEMBERS + m] = move.local
    if (counter >= 0) next[counter] += 1
    for (const sentMessage of move.sent) insert(next, MEMBERS + members.length, sentMessage)
    if (!this.#add(next, move.id)) return
    if (this.#risksWrite(move, ledger) && this.#risks.add(next.slice(0, MEMBERS + members.length)))
      this.atRisk.push(this.states - 1)
    if (!serves && this.#subject.invariants.length === 0 && this.reached.size === this.#subject.sometimes.length) return
    const monitor = new Monitor(this.#subject, { ...newLedger(), history: this.#ledgers.values[ledger].history })
    monitor.checkStep(members.with(m, moved), m, 0)
    this.#noteConditions(monitor)
    if (monitor.violation !== null) this.#fail(monitor.violation, move)
  }

  /** Each state is judged once, whatever the steps that led there. That is right only while every memory stays empty. */
  #noteConditions({ conditions: { reached, remembering } }: Monitor): void {
    for (const name of reached) this.reached.add(name)
    if (remembering === undefined) return
    throw new CheckError(
      `exhaustive search merges runs that reach the same state, but the condition \`${remembering}\` keeps a \`memory\` of its run`,
      'use another --strategy, or keep that value in the state of a member',
    )
  }

  #risksWrite({ step, observations }: Move, ledger: number): boolean {
    const { properties, behaviour } = this.#subject
    if (!behaviour.isStore || !properties.has('durability')) return false
    if (step.kind !== 'crash' && !observations.some(({ kind }) => kind === 'replied')) return false
    return this.#ledgers.values[ledger].values.some(
      written => written?.acknowledged && (step.kind === 'crash' || !written.applied),
    )
  }

  #enter(ledger: number, move: Move, { status }: Member): number | Violation {
    const known = (this.#entries[ledger] ??= new Map())
    if (!known.has(move.id)) {
      const monitor = new Monitor(this.#subject, this.#ledgers.copyOf(ledger))
      for (const observation of move.observations) monitor.observe(observation)
      if (status?.serving) monitor.servesIn(status.term, move.step.member)
      this.events |= monitor.events
      known.set(move.id, monitor.violation ?? this.#ledgers.idOf(monitor.ledger))
    }
    return known.get(move.id)!
  }

  #add(state: readonly number[], move: number): boolean {
    if (!this.#seen.add(this.representatives?.of(state) ?? state)) return false
    if (this.representatives !== null) this.#states.add(state)
    this.#origins.add([this.#next, move])
    return true
  }

  #fail(violation: Violation, last: Move): void {
    this.failure = { violation, path: [...this.#pathTo(this.#next), last.step] }
  }

  #pathTo(state: number): Step[] {
    const path: Step[] = []
    for (let index = state; index > 0; index = this.#origins.at(index)[0])
      path.push(this.moves.all[this.#origins.at(index)[1]].step)
    return path.reverse()
  }
}

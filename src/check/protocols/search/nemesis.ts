import type { Status } from '../../../algorithms/protocols/index.js'
import { type Step, stepOf } from '../host/step.js'
import type { FaultKind } from '../subject.js'
import type { Clients } from './clients.js'
import type { Network } from './network.js'
import type { Swarm } from './swarm.js'
import type { Timeline } from './timeline.js'

/** A fault that is aimed at one member. */
type Strike = (m: number) => void

/** Moments at which a protocol is most exposed. */
const moments = ['leads', 'changes', 'commits', 'writes', 'syncs', 'restarts'] as const
type Moment = (typeof moments)[number]

const chances: Readonly<Record<Moment, readonly number[]>> = {
  leads: [0, 0.3, 0.6, 0.9],
  changes: [0, 0, 0.1, 0.3],
  commits: [0, 0, 0.1, 0.5],
  writes: [0, 0, 0, 0.03, 0.15],
  syncs: [0, 0, 0, 0.03, 0.3],
  restarts: [0, 0, 0.3, 0.7],
}

/**
 * Injects the faults of one run. Some come at random times. Others follow a moment such as an election or a commit,
 * because random times rarely hit the short intervals in which bugs hide.
 */
export class Nemesis {
  readonly #line: Timeline
  readonly #swarm: Swarm
  readonly #network: Network
  readonly #clients: Clients
  readonly #all: readonly number[]
  readonly #reflexes = new Map<
    Moment,
    { chance: number; readonly atOnce: number; readonly strikes: readonly Strike[] }
  >()
  /** The members that the last partition left out. */
  #outside: readonly number[] = []
  /** Counts partitions, so that the end of one does not heal a later one. */
  #partitions = 0
  #committed = 0
  readonly #fading: number

  constructor(line: Timeline, swarm: Swarm, network: Network, clients: Clients) {
    const { dice, host } = line
    this.#line = line
    this.#swarm = swarm
    this.#network = network
    this.#clients = clients
    this.#all = [...host.members.keys()]
    this.#fading = dice.pick([0.6, 0.85, 0.97])
    const strikes = this.#strikes()
    if (strikes.length === 0) return
    const some = (most: number): Strike[] => Array.from({ length: 1 + dice.below(most) }, () => dice.pick(strikes))
    // Some bugs need the same fault at the same kind of moment several times, and nothing else in between.
    const focus = dice.chance(0.35) ? dice.pick([...moments, 'leads', 'changes']) : null
    for (const moment of moments) {
      const chance = focus === null ? dice.pick(chances[moment]) : Number(moment === focus)
      this.#reflexes.set(moment, { chance, atOnce: dice.pick([0.1, 0.5, 1]), strikes: some(focus === null ? 2 : 1) })
    }
    const regular = some(5)
    const gap = host.subject.patience * dice.pick([0.5, 1, 2, 4])
    const next = (): void => {
      const leaders = clients.leaders()
      dice.pick(regular)(dice.pick(leaders.length > 0 && dice.chance(0.6) ? leaders : this.#all))
      line.after(1 + dice.exponential(gap), next)
    }
    line.after(dice.exponential(gap), next)
  }

  stepped({ member: m, kind }: Step, before: Status | null): void {
    const now = this.#line.host.members[m].status
    if (now === null) return
    if (before === null) return this.react('restarts', m)
    if ((now.leader === m && before.leader !== m) || (now.serving && !before.serving)) {
      this.#line.after(0, () => this.#clients.greet(m))
      this.react('leads', m)
    } else if (now.role !== before.role || now.term !== before.term) this.react('changes', m)
    else if (now.commitIndex > this.#committed) this.react('commits', m)
    else if (kind === 'sync') this.react('syncs', m)
    this.#committed = Math.max(this.#committed, now.commitIndex)
  }

  react(moment: Moment, m: number): void {
    const { dice } = this.#line
    const reflex = this.#reflexes.get(moment)
    if (reflex === undefined || !dice.chance(reflex.chance)) return
    // Faults cause further moments. Without an end to them, the group would never get far enough to show the damage.
    reflex.chance *= this.#fading
    this.#line.after(dice.chance(reflex.atOnce) ? 0 : dice.exponential(2 * this.#network.latency), () =>
      dice.pick(reflex.strikes)(m),
    )
  }

  #strikes(): Strike[] {
    const line = this.#line
    const { dice, host } = line
    const others = (m: number): number[] => this.#all.filter(other => other !== m)
    const table: readonly (readonly [needs: readonly FaultKind[], weight: number, strike: Strike])[] = [
      [['crash'], 3, m => this.#crash([m], 1)],
      [['crash'], 1, m => this.#crash([m], this.#span())],
      [['crash'], 1, () => this.#crash([dice.pick(this.#all)], 1)],
      [['crash'], 1, m => this.#crash(dice.pick([this.#all, others(m)]), dice.pick([1, this.#span()]))],
      [['pause'], 2, m => this.#pause(m)],
      [['partition'], 2, m => this.#split([m])],
      [['partition'], 1, m => this.#split(dice.shuffled(others(m)).slice(0, this.#minority()))],
      [['partition'], 3, m => this.#swap(m)],
      [['partition', 'crash'], 2, m => this.#crash(this.#swap(m), 1)],
      [['partition'], 1, () => this.#split(this.#all.filter(() => dice.chance(0.5)))],
      [
        ['partition'],
        1,
        m => this.#cut(dice.pick([(from: number) => from === m, (_: number, to: number) => to === m])),
      ],
      [['partition'], 1, () => this.#partial()],
      [['loss'], 3, () => this.#filter()],
      [['delay', 'reorder'], 2, m => this.#network.resurface(m)],
      [['delay', 'reorder'], 1, m => this.#network.detain(m)],
      [['delay', 'reorder', 'crash'], 3, m => this.#outlive(m)],
      [['disk-stall'], 1, m => this.#stall(dice.pick([[m], others(m)]))],
      [
        ['clock-step'],
        2,
        m =>
          this.#inject('clock-step', stepOf('clock-step', m, { value: Math.ceil(this.#span()) * dice.pick([1, -1]) })),
      ],
      [['false-suspicion'], 6, m => this.#suspect(m)],
      [['membership'], 1, m => this.#clients.reconfigure(m)],
      [['membership'], host.subject.traits.orders.transfer === undefined ? 0 : 2, m => this.#transfer(m)],
    ]
    return table.flatMap(([needs, weight, strike]) =>
      needs.every(kind => this.#swarm.has(kind)) ? new Array(weight).fill(strike) : [],
    )
  }

  #inject(kind: FaultKind, step: Step): boolean {
    const happened = this.#line.attempt(step)
    if (happened) this.#swarm.count(kind)
    return happened
  }

  /** From a fraction of the members' patience to several times as long. */
  #span(): number {
    const { dice, host } = this.#line
    return host.subject.patience * dice.pick([0.3, 1.2, 2, 3, 6]) * dice.between(0.5, 1.5)
  }

  #minority(): number {
    return Math.max(1, (this.#all.length - 1) >> 1)
  }

  #crash(members: readonly number[], length: number): void {
    const line = this.#line
    for (const m of members)
      if (this.#inject('crash', stepOf('crash', m))) line.after(length, () => line.attempt(stepOf('restart', m)))
  }

  /** The last messages of a member arrive when it has restarted, and may have forgotten them. */
  #outlive(m: number): void {
    this.#network.detain(m)
    this.#crash([m], 1)
    // It must reach the others to rejoin before these messages arrive.
    this.#network.heal()
  }

  #pause(m: number): void {
    const line = this.#line
    if (this.#inject('pause', stepOf('pause', m)))
      line.after(this.#span(), () => line.attempt(stepOf('resume', m), () => this.#clients.greet(m)))
  }

  #stall(members: readonly number[]): void {
    this.#swarm.count('disk-stall')
    for (const m of members) this.#line.stall(m, this.#span())
  }

  #suspect(peer: number): void {
    for (const m of this.#all)
      if (this.#line.dice.chance(0.7)) this.#inject('false-suspicion', stepOf('suspect', m, { peer }))
  }

  #transfer(m: number): void {
    const line = this.#line
    this.#inject('membership', stepOf('transfer', m, { peer: line.dice.pick(this.#all) }))
    if (this.#swarm.has('partition') && line.dice.chance(0.5))
      line.after(line.dice.exponential(this.#network.latency), () => this.#split([m]))
  }

  /** Cuts off `m`, so that the new majority shares as few members as possible with the last one. Returns those members. */
  #swap(m: number): number[] {
    const inside = this.#line.dice.shuffled(this.#all.filter(other => other !== m && !this.#outside.includes(other)))
    this.#split([m, ...inside.splice(0, this.#minority() - 1)])
    return inside
  }

  #split(side: readonly number[]): void {
    this.#cut((from, to) => side.includes(from) !== side.includes(to))
    this.#outside = side
  }

  /** Cuts some pairs, so that members which cannot reach each other may both reach a third. */
  #partial(): void {
    const cut = this.#all.map(() => this.#all.map(() => this.#line.dice.chance(0.4)))
    this.#cut((from, to) => cut[Math.min(from, to)][Math.max(from, to)])
  }

  #cut(isCut: (from: number, to: number) => boolean): void {
    this.#swarm.count('partition')
    this.#network.partition(isCut)
    this.#healLater()
  }

  #filter(): void {
    this.#network.filter()
    this.#healLater()
  }

  #healLater(): void {
    const mine = ++this.#partitions
    this.#line.after(this.#span() + this.#span(), () => {
      if (this.#partitions !== mine) return
      this.#outside = []
      this.#network.heal()
    })
  }
}

import type { Status } from '../../../algorithms/protocols/index.js'
import { isTimerStep, RESTART } from '../host/runtime.js'
import { type Step, stepOf } from '../host/step.js'
import type { FaultKind } from '../subject.js'
import type { Clients } from './clients.js'
import type { Network } from './network.js'
import type { ProcessFaults } from './process-faults.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

/** A fault that is aimed at one member. */
type Strike = (m: number) => void

/** Moments at which a protocol is most exposed. */
const moments = ['leads', 'changes', 'commits', 'writes', 'syncs', 'restarts'] as const
type Moment = (typeof moments)[number]

// A list holds the values from which a run or a fault draws one, each with the same probability.

/** The probability that a moment triggers a fault. */
const TRIGGER_CHANCES: Readonly<Record<Moment, readonly number[]>> = {
  leads: [0, 0.3, 0.6, 0.9],
  changes: [0, 0, 0.1, 0.3],
  commits: [0, 0, 0.1, 0.5],
  writes: [0, 0, 0, 0.03, 0.15],
  syncs: [0, 0, 0, 0.03, 0.3],
  restarts: [0, 0, 0.3, 0.7],
}
/** Each fault that a moment triggers multiplies the probability of that moment by this factor. */
const TRIGGER_DECAYS = [0.6, 0.85, 0.97]
/** The probability that a triggered fault comes at once, and not about one round trip later. */
const IMMEDIATE_CHANCES = [0.1, 0.5, 1]
/** The probability that only one kind of moment triggers faults in a run, and the kinds from which it is drawn. */
const FOCUS_CHANCE = 0.35
const FOCUS_MOMENTS: readonly Moment[] = [...moments, 'leads', 'changes']
/** The most kinds of faults that a moment triggers, and that come at random times. */
const MOST_TRIGGERED_KINDS = 2
const MOST_TIMED_KINDS = 5

/** The mean time between faults that come at random times, in units of the members' timeout. */
const MEAN_GAPS = [0.5, 1, 2, 4]
/** The probability that such a fault is aimed at a leader. */
const LEADER_CHANCE = 0.6
/** The length of a fault in units of the members' timeout, and the fraction by which it varies up and down. */
const LENGTHS = [0.3, 1.2, 2, 3, 6]
const LENGTH_JITTER = 0.5
export const LONGEST_FAULT = Math.max(...LENGTHS) * (1 + LENGTH_JITTER)

/** The probability that a member is on the first side of a random partition. */
const SIDE_CHANCE = 0.5
/** The probability that a partial partition cuts the link between two members. */
const LINK_CUT_CHANCE = 0.4
/** The probability that a member takes part in a false suspicion. */
const SUSPICION_CHANCE = 0.7
/** The probability that a member is cut off while it transfers the leadership. */
const TRANSFER_CUT_CHANCE = 0.5

/**
 * Injects the faults of one run. Some come at random times. Others follow a moment such as an election or a commit,
 * because random times rarely hit the short intervals in which bugs hide.
 */
export class Nemesis {
  readonly #line: TimedHost
  readonly #swarm: Swarm
  readonly #network: Network
  readonly #clients: Clients
  readonly #processes: ProcessFaults | null
  readonly #all: readonly number[]
  readonly #triggers = new Map<
    Moment,
    { chance: number; readonly atOnce: number; readonly strikes: readonly Strike[] }
  >()
  /** The members that the last partition left out. */
  #outside: readonly number[] = []
  /** Counts partitions, so that the end of one does not heal a later one. */
  #partitions = 0
  #committed = 0
  readonly #decay: number

  constructor(line: TimedHost, swarm: Swarm, network: Network, clients: Clients, processes: ProcessFaults | null) {
    const { random, host } = line
    this.#line = line
    this.#swarm = swarm
    this.#network = network
    this.#clients = clients
    this.#processes = processes
    this.#all = [...host.members.keys()]
    this.#decay = random.pick(TRIGGER_DECAYS)
    const strikes = this.#strikes()
    if (strikes.length === 0 || swarm.background === 'none') return
    const some = (most: number): Strike[] => Array.from({ length: 1 + random.below(most) }, () => random.pick(strikes))
    // Some bugs need the same fault at the same kind of moment several times, and nothing else in between.
    const focus = random.chance(FOCUS_CHANCE) ? random.pick(FOCUS_MOMENTS) : null
    for (const moment of swarm.background === 'full' ? moments : []) {
      const chance = focus === null ? random.pick(TRIGGER_CHANCES[moment]) : Number(moment === focus)
      this.#triggers.set(moment, {
        chance,
        atOnce: random.pick(IMMEDIATE_CHANCES),
        strikes: some(focus === null ? MOST_TRIGGERED_KINDS : 1),
      })
    }
    const regular = some(MOST_TIMED_KINDS)
    const gap = host.subject.timeout * random.pick(MEAN_GAPS)
    const next = (): void => {
      const leaders = clients.leaders()
      random.pick(regular)(random.pick(leaders.length > 0 && random.chance(LEADER_CHANCE) ? leaders : this.#all))
      line.after(1 + random.exponential(gap), next)
    }
    line.after(random.exponential(gap), next)
  }

  stepped(step: Step, before: Status | null): void {
    const { member: m, kind } = step
    const now = this.#line.host.members[m].status
    if (now === null) return
    if (before === null || (this.#processes !== null && isTimerStep(step, RESTART))) return this.react('restarts', m)
    if ((now.leader === m && before.leader !== m) || (now.serving && !before.serving)) {
      this.#line.after(0, () => this.#clients.sendEagerRequests(m))
      this.react('leads', m)
    } else if (now.role !== before.role || now.term !== before.term) {
      this.react('changes', m)
    } else if (now.commitIndex > this.#committed) {
      this.react('commits', m)
    } else if (kind === 'sync') {
      this.react('syncs', m)
    }
    this.#committed = Math.max(this.#committed, now.commitIndex)
  }

  react(moment: Moment, m: number): void {
    const { random } = this.#line
    const trigger = this.#triggers.get(moment)
    if (trigger === undefined || !random.chance(trigger.chance)) return
    // Faults cause further moments. Without an end to them, the group would never get far enough to show the damage.
    trigger.chance *= this.#decay
    this.#line.after(random.chance(trigger.atOnce) ? 0 : random.exponential(2 * this.#network.latency), () =>
      random.pick(trigger.strikes)(m),
    )
  }

  #strikes(): Strike[] {
    const line = this.#line
    const { random, host } = line
    const others = (m: number): number[] => this.#all.filter(other => other !== m)
    const table: readonly (readonly [needs: readonly FaultKind[], weight: number, strike: Strike])[] = [
      [['crash'], 3, m => this.crash([m], 1)],
      [['crash'], 1, m => this.crash([m], this.#drawLength())],
      [['crash'], 1, () => this.crash([random.pick(this.#all)], 1)],
      [['crash'], 1, m => this.crash(random.pick([this.#all, others(m)]), random.pick([1, this.#drawLength()]))],
      [['pause'], 2, m => this.pause(m, () => this.#drawLength())],
      [['partition'], 2, m => this.split([m])],
      [['partition'], 1, m => this.split(random.shuffled(others(m)).slice(0, this.minority()))],
      [['partition'], 3, m => this.#swap(m)],
      [['partition', 'crash'], 2, m => this.crash(this.#swap(m), 1)],
      [['partition'], 1, () => this.split(this.#all.filter(() => random.chance(SIDE_CHANCE)))],
      [
        ['partition'],
        1,
        m => this.#cut(random.pick([(from: number) => from === m, (_: number, to: number) => to === m])),
      ],
      [['partition'], 1, () => this.#cutSomeLinks()],
      [['partition'], host.subject.model !== null && host.subject.traits.hasLeader ? 6 : 0, () => this.#cutReplica()],
      [['loss'], 3, () => this.#filter()],
      [['delay', 'reorder'], 2, m => this.#network.redeliverOld(m)],
      [['delay', 'reorder'], 1, m => this.#network.delayRecent(m)],
      [['delay', 'reorder', 'crash'], 3, m => this.#crashBeforeDelivery(m)],
      [['disk-stall'], 1, m => this.#stall(random.pick([[m], others(m)]))],
      [
        ['clock-step'],
        2,
        m =>
          this.#inject(
            'clock-step',
            stepOf('clock-step', m, { value: Math.ceil(this.#drawLength()) * random.pick([1, -1]) }),
          ),
      ],
      [['false-suspicion'], 6, m => this.#suspect(m)],
      [['membership'], 1, m => this.#clients.reconfigure(m)],
      [['membership'], host.subject.traits.orders.transfer === undefined ? 0 : 2, m => this.#transfer(m)],
      [['reset'], 2, m => this.#processes?.reset(m)],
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

  /** From a fraction of the members' timeout to several times as long. */
  #drawLength(): number {
    const { random, host } = this.#line
    return host.subject.timeout * random.pick(LENGTHS) * random.between(1 - LENGTH_JITTER, 1 + LENGTH_JITTER)
  }

  minority(): number {
    return Math.max(1, (this.#all.length - 1) >> 1)
  }

  crash(members: readonly number[], length: number): void {
    const line = this.#line
    for (const m of members) {
      if (this.#processes?.killsInstead(m, length)) continue
      if (this.#inject('crash', stepOf('crash', m))) line.after(length, () => line.attempt(stepOf('restart', m)))
    }
  }

  /** The last messages of a member arrive when it has restarted, and may have forgotten them. */
  #crashBeforeDelivery(m: number): void {
    this.#network.delayRecent(m)
    this.crash([m], 1)
    // It must reach the others to rejoin before these messages arrive.
    this.#network.heal()
  }

  pause(m: number, drawLength: () => number): void {
    const line = this.#line
    if (this.#inject('pause', stepOf('pause', m)))
      line.after(drawLength(), () => line.attempt(stepOf('resume', m), () => this.#clients.sendEagerRequests(m)))
  }

  #stall(members: readonly number[]): void {
    this.#swarm.count('disk-stall')
    for (const m of members) this.#line.stall(m, this.#drawLength())
  }

  #suspect(peer: number): void {
    for (const m of this.#all)
      if (this.#line.random.chance(SUSPICION_CHANCE)) this.#inject('false-suspicion', stepOf('suspect', m, { peer }))
  }

  #transfer(m: number): void {
    const line = this.#line
    this.#inject('membership', stepOf('transfer', m, { peer: line.random.pick(this.#all) }))
    if (this.#swarm.has('partition') && line.random.chance(TRANSFER_CUT_CHANCE))
      line.after(line.random.exponential(this.#network.latency), () => this.split([m]))
  }

  /** Cuts off `m`, so that the new majority shares as few members as possible with the last one. Returns those members. */
  #swap(m: number): number[] {
    const inside = this.#line.random.shuffled(this.#all.filter(other => other !== m && !this.#outside.includes(other)))
    this.split([m, ...inside.splice(0, this.minority() - 1)])
    return inside
  }

  split(side: readonly number[]): void {
    this.#cut((from, to) => side.includes(from) !== side.includes(to))
    this.#outside = side
  }

  /** Cuts some pairs, so that members which cannot reach each other may both reach a third. */
  #cutSomeLinks(): void {
    const cut = this.#all.map(() => this.#all.map(() => this.#line.random.chance(LINK_CUT_CHANCE)))
    this.#cut((from, to) => cut[Math.min(from, to)][Math.max(from, to)])
  }

  /** Cuts one more replica off from the primaries, which still reach their controller. So the in-sync set shrinks in steps. */
  #cutReplica(): void {
    const leaders = this.#clients.leaders()
    const replicas = [...this.#outside, this.#line.random.pick(this.#all.slice(0, -1))].filter(
      m => !leaders.includes(m),
    )
    const isBetween = (a: number, b: number): boolean => leaders.includes(a) && replicas.includes(b)
    this.#cut((from, to) => isBetween(from, to) || isBetween(to, from))
    this.#outside = replicas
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
    this.#line.after(this.#drawLength() + this.#drawLength(), () => {
      if (this.#partitions !== mine) return
      this.#outside = []
      this.#network.heal()
    })
  }
}

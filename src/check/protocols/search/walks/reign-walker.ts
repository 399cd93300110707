import type { Envelope } from '../../host/step.js'
import { typeOf } from '../network.js'
import type { Moves } from './moves.js'
import type { Walker } from './walker.js'

const REIGNS = 10
/** The most timers until a new leader serves, and the most messages for each member that follow one timer. */
const MOST_TIMERS = 40
const MOST_DELIVERIES = 8
/** The most actions of a reign, the most requests of one action, and the most round trips of one. */
const MOST_ACTIONS = 3
const MOST_REQUESTS = 3
const MOST_ROUND_TRIPS = 3
/** The old messages of each sender and type that arrive together. */
const MOST_OLD = 3
const READ_CHANCE = 0.2

const joins = (apart: readonly number[], { from, to }: Envelope): boolean =>
  !apart.includes(from) && !apart.includes(to)

/**
 * Schedules a walk through many changes of leader. Each leader gets requests that no other member hears of, reaches
 * some of the others, or receives old messages, and is then cut off. So logs diverge, as in figure 8 of the Raft paper.
 */
export class ReignWalker implements Walker {
  readonly delaysSyncs = false
  readonly #moves: Moves
  /** The messages that can arrive next. Any others arrive only as old ones. */
  #current: Envelope[] = []
  /** The number of messages that were sent before this reign. */
  #sentBefore = 0

  constructor(moves: Moves) {
    this.#moves = moves
  }

  sent(envelope: Envelope): void {
    this.#current.push(envelope)
  }

  walk(): void {
    const { host, random } = this.#moves
    for (let reign = 0; reign < REIGNS && host.judge.violation === null; reign++) {
      this.#sentBefore = host.envelopes.length
      const leader = this.#elect()
      for (let left = 1 + random.below(MOST_ACTIONS); left > 0 && leader !== null; left--) {
        const action = random.below(7)
        if (action < 3) this.#ask(leader)
        else if (action < 5) this.#exchange(leader)
        else this.#deliverOld(leader)
        this.#moves.catchUp()
      }
    }
  }

  /** A bare majority runs on time, without the last leader. Returns the member that then serves; null if none does. */
  #elect(): number | null {
    const moves = this.#moves
    const { members } = moves.host
    const termOf = (m: number): number => (members[m].status?.serving ? members[m].status.term : -Infinity)
    const order = moves.random.shuffled(members.keys())
    const last = order.reduce((a, b) => (termOf(b) > termOf(a) ? b : a))
    const lastTerm = termOf(last)
    const apart = [last, ...order.filter(m => m !== last)].slice(0, Math.max(1, (members.length - 1) >> 1))
    this.#current = []
    for (let timers = MOST_TIMERS; timers > 0 && moves.fireEarliestTimer(apart); timers--) {
      moves.catchUp()
      for (let left = MOST_DELIVERIES * members.length; left > 0 && this.#current.length > 0; left--) {
        const next = this.#current.shift()!
        if (!joins(apart, next)) continue
        this.#deliver(next)
        if (termOf(next.to) > lastTerm) return next.to
      }
    }
    return null
  }

  #ask(leader: number): void {
    const { random, clients } = this.#moves
    for (let count = 1 + random.below(MOST_REQUESTS); count > 0; count--) clients.request(leader, READ_CHANCE)
  }

  #exchange(leader: number): void {
    const moves = this.#moves
    const { host, random } = moves
    const apart = [...host.members.keys()].filter(m => m !== leader && random.chance(0.5))
    for (let ways = 2 * (1 + random.below(MOST_ROUND_TRIPS)); ways > 0; ways--) {
      if (this.#current.length === 0) {
        moves.fireEarliestTimer(apart)
        moves.catchUp()
      }
      for (const envelope of this.#current.splice(0)) if (joins(apart, envelope)) this.#deliver(envelope)
    }
  }

  #deliverOld(leader: number): void {
    const { envelopes, subject } = this.#moves.host
    const mayRepeat = subject.faults.has('duplicate')
    const counts = new Map<string, number>()
    const old: Envelope[] = []
    for (let e = this.#sentBefore - 1; e >= 0; e--) {
      const { from, to, deliveries, message } = envelopes[e]
      if (to !== leader || from === leader || (deliveries > 0 && !mayRepeat)) continue
      const kind = `${from} ${typeOf(message)}`
      const count = counts.get(kind) ?? 0
      counts.set(kind, count + 1)
      if (count < MOST_OLD) old.push(envelopes[e])
    }
    for (const envelope of old.reverse()) this.#deliver(envelope)
  }

  #deliver(envelope: Envelope): void {
    this.#moves.deliver(envelope)
    this.#moves.catchUp()
  }
}

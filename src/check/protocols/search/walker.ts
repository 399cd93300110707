import { earliest, latest } from '../host/member.js'
import { type Envelope, receiving, stepOf } from '../host/step.js'
import { servesClients } from '../subject.js'
import type { Clients } from './clients.js'
import { typeOf } from './network.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

// A list holds the values from which a walk or a turn draws one, each with the same probability.

/** The probabilities that a walk has crashes, and that it has duplicates. */
const CRASH_CHANCE = 0.6
const DUPLICATE_CHANCE = 0.7
/** The probability that a member crashes right after it has sent a message. */
const SENDER_CRASH_CHANCES = [0, 0.03, 0.1]
/** The probability that a turn delivers its next message, and the most that it delivers for each member. */
const DELIVERY_CHANCES = [0.6, 1, 1]
const MOST_DELIVERIES = 8
/** The probability that a turn leaves out no member. */
const WHOLE_GROUP_CHANCE = 0.1
/** The probability that a turn ends when a member changes its role, before the others hear of that. */
const STOP_CHANCE = 0.35
/** The probability that this member is then left out, and that it is left out of each further turn. */
const HIDE_CHANCE = 0.6
const KEEP_HIDDEN_CHANCE = 0.75
/** The probabilities that a continuation begins with a new turn, and that it leaves out the member of the last step. */
const BRANCH = { endsTurn: 0.6, hides: 0.3 }
/** The probability that an older message of the same type arrives in place of a new one. */
const REPLACE_CHANCE = 0.25
/** The probability that a waiting message is chosen among the newest, and not by its type. */
const NEWEST_CHANCE = 0.6
/** The probability that a message which an earlier life has sent too gets the answer of that life again. */
const OLD_ANSWER_CHANCE = 0.7
/** The probabilities that a timed turn leaves out a member that serves, and that any other has all members. */
const TIMED = { withoutLeader: 0.5, withAll: 0.5 }
/** The most timers of a timed turn: until another member serves, and otherwise. */
const MOST_TIMERS = { withoutLeader: 24, others: 6 }
/** A protocol that keeps sending to itself could take any number of steps while time passes. */
const MOST_ACTIONS = 200

/**
 * Schedules a walk. In each turn a bare majority exchanges the messages that follow from one event, often only some of
 * them. All other messages wait, and no timer fires unless a turn chooses it. So nearly every step changes which member
 * knows what, and a walk needs a few dozen steps for a bug of overlapping quorums.
 */
export class Walker {
  turns = 0
  readonly #line: TimedHost
  readonly #swarm: Swarm
  /** The events that can begin a turn, each as often as its weight. */
  readonly #openings: readonly (() => void)[]
  readonly #senderCrashChance: number
  readonly #duplicates: boolean
  /** The messages of the present turn, and all others that have not arrived. */
  #current: Envelope[] = []
  readonly #waiting: Envelope[] = []
  #apart: readonly number[] = []
  #deliveryChance = 0
  #deliveriesLeft = 0
  #timersLeft = 0
  /** The member that the next turn leaves out, and the one that has just sent a message; -1 for none. */
  #hidden = -1
  #sender = -1

  constructor(line: TimedHost, swarm: Swarm, clients: Clients) {
    const { random, host } = line
    const { faults } = host.subject
    this.#line = line
    this.#swarm = swarm
    const crashes = faults.has('crash') && random.chance(CRASH_CHANCE)
    this.#duplicates = faults.has('duplicate') && random.chance(DUPLICATE_CHANCE)
    this.#senderCrashChance = crashes ? random.pick(SENDER_CRASH_CHANCES) : 0
    const table: readonly (readonly [weight: number, open: () => void])[] = [
      [4, () => this.#fireTimer(this.#anyMemberOfTurn())],
      [servesClients(host.subject) ? 3 : 0, () => this.#beginTimedTurn()],
      [6, () => this.#deliverWaiting()],
      [crashes ? 1 : 0, () => this.#restart(random.below(host.members.length))],
      [this.#duplicates ? 1 : 0, () => this.#deliverAgain()],
      [host.subject.behaviour.ignoresRequests ? 0 : 4, () => clients.request(this.#anyMemberOfTurn())],
    ]
    this.#openings = table.flatMap(([weight, open]) => new Array(weight).fill(open))
  }

  sent(envelope: Envelope): void {
    const { from, to } = envelope
    if (from === to) return this.#line.deliverInOrder(envelope, 1)
    this.#sender = from
    if (this.#isOfTurn(envelope)) this.#current.push(envelope)
    else this.#waiting.push(envelope)
    const answer = this.#duplicates ? this.#answerToEarlierLife(envelope) : undefined
    if (answer !== undefined && this.#line.random.chance(OLD_ANSWER_CHANCE)) this.#current.push(answer)
  }

  /** Called where a walk leaves the one that it continues. */
  branch(): void {
    const { random, host } = this.#line
    if (random.chance(BRANCH.endsTurn)) this.#deliveriesLeft = this.#timersLeft = 0
    this.#hidden = random.chance(BRANCH.hides) ? (host.steps.at(-1)?.member ?? -1) : -1
  }

  /** Completes a sync, delivers a message, or begins a turn. */
  advance(): void {
    const line = this.#line
    const { random, host } = line
    const sender = this.#sender
    this.#sender = -1
    if (sender >= 0 && random.chance(this.#senderCrashChance)) return this.#restart(sender)
    if (line.advance(host.now + 1)) return
    if (this.#current.length > 0 && this.#deliveriesLeft-- > 0 && random.chance(this.#deliveryChance))
      return this.#deliverNext()
    if (this.#timersLeft > 0) return this.#fireEarliestTimer()
    this.#beginTurn()
  }

  #beginTurn(): void {
    const { random, host } = this.#line
    const { length } = host.members
    this.turns += 1
    this.#holdCurrent()
    this.#deliveryChance = random.pick(DELIVERY_CHANCES)
    this.#deliveriesLeft = MOST_DELIVERIES * length
    const hidden = this.#hidden
    const others = random.shuffled(host.members.keys()).filter(m => m !== hidden)
    const minority = hidden < 0 && random.chance(WHOLE_GROUP_CHANCE) ? 0 : Math.max(1, (length - 1) >> 1)
    this.#apart = (hidden < 0 ? others : [hidden, ...others]).slice(0, Math.min(minority, length - 1))
    if (!random.chance(KEEP_HIDDEN_CHANCE)) this.#hidden = -1
    host.now += 1
    random.pick(this.#openings)()
  }

  /**
   * Lets the members of the turn run on time. An election or the return of a replica takes several timers in the right order,
   * which single turns seldom hit, and a bug of a log may need several elections.
   */
  #beginTimedTurn(): void {
    const { host, random } = this.#line
    const serving = [...host.members.keys()].filter(m => host.members[m].status?.serving)
    const isFailover = random.chance(TIMED.withoutLeader)
    if (isFailover && serving.length > 0) this.#apart = [random.pick(serving)]
    else if (random.chance(TIMED.withAll)) this.#apart = []
    this.#timersLeft = isFailover ? MOST_TIMERS.withoutLeader : 1 + random.below(MOST_TIMERS.others)
    this.#deliveryChance = 1
    this.#fireEarliestTimer()
  }

  #fireEarliestTimer(): void {
    const { members } = this.#line.host
    let first = { m: -1, name: '', at: Infinity }
    for (const [m, member] of members.entries()) {
      if (this.#apart.includes(m)) continue
      for (const timer of member.timers) {
        const at = timer.since < 0 ? Infinity : earliest(member, timer)
        if (at < first.at) first = { m, name: timer.name, at }
      }
    }
    this.#timersLeft = first.m < 0 ? 0 : this.#timersLeft - 1
    if (first.m < 0) return
    this.#deliveriesLeft = MOST_DELIVERIES * members.length
    this.#passTime(first.at)
    this.#line.attempt(stepOf('timer', first.m, { text: first.name }))
  }

  /** Old answers were only added to the turn, and do not wait. */
  #holdCurrent(): void {
    for (const envelope of this.#current) if (envelope.deliveries === 0) this.#waiting.push(envelope)
    this.#current = []
  }

  #isOfTurn({ from, to }: Envelope): boolean {
    return !this.#apart.includes(from) && !this.#apart.includes(to)
  }

  #anyMemberOfTurn(): number {
    const { random, host } = this.#line
    return random.pick([...host.members.keys()].filter(m => !this.#apart.includes(m)))
  }

  #deliverNext(): void {
    const { random, host } = this.#line
    const next = this.#current.shift()!
    const older = random.chance(REPLACE_CHANCE) ? this.#olderLike(next) : []
    const member = host.members[next.to]
    const before = member.status
    if (older.length > 0 && next.deliveries === 0) this.#waiting.push(next)
    this.#deliver(older.length > 0 ? random.pick(older) : next)
    const hasChanged = member.status?.role !== before?.role || member.status?.serving !== before?.serving
    if (member.status?.serving && !before?.serving) this.#timersLeft = 0
    if (!hasChanged || !random.chance(STOP_CHANCE)) return
    this.#deliveriesLeft = 0
    if (random.chance(HIDE_CHANCE)) this.#hidden = next.to
  }

  #olderLike({ to, origin, message }: Envelope): Envelope[] {
    const type = typeOf(message)
    return (this.#duplicates ? this.#line.host.envelopes : this.#waiting).filter(
      one => one.to === to && one.from !== to && one.origin < origin && typeOf(one.message) === type,
    )
  }

  #deliver(envelope: Envelope): void {
    const place = this.#waiting.lastIndexOf(envelope)
    if (place >= 0) {
      this.#waiting.splice(place, 1)
      this.#swarm.count('delay')
    }
    if (envelope.deliveries > 0) this.#swarm.count('duplicate')
    this.#line.attempt(receiving(envelope))
  }

  #deliverWaiting(): void {
    const { random } = this.#line
    const waiting = this.#waiting.filter(one => this.#isOfTurn(one))
    if (waiting.length === 0) return
    // The newest messages let a round go on with another majority.
    if (random.chance(NEWEST_CHANCE)) this.#deliver(waiting.at(-1 - Math.floor(random.exponential(1))) ?? waiting[0])
    else this.#deliver(this.#pickByType(waiting))
  }

  #deliverAgain(): void {
    const arrived = this.#line.host.envelopes.filter(({ from, to, deliveries }) => deliveries > 0 && from !== to)
    if (arrived.length > 0) this.#deliver(this.#pickByType(arrived))
  }

  /** Each type has the same chance. Otherwise nearly all would be heartbeats. */
  #pickByType(envelopes: readonly Envelope[]): Envelope {
    const { random } = this.#line
    const types = envelopes.map(({ message }) => typeOf(message))
    const type = random.pick([...new Set(types)])
    return random.pick(envelopes.filter((_, i) => types[i] === type))
  }

  /** A member that uses a number again after a restart takes the old answer for a new one. */
  #answerToEarlierLife(sent: Envelope): Envelope | undefined {
    const { host } = this.#line
    const { from, to } = sent
    const { starts, started } = host.members[from]
    if (starts === 1) return undefined
    const type = typeOf(sent.message)
    const isSame = (one: Envelope): boolean =>
      typeOf(one.message) === type && host.describe(one) === host.describe(sent)
    const earlier = host.envelopes.findLastIndex(
      one => one.from === from && one.to === to && one.at < started && one.deliveries > 0 && isSame(one),
    )
    if (earlier < 0) return undefined
    return host.envelopes.find((one, i) => i > earlier && one.from === to && one.to === from && one.deliveries > 0)
  }

  /** A timer is late as after a pause of its member. The timers of one member keep their order. */
  #fireTimer(m: number): void {
    const line = this.#line
    const member = line.host.members[m]
    const set = member.timers.filter(({ since }) => since >= 0)
    if (set.length === 0) return
    const limit = Math.min(...set.map(timer => latest(member, timer)))
    const timer = line.random.pick(set.filter(one => earliest(member, one) <= limit))
    this.#passTime(earliest(member, timer))
    line.attempt(stepOf('timer', m, { text: timer.name }))
  }

  /** What it has sent to itself arrives while it is down. */
  #restart(m: number): void {
    const line = this.#line
    if (!line.attempt(stepOf('crash', m))) return
    this.#swarm.count('crash')
    this.#passTime(line.host.now + 1)
    line.attempt(stepOf('restart', m))
  }

  #passTime(until: number): void {
    const line = this.#line
    for (let left = MOST_ACTIONS; line.advance(until); left--) if (left === 0) return
    line.host.now = Math.max(line.host.now, until)
  }
}

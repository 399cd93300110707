import type { Stream } from '../../../../base/random/index.js'
import type { Envelope } from '../../host/step.js'
import { typeOf } from '../network.js'
import type { Moves } from './moves.js'
import type { Walker } from './walker.js'

// A list holds the values from which a walk or a turn draws one, each with the same probability.

/** The turns of a new walk and of a continuation. */
const TURNS = { first: [8, 12, 24], further: [4, 6, 10] }
/** The most steps of a turn on average, for each member. */
const MOST_STEPS = 30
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

/** From this step on, a walk takes its random numbers from this stream. */
interface Part {
  readonly step: number
  readonly stream: Stream
}

/**
 * Schedules a walk by turns. In each turn a bare majority exchanges the messages that follow from one event, often only some of
 * them. All other messages wait, and no timer fires unless a turn chooses it. So nearly every step changes which member
 * knows what, and a walk needs a few dozen steps for a bug of overlapping quorums.
 */
export class TurnWalker implements Walker {
  readonly delaysSyncs = false
  readonly #moves: Moves
  readonly #parts: readonly Part[]
  #turns = 0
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
  /** The member that the next turn leaves out, and the one that has just sent a message; -1 for none. */
  #hidden = -1
  #sender = -1

  constructor(moves: Moves, parts: readonly Part[]) {
    const { random, host, clients } = moves
    const { faults } = host.subject
    this.#moves = moves
    this.#parts = parts
    const crashes = faults.has('crash') && random.chance(CRASH_CHANCE)
    this.#duplicates = faults.has('duplicate') && random.chance(DUPLICATE_CHANCE)
    this.#senderCrashChance = crashes ? random.pick(SENDER_CRASH_CHANCES) : 0
    const table: readonly (readonly [weight: number, open: () => void])[] = [
      [4, () => moves.fireTimer(this.#anyMemberOfTurn())],
      [6, () => this.#deliverWaiting()],
      [crashes ? 1 : 0, () => this.#moves.restart(random.below(host.members.length))],
      [this.#duplicates ? 1 : 0, () => this.#deliverAgain()],
      [host.subject.behaviour.ignoresRequests ? 0 : 4, () => clients.request(this.#anyMemberOfTurn())],
    ]
    this.#openings = table.flatMap(([weight, open]) => new Array(weight).fill(open))
  }

  sent(envelope: Envelope): void {
    this.#sender = envelope.from
    if (this.#isOfTurn(envelope)) this.#current.push(envelope)
    else this.#waiting.push(envelope)
    const answer = this.#answerToEarlierLife(envelope)
    if (answer !== undefined && this.#moves.random.chance(OLD_ANSWER_CHANCE)) this.#current.push(answer)
  }

  walk(): void {
    const { random, host } = this.#moves
    for (const [part, { stream }] of this.#parts.entries()) {
      random.stream = stream
      if (part > 0) this.#branch()
      const turns = random.pick(part === 0 ? TURNS.first : TURNS.further)
      const lastTurn = this.#turns + turns
      const lastStep = this.#parts[part + 1]?.step ?? host.steps.length + turns * MOST_STEPS * host.members.length
      while (host.judge.violation === null && host.steps.length < lastStep && this.#turns <= lastTurn) this.#advance()
    }
  }

  /** Called where a walk leaves the one that it continues. */
  #branch(): void {
    const { random, host } = this.#moves
    if (random.chance(BRANCH.endsTurn)) this.#deliveriesLeft = 0
    this.#hidden = random.chance(BRANCH.hides) ? (host.steps.at(-1)?.member ?? -1) : -1
  }

  /** Completes a sync, delivers a message, or begins a turn. */
  #advance(): void {
    const { random } = this.#moves
    const sender = this.#sender
    this.#sender = -1
    if (sender >= 0 && random.chance(this.#senderCrashChance)) return this.#moves.restart(sender)
    if (this.#moves.takePromptStep()) return
    if (this.#current.length > 0 && this.#deliveriesLeft-- > 0 && random.chance(this.#deliveryChance))
      return this.#deliverNext()
    this.#beginTurn()
  }

  #beginTurn(): void {
    const { random, host } = this.#moves
    const { length } = host.members
    this.#turns += 1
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

  /** The answers to an earlier life were only added to the turn. They wait already, or have arrived. */
  #holdCurrent(): void {
    for (const envelope of this.#current)
      if (envelope.deliveries === 0 && !this.#waiting.includes(envelope)) this.#waiting.push(envelope)
    this.#current = []
  }

  #isOfTurn({ from, to }: Envelope): boolean {
    return !this.#apart.includes(from) && !this.#apart.includes(to)
  }

  #anyMemberOfTurn(): number {
    const { random, host } = this.#moves
    return random.pick([...host.members.keys()].filter(m => !this.#apart.includes(m)))
  }

  #deliverNext(): void {
    const { random, host } = this.#moves
    const next = this.#current.shift()!
    if (next.deliveries > 0 && !this.#duplicates) return
    const older = random.chance(REPLACE_CHANCE) ? this.#olderLike(next) : []
    const member = host.members[next.to]
    const before = member.status
    if (older.length > 0 && next.deliveries === 0 && !this.#waiting.includes(next)) this.#waiting.push(next)
    this.#deliver(older.length > 0 ? random.pick(older) : next)
    const hasChanged = member.status?.role !== before?.role || member.status?.serving !== before?.serving
    if (!hasChanged || !random.chance(STOP_CHANCE)) return
    this.#deliveriesLeft = 0
    if (random.chance(HIDE_CHANCE)) this.#hidden = next.to
  }

  #olderLike({ to, origin, message }: Envelope): Envelope[] {
    const type = typeOf(message)
    return (this.#duplicates ? this.#moves.host.envelopes : this.#waiting).filter(
      one => one.to === to && one.from !== to && one.origin < origin && typeOf(one.message) === type,
    )
  }

  #deliver(envelope: Envelope): void {
    const place = this.#waiting.lastIndexOf(envelope)
    if (place >= 0) this.#waiting.splice(place, 1)
    this.#moves.deliver(envelope)
  }

  #deliverWaiting(): void {
    const { random } = this.#moves
    const waiting = this.#waiting.filter(one => this.#isOfTurn(one))
    if (waiting.length === 0) return
    // The newest messages let a round go on with another majority.
    if (random.chance(NEWEST_CHANCE)) this.#deliver(waiting.at(-1 - Math.floor(random.exponential(1))) ?? waiting[0])
    else this.#deliver(this.#pickByType(waiting))
  }

  #deliverAgain(): void {
    const arrived = this.#moves.host.envelopes.filter(({ from, to, deliveries }) => deliveries > 0 && from !== to)
    if (arrived.length > 0) this.#deliver(this.#pickByType(arrived))
  }

  /** Each type has the same chance. Otherwise nearly all would be heartbeats. */
  #pickByType(envelopes: readonly Envelope[]): Envelope {
    const { random } = this.#moves
    const types = envelopes.map(({ message }) => typeOf(message))
    const type = random.pick([...new Set(types)])
    return random.pick(envelopes.filter((_, i) => types[i] === type))
  }

  /** A member that uses a number again after a restart takes the old answer for a new one. */
  #answerToEarlierLife(sent: Envelope): Envelope | undefined {
    const { host } = this.#moves
    const { from, to } = sent
    const { starts, started } = host.members[from]
    if (starts === 1) return undefined
    const type = typeOf(sent.message)
    const isSame = (one: Envelope): boolean =>
      typeOf(one.message) === type && host.describe(one) === host.describe(sent)
    const arrival = host.steps.findLast(
      ({ envelope: one }) => one !== null && one.from === from && one.to === to && one.at < started && isSame(one),
    )
    const answer =
      arrival && host.envelopes.find(one => one.origin >= arrival.index && one.from === to && one.to === from)
    return answer?.deliveries === 0 || this.#duplicates ? answer : undefined
  }
}

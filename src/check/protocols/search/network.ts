import { digestOf } from '../host/audit.js'
import { type Envelope, receiving } from '../host/step.js'
import type { RandomChoices } from './random-choices.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

// A list holds the values from which a run or a fault draws one, each with the same probability.

/** The mean time of a message with `delay`, in units of the members' timeout. */
const LATENCIES = [0.01, 0.03, 0.03, 0.1, 0.2]
/** The probabilities that a message is lost, that it arrives twice, and that it is very late. */
const LOSS_CHANCES = [0.02, 0.1, 0.3]
const DUPLICATE_CHANCES = [0, 0.02, 0.1, 0.3]
const LATE_CHANCES = [0, 0, 0.02, 0.1]
/** The probability that the cuts of a run keep their messages, and that they spare those already on their way. */
const BUFFER_CHANCE = 0.3
const SPARE_CHANCE = 0.25
/** The share of the types of messages that a filter stops, in 256ths. */
const FILTERED_SHARES = [40, 80, 120]
/** The probability that a receiver is among those whose recent messages are delayed. */
const DELAYED_SHARES = [0.5, 1, 1]
/** The probability that old messages which are delivered may have arrived before. */
const REPEAT_CHANCE = 0.5

function drawFilter(random: RandomChoices): (envelope: Envelope) => boolean {
  const salt = random.stream.uint32()
  const byFrom = random.below(2)
  const byTo = random.below(2)
  const share = random.pick(FILTERED_SHARES)
  return ({ from, to, message }) => {
    const mixed = Math.imul(salt ^ digestOf(typeOf(message)) ^ (byFrom * from * 32 + byTo * to), 0x9e3779b1)
    return Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >>> 24 < share
  }
}

/** The links of one run, with rates of faults that the run draws. */
export class Network {
  /** Mean time of a message. */
  readonly latency: number
  /** Replaces delivery by time, for a strategy that orders messages itself. */
  carrier: ((envelope: Envelope) => void) | null = null
  readonly #line: TimedHost
  readonly #swarm: Swarm
  readonly #loss: number
  readonly #duplicate: number
  readonly #late: number
  readonly #overtakes: boolean
  readonly #stopsInFlight: boolean
  /** Whether a cut link keeps its messages until it heals, as a connection does. */
  readonly #buffers: boolean
  readonly #cut: boolean[]
  /** Messages that a cut or a filter stopped. */
  #held: Envelope[] = []
  /** Messages that take longer than was planned, with the time that is added; null to draw it. No cut stops them. */
  readonly #detained = new Map<Envelope, number | null>()
  /** While a race keeps some members apart: these members, and the messages that wait for the end of that. */
  #apart: readonly number[] = []
  readonly #parked: Envelope[] = []
  #filter: ((envelope: Envelope) => boolean) | null = null

  constructor(line: TimedHost, swarm: Swarm) {
    const { random, host } = line
    const { timeout, tick, names } = host.subject
    this.#line = line
    this.#swarm = swarm
    this.latency = swarm.has('delay') ? Math.max(tick, timeout * random.pick(LATENCIES)) : tick
    this.#loss = swarm.has('loss') ? random.pick(LOSS_CHANCES) : 0
    this.#duplicate = swarm.has('duplicate') ? random.pick(DUPLICATE_CHANCES) : 0
    this.#late = swarm.has('delay') ? random.pick(LATE_CHANCES) : 0
    this.#overtakes = swarm.has('reorder')
    this.#buffers = swarm.has('delay') && random.chance(BUFFER_CHANCE)
    this.#cut = new Array(names.length * names.length).fill(false)
    // A fault that follows a step must be able to stop the messages of that step.
    this.#stopsInFlight = this.#overtakes && !random.chance(SPARE_CHANCE)
    line.network = this
  }

  arrive(envelope: Envelope): void {
    const line = this.#line
    const { random, host } = line
    const { timeout } = host.subject
    const delay = this.#detained.size > 0 ? this.#detained.get(envelope) : undefined
    if (delay !== undefined) {
      this.#detained.delete(envelope)
      this.#swarm.count('delay')
      const added = delay ?? random.exponential(random.pick([8 * this.latency, timeout, 10 * timeout]))
      line.after(added, () => line.offer(receiving(envelope)))
    } else if (this.#apart.length > 0 && this.#apart.includes(envelope.from) !== this.#apart.includes(envelope.to)) {
      this.#parked.push(envelope)
    } else if (this.#stopsInFlight && envelope.from !== envelope.to && this.#stops(envelope)) {
      this.#held.push(envelope)
    } else {
      line.offer(receiving(envelope))
    }
  }

  send(envelope: Envelope): void {
    const line = this.#line
    if (envelope.from === envelope.to) {
      this.#carry(envelope)
    } else if (this.#stops(envelope)) {
      // A filter lets later messages pass, so one that it has stopped could only arrive out of order.
      const isCut = this.#cut[line.link(envelope.from, envelope.to)]
      if (isCut || line.host.subject.faults.has('reorder')) this.#held.push(envelope)
    } else if (line.random.chance(this.#loss)) {
      this.#swarm.count('loss')
    } else {
      this.#carry(envelope)
      if (!line.random.chance(this.#duplicate)) return
      this.#swarm.count('duplicate')
      this.#carry(envelope)
    }
  }

  /** Replaces all cuts. */
  partition(isCut: (from: number, to: number) => boolean): void {
    const { length } = this.#line.host.members
    for (let link = 0; link < this.#cut.length; link++)
      this.#cut[link] = isCut(Math.floor(link / length), link % length)
    if (!this.#buffers) return
    const held = this.#held
    this.#held = []
    for (const envelope of held) this.send(envelope)
  }

  heal(): void {
    this.#filter = null
    this.partition(() => false)
  }

  /** Stops some types of messages on some links. Many bugs need an election that succeeds while replication fails. */
  filter(): void {
    this.#swarm.count('loss')
    this.#filter = drawFilter(this.#line.random)
  }

  /** Delays for long what a member has just sent to some of the others. Later messages overtake it. */
  delayRecent(from: number): void {
    const { random, host } = this.#line
    const share = random.pick(DELAYED_SHARES)
    const isSlow = host.members.map((_, to) => to !== from && random.chance(share))
    if (!this.#stopsInFlight) return
    for (const envelope of this.inFlight())
      if (envelope.from === from && isSlow[envelope.to]) this.#detained.set(envelope, null)
  }

  get keepsApart(): boolean {
    return this.#apart.length > 0
  }

  /** Delays all messages between these members and the others, also those on their way, until the next call. */
  keepApart(side: readonly number[]): void {
    const line = this.#line
    this.#apart = side
    for (const envelope of this.#parked.splice(0)) {
      this.#swarm.count('delay')
      line.after(line.random.exponential(this.latency), () => this.arrive(envelope))
    }
  }

  /** The last messages between members that have not arrived. Some of them may be lost. */
  inFlight(): Envelope[] {
    const { envelopes, members } = this.#line.host
    return envelopes.slice(-4 * members.length).filter(({ deliveries, from, to }) => deliveries === 0 && from !== to)
  }

  /** Adds to the time of a message that is on its way. Later messages overtake it. */
  detain(envelope: Envelope, delay: number): void {
    this.#detained.set(envelope, delay)
  }

  /** Delivers old messages to a member, from terms and lives that may be over. */
  redeliverOld(to: number): void {
    const { random, host } = this.#line
    const again = this.#swarm.has('duplicate') && random.chance(REPEAT_CHANCE)
    const old = (again ? host.envelopes : this.#held).filter(envelope => envelope.to === to && envelope.from !== to)
    if (old.length === 0) return
    // Each type has the same chance. Otherwise nearly all would be heartbeats.
    const type = random.pick([...new Set(old.map(({ message }) => typeOf(message)))])
    const ofType = old.filter(({ message }) => typeOf(message) === type)
    const first = random.below(ofType.length)
    const chosen = ofType.slice(Math.max(0, first - 2), first + 3)
    if (!again) this.#held = this.#held.filter(envelope => !chosen.includes(envelope))
    this.redeliver(chosen)
  }

  /** Delivers messages soon, whatever became of them before. */
  redeliver(envelopes: readonly Envelope[]): void {
    const { random } = this.#line
    for (const envelope of envelopes) {
      this.#swarm.count(envelope.deliveries > 0 ? 'duplicate' : 'reorder')
      this.#line.after(random.exponential(this.latency / 2), () => this.#line.offer(receiving(envelope)))
    }
  }

  #stops(envelope: Envelope): boolean {
    return this.#cut[this.#line.link(envelope.from, envelope.to)] || this.#filter?.(envelope) === true
  }

  #carry(envelope: Envelope): void {
    const line = this.#line
    const { random, host } = line
    if (envelope.from === envelope.to) return line.deliverInOrder(envelope, line.moment())
    if (this.carrier !== null) return this.carrier(envelope)
    let delay = this.latency > host.subject.tick ? 1 + random.exponential(this.latency) : line.moment()
    if (random.chance(this.#overtakes ? this.#late : this.#late / 8)) {
      this.#swarm.count('delay')
      delay += random.exponential(1.5 * host.subject.timeout)
    }
    if (!this.#overtakes) line.deliverInOrder(envelope, delay)
    else if (line.deliver(envelope, delay)) this.#swarm.count('reorder')
  }
}

/**
 * The type of a message by the usual names of that field, or else its first text, or else its first key. `describe`
 * would take as long as the step itself.
 */
export function typeOf(message: unknown): string {
  const named = namedTypeOf(message)
  if (named !== '' || typeof message !== 'object' || message === null) return named
  if (Array.isArray(message)) return typeof message[0] === 'string' ? message[0] : ''
  return Object.values(message).find(value => typeof value === 'string') ?? Object.keys(message)[0] ?? ''
}

function namedTypeOf(message: unknown): string {
  const { type, kind, body } = (message ?? {}) as { readonly [key: string]: unknown }
  return (body ? namedTypeOf(body) : '') || String(type ?? kind ?? '')
}

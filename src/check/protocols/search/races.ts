import { dueAfter } from '../host/member.js'
import { isRuntimeTimer } from '../host/runtime.js'
import { type Envelope, stepOf } from '../host/step.js'
import type { FaultKind } from '../subject.js'
import type { Clients } from './clients.js'
import type { Nemesis } from './nemesis.js'
import { type Network, typeOf } from './network.js'
import type { Swarm } from './swarm.js'
import type { TimedHost } from './timed-host.js'

/** A step that has just happened. */
export interface Moment {
  readonly member: number
  /** The sender of the message that it received; -1 for another input. */
  readonly peer: number
  readonly sent: readonly Envelope[]
}

/** Faults that follow one step, and are timed by it. */
export interface Race {
  /** Whether the step must have sent a message, or have left a write that is not synced. */
  readonly after: 'any' | 'send' | 'write'
  start(moment: Moment): void
}

// A list holds the values from which a fault draws one, each with the same probability.

/** Delays as fractions of a duration of the protocol: anywhere within it, just below it, and just above it. */
const FRACTIONS = [
  [0.05, 1],
  [0.8, 1],
  [1, 1.25],
] as const
/** Short delays, in units of the mean time of a message. */
const SHORT_DELAYS = [2, 5, 12]
/** The probability that a delay applies to one of the messages of a step. */
const DELAYED_SHARES = [0.5, 0.7, 1]
/** The probability that the member between two quorums restarts. */
const RESTART_CHANCE = 0.6
/** The probability that it also loses what it writes for the first of them. */
const LOST_WRITE_CHANCE = 0.35
/** The answers that a rival gets before the messages that it has overtaken arrive. */
const AWAITED_ANSWERS = [1, 1, 2, 3]
/** The times of the reads after two quorums have acted, in units of the mean time of a message. */
const PROBE_DELAYS = [4, 8, 14]
/** Old messages that arrive together, and the number of messages among which they are sought. */
const MOST_REPLAYED = 6
const MOST_SEARCHED = 600

/** The races that a run can start. Each puts a few faults and requests in an order that chance rarely gives. */
export class Races {
  readonly #line: TimedHost
  readonly #swarm: Swarm
  readonly #network: Network
  readonly #clients: Clients
  readonly #nemesis: Nemesis
  /** The answers for which a race waits. */
  #awaited: { readonly from: number; readonly to: readonly number[]; left: number; changeSides(): void } | null = null

  constructor(line: TimedHost, swarm: Swarm, network: Network, clients: Clients, nemesis: Nemesis) {
    this.#line = line
    this.#swarm = swarm
    this.#network = network
    this.#clients = clients
    this.#nemesis = nemesis
  }

  /** Those that the selected faults allow, each as often as its weight. */
  allowed(): Race[] {
    const late: FaultKind[] = ['delay', 'reorder']
    const table: readonly (readonly [needs: FaultKind[], weight: number, Race['after'], Race['start']])[] = [
      [['crash'], 2, 'any', ({ member }) => this.#restart(member)],
      [['crash', 'disk-stall'], 2, 'write', ({ member }) => this.#loseWrite(member)],
      [['crash', 'partition'], 1, 'any', ({ member }) => this.#restartApart(member)],
      [late, 2, 'send', ({ sent }) => this.#delaySome(sent)],
      [[...late, 'partition'], 2, 'send', ({ sent }) => this.#delayLast(sent)],
      [[...late, 'crash'], 1, 'send', ({ sent }) => this.#restartReceiver(sent)],
      [[...late, 'crash'], 1, 'send', moment => this.#restartSender(moment)],
      [[...late, 'duplicate'], 2, 'send', ({ sent }) => this.#replay(sent)],
      [['pause'], 1, 'any', ({ member }) => this.#nemesis.pause(member, () => this.#long(member))],
      [late, 3, 'send', moment => this.#overtake(moment)],
      [late, 4, 'any', moment => this.#switchQuorum(moment)],
      [[], 1, 'any', () => this.#fireTimers()],
      [[], 2, 'any', () => this.#requestSoon(this.#anyMember())],
    ]
    return table.flatMap(([needs, weight, after, start]) =>
      needs.every(kind => this.#allows(kind)) ? new Array(weight).fill({ after, start }) : [],
    )
  }

  #anyMember(): number {
    return this.#line.random.below(this.#line.host.members.length)
  }

  /** About a round trip, or a few. */
  #short(): number {
    const { random } = this.#line
    return 1 + random.exponential(this.#network.latency * random.pick(SHORT_DELAYS))
  }

  /** About as long as a duration of the protocol, or until about the time when a timer of member `m` fires. */
  #long(m: number): number {
    const { random, host } = this.#line
    const member = host.members[m]
    const timers = member.timers.filter(
      ({ name, since, drawn }) => since >= 0 && drawn >= 0 && !isRuntimeTimer(host.subject.protocol, name),
    )
    if (timers.length > 0 && random.chance(0.4)) {
      const timer = random.pick(timers)
      const due = dueAfter(member, timer, timer.drawn) - host.now
      return Math.max(1, due + this.#network.latency * random.between(-2, 2))
    }
    const { waits, timeout } = host.subject
    const [low, high] = random.pick(FRACTIONS)
    return (random.chance(0.5) ? timeout : random.pick(waits)) * random.between(low, high)
  }

  #requestSoon(m: number): void {
    const line = this.#line
    line.after(line.random.pick([0, line.random.exponential(this.#network.latency)]), () => this.#clients.request(m))
  }

  /** The member is back at once, and may have to act on what it has forgotten. */
  #restart(m: number): void {
    const line = this.#line
    this.#nemesis.crash([m], 1)
    if (line.random.chance(0.5)) line.after(2, () => this.#clients.request(m))
    if (line.random.chance(0.3)) this.#requestSoon(this.#anyMember())
  }

  /** The write waits while the others act on it, and is then lost. */
  #loseWrite(m: number): void {
    const line = this.#line
    const length = this.#short()
    this.#freezeDisk(m, length + 1)
    if (line.random.chance(0.5)) this.#requestSoon(this.#anyMember())
    line.after(length, () => this.#restart(m))
  }

  /** After its restart, the member does not hear from one that relies on it. */
  #restartApart(m: number): void {
    const leaders = this.#clients.leaders().filter(other => other !== m)
    this.#nemesis.split([leaders.length > 0 ? this.#line.random.pick(leaders) : this.#anyMember()])
    this.#restart(m)
  }

  /** The quorum of this step acts without the others for a moment. */
  #switchQuorum({ member, peer }: Moment): void {
    const { random, host } = this.#line
    const others = random.shuffled(host.members.keys()).filter(m => m !== member && m !== peer)
    const first = others.splice(0, this.#nemesis.minority())
    const second = (peer < 0 || peer === member ? others : [peer, ...others]).slice(0, first.length)
    if (this.#network.keepsApart || second.length === 0) return
    const length = this.#network.latency * random.between(1, 8)
    const losesWrites = this.#allows('crash') && this.#allows('disk-stall') && random.chance(LOST_WRITE_CHANCE)
    this.#network.keepApart(first)
    if (losesWrites) this.#freezeDisk(member, length + 1)
    if (random.chance(0.3)) this.#requestSoon(random.pick([member, ...second]))
    this.#line.after(length, () => this.#changeSides(member, first, second, losesWrites))
  }

  /** What a member has just sent waits until a rival has had a few answers from a third member. */
  #overtake({ member }: Moment): void {
    const line = this.#line
    const { random, host } = line
    const { timeout, traits } = host.subject
    const [shared, ...others] = random.shuffled(host.members.keys()).filter(m => m !== member)
    const first = [member, ...others.splice(0, this.#nemesis.minority() - 1)]
    const second = others.slice(0, first.length)
    if (this.#network.keepsApart || second.length === 0) return
    this.#network.keepApart(first)
    this.#clients.request(second[0])
    const changeSides = (): void => {
      if (this.#awaited !== awaited) return
      this.#awaited = null
      line.after(0, () => this.#changeSides(shared, first, second, false))
    }
    const awaited = { from: shared, to: second, left: random.pick(AWAITED_ANSWERS), changeSides }
    this.#awaited = awaited
    line.after(traits.hasLeader ? 2 * timeout : 12 * this.#network.latency, changeSides)
  }

  sent({ from, to }: Envelope): void {
    const awaited = this.#awaited
    if (awaited?.from === from && awaited.to.includes(to) && --awaited.left === 0) awaited.changeSides()
  }

  /** The members that were apart return, and others take their place. So two quorums share little more than one member. */
  #changeSides(shared: number, returning: readonly number[], leaving: readonly number[], mustRestart: boolean): void {
    const line = this.#line
    const { random, host } = line
    const { latency } = this.#network
    this.#network.keepApart(leaving)
    if (mustRestart || (this.#allows('crash') && random.chance(RESTART_CHANCE))) this.#nemesis.crash([shared], 1)
    // A new leader takes a time-out, and an operation without one takes a few messages.
    const isLong = host.subject.traits.hasLeader && random.chance(0.6)
    const length = isLong ? host.subject.timeout * random.between(1, 3) : latency * random.between(3, 12)
    for (let count = random.below(3); count > 0; count--)
      line.after(2 + length * random.between(0, 0.5), () => this.#clients.request(random.pick([shared, ...returning])))
    line.after(length, () => this.#network.keepApart([]))
    // Reads show the damage before a write hides it. The first may be refused.
    const reader = this.#anyMember()
    for (const wait of PROBE_DELAYS) line.after(length + wait * latency, () => this.#clients.request(reader, 1))
  }

  #allows(kind: FaultKind): boolean {
    return this.#line.host.subject.faults.has(kind)
  }

  /** Timers of a random length fire now, if that is long enough. */
  #fireTimers(): void {
    const { random, host } = this.#line
    for (const [m, { timers }] of host.members.entries()) {
      for (const { name, law: distribution } of [...timers]) {
        if (distribution.kind !== 'constant' && !isRuntimeTimer(host.subject.protocol, name) && random.chance(0.7))
          this.#line.attempt(stepOf('timer', m, { text: name }))
      }
    }
  }

  #freezeDisk(m: number, length: number): void {
    this.#swarm.count('disk-stall')
    this.#line.freezeDisk(m, length)
  }

  #delaySome(sent: readonly Envelope[]): void {
    const { random } = this.#line
    const share = random.pick(DELAYED_SHARES)
    const isShort = random.chance(0.6)
    for (const envelope of sent)
      if (random.chance(share)) this.#network.detain(envelope, isShort ? this.#short() : this.#long(envelope.to))
    if (random.chance(0.5)) this.#requestSoon(this.#anyMember())
  }

  /** A member is cut off, and what was on its way to it or from it arrives late. No later message corrects that. */
  #delayLast(sent: readonly Envelope[]): void {
    const { random } = this.#line
    const { from, to } = random.pick(sent)
    const m = random.chance(0.7) ? to : from
    const length = this.#long(to)
    for (const envelope of this.#network.inFlight())
      if ((m === to ? envelope.to : envelope.from) === m) this.#network.detain(envelope, length)
    this.#nemesis.split([m])
  }

  /** The messages for one life of a member reach the next one. */
  #restartReceiver(sent: readonly Envelope[]): void {
    const { to } = this.#line.random.pick(sent)
    for (const envelope of this.#network.inFlight())
      if (envelope.to === to) this.#network.detain(envelope, this.#short())
    this.#restart(to)
  }

  /** The messages of two lives of a member compete. */
  #restartSender({ member, sent }: Moment): void {
    const line = this.#line
    for (const envelope of sent) if (line.random.chance(0.6)) this.#network.detain(envelope, this.#short())
    line.after(line.random.pick([0, this.#network.latency]), () => this.#restart(member))
  }

  /** Older messages of the same type arrive in place of a new one: often those for the receiver's last life. */
  #replay(sent: readonly Envelope[]): void {
    const { random, host } = this.#line
    const fresh = random.pick(sent)
    const type = typeOf(fresh.message)
    const old = host.envelopes
      .slice(-MOST_SEARCHED)
      .filter(
        ({ from, to, origin, message }) =>
          to === fresh.to && from !== to && origin < fresh.origin && typeOf(message) === type,
      )
    const { started } = host.members[fresh.to]
    const earlier = old.filter(({ at }) => at < started)
    const pool = earlier.length > 0 && random.chance(0.5) ? earlier : old
    const end = random.chance(0.6) ? pool.length : random.below(pool.length + 1)
    this.#network.detain(fresh, this.#short())
    this.#network.redeliver(pool.slice(Math.max(0, end - 1 - random.below(MOST_REPLAYED)), end))
  }
}

import type { Host } from '../../host/host.js'
import { earliest, latest } from '../../host/member.js'
import { type Envelope, receiving, stepOf } from '../../host/step.js'
import { Clients } from '../clients.js'
import type { RandomChoices } from '../random-choices.js'
import type { Swarm } from '../swarm.js'
import type { TimedHost } from '../timed-host.js'

/** A protocol that keeps sending to itself could take any number of steps while time passes. */
const MOST_ACTIONS = 200

/** What every kind of walk can do to the members. The clock moves only to the timers that a walk fires. */
export class Moves {
  readonly host: Host
  readonly random: RandomChoices
  readonly clients: Clients
  readonly #line: TimedHost
  readonly #swarm: Swarm

  constructor(line: TimedHost, swarm: Swarm) {
    this.host = line.host
    this.random = line.random
    this.clients = new Clients(line, swarm, 1)
    this.#line = line
    this.#swarm = swarm
  }

  deliver(envelope: Envelope): void {
    if (envelope.deliveries > 0) this.#swarm.count('duplicate')
    this.#line.attempt(receiving(envelope))
  }

  sync(m: number): void {
    this.#line.attempt(stepOf('sync', m))
  }

  /** A timer is late as after a pause of its member. The timers of one member keep their order. */
  fireTimer(m: number): void {
    const member = this.host.members[m]
    const set = member.timers.filter(({ since }) => since >= 0)
    if (set.length === 0) return
    const limit = set.reduce((least, timer) => Math.min(least, latest(member, timer)), Infinity)
    const timer = this.random.pick(set.filter(one => earliest(member, one) <= limit))
    this.#fire(m, timer.name, earliest(member, timer))
  }

  /** Lets the members that are not `apart` run on time. Returns false if they have set no timer. */
  fireEarliestTimer(apart: readonly number[]): boolean {
    const { members } = this.host
    let first = { m: -1, name: '', at: Infinity }
    for (let m = 0; m < members.length; m++) {
      if (apart.includes(m)) continue
      for (const timer of members[m].timers) {
        const at = timer.since < 0 ? Infinity : earliest(members[m], timer)
        if (at < first.at) first = { m, name: timer.name, at }
      }
    }
    if (first.m >= 0) this.#fire(first.m, first.name, first.at)
    return first.m >= 0
  }

  /** What it has sent to itself arrives while it is down. */
  restart(m: number): void {
    if (!this.#line.attempt(stepOf('crash', m))) return
    this.#swarm.count('crash')
    this.catchUp()
    this.#line.attempt(stepOf('restart', m))
  }

  /** Takes one step that cannot wait: a sync, or a message of a member to itself. Returns false if there is none. */
  takePromptStep(): boolean {
    return this.#line.advance(this.host.now + 1)
  }

  /** Takes all steps that cannot wait. */
  catchUp(until = this.host.now + 1): void {
    for (let left = MOST_ACTIONS; this.#line.advance(until); left--) if (left === 0) return
    this.host.now = Math.max(this.host.now, until)
  }

  #fire(m: number, name: string, at: number): void {
    this.catchUp(at)
    this.#line.attempt(stepOf('timer', m, { text: name }))
  }
}

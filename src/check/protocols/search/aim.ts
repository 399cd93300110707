import type { Status } from '../../../algorithms/protocols/index.js'
import type { Step } from '../host/step.js'
import { typeOf } from './network.js'
import type { Race } from './races.js'
import type { TimedHost } from './timed-host.js'

// A list holds the values from which a run draws one for each race, each with the same probability.

/** The most races of one run. */
const MOST_RACES = 3
/** The share of all kinds of steps that a race follows. */
const SHARES = [0.1, 0.25, 0.6]
/** The mean time for which a race then leaves that kind of step alone, in units of the members' timeout. */
const RESTS = [0.1, 0.5, 2]
/** The probability that it follows a step which it does not leave alone. */
const CHANCES = [0.3, 0.7]

interface Rule {
  readonly race: Race
  readonly share: number
  readonly rest: number
  readonly chance: number
}

/**
 * Starts races right after steps. It tells steps apart by their input and by the kinds of their effects, and rests for
 * each kind separately. So a rare step, such as the ping that changes a view, is hit as often as all heartbeats together.
 */
export class Aim {
  readonly #line: TimedHost
  readonly #rules: readonly Rule[]
  /** By input, then by effects and rule: the time from which the rule follows such a step; Infinity for never. */
  readonly #ready = new Map<string, number[]>()
  #sent = 0
  /** Whether the present step has written to a disk, or answered a client. */
  wrote = false
  replied = false

  constructor(line: TimedHost, races: readonly Race[]) {
    const { random, host } = line
    this.#line = line
    this.#rules = Array.from({ length: 1 + random.below(MOST_RACES) }, () => ({
      race: random.pick(races),
      share: random.pick(SHARES),
      rest: host.subject.timeout * random.pick(RESTS),
      chance: random.pick(CHANCES),
    }))
  }

  stepped(step: Step, before: Status | null): void {
    const { random, host } = this.#line
    const { member, peer } = step
    const { status, storage } = host.members[member]
    const first = this.#sent
    const sends = host.envelopes.length > first
    const changes = status?.role !== before?.role || status?.term !== before?.term
    const effects = +sends + 2 * +this.wrote + 4 * +this.replied + 8 * +changes
    this.#sent = host.envelopes.length
    this.wrote = this.replied = false
    if (status === null || (effects === 0 && step.kind !== 'timer')) return
    const input = step.envelope === null ? step.kind : typeOf(step.envelope.message)
    let ready = this.#ready.get(input)
    if (ready === undefined) this.#ready.set(input, (ready = []))
    for (let r = 0; r < this.#rules.length; r++) {
      const { race, share, rest, chance } = this.#rules[r]
      if ((race.after === 'send' && !sends) || (race.after === 'write' && storage.unsynced.length === 0)) continue
      const place = effects * MOST_RACES + r
      if (host.now < (ready[place] ??= random.chance(share) ? 0 : Infinity) || !random.chance(chance)) continue
      ready[place] = host.now + random.exponential(rest)
      // What a member sends to itself does not cross the network.
      const sent = host.envelopes.slice(first).filter(({ to }) => to !== member)
      if (race.after !== 'send' || sent.length > 0) this.#line.after(0, () => race.start({ member, peer, sent }))
    }
  }
}

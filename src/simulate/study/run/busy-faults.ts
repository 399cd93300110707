/** Finds the faults during which no time is skipped, so that a slow run can name them. */
import type { Note } from '../../../results/index.js'
import { natureOf } from '../../../scenario/index.js'
import { faultsOfBusyGroup, hasMessages, nextChangeOf, type Plan, type World } from '../../cluster/index.js'
import { named } from './fidelity.js'

/** So many events take about a minute on one thread. */
const EVENTS_OF_MINUTE = 100_000_000

/** A group that has not leapt for so many heartbeat intervals is past any failover. */
const BUSY_ROUNDS = 100

/** The first look that found a group busy since its last leap. */
interface FirstLook {
  readonly time: number
  readonly events: number
  readonly leaps: number
}

/** Looks at running trials now and then. It changes nothing in them. */
export class BusyFaults {
  readonly #plan: Plan
  /** For each fault source, the groups that were busy while it was active. */
  readonly #groups = new Map<number, Set<number>>()
  /** By trial, so that the looks at different trials are not compared. */
  readonly #firstLooks = new WeakMap<World, Map<number, FirstLook>>()
  /** The most events that one occurrence of such a fault will have taken at its end. */
  #events = 0

  constructor(plan: Plan) {
    this.#plan = plan
  }

  look(world: World): void {
    if (this.#plan.scenario.fidelity === 'full') return
    const firstLooks = this.#firstLooks.get(world) ?? new Map<number, FirstLook>()
    this.#firstLooks.set(world, firstLooks)
    for (const [g, group] of this.#plan.groups.entries()) {
      if (group.treatment === 'simulated' || !hasMessages(this.#plan, group)) continue
      const faults = faultsOfBusyGroup(world, group)
      if (faults.length === 0) continue
      const { leaps } = world.state.groups[g]
      const first = firstLooks.get(g)
      if (first?.leaps !== leaps) firstLooks.set(g, { time: world.now, events: world.sim.dispatched, leaps })
      else if (world.now - first.time >= BUSY_ROUNDS * group.period) this.#blame(world, g, faults, first)
    }
  }

  #blame(world: World, g: number, faults: readonly number[], first: FirstLook): void {
    const { sources, to } = this.#plan
    const lasting = faults.filter(s => world.state.sources[s].since <= first.time)
    // Time is nearly always skipped while members are down, so any other fault is the likelier cause.
    const others = lasting.filter(s => natureOf(sources[s].effect.kind) !== 'stop')
    const rate = (world.sim.dispatched - first.events) / (world.now - first.time)
    for (const s of others.length > 0 ? others : lasting) {
      this.#groups.set(s, (this.#groups.get(s) ?? new Set<number>()).add(g))
      const length = Math.min(to, nextChangeOf(world, s)) - world.state.sources[s].since
      this.#events = Math.max(this.#events, rate * length)
    }
  }

  /** One sentence for each fault that was found. */
  messages(): string[] {
    const { groups, sources } = this.#plan
    return [...this.#groups].map(([s, busy]) => {
      const { label, effect } = sources[s]
      const isAimed = 'leaderOf' in effect && effect.leaderOf !== undefined
      const key = isAimed ? `${effect.kind.replace('-process', '')}-leader` : effect.kind
      return `${named([...busy].map(g => groups[g]))}: simulated message by message while the fault ${label} (\`${key}\`) lasts`
    })
  }

  /** Whether the trials take over a minute. An estimate from the start of a fault misses the rest of that fault. */
  isSlow(trials: number, eventsPerTrial: number): boolean {
    return trials * Math.max(eventsPerTrial, this.#events) >= EVENTS_OF_MINUTE
  }

  notes(): Note[] {
    return this.messages().map(message => ({ code: 'R550', severity: 'note', message }))
  }
}

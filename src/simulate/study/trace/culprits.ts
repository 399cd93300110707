import type { Culprit } from '../../../results/index.js'
import { servicesNeeded } from '../../../scenario/index.js'
import { blamedMembers, failingShare, type World } from '../../cluster/index.js'

/** Collects the services and nodes whose loss was needed for the downtime of a service. */
export class Culprits {
  readonly #service: number
  readonly #found = new Map<number, { readonly neededBy: number | null; readonly nodes: Set<number> }>()

  constructor(service: number) {
    this.#service = service
  }

  /** Adds what keeps the service down at this moment. */
  note(world: World): void {
    const seen = new Set<number>()
    const visit = (s: number, neededBy: number | null): void => {
      if (seen.has(s) || failingShare(world, s) === 0) return
      seen.add(s)
      const entry = this.#found.get(s) ?? { neededBy, nodes: new Set() }
      this.#found.set(s, entry)
      const service = world.plan.scenario.services[s]
      const { members } = service
      for (const m of blamedMembers(world, s)) {
        const { host } = world.state.nodes[members[m]]
        entry.nodes.add(members[m])
        if (host >= 0 && !world.state.nodes[host].serving) entry.nodes.add(host)
      }
      for (const needed of servicesNeeded(service)) visit(needed, s)
    }
    visit(this.#service, null)
  }

  hasService(s: number): boolean {
    return this.#found.has(s)
  }

  hasNode(s: number, node: number): boolean {
    return this.#found.get(s)?.nodes.has(node) === true
  }

  /** Each service comes after the one that needs it. */
  list({ plan: { scenario } }: World): Culprit[] {
    return [...this.#found].map(([s, { neededBy, nodes }]) => ({
      service: scenario.services[s].id,
      neededBy: neededBy === null ? null : scenario.services[neededBy].id,
      nodes: [...nodes].map(n => scenario.nodes[n].id),
    }))
  }
}

/**
 * Runs a traced world, and calls `look` after each event that raises the number of records. A trace's sink cannot read
 * the state, because it is called in the middle of an event. The run ends early when `look` returns false.
 */
export function runAndLook(world: World, until: number, records: () => number, look: () => boolean): void {
  for (let more = true, seen = records(); more;) {
    more = world.run(until, 1) === 'events'
    if (records() === seen) continue
    seen = records()
    if (!look()) return
  }
}

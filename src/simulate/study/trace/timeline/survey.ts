import type { Stretch } from '../../../../results/index.js'
import { failingShare, hasFault, type Plan, startWorld, viewOfMember, type World } from '../../../cluster/index.js'
import { Trace } from '../../../kernel/index.js'
import { Culprits, runAndLook } from '../culprits.js'
import { concerning, involvedIn } from '../trace-outage.js'

/** A timeline of an outage ends after about as many changes. */
const MOST_CHANGES = 5_000

/** What takes part in a stretch of a trial. The lanes of a timeline are chosen by it. */
export class Survey {
  readonly culprits: Culprits
  /** Nodes that did not serve, or that a fault struck. */
  readonly failed: Set<number> = new Set()
  /** Slots that had a pod, and the nodes of those pods. */
  readonly used: Set<number> = new Set()
  /** The sources of the faults that were active. */
  readonly faults: Set<number> = new Set()
  /** Services that were down. */
  readonly down: Set<number> = new Set()
  readonly #services: ReadonlySet<number>

  constructor(plan: Plan, s: number) {
    this.culprits = new Culprits(s)
    this.#services = involvedIn(plan.scenario, s)
  }

  /** Runs the trial to the end of the stretch. */
  run(plan: Plan, seed: string, trial: number, [from, to]: Stretch): void {
    const world = startWorld(plan, seed, trial)
    const [main] = this.#services
    const matters = concerning(plan, main)
    let records = 0
    let changes = 0
    // A pod that is removed at the first instant takes part too.
    if (from > 0) {
      world.run(from - 1)
      this.#notePods(world)
    }
    world.run(from)
    this.#note(world)
    world.trace = new Trace('story', record => {
      if (matters(record)) records++
    })
    runAndLook(
      world,
      to,
      () => records,
      () => {
        this.#note(world)
        return ++changes < MOST_CHANGES
      },
    )
  }

  #note(world: World): void {
    const { nodes, sources } = world.state
    this.culprits.note(world)
    this.#notePods(world)
    for (const [i, source] of sources.entries()) {
      if (!hasFault(source)) continue
      this.faults.add(i)
      for (const n of source.victims) this.failed.add(n)
    }
    for (const s of this.#services) {
      if (failingShare(world, s) > 0) this.down.add(s)
      const { members, pods } = world.plan.scenario.services[s]
      for (const [m, n] of members.entries())
        if (!nodes[n].serving && (pods === undefined || viewOfMember(world, s, m).run !== 'empty')) this.failed.add(n)
    }
  }

  #notePods(world: World): void {
    for (const s of this.#services) {
      const { members, pods } = world.plan.scenario.services[s]
      if (pods === undefined) continue
      for (const [m, n] of members.entries())
        if (viewOfMember(world, s, m).run !== 'empty') this.used.add(n).add(world.state.nodes[n].host)
    }
  }
}

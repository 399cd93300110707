import type { Distribution } from '../../../base/distributions/index.js'
import type { BootsAfter } from '../components/boots.js'
import type { ModeShare } from '../components/cycles.js'
import type { ModeGroup } from '../components/interruptions.js'
import { isStop, type Mode } from '../components/modes.js'
import type { SolvedGroup } from '../dependent/group-data.js'

/** The effect of a node's failures. */
export interface NodeShares {
  /** Boots after each interruption. */
  readonly boots: readonly BootsAfter[]
  readonly crashes: readonly ModeShare[]
  readonly pauses: readonly (readonly ModeShare[])[]
  /** Share of time in which no interruption is active and no boot after one is under way. */
  readonly unstruck: number
  /** Share of the time in which the node runs. */
  readonly running: number
}

type Inputs = [
  boot: Distribution,
  interruptions: readonly ModeGroup[],
  crashes: readonly Mode[],
  pauses: readonly Mode[],
]

/** The shares of nodes by their distributions. They take most of the time of a model, and a change concerns few of them. */
export class SharesCache {
  /** Markov chains, by all that they depend on. */
  readonly groups = new Map<string, SolvedGroup>()
  readonly #shares = new Map<string, NodeShares>()
  readonly #byText = new Map<string, number>()
  readonly #byObject = new WeakMap<Distribution, number>()

  /** The number of results that were computed. */
  get size(): number {
    return this.#shares.size
  }

  /** The effort of all its Markov chains. */
  get effort(): number {
    return [...this.groups.values()].reduce((all, { effort }) => all + effort, 0)
  }

  get(compute: (...inputs: Inputs) => NodeShares, ...inputs: Inputs): NodeShares {
    const [boot, interruptions, crashes, pauses] = inputs
    const groups = interruptions.map(({ modes, shares }) => [this.#keyOf(modes), ...shares.map(({ down }) => down)])
    const key = [this.#numberOf(boot), groups.join(';'), this.#keyOf(crashes), this.#keyOf(pauses)].join('|')
    const found = this.#shares.get(key) ?? compute(...inputs)
    this.#shares.set(key, found)
    return found
  }

  #keyOf(modes: readonly Mode[]): string {
    const keys = modes.map(mode => {
      const { distributions, factors } = mode.cycle
      return [
        isStop(mode),
        factors.up,
        factors.down,
        ...[distributions.life, ...distributions.repair].map(distribution => this.#numberOf(distribution)),
      ]
    })
    return keys.join('/')
  }

  /** Equal distributions have the same number. */
  #numberOf(distribution: Distribution): number {
    const known = this.#byObject.get(distribution)
    if (known !== undefined) return known
    const text = JSON.stringify(distribution)
    const number = this.#byText.get(text) ?? this.#byText.size
    this.#byText.set(text, number)
    this.#byObject.set(distribution, number)
    return number
  }
}

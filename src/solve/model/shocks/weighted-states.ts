import type { Counts } from './counts.js'
import type { JointStates } from './joint-states.js'

/** The probability of a question if one component is down, and if it is up. */
export interface DownAndUp {
  readonly down: number
  readonly up: number
  /** Their difference at the moments at which it fails, if that is not the same as at other times. */
  readonly atStart?: number
  /** Of a part of a group: the probability if it never fails, and the part of the difference in which it waits. */
  readonly never?: number
  readonly whileWaiting?: number
}

const OF_GROUPS = ['atStart', 'never', 'whileWaiting'] as const

/** A structure function over independent components. */
export interface Independent {
  readonly components: readonly number[]
  readonly size: number
  probability(probabilities: ArrayLike<number>): number
  eachDownAndUp(probabilities: ArrayLike<number>): DownAndUp[]
  margins(probabilities: ArrayLike<number>): readonly [less: number, more: number]
}

/** Means over the states of shocks, at given probabilities of all other components. */
export class WeightedStates {
  readonly #joint: JointStates
  readonly #usual: readonly Counts[]
  readonly #spared: Float64Array
  readonly #plain: Independent
  readonly #precision: number
  readonly #values = new Map<number, number>()

  /**
   * @param usual the weights on the levels of each shock
   * @param spared the probabilities while no victim is down
   * @param precision the share of a mean that the least probable states may be left out for
   */
  constructor(
    joint: JointStates,
    usual: readonly Counts[],
    spared: Float64Array,
    plain: Independent,
    precision: number,
  ) {
    this.#joint = joint
    this.#usual = usual
    this.#spared = spared
    this.#plain = plain
    this.#precision = precision
  }

  /** The mean probability, with other weights on the levels of shock `i` if these are given. */
  mean(i = 0, levels = this.#usual[i]): number {
    return this.#sum(this.#usual.with(i, levels), state => this.#valueOf(state))
  }

  eachDownAndUp(): DownAndUp[] {
    const { components } = this.#plain
    const sums = components.map((): { -readonly [K in keyof DownAndUp]: DownAndUp[K] } => ({ down: 0, up: 0 }))
    this.#sum(this.#usual, (state, weight) => {
      const trial = this.#inState(state)
      const each = this.#plain.eachDownAndUp(trial)
      for (let i = 0; i < sums.length; i++) {
        sums[i].down += weight * each[i].down
        sums[i].up += weight * each[i].up
        if (each[i].never !== undefined)
          for (const of of OF_GROUPS) sums[i][of] = (sums[i][of] ?? 0) + weight * each[i][of]!
      }
      const first = trial[components[0]]
      if (each[0].never === undefined) this.#values.set(state, first * each[0].down + (1 - first) * each[0].up)
      return this.#valueOf(state)
    })
    return sums
  }

  /** The mean margins of the structure function itself. */
  margins(): readonly [less: number, more: number] {
    let less = 0
    let more = 0
    this.#sum(this.#usual, (state, weight) => {
      const own = this.#plain.margins(this.#inState(state))
      less += weight * own[0]
      more += weight * own[1]
      return this.#valueOf(state)
    })
    return [less, more]
  }

  /** Takes the heaviest states first, until the rest cannot matter. */
  #sum(levels: readonly Counts[], valueIn: (state: number, weight: number) => number): number {
    const states = [...this.#joint.weigh(levels)].sort(([a, x], [b, y]) => Math.abs(y) - Math.abs(x) || a - b)
    let sum = 0
    for (const [i, [state, weight]] of states.entries()) {
      if (Math.abs(weight) * (states.length - i) < this.#precision * Math.abs(sum)) break
      sum += weight * valueIn(state, weight)
    }
    return sum
  }

  #valueOf(state: number): number {
    if (!this.#values.has(state)) this.#values.set(state, this.#plain.probability(this.#inState(state)))
    return this.#values.get(state)!
  }

  #inState(state: number): Float64Array {
    const trial = this.#spared.slice()
    this.#joint.apply(state, trial)
    return trial
  }
}

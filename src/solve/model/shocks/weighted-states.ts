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
  /** True if it is slow and only approximate, as it is with shards. */
  readonly isDear?: boolean
  probability(probabilities: ArrayLike<number>): number
  /** @param isUnwanted names components whose figures may be anything */
  eachDownAndUp(probabilities: ArrayLike<number>, isUnwanted?: (component: number) => boolean): DownAndUp[]
  margins(probabilities: ArrayLike<number>): readonly [less: number, more: number]
}

/**
 * The share of a mean for which the lightest states of a dear function are left out. Its own error is 1e-6. The effect of
 * single components only ranks causes and changes, and costs two evaluations for each component.
 */
const DEAR_PRECISION = { mean: 1e-6, effects: 1e-2 }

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

  eachDownAndUp(isVictim: (component: number) => boolean): DownAndUp[] {
    const { components, isDear } = this.#plain
    const sums = components.map((): { -readonly [K in keyof DownAndUp]: DownAndUp[K] } => ({ down: 0, up: 0 }))
    const light = isDear ? DEAR_PRECISION.effects * this.mean() : 0
    let heaviest: DownAndUp[] | undefined
    const effectsIn = (state: number, rest: number): DownAndUp[] => {
      if (heaviest === undefined || rest >= light) {
        const each = this.#plain.eachDownAndUp(this.#inState(state), isVictim)
        heaviest ??= each
        return each
      }
      // In the lightest states a component counts as having no effect, beyond that which it has in the heaviest.
      const value = this.#valueOf(state)
      return heaviest.map(({ down }) => ({ down: Math.max(down, value), up: value }))
    }
    this.#sum(this.#usual, (state, weight, rest) => {
      const each = effectsIn(state, rest)
      for (let i = 0; i < sums.length; i++) {
        sums[i].down += weight * each[i].down
        sums[i].up += weight * each[i].up
        if (each[i].never !== undefined)
          for (const of of OF_GROUPS) sums[i][of] = (sums[i][of] ?? 0) + weight * each[i][of]!
      }
      if (!isDear && each[0].never === undefined) {
        const first = this.#inState(state)[components[0]]
        this.#values.set(state, first * each[0].down + (1 - first) * each[0].up)
      }
      return this.#valueOf(state)
    })
    // A single point of failure stays one in the states that were left out.
    if (isDear) for (const [i, { down }] of heaviest?.entries() ?? []) if (down === 1) sums[i].down = 1
    return sums
  }

  /** The mean margins of the structure function itself. */
  margins(): readonly [less: number, more: number] {
    let less = 0
    let more = 0
    let leftOut = 0
    this.#sum(this.#usual, (state, weight, rest) => {
      leftOut = Math.max(0, rest - weight)
      const own = this.#plain.margins(this.#inState(state))
      less += weight * own[0]
      more += weight * own[1]
      return this.#valueOf(state)
    })
    return [less, this.#plain.isDear ? more + leftOut : more]
  }

  /** Takes the heaviest states first, until the rest cannot matter. `rest` is the weight of a state and all lighter ones. */
  #sum(levels: readonly Counts[], valueIn: (state: number, weight: number, rest: number) => number): number {
    const states = [...this.#joint.weigh(levels)].sort(([a, x], [b, y]) => Math.abs(y) - Math.abs(x) || a - b)
    const rests = new Float64Array(states.length + 1)
    for (let i = states.length - 1; i >= 0; i--) rests[i] = rests[i + 1] + Math.abs(states[i][1])
    let sum = 0
    for (const [i, [state, weight]] of states.entries()) {
      if (Math.abs(weight) * (states.length - i) < this.#precision * Math.abs(sum)) break
      // A mean near 1 is summed to its end, because exactly 1 marks a single point of failure.
      if (this.#plain.isDear && rests[i] < DEAR_PRECISION.mean * Math.min(Math.abs(sum), Math.abs(1 - sum))) break
      sum += weight * valueIn(state, weight, rests[i])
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

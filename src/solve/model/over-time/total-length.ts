import {
  cdf,
  constant,
  type Distribution,
  equilibriumSurvival,
  mean,
  quantile,
  survival,
} from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'

/** Cells up to a single length, where several steps are random. */
const CELLS = 256

/** The sum of independent steps, such as the phases of a repair. Its mean must be finite. */
export class TotalLength {
  readonly mean: number
  /** The number of cells by which rounding may move a length in `excess`. */
  readonly blur: number
  readonly #fixed: number
  /** The longest first, because that one is not rounded. */
  readonly #random: readonly Distribution[]
  readonly #known = new Map<string, Float64Array>()

  constructor(steps: readonly Distribution[]) {
    this.mean = sum(steps.map(mean))
    this.#fixed = sum(steps.filter(({ kind }) => kind === 'constant').map(mean))
    const random = steps.filter(step => step.kind !== 'constant' && mean(step) > 0).sort((a, b) => mean(b) - mean(a))
    this.#random = random.length === 0 ? [constant(0)] : random
    this.blur = this.#random.length - 1
  }

  /** E[max(0, length − k × cell)] for k from 0 to `cells`. Differences of neighbours give the distribution. */
  excess(cell: number, cells: number): Float64Array {
    const key = `${cell} ${cells}`
    if (!this.#known.has(key)) {
      const [first, ...others] = this.#random
      const own = Float64Array.from({ length: cells + 1 }, (_, k) => excessOf(first, k * cell - this.#fixed))
      const all = others.reduce<Float64Array>((before, step) => withStep(before, step, cell), own)
      this.#known.set(key, all)
    }
    return this.#known.get(key)!
  }

  /** The share of its time that comes after `x`. */
  shareAfter(x: number): number {
    if (x === 0) return 1
    return (
      (this.blur === 0 ? excessOf(this.#random[0], x - this.#fixed) : this.excess(x / CELLS, CELLS + 1)[CELLS]) /
      this.mean
    )
  }

  /** A lower bound of `reaches` that costs little. Times are whole microseconds, and a length of exactly `x` counts. */
  surelyReaches(x: number): number {
    return survival(this.#random[0], x - this.#fixed - 0.5)
  }

  /** The chance that it is at least `x`. A failure that takes no time is not an outage, and reaches nothing. */
  reaches(x: number): number {
    if (x === 0) return this.#fixed > 0 ? 1 : 1 - this.#random.reduce((all, step) => all * cdf(step, 0), 1)
    const rest = x - this.#fixed
    if (rest <= sum(this.#random.map(step => quantile(step, 0)))) return 1
    if (this.blur === 0) return this.surelyReaches(x)
    const excess = this.excess(x / CELLS, CELLS + 1)
    const chance = (excess[CELLS - 1] - excess[CELLS + 1]) / ((2 * x) / CELLS)
    // The differences have no digits left where the mean is far above `x`.
    return Math.min(1, Math.max(chance, this.surelyReaches(x)))
  }
}

const excessOf = (distribution: Distribution, x: number): number =>
  x <= 0 ? mean(distribution) - x : mean(distribution) * equilibriumSurvival(distribution, x)

/** The step is rounded to a neighbouring multiple of the cell, with chances that keep its mean. */
function withStep(before: Float64Array, step: Distribution, cell: number): Float64Array {
  const own = Float64Array.from({ length: before.length + 1 }, (_, k) => excessOf(step, k * cell))
  const beyond = before.map((_, k) => Math.min(1, (own[k] - own[k + 1]) / cell))
  const chances = beyond.map((rest, k) => Math.max(0, (k === 0 ? 1 : beyond[k - 1]) - rest))
  return before.map((_, k) => {
    let total = before[0] * beyond[k] + own[k]
    for (let j = 0; j <= k; j++) total += chances[j] * before[k - j]
    return total
  })
}

/** Scenarios with values drawn from the ranges of a file. */
import { log } from '../../base/numerics/index.js'
import { SeedTree } from '../../base/random/index.js'
import type { Original } from '../load.js'
import type { Scenario } from '../scenario.js'
import { along, rangeOf, type ValueRange } from '../text/range.js'
import { mapTree } from '../text/tree.js'
import { type UncertainInput, uncertainInputs } from './inputs.js'
import { readVariant } from './variant.js'

/** Reading a scenario takes as long as so many events of a simulation: once, and for each value with `$name` written out. */
const WORK_OF_READING = { once: 200, perValue: 12 }

/** The logarithm of a range that begins at zero starts at this share of its length. */
const NEAR_ZERO = 0.02

/**
 * A Latin hypercube: each range is cut into as many equal parts as there are draws, and each part is drawn once, in a
 * random order. Every draw is uniform in all ranges, and a mean over them has at most n / (n - 1) times the variance of
 * independent draws (Owen 1997), and far less where one input dominates.
 */
export class RangeDraws {
  readonly inputs: readonly UncertainInput[]
  readonly count: number
  /** For each input and draw, the share of the way through the range. */
  readonly shares: readonly (readonly number[])[]
  readonly #original: Original

  constructor(original: Original, seed: string, count: number) {
    const seeds = new SeedTree(seed).branch('ranges')
    this.inputs = uncertainInputs(original.tree)
    this.count = count
    this.#original = original
    this.shares = this.inputs.map(({ name }) => {
      const stream = seeds.stream(name)
      const parts = Array.from({ length: count }, (_, part) => ({ part, order: stream.unit() }))
      return parts.sort((a, b) => a.order - b.order).map(({ part }) => (part + stream.unit()) / count)
    })
  }

  /** Null if the drawn values do not fit each other, such as a heartbeat above its timeout. */
  scenarioAt(draw: number): Scenario | null {
    const changes = this.inputs.flatMap(({ at }, i) => at(this.shares[i][draw]))
    return readVariant(this.#original, { name: '', changes }, [])?.scenario ?? null
  }

  /**
   * For each input, the logarithms of its values in some draws. Downtime is a sum of products of rates and times, so its
   * logarithm is nearly linear in these. Of a percentage near 100, the rest counts.
   */
  logarithmsAt(draws: readonly number[]): number[][] {
    return this.inputs.map((input, i) => {
      const range = rangeOf(input.range) as ValueRange
      const { low, high } = range
      const isAvailability = low.unit === '%' && low.value > 50
      const offset = (isAvailability ? high.value >= 100 : low.value === 0) ? NEAR_ZERO * (high.value - low.value) : 0
      const values = draws.map(draw => along(range, this.shares[i][draw]))
      return values.map(value => log(offset + (isAvailability ? Math.abs(100 - value) : value)))
    })
  }
}

/** The work of reading one draw, in events of a simulation. */
export function workOfReading({ tree }: Original): number {
  let values = 0
  mapTree(tree, () => {
    values++
    return null
  })
  return WORK_OF_READING.once + WORK_OF_READING.perValue * values
}

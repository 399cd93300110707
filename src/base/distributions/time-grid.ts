/** Distributions of times as probabilities on a geometric grid, where any two can be added. */
import { pow, sum } from '../numerics/index.js'

/** The probability of each time of a grid. */
export type Masses = Float64Array

/** Points for each doubling of the time. */
export const PER_OCTAVE = 4
const RATIO = Math.sqrt(Math.SQRT2)

export class TimeGrid {
  /** Zero, the smallest time, and then its multiples by the powers of `RATIO`. */
  readonly times: readonly number[]
  /** No time at all. */
  readonly zero: Masses
  /** For two points so far apart: how many points above the larger their sum lies, and its weight on the next. */
  readonly #sums: readonly { readonly above: number; readonly next: number }[]

  constructor(smallest: number, points: number) {
    this.times = Array.from({ length: points }, (_, i) => (i === 0 ? 0 : smallest * pow(RATIO, i - 1)))
    this.zero = Float64Array.from(this.times, (_, i) => Number(i === 0))
    this.#sums = this.times.map((_, apart) => {
      const total = 1 + pow(RATIO, -apart)
      let above = 0
      while (pow(RATIO, above + 1) <= total) above++
      return { above, next: (total / pow(RATIO, above) - 1) / (RATIO - 1) }
    })
  }

  /**
   * The last point takes all longer times.
   *
   * @param beyond the probability of a time after the point `from`, which goes to the next point `to` and later ones
   */
  of(beyond: (from: number, to: number) => number): Masses {
    const { times } = this
    const masses = new Float64Array(times.length)
    let left = 1
    for (let i = 0; i < times.length && left > 0; i++) {
      const later = i === times.length - 1 ? 0 : Math.max(0, Math.min(left, beyond(times[i], times[i + 1])))
      masses[i] = left - later
      left = later
    }
    return masses
  }

  /** The sum of independent times. A sum between two points is divided between them, so that the mean stays. */
  plus(a: Masses, b: Masses): Masses {
    const last = this.times.length - 1
    const total = new Float64Array(last + 1)
    for (let i = 0; i <= last; i++) {
      for (let j = 0; j <= last && a[i] > 0; j++) {
        const mass = a[i] * b[j]
        if (mass === 0) continue
        if (i === 0 || j === 0) {
          total[i + j] += mass
        } else {
          const { above, next } = this.#sums[Math.abs(i - j)]
          const at = Math.max(i, j) + above
          total[Math.min(last, at)] += mass * (1 - next)
          total[Math.min(last, at + 1)] += mass * next
        }
      }
    }
    return total
  }

  /** One of the parts, chosen in proportion to their weights. */
  oneOf(parts: readonly (readonly [weight: number, masses: Masses])[]): Masses {
    const whole = sum(parts.map(([weight]) => weight))
    if (whole === 0) return this.zero
    return this.zero.map((_, i) => parts.reduce((total, [weight, masses]) => total + (weight / whole) * masses[i], 0))
  }
}

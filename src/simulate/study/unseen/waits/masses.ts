/** Distributions of times from a microsecond to thousands of years, as probabilities on a geometric grid. */
import { pow } from '../../../../base/numerics/index.js'

/** The probability of each time in `TIMES`. */
export type Masses = Float64Array

/** Points for each doubling of the time. */
export const PER_OCTAVE = 4
const RATIO = Math.sqrt(Math.SQRT2)

/** Zero, and then the powers of `RATIO`. */
export const TIMES: readonly number[] = Array.from({ length: 58 * PER_OCTAVE }, (_, i) =>
  i === 0 ? 0 : pow(RATIO, i - 1),
)
const LAST = TIMES.length - 1

/** For two points so far apart: how many points above the larger their sum lies, and its weight on the next. */
const SUMS = TIMES.map((_, apart) => {
  const sum = 1 + pow(RATIO, -apart)
  let above = 0
  while (pow(RATIO, above + 1) <= sum) above++
  return { above, next: (sum / pow(RATIO, above) - 1) / (RATIO - 1) }
})

/** Each time is rounded up to a point. */
export function massesOf(survival: (time: number) => number): Masses {
  const masses = new Float64Array(TIMES.length)
  let left = 1
  for (let i = 0; i <= LAST && left > 0; i++) {
    const beyond = i === LAST ? 0 : Math.min(left, survival(TIMES[i]))
    masses[i] = left - beyond
    left = beyond < NEGLIGIBLE ? 0 : beyond
  }
  return masses
}

/** Smaller probabilities are ignored. */
const NEGLIGIBLE = 1e-20

export const exactly = (time: number): Masses => massesOf(at => (at < time ? 1 : 0))

export const NO_TIME = exactly(0)

/** The sum of independent times. A sum between two points is divided between them, so that the mean stays. */
export function plus(a: Masses, b: Masses): Masses {
  const sum = new Float64Array(TIMES.length)
  for (let i = 0; i <= LAST; i++) {
    if (a[i] < NEGLIGIBLE) continue
    for (let j = 0; j <= LAST; j++) {
      const mass = a[i] * b[j]
      if (mass === 0) continue
      if (i === 0 || j === 0) sum[i + j] += mass
      else {
        const { above, next } = SUMS[Math.abs(i - j)]
        const at = Math.max(i, j) + above
        sum[Math.min(LAST, at)] += mass * (1 - next)
        sum[Math.min(LAST, at + 1)] += mass * next
      }
    }
  }
  return sum
}

/** One of the parts, chosen in proportion to their weights. */
export function oneOf(parts: readonly (readonly [weight: number, masses: Masses])[]): Masses {
  const whole = parts.reduce((sum, [weight]) => sum + weight, 0)
  if (whole === 0) return NO_TIME
  return NO_TIME.map((_, i) => parts.reduce((sum, [weight, masses]) => sum + (weight / whole) * masses[i], 0))
}

/** For each point, the probability of a longer time. */
export function tailOf(masses: Masses): Float64Array {
  const tail = new Float64Array(TIMES.length)
  for (let i = LAST - 1; i >= 0; i--) tail[i] = tail[i + 1] + masses[i + 1]
  return tail
}

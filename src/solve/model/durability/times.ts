/** The length of a rebuild, and integrals over it. */
import {
  cdf,
  constant,
  type Distribution,
  empirical,
  equilibriumSurvival,
  mean,
  representatives,
  shifted,
  survivalQuantile,
  variance,
} from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { LEVELS, QUADRATURE } from '../shocks/victims-down.js'

const SLICES = 64

/** The sum of some steps. With several random ones it has their mean, and nearly their distribution. */
export function totalOfSteps(steps: readonly Distribution[]): Distribution {
  const fixed = sum(steps.map(distribution => (distribution.kind === 'constant' ? distribution.value : 0)))
  const random = steps.filter(({ kind }) => kind !== 'constant')
  if (random.length === 0) return constant(fixed)
  const both = (a: Distribution, b: Distribution): Distribution => {
    const [first, second] = [a, b].map(distribution => representatives(distribution, SLICES))
    return empirical(first.flatMap(x => second.map(y => x + y)))
  }
  return shifted(random.find(distribution => mean(distribution) === Infinity) ?? random.reduce(both), fixed)
}

export interface Point {
  readonly at: number
  readonly weight: number
}

/** A quadrature from 0 to `end` of a function that is smooth between some edges. */
export function pointsUntil(end: number, edges: readonly number[]): Point[] {
  const sorted = [...new Set([0, ...edges.filter(edge => edge > 0 && edge < end), end])].sort((a, b) => a - b)
  return sorted.slice(1).flatMap((to, i) => {
    const half = (to - sorted[i]) / 2
    return QUADRATURE.map(([x, weight]) => ({ at: to - half + x * half, weight: weight * half }))
  })
}

/** The lengths that a distribution exceeds with these probabilities. */
export const lengthsOf = (distribution: Distribution, levels: readonly number[] = LEVELS): number[] =>
  levels.map(level => survivalQuantile(distribution, level))

/** A quadrature for means over a distribution. */
export const valuesOf = (distribution: Distribution): Point[] =>
  distribution.kind === 'constant'
    ? [{ at: distribution.value, weight: 1 }]
    : pointsUntil(1, LEVELS).map(({ at, weight }) => ({ at: survivalQuantile(distribution, at), weight }))

/** At least the mean time until all of so many rebuilds have ended, whatever their ages. */
export function longestOf(distribution: Distribution, count: number): number {
  const length = mean(distribution)
  if (distribution.kind === 'constant' || length === Infinity) return length
  const usual = survivalQuantile(distribution, 1 / Math.max(2, count))
  // A rebuild that is found under way is more likely a long one.
  const bias = Math.max(1, (1 + variance(distribution) / (length * length)) / 2)
  return bias * (usual + count * length * equilibriumSurvival(distribution, usual))
}

/** Returns the mean number of failures of a new part by a time within a year, if repairs take no time. */
export function renewalsOf(life: Distribution, year: number): (time: number) => number {
  if (life.kind === 'exponential') return time => Math.max(0, time) / life.mean
  const step = year / SLICES
  const all = [0]
  const halfway = Array.from({ length: SLICES }, (_, i) => cdf(life, (i + 0.5) * step))
  for (let i = 1; i <= SLICES; i++) {
    const earlier = sum(all.slice(1).map((count, j) => (count - all[j]) * halfway[i - j - 1]))
    all.push((cdf(life, i * step) + earlier - all[i - 1] * halfway[0]) / (1 - halfway[0]))
  }
  const later = all.map((count, i) => Math.max(0, count - cdf(life, i * step)))
  return time => {
    if (time <= 0) return 0
    const i = Math.min(SLICES - 1, Math.floor(time / step))
    return cdf(life, time) + later[i] + (later[i + 1] - later[i]) * (time / step - i)
  }
}

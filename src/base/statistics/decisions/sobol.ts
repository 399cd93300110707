import { sum } from '../../numerics/index.js'
import type { Interval } from '../interval.js'
import { halfWidth, spreadOf } from '../ratio.js'
import { pooledRatio } from './linearised.js'

/** Two independent evaluations of a function at one point. They are equal for a function without noise. */
type Twice = readonly [number, number]

/** A function at two random points `a` and `b`, and for each input at `a` with that input taken from `b`. */
export interface SobolRow {
  readonly a: Twice
  readonly b: Twice
  readonly mixed: readonly Twice[]
}

export interface SobolIndices {
  readonly mean: number
  /** Variance that the inputs cause, without the noise of evaluations. */
  readonly variance: number
  /** Variance of one evaluation at fixed inputs. */
  readonly noise: number
  /** Shares of `variance`: of each input alone, and with all its interactions. */
  readonly inputs: readonly { readonly first: Interval; readonly total: Interval }[]
}

/**
 * Sobol indices from independent rows. Every product multiplies one evaluation with the other, so noise cancels in the
 * mean. A square would count it as influence.
 */
export function sobolIndices(rows: readonly SobolRow[], level: number): SobolIndices {
  const average = (of: (row: SobolRow) => number): number => sum(rows.map(of)) / rows.length
  const whole = ({ a, b }: SobolRow): number => product(minus(b, a), minus(b, a)) / 2
  const share = (part: (row: SobolRow) => number, most: number): Interval => {
    const method = `jackknife, ${rows.length} points`
    const found = pooledRatio(rows.map(row => [part(row), whole(row)]))
    if (found === null) return { value: 0, low: 0, high: 1, level, method }
    const half = halfWidth(spreadOf(found.influences), level)
    const [low, value, high] = [-half, 0, half].map(by => Math.min(most, Math.max(0, found.value + by)))
    return { value, low, high, level, method }
  }
  const mean = average(({ a, b }) => (a[0] + a[1] + b[0] + b[1]) / 4)
  const inputs = rows[0].mixed.map((_, i) => {
    const total = share(({ a, mixed }) => product(minus(mixed[i], a), minus(mixed[i], a)) / 2, 1)
    // The first-order index is at most the total one, and its estimate is less precise.
    const first = share(({ a, b, mixed }) => product(minus(b, [mean, mean]), minus(mixed[i], a)), total.high)
    return {
      first: { ...first, low: Math.min(first.low, total.value), value: Math.min(first.value, total.value) },
      total,
    }
  })
  const noise = average(({ a: [x, y] }) => ((x - y) * (x - y)) / 2)
  return { mean, variance: Math.max(0, average(whole)), noise, inputs }
}

const minus = (x: Twice, y: Twice): Twice => [x[0] - y[0], x[1] - y[1]]
const product = (x: Twice, y: Twice): number => (x[0] * y[1] + x[1] * y[0]) / 2

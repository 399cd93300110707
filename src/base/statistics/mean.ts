import { sum } from '../numerics/index.js'
import { type Interval, requireLevel } from './interval.js'
import { halfWidth, logInterval, spreadOf } from './ratio.js'

export interface Moments {
  readonly count: number
  readonly mean: number
  /** Sample variance, with divisor count - 1; 0 for a single value. */
  readonly variance: number
}

/** Mean and variance in two passes of compensated sums, in the given order. Null without values. */
export function moments(values: ArrayLike<number>): Moments | null {
  const count = values.length
  if (count === 0) return null
  const mean = sum(values) / count
  const squares = Array.from(values, value => (value - mean) * (value - mean))
  return { count, mean, variance: count > 1 ? sum(squares) / (count - 1) : 0 }
}

/**
 * Student's interval for the mean of independent values (Student 1908). It is exact for normal ones. Null for fewer
 * than two values.
 */
export function meanInterval(values: ArrayLike<number>, level = 0.95): Interval | null {
  requireLevel(level)
  const found = moments(values)
  if (found === null || found.count < 2) return null
  const { count, mean, variance } = found
  const half = halfWidth({ variance: variance / count, dof: count - 1 }, level)
  return { value: mean, low: mean - half, high: mean + half, level, method: `t, ${count} values` }
}

/**
 * An interval for the mean of independent positive values that may be skewed, such as outage lengths and repair times.
 * It is computed on the logarithm of the mean. Null for fewer than two values, or if all are zero.
 */
export function positiveMeanInterval(values: ArrayLike<number>, level = 0.95): Interval | null {
  requireLevel(level)
  const count = values.length
  const total = sum(values)
  if (count < 2 || !(total > 0)) return null
  const spread = spreadOf(Array.from(values, value => value / total - 1 / count))
  return logInterval(total / count, spread, level, `t on the log of the mean, ${count} values`)
}

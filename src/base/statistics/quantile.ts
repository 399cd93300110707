import { sum } from '../numerics/index.js'
import { quantileRanks } from './clusters.js'
import { type Interval, requireLevel } from './interval.js'

/** The summary of a sample. Its quantiles are values that occurred. */
export interface QuantileTable {
  /** Number of values. */
  readonly count: number
  /** Mean of all values. */
  readonly mean: number
  /** Smallest value. */
  readonly min: number
  /** Median. */
  readonly p50: number
  /** 90th percentile. */
  readonly p90: number
  /** 99th percentile. */
  readonly p99: number
  /** Largest value. */
  readonly max: number
}

/**
 * The rank, from 1, of the p-quantile among `count` ordered values: the inverse of the empirical distribution function
 * (type 1 of Hyndman & Fan 1996), so that a quantile is a value that occurred.
 */
export function rankOf(p: number, count: number): number {
  // 0.07 * 100 is slightly above 7 in binary, so a product within rounding of a whole number counts as that number.
  const place = p * count
  const whole = Math.round(place)
  const rank = Math.abs(place - whole) <= place * 4 * Number.EPSILON ? whole : Math.ceil(place)
  return Math.min(Math.max(rank, 1), count)
}

/**
 * The p-quantile of a sample in any order.
 *
 * @throws RangeError without values or with p outside [0, 1].
 */
export function sampleQuantile(values: ArrayLike<number>, p: number): number {
  requireProbability(p)
  if (values.length === 0) throw new RangeError('a quantile needs at least one value')
  return ascending(values)[rankOf(p, values.length) - 1]
}

/** The exact summary of a sample in any order; null without values. */
export function quantileTable(values: ArrayLike<number>): QuantileTable | null {
  const count = values.length
  if (count === 0) return null
  const sorted = ascending(values)
  const at = (p: number) => sorted[rankOf(p, count) - 1]
  return {
    count,
    mean: sum(sorted) / count,
    min: sorted[0],
    p50: at(0.5),
    p90: at(0.9),
    p99: at(0.99),
    max: sorted[count - 1],
  }
}

/**
 * The interval for the p-quantile of a continuous distribution, between two ordered values of an independent sample. It assumes
 * nothing else about the distribution and covers at least `level` (David & Nagaraja 2003, section 7.1). Null if the sample is
 * too small to bound the quantile on both sides: the 99th percentile needs 368 values at 95 %.
 */
export function quantileInterval(values: ArrayLike<number>, p: number, level = 0.95): Interval | null {
  requireLevel(level)
  requireProbability(p)
  const count = values.length
  const { low, high } = quantileRanks(p, count, [], level)
  if (low < 1 || high > count) return null
  const sorted = ascending(values)
  const value = sorted[rankOf(p, count) - 1]
  const method = `order statistics ${low} and ${high} of ${count}`
  return { value, low: sorted[low - 1], high: sorted[high - 1], level, method }
}

function ascending(values: ArrayLike<number>): Float64Array {
  return Float64Array.from(values).sort()
}

function requireProbability(p: number): void {
  if (!(p >= 0 && p <= 1)) throw new RangeError(`a probability must be between 0 and 1, not ${p}`)
}

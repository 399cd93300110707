/**
 * The interval for a sum of events of very different sizes, by the gamma method (after Fay & Feuer 1997). With the sum
 * y and its variance v, the lower end is a quantile of the gamma distribution with that mean and variance. The upper
 * end allows for one more event of size w (`next`), and uses the mean y + w and the variance v + w².
 *
 * With few trials and known events, v is the sum of their squared sizes, as for a compound Poisson sum. If all events
 * then have the size w, the result is Garwood's interval for their number, times w. Otherwise v is the number of trials
 * times the variance between them, inflated because that variance is itself an estimate.
 */
import { inverseGammaP, normalQuantile, studentQuantile } from '../../../base/numerics/index.js'
import { moments } from '../../../base/statistics/index.js'
import type { Estimate } from '../../../results/index.js'
import { manyTrials } from './trials.js'

/** A sum of events of very different sizes, such as the writes that failovers lose. */
export interface Amounts {
  /** The sum in each trial. */
  readonly trials: readonly number[]
  /** The events of all trials, if they are independent and make up the sums. */
  readonly events: readonly number[] | null
  /** The size of an event that further trials may have. */
  readonly next: number
}

/** The sum over all trials, with its interval. */
export function sumOfAmounts({ trials, events, next }: Amounts, level: number): Estimate {
  const { count, mean, variance: ofTrial } = moments(trials)!
  const value = count * mean
  const byEvents = events !== null && count < manyTrials
  const variance = byEvents
    ? events.reduce((sum, size) => sum + size * size, 0)
    : count * ofTrial * studentInflation(count, level)
  // Without an event the bound is one-sided.
  const tail = value === 0 ? 1 - level : (1 - level) / 2
  return {
    value,
    low: Math.min(value, gammaQuantile(value, variance, tail)),
    high: Math.max(value, gammaQuantile(value + next, variance + next * next, 1 - tail)),
    level,
    method:
      value === 0 ? 'Poisson bound, none seen' : `gamma, ${byEvents ? `${events.length} events` : `${count} trials`}`,
  }
}

/**
 * (t / z)², with Student's quantile t and the normal quantile z. Multiplying a variance by it turns a normal interval
 * into Student's.
 */
function studentInflation(trials: number, level: number): number {
  const tOverZ = trials < 2 ? 1 : studentQuantile((1 + level) / 2, trials - 1) / normalQuantile((1 + level) / 2)
  return tOverZ * tOverZ
}

/** Gamma distributions of a larger shape are normal for all purposes. */
const NORMAL = 1e5

function gammaQuantile(mean: number, variance: number, p: number): number {
  if (mean === 0 || variance === 0) return mean
  const shape = (mean / variance) * mean
  return shape > NORMAL ? mean + normalQuantile(p) * Math.sqrt(variance) : (inverseGammaP(shape, p) * mean) / shape
}

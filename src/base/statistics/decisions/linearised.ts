import { sum } from '../../numerics/index.js'
import { spreadOf } from '../ratio.js'

/** What one trial says about a metric. The estimator defines the meaning of the numbers. */
export type TrialObservation = readonly number[]

/** An estimate whose error is nearly a sum over trials. Two of them can be subtracted trial by trial. */
export interface Linearised {
  readonly value: number
  /** What each trial adds to the error. */
  readonly influences: readonly number[]
  /** What one more event of average size, such as an outage, would add to the value. */
  readonly grain: number
  /** Error that further trials do not reduce. */
  readonly resolution: number
}

/**
 * The ratio of two sums; null if the second is zero. An observation is `[numerator, denominator, events]`, without
 * `events` if the numerator counts them.
 */
export function pooledRatio(trials: readonly TrialObservation[]): Linearised | null {
  const total = (i: number): number => sum(trials.map(trial => trial[i]))
  const denominator = total(1)
  if (!(denominator > 0)) return null
  const value = total(0) / denominator
  const grain = trials[0].length === 2 ? 1 / denominator : total(2) > 0 ? value / total(2) : 0
  return { value, influences: trials.map(([a, b]) => (a - value * b) / denominator), grain, resolution: 0 }
}

/** Minimum number of values on each side of a quantile. */
const BEYOND = 10
/** The slope of the quantile function is taken over this many standard errors, about the reach of an interval. */
const REACH = 3

/**
 * A quantile of the values of all trials; null if there are too few. An observation is `[value, count, value, count,
 * …]`. The influence of a trial is its surplus of values above the quantile, times the slope of the quantile function.
 * The steeper side counts, because latencies have gaps between their modes.
 */
export function pooledQuantile(trials: readonly TrialObservation[], p: number): Linearised | null {
  const counts = new Map<number, number>()
  for (const trial of trials)
    for (let i = 0; i < trial.length; i += 2) counts.set(trial[i], (counts.get(trial[i]) ?? 0) + trial[i + 1])
  const sorted = [...counts].sort(([a], [b]) => a - b)
  const count = sum(sorted.map(([, times]) => times))
  if (count * Math.min(p, 1 - p) < BEYOND) return null
  const quantile = (share: number): number => {
    let left = share * count
    for (const [value, times] of sorted) {
      left -= times
      if (left <= 0) return value
    }
    return sorted[sorted.length - 1][0]
  }
  const value = quantile(p)
  const { influences } = pooledRatio(trials.map(trial => countAbove(trial, value)))!
  const step = REACH * Math.sqrt(Math.max(spreadOf(influences).variance, (p * (1 - p)) / count))
  const slope = Math.max(quantile(p + step) - value, value - quantile(p - step)) / step
  return { value, influences: influences.map(z => z * slope), grain: slope / count, resolution: 0 }
}

/** The number of values above a limit, where equal ones count half, and the number of all. */
function countAbove(trial: TrialObservation, limit: number): TrialObservation {
  let above = 0
  let all = 0
  for (let i = 0; i < trial.length; i += 2) {
    above += (trial[i + 1] * (1 + Math.sign(trial[i] - limit))) / 2
    all += trial[i + 1]
  }
  return [above, all]
}

import { log, normalQuantile } from '../numerics/index.js'
import type { Interval } from './interval.js'

/** Probability with which the suggested number of trials is enough. */
const POWER = 0.8
/** A larger number is not suggested. */
const MOST_TRIALS = 1e9

/**
 * The number of further trials until the interval excludes the threshold with a probability of 80 %, if the present
 * estimate is the true value. The ends of the interval approach the estimate with the root of the number of trials, on
 * the log scale for positive values. For an estimate of zero, the bound falls with the number of trials. The result is
 * 0 if the threshold is outside the interval. It is null if the estimate equals the threshold, or if the number would
 * be too large.
 */
export function moreTrialsNeeded(estimate: Interval, threshold: number, trialsDone: number): number | null {
  const { value, low, high, level } = estimate
  if (threshold < low || threshold > high) return 0
  const needed = trialsDone * (value === 0 ? high / threshold : factorOf(value, threshold, low, high, level))
  if (!(needed <= MOST_TRIALS)) return null
  return Math.max(1, Math.ceil(needed) - trialsDone)
}

function factorOf(value: number, threshold: number, low: number, high: number, level: number): number {
  const scale = low > 0 && threshold > 0 ? log : (x: number) => x
  const end = threshold > value ? high : low
  const reach = Math.abs(scale(end) - scale(value))
  const distance = Math.abs(scale(threshold) - scale(value))
  const allowance = 1 + normalQuantile(POWER) / normalQuantile((1 + level) / 2)
  const ratio = (allowance * reach) / distance
  return ratio * ratio
}

import type { IntervalWindow } from './interval-window.js'
import type { PhiConfig } from './phi-config.js'
import { tailQuantile } from './phi-tail.js'

/**
 * The part of a period by which earlier intervals may lower the mean. It costs little silence, and a window soon
 * satisfies it.
 */
const FORGIVEN = 1 / 64

/** The minimum number of deviations, because heartbeats with jitter have more than the minimum deviation. */
const USUAL_DEVIATIONS = 6

/** The silence tolerated after heartbeats at even intervals; a little more for thresholds below 9. */
export function phiSilence(options: PhiConfig, period: number): number {
  const tail = options.tail ?? 'normal'
  const quantile = tailQuantile(tail, options.threshold)
  const silence =
    tail === 'exponential' ? quantile * period : period + Math.max(USUAL_DEVIATIONS, quantile) * options.minStdDev
  return Math.ceil(silence + options.pause)
}

/**
 * The minimum silence, from the minimum mean of the window. Any k intervals in a row last at least k periods less the
 * spread of delays, however many heartbeats are lost and however they jitter. This holds for the whole window and for
 * a single interval. Earlier intervals may lower the mean by a little more. That covers the jitter of good heartbeats
 * and the one short interval when a sender restarts or a watch begins. A window of 64 or more compensates for these
 * within some 64 heartbeats, and as many again for each half period of spread.
 *
 * The deviation is never below its minimum. For thresholds below 0.3 a greater deviation shortens the silence, so no
 * silence is certain.
 */
export function phiLeastSilence(options: PhiConfig, period: number, spread: number): number {
  const tail = options.tail ?? 'normal'
  const quantile = tailQuantile(tail, options.threshold)
  if (quantile < 0) return 0
  const mean = Math.max(0, period - lack(options, period, spread) / options.window)
  const silence = tail === 'exponential' ? quantile * mean : mean + quantile * options.minStdDev
  return Math.floor(silence + options.pause)
}

/**
 * Whether the mean stays above its minimum for any later heartbeats. Checks everything that can remain of the window:
 * each number of its last intervals, filled up with intervals that are short by the spread in total.
 */
export function phiSettled(options: PhiConfig, window: IntervalWindow, period: number, spread: number): boolean {
  const { differences, expected, next, size } = window
  const n = differences.length
  const least = -lack(options, period, spread)
  let surplus = 0
  for (let kept = 1; kept <= n; kept++) {
    surplus += differences[(next - kept + size) % size] + expected - period
    if (kept < n && surplus - spread < least) return false
  }
  // A window that is not full has fewer intervals, so its mean can be lower. The lowest is at its present size or with
  // one more.
  return surplus * size >= least * n && (n === size || (surplus - spread) * size >= least * (n + 1))
}

/** How much a full window may be short in total: the spread for intervals to come, and the rest for earlier ones. */
function lack(options: PhiConfig, period: number, spread: number): number {
  return spread + Math.max(spread, period * options.window * FORGIVEN)
}

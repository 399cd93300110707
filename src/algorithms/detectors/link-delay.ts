import { type Distribution, survival } from '../../base/distributions/index.js'
import { exp, log1p } from '../../base/numerics/index.js'

/** A link that delivers in order. Losses and latencies are independent, and the mean latency must be finite. */
export interface LossyLink {
  readonly latency: Distribution
  readonly loss: number
}

/** A range of whole microseconds, with the probability that a delay is in it. */
export interface DelayCell {
  readonly middle: number
  readonly weight: number
}

const NEGLIGIBLE = 1e-10
/** Maximum probability of a cell, and its maximum relative to the tail beyond it. */
const CELL = 1 / 128
const TAIL_CELL = 1 / 4
/** Earlier heartbeats than this many are taken in growing blocks, so that heavy tails need few terms. */
const SINGLE_BEATS = 32
/** 71 years, far below the end of exact whole numbers. */
const LONGEST = 2_251_799_813_685_248

/** P(latency > x), for latencies that are rounded to whole microseconds. */
export const lateBy = (latency: Distribution, x: number): number => (x < 0 ? 1 : survival(latency, x + 0.5))

/** P(delay <= x). A heartbeat is delayed by its own latency, and by every earlier one that is still on the link. */
function delayCdf({ latency, loss }: LossyLink, heartbeat: number, x: number): number {
  let logClear = 0
  for (let k = 1; k * heartbeat < LONGEST;) {
    const block = Math.ceil(k / SINGLE_BEATS)
    const blocking = (1 - loss) * lateBy(latency, x + (k + (block - 1) / 2) * heartbeat)
    if (blocking >= 1) return 0
    logClear += block * log1p(-blocking)
    if (k * blocking < NEGLIGIBLE - logClear * 1e-5) break
    k += block
  }
  return (1 - lateBy(latency, x)) * exp(logClear)
}

/** The smallest whole number for which a monotone condition holds, or 71 years in microseconds. */
export function firstWhere(holds: (x: number) => boolean): number {
  let low = -1
  let high = 1
  while (high < LONGEST && !holds(high)) {
    low = high
    high = high * 2
  }
  while (high - low > 1) {
    const middle = Math.floor((low + high) / 2)
    if (holds(middle)) high = middle
    else low = middle
  }
  return high
}

/** The delay that this share of the delivered heartbeats does not exceed. */
export function delayQuantile(link: LossyLink, heartbeat: number, share: number): number {
  return firstWhere(x => delayCdf(link, heartbeat, x) >= share)
}

/** The distribution of the delay of a delivered heartbeat. Halving finds the jumps of constant and measured latencies. */
export function delayCells(link: LossyLink, heartbeat: number): DelayCell[] {
  const cells: DelayCell[] = []
  const divide = (low: number, high: number, below: number, upTo: number): void => {
    const weight = upTo - below
    if (weight <= 0) return
    const allowed = Math.max(NEGLIGIBLE, Math.min(CELL, TAIL_CELL * below, TAIL_CELL * (1 - upTo)))
    if (high - low === 1 || (weight <= allowed && high <= 2 * low)) {
      cells.push({ middle: (low + 1 + high) / 2, weight })
      return
    }
    const middle = Math.floor((low + high) / 2)
    const at = delayCdf(link, heartbeat, middle)
    divide(low, middle, below, at)
    divide(middle, high, at, upTo)
  }
  divide(-1, delayQuantile(link, heartbeat, 1 - NEGLIGIBLE), 0, 1)
  return cells
}

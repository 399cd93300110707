import { log, sum } from '../numerics/index.js'
import { moments } from './mean.js'

export interface TailDiagnosis {
  readonly count: number
  /** Squared coefficient of variation: 1 for exponential lengths, 6 to 7 for repairs at LANL. */
  readonly cv2: number
  /** The largest value as a share of the sum. */
  readonly largestShare: number
  /** Exponent of a power tail through the largest values; below 2 the variance is infinite. Null with fewer than 50. */
  readonly tailIndex: number | null
  /** Whether intervals based on these values cover less than their level. */
  readonly heavy: boolean
}

/** With fewer values an exponential distribution would too often look heavy-tailed. */
const ENOUGH_VALUES = 50
const HEAVY_CV2 = 3
const HEAVY_TAIL_INDEX = 2

/**
 * Detects lengths that vary too much for an interval for their mean. They are heavy-tailed if the squared coefficient
 * of variation exceeds 3, or if Hill's estimate (1975) over the square root of their number is below 2. Below 2 the
 * variance is infinite, and the central limit theorem does not apply. Null without positive values.
 *
 * At 100 values it warns of 3 % of exponential samples, 40 % of Weibull samples of shape 0.7, and more than 80 % of
 * lognormal ones with sigma 1.4. At 300 values the shares are 0 %, 17 % and 85 %. The absence of a warning proves
 * nothing: a sample that lacks its rare long values looks harmless. If the distribution is known, its own coefficient of
 * variation is more reliable.
 */
export function diagnoseTail(values: ArrayLike<number>): TailDiagnosis | null {
  const found = moments(values)
  if (found === null || !(found.mean > 0)) return null
  const { count, mean, variance } = found
  const sorted = Float64Array.from(values).sort()
  const cv2 = variance / (mean * mean)
  const tailIndex = count < ENOUGH_VALUES ? null : hill(sorted, Math.ceil(Math.sqrt(count)))
  const heavy = tailIndex !== null && (cv2 > HEAVY_CV2 || tailIndex < HEAVY_TAIL_INDEX)
  return { count, cv2, largestShare: sorted[count - 1] / sum(sorted), tailIndex, heavy }
}

/** Hill's estimate from the `top` largest of ascending values; null if those are equal, as in a constant tail. */
function hill(sorted: Float64Array, top: number): number | null {
  const threshold = sorted[sorted.length - top - 1]
  if (!(threshold > 0)) return null
  const excess = sum(sorted.subarray(-top).map(value => log(value / threshold)))
  return excess > 0 ? top / excess : null
}

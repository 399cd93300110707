/** The estimate of a metric, with bounds for its true value; null for no bound. */
export interface BoundedEstimate {
  readonly observed: number
  readonly low: number
  readonly high: number | null
  /** What lies between the bounds, as a plural noun; empty if they are equal. */
  readonly because: string
}

/** Sums of many terms may miss a bound that they should equal by this share of it. */
const ROUNDING = 1e-9
/** A bound that is computed as a difference from 1 may be off by this much. */
const LOST_BESIDE_ONE = 1e-14

/**
 * Returns an estimate after asserting that its bounds are finite and ordered. A verdict must not rest on any other.
 *
 * @param most the largest value that the metric can have: 1 for a share
 */
export function assertBounds(estimate: BoundedEstimate, most: number): BoundedEstimate {
  const { low, high, because } = estimate
  const upperEnd = high ?? low
  const areFinite = Number.isFinite(low) && Number.isFinite(upperEnd)
  const areOrdered = low >= 0 && low <= upperEnd * (1 + ROUNDING) + LOST_BESIDE_ONE
  if (areFinite && areOrdered && upperEnd <= most * (1 + ROUNDING)) return estimate
  throw new Error(`a formula has the bounds ${low} to ${high} (${because || 'exact'})`)
}

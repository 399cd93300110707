/** How a target compares a metric with its threshold. */
export type Operator = '>=' | '<=' | '>' | '<'

export type Unit = 'unavailability' | 'duration' | 'share' | 'count' | 'nines'

/** The upper end of a time that may be infinite, and the time until something that never happens. */
export const NO_UPPER_BOUND = Number.MAX_VALUE

const MIRROR = { '>=': '<=', '<=': '>=', '>': '<', '<': '>' } as const

/**
 * Returns a function that tells whether a value meets the target. For an availability both numbers are
 * unavailabilities, so the comparison is reversed.
 */
export function keeps(unit: Unit, op: Operator): (value: number, threshold: number) => boolean {
  const compared = unit === 'unavailability' ? MIRROR[op] : op
  if (compared === '>=') return (value, threshold) => value >= threshold
  if (compared === '<=') return (value, threshold) => value <= threshold
  if (compared === '>') return (value, threshold) => value > threshold
  return (value, threshold) => value < threshold
}

/**
 * A target as the file states it. It has passed if `value op threshold` holds, unless its verdict is `unknown`. For an availability the numbers are
 * availabilities, while the other fields have unavailabilities.
 */
export interface AsWritten {
  /** The figure that has decided, which is that of an exact formula if there is one; null if unknown. */
  readonly value: number | null
  /** Lower end of its interval; null if unknown. */
  readonly low: number | null
  /** Upper end of its interval; null if unknown. */
  readonly high: number | null
  /** `>=`, `>`, `<=` or `<`. */
  readonly op: string
  /** The threshold as the file states it. */
  readonly threshold: number
}

/** The distance between the numbers from 0.5 to 1. */
const STEP_BELOW_ONE = Number.EPSILON / 2

/** @param whole what an availability and its unavailability add up to, which is 0 for their differences */
export function asWritten(
  unit: Unit,
  op: Operator,
  threshold: number,
  { value: estimate, low, high }: Pick<AsWritten, 'value' | 'low' | 'high'>,
  whole: 0 | 1 = 1,
): AsWritten {
  // The ends decide, so an estimate outside of them could contradict the verdict.
  const value = estimate === null ? null : Math.min(Math.max(estimate, low ?? estimate), high ?? Infinity)
  if (unit !== 'unavailability') return { value, low, high, op, threshold }
  const written = whole - threshold
  const available = (unavailable: number | null): number | null => {
    if (unavailable === null) return null
    // An unavailability of 1e-20 misses 100%, although 1 - 1e-20 is rounded to 1.
    const isRoundedOntoThreshold = whole - unavailable === written && unavailable !== threshold
    return isRoundedOntoThreshold ? written + Math.sign(threshold - unavailable) * STEP_BELOW_ONE : whole - unavailable
  }
  return { value: available(value), low: available(high), high: available(low), op, threshold: written }
}

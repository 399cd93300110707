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
 * A target as the file states it: it holds if `value op threshold` does. For an availability the numbers are
 * availabilities, while the other fields have unavailabilities.
 */
export interface AsWritten {
  /** The observed value; null if unknown. */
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

export function asWritten(
  unit: Unit,
  op: Operator,
  threshold: number,
  { value, low, high }: Pick<AsWritten, 'value' | 'low' | 'high'>,
): AsWritten {
  if (unit !== 'unavailability') return { value, low, high, op, threshold }
  const available = (unavailable: number | null): number | null => (unavailable === null ? null : 1 - unavailable)
  return { value: available(value), low: available(high), high: available(low), op, threshold: 1 - threshold }
}

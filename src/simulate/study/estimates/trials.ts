import type { Estimate } from '../../../results/index.js'

/** With fewer trials, an interval for unavailability is computed from the cycles within them. */
export const manyTrials = 10

export const atMostOne = (estimate: Estimate): Estimate => ({ ...estimate, high: Math.min(1, estimate.high) })

export function exactly(value: number, level: number, method: string): Estimate {
  return { value, low: value, high: value, level, method }
}

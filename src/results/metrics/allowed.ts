import { exp } from '../../base/numerics/index.js'
import { limitsDowntime, traitsOf } from './questions.js'

/** The unavailability that a target allows; null if it does not limit downtime. */
export function unavailabilityAllowedBy(
  target: { readonly metric: string; readonly op: string; readonly threshold: number },
  year: number,
): number | null {
  if (!limitsDowntime(target)) return null
  const { unit } = traitsOf(target.metric)
  if (unit === 'nines') return exp(-target.threshold * Math.LN10)
  return unit === 'duration' ? target.threshold / year : target.threshold
}

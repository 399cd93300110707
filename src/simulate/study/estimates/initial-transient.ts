import { coefficientOfVariation, mean } from '../../../base/distributions/index.js'
import type { Plan } from '../../cluster/index.js'
import { greatestAmongSources } from './needed-services.js'
import type { InitialTransient } from './up-times.js'

/**
 * A rule of thumb for when the ages of new parts have mixed: the mean lifetime times max(2, c²), where c is its
 * coefficient of variation. Exponential lifetimes have no memory, and need no such time.
 */
const settlingTime = greatestAmongSources(({ lifetime }) => {
  if (lifetime === null || lifetime.kind === 'exponential') return -Infinity
  const variation = coefficientOfVariation(lifetime)
  return mean(lifetime) * Math.max(2, variation * variation)
})

const lastSource = greatestAmongSources((_, cause) => cause)
const negatedFirstSource = greatestAmongSources((_, cause) => -cause)

/** How the up times of a service with new, ageing parts differ from the long run; null if they do not. */
export function initialTransientOf(plan: Plan, s: number): InitialTransient | null {
  if (plan.scenario.start === 'steady') return null
  const from = settlingTime(plan, s)
  if (from === -Infinity) return null
  // The highest and the lowest index are equal if only one fault source reaches the service.
  return lastSource(plan, s) === -negatedFirstSource(plan, s) ? { kind: 'renewal' } : { kind: 'settles', from }
}

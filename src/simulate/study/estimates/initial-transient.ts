import { coefficientOfVariation, mean } from '../../../base/distributions/index.js'
import type { Plan } from '../../cluster/index.js'
import { greatestAmongSources } from './needed-services.js'
import type { InitialTransient } from './up-times.js'

/** After two mean lives the ages of parts are mixed well enough. Parts with early failures take longer. */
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
  return lastSource(plan, s) === -negatedFirstSource(plan, s) ? { kind: 'renewal' } : { kind: 'settles', from }
}

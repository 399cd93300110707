import { isOfWorkload, type MetricBounds, traitsOf, type VerdictDoubt } from '../../../results/index.js'
import { type Measure, type Scenario, stormOf } from '../../../scenario/index.js'

/**
 * Chance alone can start a retry storm, once in millions of requests, and it may never end. A sample of the traffic
 * starts from empty queues, so it says nothing about that. Null if no storm can last, or every request is simulated.
 */
export function retryStormDoubt(scenario: Scenario, target: Measure, before: MetricBounds): VerdictDoubt | null {
  const { traffic, workloads } = scenario
  if (traffic === undefined || !isOfWorkload(target) || workloads.every(({ retries }) => retries === 0)) return null
  const workload = workloads.find(({ id }) => id === target.subject)
  const overloaded = workload && stormOf(scenario, workload.service)
  if (overloaded === undefined) return null
  const { unit, higherIsBetter = false } = traitsOf(target.metric)
  const worst = unit === 'share' || unit === 'unavailability' ? 1 : Number.MAX_VALUE
  return {
    low: higherIsBetter ? 0 : before.low,
    high: higherIsBetter ? before.high : worst,
    kind: 'retry-storm',
    why:
      `retries can keep ${overloaded.id} overloaded, and sampled traffic may miss the start of such a storm; ` +
      'shorten its queue, give the retries a budget, or simulate every request',
  }
}

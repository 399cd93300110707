import { isOfWorkload, largestValueOf, type MetricBounds, traitsOf, type VerdictDoubt } from '../../../results/index.js'
import { linesToWrite, type Measure, type Scenario, sendsAgain, stormOf } from '../../../scenario/index.js'

/**
 * Chance alone can start a retry storm, once in millions of requests, and it may never end. A sample of the traffic
 * starts from empty queues, so it says nothing about that. Null if no storm can last, or every request is simulated.
 */
function unsampledStorm(scenario: Scenario, measure: Measure): string | null {
  const { traffic, workloads } = scenario
  if (traffic === undefined || !isOfWorkload(measure) || !workloads.some(sendsAgain)) return null
  const workload = workloads.find(({ id }) => id === measure.subject)
  const overloaded = workload && stormOf(scenario, workload.service)
  if (overloaded === undefined) return null
  return (
    `retries can keep ${overloaded.id} overloaded, and sampled traffic may miss the start of such a storm; ` +
    `shorten its queue, give the retries a budget, or ${linesToWrite(scenario, { path: ['traffic'], value: 'full' })}`
  )
}

export function retryStormDoubt(scenario: Scenario, target: Measure, before: MetricBounds): VerdictDoubt | null {
  const why = unsampledStorm(scenario, target)
  if (why === null) return null
  const [low, high] = traitsOf(target.metric).higherIsBetter
    ? [0, before.high]
    : [before.low, largestValueOf(target.metric)]
  return { low, high, kind: 'retry-storm', why }
}

import { mean } from '../../../base/distributions/index.js'
import { promisesAvailability } from '../../../results/index.js'
import { leadService, meanLearning, type Scenario, silenceUntilSuspicion } from '../../../scenario/index.js'
import { neededBy } from '../../../solve/model/outage-kinds/index.js'
import type { Plan } from '../../cluster/index.js'
import { sourcesOn } from './needed-services.js'

/**
 * The services to which a requested precision applies. These are the subjects of expectations, and the targets of
 * workloads in expectations; without expectations the main service.
 */
export function watchedServices(scenario: Scenario): number[] {
  const { services, workloads, expectations } = scenario
  const found = expectations.flatMap(({ subject }) => [
    ...services.flatMap(({ id }, s) => (id === subject ? [s] : [])),
    ...workloads.flatMap(({ id, service }) => (id === subject ? [service] : [])),
  ])
  if (found.length === 0) return services.length === 0 ? [] : [leadService(scenario)]
  return [...new Set(found)]
}

/** The smallest unavailability that an expectation allows for a service; null if it has no such expectation. */
export function objectiveOf(scenario: Scenario, s: number): number | null {
  const { id } = scenario.services[s]
  const promised = scenario.expectations
    .filter(e => promisesAvailability(e) && e.subject === id && !e.unplanned)
    .map(e => e.threshold)
  return promised.length === 0 ? null : Math.min(...promised)
}

/**
 * The length to assume for an outage if none occurred: the longest mean repair of anything that can take down a member,
 * with the boot after it. Outages of a redundant service are overlaps of repairs, so this is conservative.
 * A partial outage counts by its share. A service without faults of its own has the outages of what it needs.
 */
export function meanOutageOf(plan: Plan, s: number): number | undefined {
  const { of, standby } = plan.scenario.services[s]
  const own = of === undefined ? longestRepairOf(plan, s) : 0
  const repairs = own > 0 ? [own] : neededBy(plan.scenario, s).map(needed => longestRepairOf(plan, needed))
  const failover =
    of === undefined || standby === undefined
      ? 0
      : silenceUntilSuspicion(standby.monitor) + mean(standby.promotion) + meanLearning(standby)
  const longest = greatest([...repairs, failover])
  return longest > 0 && Number.isFinite(longest) ? longest : undefined
}

const greatest = (values: readonly number[]): number => values.reduce((most, value) => Math.max(most, value), 0)

function longestRepairOf(plan: Plan, s: number): number {
  const lengths = sourcesOn(plan, s)
    .flatMap(cause => (plan.withoutMaintenance && plan.plannedCauses.has(cause) ? [] : [plan.sources[cause]]))
    .map(
      ({ repair, effect }) =>
        repair.reduce((sum, step) => sum + mean(step.law), 0) * (effect.kind === 'errors' ? effect.share : 1),
    )
  const boots = plan.scenario.services[s].members.map(n => mean(plan.scenario.nodes[n].boot))
  return greatest(lengths) + greatest(boots)
}

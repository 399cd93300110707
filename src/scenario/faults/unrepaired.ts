import { type Distribution, mean } from '../../base/distributions/index.js'
import { YEAR } from '../../base/units/index.js'
import type { FailureMode, Measure, Scenario } from '../scenario.js'
import { servicesBehind, servicesUsed } from '../services/nesting.js'

/** Before `never`, the manual advised a repair of a million years. A heavy tail without a mean is still a repair. */
const isEndless = (distribution: Distribution): boolean =>
  mean(distribution) >= 1e5 * YEAR && mean(distribution) < Infinity

const isUnrepaired = ({ spares = [] }: Scenario, mode: FailureMode): boolean =>
  isEndless(mode.repair.repair) || (mode.spares !== undefined && isEndless(spares[mode.spares].restock))

function isDomainUnrepaired(scenario: Scenario, d: number): boolean {
  if (d < 0) return false
  const { failures, parent } = scenario.domains[d]
  return failures.some(mode => isUnrepaired(scenario, mode)) || isDomainUnrepaired(scenario, parent)
}

function isNodeUnrepaired(scenario: Scenario, n: number): boolean {
  const { failures, domain } = scenario.nodes[n]
  return failures.some(mode => isUnrepaired(scenario, mode)) || isDomainUnrepaired(scenario, domain)
}

/** Whether service `s` needs a part that is not repaired, or whose spares are not restocked. It then has no long run. */
export const hasUnrepairedParts = (scenario: Scenario, s: number): boolean =>
  servicesBehind(scenario.services, [s]).some(needed =>
    scenario.services[needed].members.some(n => isNodeUnrepaired(scenario, n)),
  )

/** Whether a metric of a service, a node or a domain depends on such a part. */
export function dependsOnUnrepaired(scenario: Scenario, { metric, subject }: Measure): boolean {
  const { services, nodes, domains, workloads } = scenario
  const hasId = ({ id }: { readonly id: string }): boolean => id === subject
  const s = services.some(hasId) ? services.findIndex(hasId) : workloads.find(hasId)?.service
  if (s !== undefined)
    return [s, ...(metric === 'degraded' ? servicesUsed(services[s]) : [])].some(n => hasUnrepairedParts(scenario, n))
  return nodes.some(hasId)
    ? isNodeUnrepaired(scenario, nodes.findIndex(hasId))
    : isDomainUnrepaired(scenario, domains.findIndex(hasId))
}

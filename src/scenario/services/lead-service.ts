import { byText } from '../../base/numerics/index.js'
import { isOfWorkload } from '../../results/index.js'
import type { Measure, Scenario } from '../scenario.js'
import { servicesUsed } from './nesting.js'
import { readIdOf } from './reads.js'

/** The service that a target is about, or that gets its requests; -1 if it has none. */
function targetedService({ services, workloads }: Scenario, target: Measure): number {
  const { subject } = target
  const named = services.findIndex(({ id }) => id === (readIdOf(subject) ?? subject))
  const asked = workloads.find(({ id }) => id === subject)?.service ?? -1
  return isOfWorkload(target) || named < 0 ? asked : named
}

/**
 * The services that have an equal claim to be the main one. That is the service of the first target. Without a target, it is that
 * of the outermost and largest workload. Without a workload, it is any service that no other uses.
 */
export function mainServiceCandidates(scenario: Scenario): number[] {
  const { services, workloads, expectations } = scenario
  const targeted = expectations.map(target => targetedService(scenario, target)).find(s => s >= 0)
  if (targeted !== undefined) return [targeted]
  const written = [...services.keys()].filter(s => services[s].readsOf === undefined)
  const called = workloads.flatMap(({ caller, service }) => (caller === undefined ? [] : service))
  const used = new Set([...written.flatMap(s => servicesUsed(services[s])), ...called])
  const [largest] = workloads
    .filter(({ caller }) => caller === undefined)
    .sort((a, b) => Number(used.has(a.service)) - Number(used.has(b.service)) || b.rate - a.rate || byText(a.id, b.id))
  if (largest !== undefined) return [largest.service]
  const outermost = written.filter(s => !used.has(s))
  const composed = outermost.filter(s => services[s].of !== undefined)
  return [composed, outermost].find(({ length }) => length > 0) ?? written
}

/** Index of the main service; -1 if there is none. The order of the file decides only where nothing else does. */
export const leadService = (scenario: Scenario): number => mainServiceCandidates(scenario).at(0) ?? -1

import { protocolFor } from '../algorithms/protocols/index.js'
import type { ScenarioSummary } from '../results/index.js'
import type { Scenario } from './scenario.js'
import { checksReplication } from './services/checked-members.js'
import { providerOf } from './services/providers.js'

/** What the results of `run` and `solve` say about the design that they describe, and about other commands. */
export function headingOf(
  scenario: Scenario,
): Pick<ScenarioSummary, 'variant' | 'variants' | 'forCheck' | 'withoutReleases'> {
  const { variant, variants } = scenario
  return {
    ...(variant && { variant }),
    ...(variants && { variants }),
    ...(isForCheck(scenario) && { forCheck: true }),
    ...(lacksReleases(scenario) && { withoutReleases: true }),
  }
}

/** The outages of a provider are faults with `errors` too, but none of the file. */
const lacksReleases = (scenario: Scenario): boolean =>
  !scenario.faults.some(
    fault =>
      fault.effect.kind === 'bad-release' || (fault.effect.kind === 'errors' && providerOf(scenario, fault) === null),
  )

/** Nothing fails and nothing is measured, so only the checker, which brings its own faults, has something to say. */
function isForCheck(scenario: Scenario): boolean {
  const { services, nodes, domains, faults, expectations, workloads, detectors, restarts = [], kubernetes } = scenario
  return (
    [faults, expectations, workloads, detectors, restarts].every(list => list.length === 0) &&
    kubernetes === undefined &&
    [...nodes, ...domains].every(({ failures }) => failures.length === 0) &&
    services.some(service => protocolFor(service.redundancy) !== null || checksReplication(service))
  )
}

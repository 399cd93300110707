import { say } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Workload } from '../scenario.js'
import { alwaysNeeded } from '../services/nesting.js'
import { keySourcesOf, mayMiss } from '../traffic/fallbacks.js'
import type { Warn } from './warn.js'

/** Warns of a fallback that every request takes, and of one that no request reaches in an outage. */
export function warnOfFallbacks(root: Root, scenario: Scenario, warn: Warn): void {
  const { services, workloads } = scenario
  for (const [s, service] of services.entries()) {
    const entries = root.services[s].value.calls?.value.flat() ?? []
    for (const [i, { workload: w }] of (service.calls?.stages.flat() ?? []).entries()) {
      if (!workloads[w].hasFallback) continue
      const { value: callee, place } = entries[i].to
      const sources = mayMiss(scenario, w) ? keySourcesOf(scenario, w) : []
      const keyless = sources.map(source => workloads[source]).find(lacksKeys)
      if (keyless !== undefined) {
        warn('S349', place, say`the requests of ${keyless.id} have no ${'keys'}, so each of them misses ${callee}`, [
          say`give ${keyless.id} the number of different keys, such as ${'keys: 10000'}`,
        ])
      }
      if (alwaysNeeded(service).includes(workloads[w].service)) {
        warn('S349', place, say`${service.id} depends on ${callee}, so it tries no fallback while ${callee} is down`, [
          say`remove ${callee} from ${'depends-on'}, or make it ${'soft'}`,
        ])
      }
    }
  }
}

const lacksKeys = ({ keys, arrivals }: Workload): boolean =>
  keys === undefined && (arrivals?.kind !== 'replay' || arrivals.keys === null)

import { say } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Workload } from '../scenario.js'
import { keySourcesOf, mayMiss } from '../traffic/fallbacks.js'
import type { Warn } from './warn.js'

/** Warns of a fallback that every request takes. */
export function warnOfFallbacks(root: Root, scenario: Scenario, warn: Warn): void {
  const { services, workloads } = scenario
  for (const [s, { value }] of root.services.entries()) {
    const entries = value.calls?.value.flat() ?? []
    for (const [i, { workload: w }] of (services[s].calls?.stages.flat() ?? []).entries()) {
      if (!workloads[w].hasFallback) continue
      const { value: callee, place } = entries[i].to
      const sources = mayMiss(scenario, w) ? keySourcesOf(scenario, w) : []
      const keyless = sources.map(source => workloads[source]).find(lacksKeys)
      if (keyless !== undefined) {
        warn('S349', place, say`the requests of ${keyless.id} have no ${'keys'}, so each of them misses ${callee}`, [
          say`give ${keyless.id} the number of different keys, such as ${'keys: 10000'}`,
        ])
      }
    }
  }
}

const lacksKeys = ({ keys, arrivals }: Workload): boolean =>
  keys === undefined && (arrivals?.kind !== 'replay' || arrivals.keys === null)

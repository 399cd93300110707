/** Warns where the keys of requests do less than a reader of the file would expect. */
import { say } from '../../base/diagnostics/index.js'
import type { Root } from '../language/root.js'
import type { Scenario, Workload } from '../scenario.js'
import { keySourcesOf } from '../traffic/fallbacks.js'
import type { Warn } from './warn.js'

const hasRecordedKeys = ({ arrivals }: Workload): boolean => arrivals?.kind === 'replay' && arrivals.keys !== null

export function warnOfKeys(root: Root, scenario: Scenario, warn: Warn): void {
  const { services, workloads } = scenario
  for (const [s, { name, namePlace }] of root.services.entries()) {
    if (services[s].cache === undefined) continue
    const sources = workloads
      .flatMap(({ service }, w) => (service === s ? keySourcesOf(scenario, w) : []))
      .map(w => workloads[w])
    if (root.warmup === null && sources.some(hasRecordedKeys)) {
      warn('S353', namePlace, say`the cache of ${name} begins without the keys that come from a file of arrivals`, [
        say`write a ${'warmup'} in which it fills`,
      ])
    }
  }
}

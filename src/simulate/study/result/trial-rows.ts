import { histogramQuantile } from '../../../base/statistics/index.js'
import type { TrialRow } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { mergedHistogram } from '../estimates/index.js'

/** The figures of one trial, a row for each service. */
export function rowsOf(variant: string, scenario: Scenario, { trial, services, workloads }: TrialSummary): TrialRow[] {
  return services.map(({ measured, downtime, outages, longest }, s) => {
    const own = workloads.filter((_, w) => scenario.workloads[w].service === s)
    const latency = mergedHistogram(own.map(one => one.latency))
    const total = (of: 'requests' | 'failed') => (own.length === 0 ? null : own.reduce((sum, one) => sum + one[of], 0))
    const quantile = (p: number) => (latency.count === 0 ? null : histogramQuantile(latency, p))
    return {
      variant,
      trial,
      service: scenario.services[s].id,
      measured,
      downtime,
      outages,
      longest: longest?.length ?? 0,
      requests: total('requests'),
      failed: total('failed'),
      p50: quantile(0.5),
      p99: quantile(0.99),
    }
  })
}

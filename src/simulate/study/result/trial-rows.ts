import { histogramQuantile } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import type { TrialRow } from '../../../results/index.js'
import type { Plan } from '../../cluster/index.js'
import type { ReplicationTally, TrialSummary } from '../../tallies/index.js'
import { mergedHistogram } from '../estimates/index.js'
import { readsIn } from '../metrics/data.js'
import { slaObserverOf, slaText } from '../metrics/sla-observer.js'

/** The figures of one trial, a row for each service. */
export function rowsOf(variant: string, plan: Plan, summary: TrialSummary): TrialRow[] {
  const { scenario } = plan
  const { trial, services, workloads } = summary
  const slas = slaCells(plan, summary)
  return services.map(({ measured, downtime, outages, longest, replication }, s) => {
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
      ...(replication && { data: dataCells(replication) }),
      ...(slas.has(s) && { slas: slas.get(s) }),
    }
  })
}

function dataCells(tally: ReplicationTally): TrialRow['data'] {
  const { answered, stale } = readsIn(tally, [...tally.reads.keys()])
  return {
    acknowledged_writes: tally.acknowledged,
    lost_writes: tally.lost,
    longest_data_loss_s: tally.losses.reduce((most, { window }) => Math.max(most, window), 0) / SECOND,
    conflicts: tally.conflicts,
    reads: answered,
    stale_reads: stale,
    asynchronous_s: tally.asynchronous / SECOND,
  }
}

/** The metrics that count months or minutes, by the service in whose row they stand. */
function slaCells(plan: Plan, trial: TrialSummary): Map<number, Record<string, number>> {
  const { services, workloads, expectations, differences = [], compared = [] } = plan.scenario
  const cells = new Map<number, Record<string, number>>()
  for (const measure of [...expectations, ...differences, ...compared]) {
    const w = measure.ofWorkload ? workloads.findIndex(({ id }) => id === measure.subject) : -1
    // A run that was interrupted before its sample has no requests.
    if (w >= 0 && trial.workloads[w].byWindow === undefined) continue
    const [bad, all] = slaObserverOf(plan, measure)?.(trial) ?? [0, 0]
    if (all === 0) continue
    const s = w >= 0 ? workloads[w].service : services.findIndex(({ id }) => id === measure.subject)
    const value = measure.errorShare === undefined ? bad / all : (all - bad) / all
    cells.set(s, { ...cells.get(s), [slaText(measure)]: value })
  }
  return cells
}

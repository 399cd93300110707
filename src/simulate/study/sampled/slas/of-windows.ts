/**
 * Months and minutes where requests are simulated in windows of each trial. One trial has too few of them to say
 * whether a share is below a target, so the windows of all trials are pooled.
 */
import { groupBy, sum } from '../../../../base/numerics/index.js'
import { spreadOf } from '../../../../base/statistics/index.js'
import type { Plan } from '../../../cluster/index.js'
import type { ChangeRecord, SampledPath, TrialSummary } from '../../../tallies/index.js'
import type { SettledShare } from './chances.js'
import { loadStepsOf } from './drawn-trial.js'
import type { Piece, WorkloadSample } from './sampled-counts.js'

export function sampleOfWindows(plan: Plan, trials: readonly TrialSummary[], w: number): WorkloadSample {
  const paths = trials.map(({ workloads }) => workloads[w].path!)
  const strata = groupBy(
    paths.flatMap(path => path.strata),
    ({ name }) => name,
  )
  const pools = new Map<string, { changes: number; recorded: number; readonly records: ChangeRecord[] }>()
  const places = new Map<ChangeRecord, number>()
  for (const path of paths) {
    for (const { stratum, changes = 1, record } of path.spans) {
      if (record === undefined) continue
      const { name } = path.strata[stratum]
      const pool = pools.get(name) ?? { changes: 0, recorded: 0, records: [] }
      pools.set(name, pool)
      pool.recorded += changes
      places.set(record, pool.records.push(record) - 1)
    }
  }
  const piecesOf = (path: SampledPath): Piece[] =>
    path.spans.flatMap(({ to, stratum, changes = 1, record }): Piece[] => {
      const { name } = path.strata[stratum]
      const pool = pools.get(name)
      if (pool === undefined) return [{ configuration: name, until: to }]
      const times = record === undefined ? Math.max(1, Math.round((changes * pool.records.length) / pool.recorded)) : 1
      pool.changes += times
      return new Array<Piece>(times).fill({ pool, own: record === undefined ? -1 : places.get(record)!, skip: 0 })
    })
  const shares = new Map([...strata].map(([name, all]) => [name, pooledShare(all)]))
  return {
    steps: loadStepsOf(plan.scenario, plan.sampling!.load, w),
    trials: paths.map(piecesOf),
    pools: [...pools.values()],
    settled: name => shares.get(name),
  }
}

/**
 * The failed share p of one stratum over all trials, as a ratio estimate with a jackknife variance over windows. A
 * window with f failures among n requests has the influence (f - p n) / N, where N counts the requests of all windows.
 * Without any request, the share is taken as 1 during an outage and 0 otherwise.
 */
function pooledShare(strata: SampledPath['strata']): SettledShare {
  const records = strata.flatMap(({ steady }) => steady ?? [])
  const totals = records.flatMap(one => one.total)
  const failures = records.flatMap(one => one.failed)
  const requests = sum(totals)
  const failed = sum(failures)
  if (requests === 0) return { requests, failed, share: strata[0].isOutage ? 1 : 0, variance: 0, dof: 1 }
  const share = failed / requests
  const influences = totals.map((total, i) => (failures[i] - share * total) / requests)
  const { variance, dof } = totals.length > 1 ? spreadOf(influences) : { variance: 0, dof: 1 }
  const all = sum(records.map(({ minutes }) => minutes.all))
  const bad = records[0].minutes.bad.map((_, k) => sum(records.map(({ minutes }) => minutes.bad[k])))
  return { requests, failed, share, variance, dof: Math.max(1, dof), minutes: { all, bad } }
}

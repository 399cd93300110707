import { sum } from '../../base/numerics/index.js'
import { type CompareResult, needsRequests, type TrafficOverTime } from '../../results/index.js'
import { MOST_SERIES, recordTraffic } from '../study/index.js'
import type { ComparisonDesign } from './design.js'
import { failuresBeside, failuresOf } from './measures.js'
import { isMeasured, type VariantRun } from './variant-run.js'

/**
 * The traffic of the same trial for each variant, in the order of the result. Of many variants some are taken at equal
 * distances. Undefined unless requests decide the comparison.
 */
export function trafficOfComparison(
  { runs, by, seed }: ComparisonDesign,
  result: CompareResult,
): TrafficOverTime | undefined {
  // After Ctrl-C no trial runs again. Trials of another version might run to other events.
  if (!needsRequests(by) || result.stopped === 'interrupted' || result.simulatedBy) return undefined
  const [{ subject: id } = by] = failuresBeside(by, runs[0].scenario)
  const all = result.variants
    .filter(({ trials }) => trials > 0)
    .flatMap(({ name }) => runs.filter(run => run.name === name && run.simulated.workloads.some(one => one.id === id)))
  if (all.length === 0) return undefined
  const step = Math.max(1, (all.length - 1) / (MOST_SERIES - 1))
  const shown = all.slice(0, MOST_SERIES).map((_, i) => all[Math.round(i * step)])
  const worst = shown.map(run => worstTrialOf(run, id)).reduce((a, b) => (b.failed > a.failed ? b : a))
  return recordTraffic(
    shown.map(({ name, simulated }) => ({ scenario: simulated, workloads: [{ name, id }] })),
    {
      seed,
      trial: worst.trial,
      worstFor: worst.failed > 0 ? worst.name : null,
      events: (shown.length * result.events) / sum(result.variants.map(({ trials }) => trials)),
      omitted: all.length - shown.length,
    },
  )
}

function worstTrialOf(run: VariantRun, workload: string): { name: string; trial: number; failed: number } {
  const failures = failuresOf(workload)
  const { name, evidence } = run
  const trials = isMeasured(run, failures) ? evidence(failures).observations : []
  let worst = { name, trial: 1, failed: 0 }
  for (const [i, [failed]] of trials.entries()) if (failed > worst.failed) worst = { name, trial: i + 1, failed }
  return worst
}

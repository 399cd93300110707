/**
 * Results of trials whose requests were simulated only in windows of time. Each trial draws its own windows, so the
 * trials are independent, and the variance between them already contains the sampling error. This file adds what that
 * variance cannot show: the sampling error of a single trial, and a Poisson bound on failures that no window saw.
 */
import { log, sum } from '../../../base/numerics/index.js'
import { logInterval } from '../../../base/statistics/index.js'
import { grouped } from '../../../base/units/index.js'
import type { Estimate, Note, SampledTrafficResult } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { SampleSummary, TrialSummary, WorkloadSummary } from '../../tallies/index.js'

/** The degrees of freedom of the rough variance of a single trial. */
const ROUGH = 4

/**
 * An upper bound on the failed requests that the windows of all trials together have missed. A Poisson count of zero
 * has a mean below -ln α, with α = (1 - level) / 2, which gives 3.7 at 95 %. Each of these failures stands for the
 * largest weight of a simulated request in a trial, averaged over the trials. Requests in kinds of outages for which no
 * request was simulated all count as failed.
 */
export function unseenFailures(samples: readonly SampleSummary[], level: number): number {
  const weight = sum(samples.map(sample => sample.weight)) / samples.length
  return -log((1 - level) / 2) * weight + sum(samples.map(({ unknown }) => unknown))
}

/**
 * Widens `seen`, the interval of the failed share, by the failures that no window saw. For a single trial it also
 * covers the t interval on the log scale from the variance that the trial reports: Var ln F ≈ Var F / F² for F failures
 * (delta method).
 */
export function withErrorOfWindows(
  seen: Estimate,
  counts: readonly Pick<WorkloadSummary, 'requests' | 'failed'>[],
  samples: readonly SampleSummary[],
): Estimate {
  const { value, level } = seen
  const failed = sum(counts.map(count => count.failed))
  const withinTrial =
    samples.length === 1 && failed > 0
      ? logInterval(value, { variance: samples[0].variance / (failed * failed), dof: ROUGH }, level, '')
      : seen
  const unseenShare = unseenFailures(samples, level) / sum(counts.map(count => count.requests))
  const method = `sampled, ${sum(samples.map(sample => sample.simulated))} requests simulated: ${seen.method}; a Poisson bound for failures that no window saw`
  return {
    ...seen,
    low: Math.min(seen.low, withinTrial.low),
    high: Math.min(1, Math.max(seen.high, withinTrial.high) + unseenShare),
    method,
  }
}

const totalOf = (trials: readonly TrialSummary[], w: number, field: keyof SampleSummary): number =>
  sum(trials.map(({ workloads }) => workloads[w].sample?.[field] ?? 0))

export function windowsResult({ traffic, workloads }: Scenario, trials: readonly TrialSummary[]): SampledTrafficResult {
  const clients = [...workloads.keys()].filter(w => workloads[w].caller === undefined)
  const all = trials.map(trial => trial.workloads)
  return {
    obtained: 'sampled',
    precision: traffic!.precision,
    floor: traffic!.floor,
    simulated: totalOf(trials, 0, 'simulated'),
    represented: sum(all.flatMap(summaries => clients.map(w => summaries[w].requests))),
    fine: true,
    services: [],
    workloads: clients.map(w => {
      const changes = totalOf(trials, w, 'failedInChanges')
      const settled = Math.max(0, sum(all.map(summaries => summaries[w].failed)) - Math.round(changes))
      return { id: workloads[w].id, settled, changes, variance: { trials: 1, settled: 0, changes: 0 } }
    }),
    windows: {
      steady: totalOf(trials, 0, 'windows'),
      changes: totalOf(trials, 0, 'changes'),
      simulatedChanges: totalOf(trials, 0, 'simulatedChanges'),
    },
  }
}

export function windowNotes(trials: readonly TrialSummary[]): Note[] {
  const cut = totalOf(trials, 0, 'cut')
  if (cut === 0) return []
  const times = cut === 1 ? 'once' : `${grouped(cut)} times`
  const message = `queues had not settled at the limit of requests (${times}); the rest is assumed to continue as they ended`
  return [{ code: 'R412', severity: 'warning', message }]
}

import { mean } from '../../../base/distributions/index.js'
import { sum } from '../../../base/numerics/index.js'
import { inPercent, SECOND } from '../../../base/units/index.js'
import { countsFailed, type Estimate } from '../../../results/index.js'
import { longestRequest } from '../../../scenario/index.js'
import type { RetryTally } from '../../tallies/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import type { StudyTrials } from '../run/study-trials.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { longerHorizon } from './run-doubt.js'

/** Chance leaves the number of arrivals within this many standard deviations. */
const CHANCE = 4
/** Some requests are on their way at any time. */
const USUAL = 0.01
/** Time-outs within this share of the horizon end enough of the waiting requests to show them as failures. */
const SHORT = 0.25

/** Requests without an outcome can only make a metric worse. Nothing bounds how much, unless they are few. */
export function unfinishedDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  if (study.plan.sampling !== null) return null
  const { scenario } = study.plan
  const { place } = subjectOf(scenario, target)
  const share = unfinishedShare(study, target, place)
  if (share === 0) return null
  // The quantile of a latency stands if the waiting requests fit well above it.
  const tolerated = countsFailed(target.metric) ? (1 - target.quantile) / 2 : target.threshold / 2
  // Requests in a back-off have failed an attempt, so they may all fail.
  const failing = target.metric === 'request-availability' && scenario.workloads[place].backOff !== undefined
  return {
    ...before,
    high: share > tolerated ? Infinity : before.high + (failing ? share : 0),
    kind: 'unfinished-requests',
    why: `${share < 0.01 ? inPercent(share, 1) : Math.round(100 * share)}% of the requests still waited at the end; ${longerHorizon(study.plan.scenario)}`,
  }
}

/**
 * The share of requests that still waited when the trials ended; 0 unless it is clearly above the usual. They count
 * neither as failed nor as slow. So a time-out near the horizon hides a server that never answers.
 */
function unfinishedShare({ plan, trials }: StudyTrials, { metric, ofWorkload }: AskedMetric, w: number): number {
  if (metric !== 'latency' && metric !== 'request-availability' && !ofWorkload) return 0
  const { workloads, horizon } = plan.scenario
  const workload = workloads[w]
  const finished = sum(trials.map(t => t.workloads[w].requests))
  const { rate, arrivals, caller, serviceTime } = workload
  if (workload.backOff !== undefined) {
    return backlogShare(
      finished,
      trials.flatMap(t => t.workloads[w].retrying ?? []),
    )
  }
  // Only for these is the number of arrivals known.
  if (caller !== undefined || (arrivals !== undefined && arrivals.kind !== 'regular')) return 0
  if (longestRequest(workload) <= SHORT * horizon) return 0
  const expected = (trialCount(trials) * rate * horizon) / SECOND
  const missing = expected - finished
  const usual = USUAL + (2 * mean(serviceTime)) / horizon
  return missing > usual * expected + CHANCE * Math.sqrt(expected) ? missing / expected : 0
}

/** The share of requests by which the open ones have grown during the trials, unless chance explains it. */
function backlogShare(finished: number, tallies: readonly RetryTally[]): number {
  const before = sum(tallies.map(({ openBefore }) => openBefore))
  const after = sum(tallies.map(({ openAfter }) => openAfter))
  const grown = after - before
  return grown > CHANCE * Math.sqrt(after + before) ? grown / (grown + finished) : 0
}

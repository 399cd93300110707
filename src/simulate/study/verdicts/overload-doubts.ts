/** Doubts about failures that feed themselves: a collapse that no trial saw end, and a breaker that chance can open. */

import { sum } from '../../../base/numerics/index.js'
import { clopperPearson } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { type Estimate, isOfWorkload, largestValueOf, traitsOf, type WorkloadResult } from '../../../results/index.js'
import { calledBy, NEGLIGIBLE_OPEN_SHARE, openShareOfCall, peakFactor } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { findCollapses, simulatedStrata } from '../sampled/index.js'
import { enoughOutages } from '../unseen/index.js'
import { largerSample } from './larger-sample.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'
import { longerHorizon } from './run-doubt.js'

/**
 * The trials of workload `w` that end while requests still fail; null if the system is known to recover. Among many
 * trials, a few end within an ordinary fault. Those do not count if others have shown the end of a longer run.
 */
export function boundUnrecovered(
  { trials, sample }: StudyTrials,
  w: number,
): NonNullable<WorkloadResult['unrecovered']> | null {
  if (sample !== undefined) return findCollapses(sample, w)
  const all = trials.flatMap(({ workloads }) => workloads[w].recovery ?? [])
  const open = total(all, one => one.open)
  const longestEnded = all.reduce((most, one) => Math.max(most, one.longestEnded), 0)
  if (2 * open <= trialCount(trials) && all.every(({ longestOpen }) => longestOpen <= longestEnded)) return null
  return { trials: open, failing: total(all, one => one.failed) / total(all, one => one.requests) }
}

/** If failures never end, a longer horizon brings their share ever closer to that since they began. */
export function collapseDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const unrecovered = isOfWorkload(target)
    ? boundUnrecovered(study, subjectOf(study.plan.scenario, target).place)
    : null
  if (unrecovered === null) return null
  return {
    ...withFailingShare(target, before, Math.max(before.high, unrecovered.failing)),
    kind: 'collapse',
    why:
      study.sample === undefined
        ? `requests still fail when a trial ends, and may never recover; ${longerHorizon(study.plan.scenario)}`
        : `requests still fail when the simulation of a change stops, and may never recover; ${largerSample(study.plan.scenario)}`,
  }
}

/** Only the share of failed requests follows from that share. Other metrics may have their worst value. */
function withFailingShare({ metric }: AskedMetric, before: Estimate, share: number): Estimate {
  if (metric === 'request-availability') return { ...before, high: share }
  return traitsOf(metric).higherIsBetter ? { ...before, low: 0 } : { ...before, high: largestValueOf(metric) }
}

/** Ordinary errors and timeouts can open a breaker, too seldom for the trials, and long enough to miss a target. */
export function chanceOpeningDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario } = study.plan
  const { workloads } = scenario
  if (!isOfWorkload(target) || workloads.every(({ breaker }) => breaker === undefined)) return null
  const subject = subjectOf(scenario, target).place
  const called = calledBy(scenario, workloads[subject].service)
  const isOnPath = (w: number): boolean => w === subject || called.includes(workloads[w].caller ?? -1)
  const share = sum([...workloads.keys()].filter(isOnPath).map(w => unseenOpenShare(study, w, target.level)))
  if (share <= (target.metric === 'request-availability' ? 0 : NEGLIGIBLE_OPEN_SHARE)) return null
  return {
    ...withFailingShare(target, before, before.high + share),
    kind: 'heavy-tail',
    why: 'failures without a fault may open a circuit breaker, too seldom for these trials',
  }
}

function unseenOpenShare(
  { plan: { scenario, sampling }, trials, sample }: StudyTrials,
  w: number,
  level: number,
): number {
  const call = scenario.workloads[w]
  // The evidence is the attempts that were simulated, without their weights.
  const simulated =
    sample === undefined
      ? trials.map(({ workloads }) => workloads[w])
      : simulatedStrata(sample.strata).flatMap(({ draws }) => draws.map(({ counted }) => counted.parts[w]))
  const tallies = simulated.flatMap(({ breaker }) => breaker?.withoutFault ?? [])
  const attempts = total(tallies, one => one.attempts)
  if (call.breaker === undefined || attempts === 0) return 0
  // Windows are too short to measure openings by chance, however many they show.
  if (sampling === null && total(tallies, one => one.opened) >= enoughOutages) return 0
  const failed = total(tallies, one => one.failed)
  const rate =
    sampling === null
      ? (attempts * SECOND) / total(trials, one => one.measured)
      : call.rate * peakFactor(scenario) * (1 + call.retries)
  return openShareOfCall(scenario, call, clopperPearson(Math.round(failed), Math.ceil(attempts), level).high, rate)
}

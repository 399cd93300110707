/** Doubts about failures that feed themselves: a collapse that no trial saw end, and a breaker that chance can open. */
import { exp, pow, sum } from '../../../base/numerics/index.js'
import { clopperPearson } from '../../../base/statistics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { type Estimate, isOfWorkload, largestValueOf, traitsOf, type WorkloadResult } from '../../../results/index.js'
import { type CircuitBreaker, calledBy } from '../../../scenario/index.js'
import { trialCount } from '../estimates/batch.js'
import { subjectOf } from '../estimates/subject.js'
import { type StudyTrials, total } from '../run/study-trials.js'
import { enoughOutages } from '../unseen/index.js'
import type { AskedMetric, RunDoubt } from './run-doubt.js'

/**
 * The trials of workload `w` that end while requests still fail; null if the system is known to recover. Among many
 * trials, a few end within an ordinary fault. Those do not count if others have shown the end of a longer run.
 */
export function unrecoveredOf({ trials }: StudyTrials, w: number): NonNullable<WorkloadResult['unrecovered']> | null {
  const all = trials.flatMap(({ workloads }) => workloads[w].recovery ?? [])
  const open = total(all, one => one.open)
  const longestEnded = all.reduce((most, one) => Math.max(most, one.longestEnded), 0)
  if (2 * open <= trialCount(trials) && all.every(({ longestOpen }) => longestOpen <= longestEnded)) return null
  return { trials: open, failing: total(all, one => one.failed) / total(all, one => one.requests) }
}

/** If failures never end, a longer horizon brings their share ever closer to that since they began. */
export function collapseDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const unrecovered = isOfWorkload(target) ? unrecoveredOf(study, subjectOf(study.plan.scenario, target).place) : null
  if (unrecovered === null) return null
  return {
    ...withFailingShare(target, before, Math.max(before.high, unrecovered.failing)),
    kind: 'collapse',
    why: 'requests still fail when a trial ends, and may never recover; use a longer horizon',
  }
}

/** Only the share of failed requests follows from that share. Other metrics may have their worst value. */
function withFailingShare({ metric }: AskedMetric, before: Estimate, share: number): Estimate {
  if (metric === 'request-availability') return { ...before, high: share }
  return traitsOf(metric).higherIsBetter ? { ...before, low: 0 } : { ...before, high: largestValueOf(metric) }
}

/** Breakers that are open for a smaller share of the time, which is 3 s a year, leave other metrics as they are. */
const NEGLIGIBLE_SHARE = 1e-7

/** Ordinary errors and timeouts can open a breaker, too seldom for the trials, and long enough to miss a target. */
export function chanceOpeningDoubt(study: StudyTrials, target: AskedMetric, before: Estimate): RunDoubt | null {
  const { scenario } = study.plan
  const { workloads } = scenario
  if (!isOfWorkload(target) || workloads.every(({ breaker }) => breaker === undefined)) return null
  const subject = subjectOf(scenario, target).place
  const called = calledBy(scenario, workloads[subject].service)
  const isOnPath = (w: number): boolean => w === subject || called.includes(workloads[w].caller ?? -1)
  const share = sum([...workloads.keys()].filter(isOnPath).map(w => unseenOpenShare(study, w, target.level)))
  if (share <= (target.metric === 'request-availability' ? 0 : NEGLIGIBLE_SHARE)) return null
  return {
    ...withFailingShare(target, before, before.high + share),
    kind: 'heavy-tail',
    why: 'failures without a fault may open a circuit breaker, too seldom for these trials',
  }
}

function unseenOpenShare({ plan: { scenario }, trials }: StudyTrials, w: number, level: number): number {
  const { breaker, caller } = scenario.workloads[w]
  const tallies = trials.flatMap(({ workloads }) => workloads[w].breaker?.withoutFault ?? [])
  const attempts = total(tallies, one => one.attempts)
  if (breaker === undefined || attempts === 0 || total(tallies, one => one.opened) >= enoughOutages) return 0
  const { members, pods } = scenario.services[caller!]
  const failing = clopperPearson(
    total(tallies, one => one.failed),
    attempts,
    level,
  ).high
  const rate = (attempts * SECOND) / total(trials, one => one.measured)
  // One member may make all attempts, as a primary does, or each may make its share.
  const callers = pods?.replicas ?? members.length
  return Math.max(openShareByChance(breaker, failing, rate), openShareByChance(breaker, failing, rate / callers))
}

/**
 * A bound on the share of time in which a breaker is open, if `rate` attempts a second fail independently with the
 * chance p. By Chernoff's bound, a share f or more of n attempts fails with a chance of at most rⁿ, where
 *
 *     r = (p / f)^f × ((1 − p) / (1 − f))^(1 − f)
 *
 * A window of time has a Poisson number of earlier attempts with the mean m, so the mean of rⁿ is r × exp(−m (1 − r)).
 * Each attempt may open the breaker. By Markov's inequality, its probes open it again with a chance of at most p / f.
 *
 * For example, five failures in a row at p = 5% have the chance 3.1e-7. With 100 attempts a second and `open-for: 1m`,
 * the breaker is open for 3.1e-7 × 100 × 60 / 0.95 = 0.2% of the time.
 */
export function openShareByChance(
  { failures: f, window, minimum, openFor }: CircuitBreaker,
  p: number,
  rate: number,
): number {
  if (p >= f) return 1
  const r = f === 1 ? p : pow(p / f, f) * pow((1 - p) / (1 - f), 1 - f)
  const chance =
    window.kind === 'attempts'
      ? pow(r, window.size)
      : Math.min(pow(r, minimum), r * exp((-rate * window.size * (1 - r)) / SECOND))
  return Math.min(1, (chance * rate * openFor) / SECOND / (1 - p / f))
}

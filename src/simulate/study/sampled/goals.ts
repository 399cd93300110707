/** How precise the sample should be for each workload. `allocation.ts` turns that into numbers of draws. */
import { halfWidth } from '../../../base/statistics/index.js'
import { withMetric } from '../../../results/index.js'
import { growthOfEjections } from '../../../scenario/index.js'
import type { RequestGroup } from './counting.js'
import { addUpErrors, boundUnseen, type SampleError } from './errors.js'
import { intervalOfFailures, spreadBetweenTrials } from './estimate.js'
import { countedWorkloads } from './slas/sampled-counts.js'
import type { Strata } from './strata.js'

/** Goals use the default level of a target. Another level changes the interval, and not the sample. */
export const LEVEL = 0.95

/** Numbers are in requests of all trials. */
export interface Goal {
  readonly error: SampleError
  /** The half-width that the sample may add to the failures. */
  readonly tolerance: number
  /** The bound that it may leave for failures which it has missed. */
  readonly ofUnseen: number
  readonly isPrecise: boolean
  /** Whether further draws may change the answer: a verdict whose threshold is near, or else a coarse figure. */
  readonly isOpen: boolean
}

/** @param isCheap whether the usual budget still lasts */
export function findGoals(strata: Strata, isCheap: boolean): Goal[] {
  const { workloads, expectations, traffic } = strata.plan.scenario
  return workloads.flatMap(({ id, caller }, w) =>
    caller === undefined || expectations.some(({ subject }) => subject === id)
      ? [findGoal(strata, { workload: w }, thresholdsFor(strata, w), traffic!.floor, isCheap)]
      : [],
  )
}

/** A target on a quantile of the latency limits the share of slower answers. That share is needed only for its verdict. */
export function findLatencyGoals(strata: Strata): Goal[] {
  const { services, workloads, expectations, traffic } = strata.plan.scenario
  // A sample forgets earlier ejections, so its verdict must hold for a share that is larger by this factor.
  const factor = Math.max(1, ...strata.plan.forgetful.map(s => growthOfEjections(services[s])))
  return workloads.flatMap(({ id }, w) =>
    withMetric(expectations, 'latency', id)
      .filter(({ quantile }) => quantile < 1)
      .map(({ quantile, threshold }) => {
        const group = { workload: w, slowerThan: Math.floor(threshold) }
        return findGoal(
          strata,
          group,
          [1 - quantile, (1 - quantile) / factor],
          traffic!.precision * (1 - quantile),
          false,
        )
      })
      .filter(({ isOpen }) => isOpen),
  )
}

/** Whether the sample has the precision that the file asks for, and whether a lack of it may leave a target open. */
export function judgePrecision(strata: Strata): { readonly fine: boolean; readonly isTooSmall: boolean } {
  const coarse = [...findGoals(strata, true), ...findLatencyGoals(strata)].filter(({ isPrecise }) => !isPrecise)
  return { fine: coarse.length === 0, isTooSmall: coarse.some(({ isOpen }) => isOpen) }
}

function findGoal(
  strata: Strata,
  group: RequestGroup,
  thresholds: readonly number[],
  floor: number,
  isCheap: boolean,
): Goal {
  const { precision } = strata.plan.scenario.traffic!
  const error = addUpErrors(strata, group)
  const { failed, requests, unknown } = error
  const ofTrials = failed * halfWidth(spreadBetweenTrials(strata, error), LEVEL)
  const ofSample = halfWidth(error, LEVEL)
  const unseen = boundUnseen(error.parts, LEVEL)
  const beyond = unseen + unknown * requests
  // Half-widths add as squares, so half of that of the trials widens the interval by only 12%. But a few trials have a
  // wide interval, and the figure should still be that of their faults within a quarter.
  const needed = Math.max(precision * failed, Math.min(ofTrials / 2, failed / 4))
  const asked = Math.max(needed, floor * requests)
  const isPrecise = Math.max(ofSample, beyond / 2) <= asked

  const distance = Math.min(...thresholds.map(share => Math.abs(share * requests - failed)))
  const straddled = thresholds.filter(threshold => onlySampleStraddles(strata, error, threshold))
  if (straddled.length > 0) {
    // Halving an error takes four times the draws, and they at most double in a round. So this asks for all that a round allows.
    const tolerance = Math.max(precision * failed, Math.min(asked, ofSample / 2))
    // What was missed widens only the upper end.
    const isUpperEndOpen = straddled.some(share => share * requests >= failed)
    const ofUnseen = isUpperEndOpen ? Math.max(precision * failed, unseen / 2, distance / 4) : Infinity
    return { error, tolerance, ofUnseen, isPrecise, isOpen: true }
  }
  // A variance from few draws may be too small, so the margin has twice the half-width of the sample.
  // Without a threshold, the figure itself is the answer.
  const isOpen = thresholds.length > 0 ? distance < ofTrials + 2 * ofSample + beyond : ofSample > asked
  // While draws are cheap, a figure below `floor` is worth knowing within half of itself.
  const tight = failed > 0 ? Math.max(needed, Math.min(floor * requests, failed / 2)) : asked
  // Later, an error of a quarter of the distance is enough: with the margin above, the target is then no longer open.
  const tolerance = isCheap ? tight : Math.max(asked, thresholds.length > 0 ? distance / 4 : 0)
  // Failures that are missed count against the budget of every month.
  const ofMonths = isCheap && countedWorkloads(strata.plan).includes(group.workload) ? (floor * requests) / 4 : Infinity
  return { error, tolerance, ofUnseen: Math.min(2 * tolerance, ofMonths), isPrecise, isOpen }
}

/** Whether the interval has the threshold inside, and would not have it with a sample without error. */
function onlySampleStraddles(strata: Strata, error: SampleError, threshold: number): boolean {
  const straddles = (sources: 'both' | 'trials'): boolean => {
    const { low, high } = intervalOfFailures(strata, error, error.requests, LEVEL, sources)
    return low <= threshold && threshold < high
  }
  return threshold > 0 && straddles('both') && !straddles('trials')
}

/** The failed shares at which the verdicts on a workload turn. */
function thresholdsFor({ plan }: Strata, w: number): number[] {
  const { expectations, workloads, traffic } = plan.scenario
  const stated = withMetric(expectations, 'request-availability', workloads[w].id).map(({ threshold }) => threshold)
  return countedWorkloads(plan).includes(w) ? [...stated, traffic!.floor / traffic!.precision] : stated
}

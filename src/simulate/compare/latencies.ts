/**
 * Quantiles of latency over all requests. In a comparison a failed request is slower than any answered one, so a
 * quantile may be infinite.
 *
 * The observation of a trial lists latencies with their counts, and ends with the failed requests. For example, `[10,
 * 95, 20, 3, INFINITE_LATENCY, 2]` has 95 answers of latency 10, three of latency 20, and two failures.
 */
import { sum } from '../../base/numerics/index.js'
import type { Linearised, TrialObservation } from '../../base/statistics/decisions/index.js'
import { INFINITE_LATENCY, traitsOf } from '../../results/index.js'
import type { Measure, Scenario } from '../../scenario/index.js'

/** An incident without a page counts like a failed request. */
export const isPageDelay = ({ pagers = [] }: Scenario, { metric, subject }: Measure): boolean =>
  traitsOf(metric).infiniteFor === 'missed incidents' && pagers.some(({ id }) => id === subject)

/** What a trial says about a latency: the observation of its answers, then the failed requests as one more pair. */
export const withFailed = (answered: TrialObservation, failed: number): TrialObservation => [
  ...answered,
  INFINITE_LATENCY,
  failed,
]

export const hasFailed = (trial: TrialObservation): boolean => trial.at(-2) === INFINITE_LATENCY

type Estimator = (trials: readonly TrialObservation[]) => Linearised | null

const INFINITE: Linearised = { value: INFINITE_LATENCY, influences: [], grain: 0, resolution: 0 }

/** The latencies of all trials in ascending order, with their counts. */
export function pooled(trials: readonly TrialObservation[]): [number, number][] {
  const counts = new Map<number, number>()
  for (const trial of trials)
    for (let i = 0; i < trial.length; i += 2) counts.set(trial[i], (counts.get(trial[i]) ?? 0) + trial[i + 1])
  return [...counts].filter(([, count]) => count > 0).sort(([a], [b]) => a - b)
}

/** The smallest latency at which the cumulative count reaches the share `p` of all requests, without interpolation. */
export function quantileOf(sorted: readonly [number, number][], p: number): number {
  const all = sum(sorted.map(([, count]) => count))
  let reached = 0
  // A product would miss an exact boundary: 0.55 × 100 is rounded to above 55.
  return (sorted.find(([, count]) => (reached += count) / all >= p) ?? sorted[sorted.length - 1])[0]
}

/**
 * The trials with every failed request as slow as the slowest answer, so that the quantile function has a finite slope,
 * which the linearised interval needs. For the maximum (quantile 1), the count of failed requests becomes 0 instead.
 */
export function capped(trials: readonly TrialObservation[], quantile: number): TrialObservation[] {
  if (quantile === 1) return trials.map(trial => trial.with(-1, 0))
  const slowest = pooled(trials).findLast(([value]) => value < INFINITE_LATENCY)?.[0] ?? 0
  return trials.map(trial => trial.with(-2, slowest))
}

/** Extends the estimator of a quantile, or of the mean of maxima, to observations with failed requests. */
export function countingFailed(estimator: Estimator, quantile: number): Estimator {
  return trials => {
    if (quantile === 1)
      return trials.some(trial => trial.at(-1)! > 0) ? INFINITE : estimator(trials.map(trial => trial.slice(0, -2)))
    const found = estimator(capped(trials, quantile))
    return found !== null && quantileOf(pooled(trials), quantile) === INFINITE_LATENCY ? INFINITE : found
  }
}

/** The middle of a histogram's bucket differs from the values in it by at most this share. */
export const HALF_BUCKET = 1 / 256

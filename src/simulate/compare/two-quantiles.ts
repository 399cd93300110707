/**
 * Metrics that are the larger of two quantiles, because they have two kinds of values.
 *
 * An observation lists lengths with their counts, and a negative count marks the second kind. For example, `[30, 2, 5,
 * -1]` has two lengths of 30 of the first kind, and one of 5 of the second. For `data-loss` the kinds are the windows
 * that restores and failovers lose. For `failover` they are completed failovers, and waits that a repair ended.
 */
import { type Linearised, pooledQuantile, type TrialObservation } from '../../base/statistics/decisions/index.js'

export const withSecondKind = (first: TrialObservation, second: readonly number[]): TrialObservation => [
  ...first,
  ...second.flatMap(length => [length, -1]),
]

const ofSign = (trials: readonly TrialObservation[], sign: 1 | -1): TrialObservation[] =>
  trials.map(trial =>
    trial.flatMap((length, i) => (i % 2 === 0 && sign * trial[i + 1] > 0 ? [length, sign * trial[i + 1]] : [])),
  )

/** `data-loss` of restores and of failovers. Null if either kind is too rare for the quantile, and may be the worse. */
export function worseQuantile(trials: readonly TrialObservation[], p: number): Linearised | null {
  const ofRestores = pooledQuantile(ofSign(trials, 1), p)
  if (ofRestores === null) return null
  const failovers = ofSign(trials, -1)
  const ofFailovers = pooledQuantile(failovers, p)
  if (ofFailovers !== null) return ofFailovers.value > ofRestores.value ? ofFailovers : ofRestores
  const isHarmless = failovers.every(trial => trial.every((length, i) => i % 2 === 1 || length <= ofRestores.value))
  return isHarmless ? ofRestores : null
}

/** The quantile of completed failovers, or that of both kinds together if it is larger, as in a run. */
export function failoverQuantile(trials: readonly TrialObservation[], p: number): Linearised | null {
  const ended = pooledQuantile(ofSign(trials, 1), p)
  if (ended === null || !trials.some(trial => trial.some(value => value < 0))) return ended
  const waits = pooledQuantile(
    trials.map(trial => trial.map(Math.abs)),
    p,
  )!
  return waits.value > ended.value ? waits : ended
}

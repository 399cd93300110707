/**
 * `data-loss` of a service with a backup, which is the worse of a quantile over restores and one over failovers. An
 * observation lists lengths with their counts, and those of failovers have negative counts.
 */
import { type Linearised, pooledQuantile, type TrialObservation } from '../../base/statistics/decisions/index.js'

export const withFailovers = (restores: TrialObservation, failovers: readonly number[]): TrialObservation => [
  ...restores,
  ...failovers.flatMap(length => [length, -1]),
]

const ofSign = (trials: readonly TrialObservation[], sign: 1 | -1): TrialObservation[] =>
  trials.map(trial =>
    trial.flatMap((length, i) => (i % 2 === 0 && sign * trial[i + 1] > 0 ? [length, sign * trial[i + 1]] : [])),
  )

/** Null if either kind is too rare for the quantile, and may be the worse. Without a backup, all counts are positive. */
export function worseQuantile(trials: readonly TrialObservation[], p: number): Linearised | null {
  const ofRestores = pooledQuantile(ofSign(trials, 1), p)
  if (ofRestores === null) return null
  const failovers = ofSign(trials, -1)
  const ofFailovers = pooledQuantile(failovers, p)
  if (ofFailovers !== null) return ofFailovers.value > ofRestores.value ? ofFailovers : ofRestores
  const isHarmless = failovers.every(trial => trial.every((length, i) => i % 2 === 1 || length <= ofRestores.value))
  return isHarmless ? ofRestores : null
}

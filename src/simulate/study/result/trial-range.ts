import type { WorkloadResult } from '../../../results/index.js'
import { areBatches } from '../estimates/batch.js'
import { isScripted } from '../metrics/timing-of-faults.js'
import type { StudyTrials } from '../run/study-trials.js'

/** A game day is one trial, so the mean of a scripted fault says too little. Empty where all trials are equal. */
export function rangeInTrials(
  { plan, trials }: StudyTrials,
  figures: readonly number[],
): Pick<WorkloadResult, 'inTrials'> {
  if (!isScripted(plan) || areBatches(trials)) return {}
  const least = figures.reduce((a, b) => Math.min(a, b))
  const most = figures.reduce((a, b) => Math.max(a, b))
  return least < most ? { inTrials: { least, most } } : {}
}

import type { Measure } from '../../scenario/index.js'
import { unfinishedShare } from '../study/index.js'
import { failuresOf } from './measures.js'
import type { VariantRun } from './variant-run.js'

/** The share of a variant's requests that still waited when the trials ended; 0 unless it is above the usual. */
export function unfinishedOf({ scenario, evidence }: VariantRun, measure: Measure): number {
  const finished = (): number[] => evidence(failuresOf(measure.subject)).observations.map(([, requests]) => requests)
  return unfinishedShare(scenario, measure, finished)
}

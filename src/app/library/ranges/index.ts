/**
 * Judges a run by the ranges of its file. It needs no module of Node, so the studio uses it too.
 *
 * Ranges and records can only turn a verdict into `UNKNOWN` (`confirm`, beside `decide`). With `certainty`, a study, a
 * comparison and a solution without its file leave a target open, because they do not know what share of the ranges
 * meets it. This folder runs the study without that key, and then judges draws from the ranges (docs/method/guesses.md)
 * by formulas (`solve/model/range-shares.ts`) or by trials. `app/library/record` holds the result against real outages.
 */
import type { RunResult } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import type { StudyOptions } from '../../../simulate/study/index.js'
import type { RangedFile } from './ranged-file.js'

/** The scenario for a study whose result goes to `withRanges`. With `certainty`, a study alone would leave its targets open. */
export function atMiddle(scenario: Scenario): Scenario {
  const { certainty, ...rest } = scenario
  return certainty === undefined ? scenario : rest
}

/** The result with the share of the ranges that meets each target, and with the verdicts that `certainty` leaves. */
export async function withRanges(result: RunResult, file: RangedFile, stop?: StudyOptions['stop']): Promise<RunResult> {
  if (file.scenario.uncertain === undefined) return result
  // A file without ranges does not load their analysis.
  const { rangedRun } = await import('./ranged-run.js')
  return rangedRun(result, file, stop ?? { requested: false })
}

import type { PassContext } from '../run/second-pass.js'
import type { StudyTrials } from '../run/study-trials.js'
import { firstEventsPass } from './first-events-pass.js'
import { forcingPass } from './forcing-pass.js'

export type SideRunResults = Pick<StudyTrials, 'forced' | 'firsts'>

/**
 * The side runs that follow the trials of a run or of a variant; null if they were stopped.
 *
 * @param precision the requested relative half-width, or 0
 */
export async function sideRunsAfter(
  pass: PassContext,
  study: StudyTrials,
  precision: number,
): Promise<SideRunResults | null> {
  const forced = await forcingPass(pass, study, precision)
  const firsts = forced && (await firstEventsPass(pass, study, precision))
  return forced && firsts && { forced, firsts }
}

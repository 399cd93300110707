import type { Estimate, VerdictDoubt } from '../../../results/index.js'
import type { Measure } from '../../../scenario/index.js'
import { linesForHorizon, linesToWrite, type Scenario } from '../../../scenario/index.js'
import type { MissedCause } from '../unseen/index.js'

export interface RunDoubt extends VerdictDoubt, Estimate {
  /** The largest of the faults behind it. */
  readonly cause?: MissedCause
  /** The long run minus the trials, if that is known and not only bounded. */
  readonly bias?: number
}

/** What doubts need to know of a target. */
export type AskedMetric = Measure & { readonly level: number; readonly threshold: number }

/** The confidence level of figures that belong to no target, or that several variants share. */
export const USUAL_LEVEL = 0.95

/** Ten times the horizon makes the start and the end of a trial count a tenth as much. */
export const longerHorizon = (scenario: Scenario): string =>
  linesToWrite(scenario, ...linesForHorizon(10 * scenario.horizon))

/** The next horizon in which something that repeats after `period` occurs as often as in the long run. */
export const horizonOfWhole = (scenario: Scenario, period: number): string =>
  linesToWrite(scenario, ...linesForHorizon(period * Math.ceil(scenario.horizon / period)))

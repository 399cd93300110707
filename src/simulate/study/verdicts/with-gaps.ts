/** The last step to the verdict of a run: a target that the model meets passes only if its gaps cannot miss it. */
import { moreTrialsNeeded } from '../../../base/statistics/index.js'
import {
  decide,
  type ExpectationResult,
  INFINITE_LATENCY,
  isAbout,
  isDecidedByFormula,
} from '../../../results/index.js'
import type { Expectation } from '../../../scenario/index.js'
import { type Gap, openByGaps, withGaps } from '../../../solve/model/index.js'
import { trialCount } from '../estimates/batch.js'
import type { StudyTrials } from '../run/study-trials.js'
import { gapsOfRun } from './gaps-of-run.js'
import type { JudgedExpectation } from './reasons.js'
import { verdictOn } from './verdicts.js'

export interface JudgedWithGaps extends JudgedExpectation {
  /** Present if a simulation with the starting values of these gaps could pass the target. */
  readonly unstated?: readonly Gap[]
  readonly isByPlaceholders?: true | undefined
}

export function verdictWithGaps(study: StudyTrials, target: Expectation): JudgedWithGaps {
  const judged = verdictOn(study, target)
  const { result, bounds } = judged
  if (result.verdict !== 'pass') return judged
  const slowerBy = (share: number): number => {
    const quantile = target.quantile + share
    return (quantile < 1 && verdictOn(study, { ...target, quantile }).bounds?.high) || INFINITE_LATENCY
  }
  const gaps = gapsOfRun(study, target)
  const value = result.formula ?? result.observed!.value
  const open = openByGaps(study.plan.scenario, target, { ...bounds!, value }, gaps, slowerBy)
  if (open === null) return judged
  const moreTrials = trialsToMakeRoom(study, target, result, gaps)
  return {
    ...judged,
    result: { ...result, verdict: 'unknown', withdrawn: 'pass', why: open.why, moreTrials },
    ...(open.unstated.length > 0 && { unstated: open.unstated, isByPlaceholders: open.isByPlaceholders }),
  }
}

/** If the estimate meets the target with its gaps, a narrower interval decides it. */
function trialsToMakeRoom(
  study: StudyTrials,
  target: Expectation,
  result: ExpectationResult,
  gaps: readonly Gap[],
): number | null {
  const { observed, unit } = result
  if (observed === null || isDecidedByFormula(result) || isAbout(target.metric, 'latency')) return null
  const { value } = observed
  const worst = withGaps(study.plan.scenario, target, { low: value, high: value }, gaps)
  if (decide({ ...target, unit }, { formula: worst }).verdict !== 'pass') return null
  const shift = worst.high - value + (worst.low - value)
  return moreTrialsNeeded(observed, target.threshold - shift, trialCount(study.trials)) || null
}

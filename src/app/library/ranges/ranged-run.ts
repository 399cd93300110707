/** Chooses for each target whether formulas or trials judge the draws from the ranges. */
import {
  type ExpectationResult,
  getsShare,
  type RangeShare,
  type RunResult,
  withShare,
  worst,
} from '../../../results/index.js'
import type { Expectation, Scenario } from '../../../scenario/index.js'
import { type Stop, whileStoppable } from '../../../simulate/study/index.js'
import { type SolvedTarget, sharesByFormula, solvedTargets, WORK_OF_START } from '../../../solve/model/index.js'
import { workOfResult } from '../advice/budget.js'
import { sharesByTrials } from './by-trials.js'
import type { RangedFile } from './ranged-file.js'

/** A run compiles no larger diagram for a draw. */
const LIMITS = { maxNodes: 50_000 }
/** Bounds that are within this share of their figure decide more draws than trials would. */
const CLOSE_BOUNDS = 0.1

export async function rangedRun(result: RunResult, file: RangedFile, stop: Stop): Promise<RunResult> {
  const { scenario } = file
  const shares = result.trials.incomplete ? null : await sharesOf(result, file, stop)
  const expectations = result.expectations.map((target, t) =>
    withShare(target, scenario.certainty, shares?.get(scenario.expectations[t])),
  )
  return {
    ...result,
    verdict: worst(expectations.map(({ verdict }) => verdict)),
    expectations,
  }
}

async function sharesOf(
  result: RunResult,
  file: RangedFile,
  stop: Stop,
): Promise<ReadonlyMap<Expectation, RangeShare | undefined>> {
  const { scenario } = file
  const targets = scenario.expectations.filter(getsShare)
  const solved = targets.length === 0 ? [] : solvedTargets(scenario, targets, LIMITS)
  const byFormula = targets.filter((target, t) =>
    standsForTrials(solved[t], result.expectations[scenario.expectations.indexOf(target)]),
  )
  const byTrials = targets.filter(target => !byFormula.includes(target))
  const ofRun = workOfRun(result, scenario)
  const work = byFormula.length > 0 && byTrials.length > 0 ? ofRun / 2 : ofRun
  const shares = [
    ...sharesByFormula(file, byFormula, work, LIMITS),
    ...(byTrials.length === 0
      ? []
      : await whileStoppable(stop, () => sharesByTrials(result, file, byTrials, { work, stop }))),
  ]
  return new Map([...byFormula, ...byTrials].map((target, t) => [target, shares[t]]))
}

export const workOfRun = (result: RunResult, scenario: Scenario): number =>
  WORK_OF_START + workOfResult(result, scenario)

/** Whether the formula decides the run, or agrees with its trials and is narrower than they are or close. */
function standsForTrials(solved: SolvedTarget | null, { formula, observed, verdict }: ExpectationResult): boolean {
  if (solved === null) return false
  if (formula !== undefined) return verdict !== 'unknown'
  if (observed === null) return true
  const agrees = solved.low <= observed.high && observed.low <= solved.high
  return agrees && solved.high - solved.low <= Math.max(CLOSE_BOUNDS * solved.value, observed.high - observed.low)
}

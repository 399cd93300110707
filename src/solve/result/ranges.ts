import { getsShare, type SolvedExpectation, withShare } from '../../results/index.js'
import type { Scenario } from '../../scenario/index.js'
import { type Original, workOfReading } from '../../scenario/variants/index.js'
import { sharesByFormula, WORK_OF_START } from '../model/index.js'

/** A whole solution, with its causes and importances, takes about as long as reading its file so many times. */
const READINGS_PER_SOLUTION = 20

/** The targets with the share of the ranges that meets them. Without the file, `certainty` leaves them open. */
export function withSolvedShares(
  judged: readonly SolvedExpectation[],
  scenario: Scenario,
  original: Original | undefined,
): readonly SolvedExpectation[] {
  if (scenario.uncertain === undefined) return judged
  if (original === undefined) return judged.map(target => withShare(target, scenario.certainty))
  const targets = scenario.expectations.filter((target, t) => getsShare(target) && judged[t].observed !== null)
  const work = WORK_OF_START + READINGS_PER_SOLUTION * workOfReading(original)
  const shares = sharesByFormula({ scenario, original }, targets, work)
  return judged.map((target, t) =>
    withShare(target, scenario.certainty, shares[targets.indexOf(scenario.expectations[t])]),
  )
}

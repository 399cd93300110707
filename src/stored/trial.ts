import type { Scenario } from '../scenario/index.js'
import type { TrialSummary } from '../simulate/tallies/index.js'

/** A trial of a part or of a file of `--resume`; null if it cannot stand for one of this scenario. */
export function upgradeTrial(trial: TrialSummary, scenario: Scenario): TrialSummary | null {
  // Until version 1.4.0 fallbacks had no services, and the numbers of causes follow from those of services.
  return trial.services.length === scenario.services.length ? trial : null
}

import { inPercent } from '../../../base/units/index.js'
import type { Note } from '../../../results/index.js'
import { trialCount } from '../estimates/batch.js'
import type { StudyTrials } from '../run/study-trials.js'
import { boundUnrecovered } from '../verdicts/overload-doubts.js'

/** The workload of clients that fails most when trials end; null if all recover. */
export function unrecoveredWorkload(study: StudyTrials): { id: string; trials: number; failing: number } | null {
  const [worst] = study.plan.scenario.workloads
    .flatMap(({ id, caller }, w) => {
      const unrecovered = caller === undefined ? boundUnrecovered(study, w) : null
      return unrecovered === null ? [] : [{ id, ...unrecovered }]
    })
    .sort((a, b) => b.failing - a.failing)
  return worst ?? null
}

export function recoveryNotes(study: StudyTrials): Note[] {
  const worst = unrecoveredWorkload(study)
  if (worst === null) return []
  const all = trialCount(study.trials)
  const failing = `${inPercent(worst.failing, 2)}% of its requests`
  const where = worst.trials === all ? '' : ` in ${worst.trials} of ${all} trials`
  // A sample follows a few changes for a limited time, so it knows nothing of the rest of their trials.
  const message =
    study.sample === undefined
      ? `the failures of ${worst.id} never ended${where}: ${failing} failed from their start until the horizon, so the figures depend on the horizon`
      : `the sample did not see the failures of ${worst.id} end: up to ${failing} still failed when the simulation of a change stopped. Such a change occurs in ${worst.trials} of ${all} trials, so the figures may depend on the horizon`
  return [{ code: 'R450', severity: 'warning', message }]
}

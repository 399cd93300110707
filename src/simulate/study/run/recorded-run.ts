import type { RunResult } from '../../../results/index.js'
import { type Division, divisionToReplay, type Plan, type Recording, recordingOf } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import type { StudyTrials } from './study-trials.js'

/** A run records at most so many of its first trials, and at most this many entries, which take about 50 MB. */
export const MOST_RECORDED = { trials: 200, entries: 500_000 }

/** A result is public data, so what its advice needs is kept beside it. Copies with further notes share the key. */
const ofResults = new WeakMap<RunResult['trials'], RecordedRun>()
const studies = new WeakMap<RunResult['trials'], StudyTrials>()

export function keepStudyFor({ verdict, trials }: RunResult, study: StudyTrials): void {
  if (verdict !== 'pass') studies.set(trials, study)
}

/** Hands the trials of a run that has not passed over, once. */
export function takeStudy({ trials }: RunResult): StudyTrials | undefined {
  const study = studies.get(trials)
  studies.delete(trials)
  return study
}

/** Null if no advice would replay them. */
export function beginRecording(plan: Plan): RecordedRun | null {
  const division = plan.scenario.expectations.length === 0 ? null : divisionToReplay(plan)
  return division && new RecordedRun(plan, division)
}

/** Hands the recordings of a run over, once. */
export function takeRecordings(result: RunResult): RecordedRun | undefined {
  const recorded = ofResults.get(result.trials)
  ofResults.delete(result.trials)
  return recorded
}

/** What a run has recorded for the replays of its advice. Any trial may be missing, as after `merge`. */
export class RecordedRun {
  /** Those of its subsystems. */
  readonly keys: ReadonlySet<string>
  readonly trials = new Map<number, Recording>()
  readonly #plan: Plan
  #entries = 0

  constructor(plan: Plan, { subsystems }: Division) {
    this.#plan = plan
    this.keys = new Set(subsystems.map(({ key }) => key))
  }

  wants(trial: number): boolean {
    return trial <= MOST_RECORDED.trials && this.#entries < MOST_RECORDED.entries
  }

  /** Returns the trial without its history. */
  take(trial: TrialSummary): TrialSummary {
    if (!('history' in trial)) return trial
    if (this.wants(trial.trial)) {
      const recording = recordingOf(this.#plan, trial)
      this.trials.set(trial.trial, recording)
      this.#entries += recording.size
    }
    const { history: _, ...summary } = trial
    return summary
  }

  keepFor(result: RunResult): void {
    if (result.verdict !== 'pass') ofResults.set(result.trials, this)
  }
}

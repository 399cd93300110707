/** Trials of a design on this thread, without side runs and without a result. Advice judges its changes by them. */
import { sum } from '../../base/numerics/index.js'
import type { Scenario } from '../../scenario/index.js'
import { compile, runTrial } from '../cluster/index.js'
import { needsSecondPass, withSampledRequests } from './run/second-pass.js'
import type { StudyTrials } from './run/study-trials.js'
import { runSampleBatch, type SampleBatch, type SampleOptions, type SampleResult } from './sampled/index.js'

export interface ShortStudyOptions extends SampleOptions {
  readonly seed: string
  readonly trials: number
}

/** @throws KernelLimitError when a trial exceeds the scenario's limit of events */
export async function runShortStudy(scenario: Scenario, options: ShortStudyOptions): Promise<StudyTrials> {
  const { seed } = options
  const plan = compile(scenario)
  const trials = Array.from({ length: options.trials }, (_, i) => runTrial(plan, seed, i + 1))
  if (!needsSecondPass(plan)) return { plan, trials }
  const perform = (task: SampleBatch): SampleResult[] => {
    const steps = runSampleBatch(plan, seed, task)
    for (let step = steps.next(); ; step = steps.next()) if (step.done) return step.value
  }
  return withSampledRequests(plan, seed, trials, async tasks => tasks.map(perform), options)
}

/** The events of the trials, and those of the sample. */
export const countEvents = ({ trials, sample }: StudyTrials): { ofTrials: number; ofSample: number } => ({
  ofTrials: sum(trials.map(({ events }) => events)),
  ofSample: sample?.events ?? 0,
})

import type { Scenario } from '../../../scenario/index.js'
import type { Plan } from '../../cluster/index.js'
import { type ForcedTask, type ForcedTrials, runForced } from '../forced/index.js'
import { runSampleBatch, type SampleBatch, type SampleResult, type Steps } from '../sampled/index.js'

/** Work after the trials: sampled traffic, or side runs. It can run on any thread and in any order. */
export type PassTask = SampleBatch | ForcedTask

export type PassResult<T extends PassTask> = T extends SampleBatch ? SampleResult[] : ForcedTrials

/** Side runs are short, and make no pause. */
export function* taskInSteps<T extends PassTask>(
  base: { readonly scenario: Scenario; readonly plan: Plan },
  seed: string,
  task: T,
): Steps<PassResult<T>> {
  const own: PassTask = task
  return (
    own.kind === 'forced' ? runForced(base, seed, own) : yield* runSampleBatch(base.plan, seed, own)
  ) as PassResult<T>
}

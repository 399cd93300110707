import { type ForcedTask, type ForcedTrials, runForced } from '../forced/index.js'
import { type BaseScenario, performInSteps, type SampledTask, type Steps, type TaskResult } from '../sampled/index.js'

/** Work after the trials: sampled traffic, or side runs. It can run on any thread and in any order. */
export type PassTask = SampledTask | ForcedTask

export type PassResult<T extends PassTask> = T extends SampledTask ? TaskResult<T> : ForcedTrials

/** Side runs are short, and make no pause. */
export function* taskInSteps<T extends PassTask>(base: BaseScenario, seed: string, task: T): Steps<PassResult<T>> {
  const own: PassTask = task
  return (own.kind === 'forced' ? runForced(base, seed, own) : yield* performInSteps(base, seed, own)) as PassResult<T>
}

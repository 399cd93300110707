import { sum } from '../../../base/numerics/index.js'
import { SECOND } from '../../../base/units/index.js'
import { EVENTS_PER_REQUEST } from '../../../scenario/index.js'
import { LoadProfile, timingOf } from '../../cluster/index.js'
import { measureSettled, type SettledMeasure, type SettledTask, sampling } from './settled.js'
import type { BaseScenario } from './staged.js'
import type { Steps } from './steps.js'
import { simulateTransient, type TransientOutcome, type TransientTask } from './transient.js'

/** A task that depends only on the scenario, the seed and itself. So it can run anywhere and in any order. */
export type SampledTask = SettledTask | TransientTask

export type TaskResult<T extends SampledTask> = T extends SettledTask ? SettledMeasure : TransientOutcome

export function performInSteps<T extends SampledTask>(base: BaseScenario, seed: string, task: T): Steps<TaskResult<T>> {
  const steps = task.kind === 'settled' ? measureSettled(base, seed, task) : simulateTransient(base, seed, task)
  return steps as Steps<TaskResult<T>>
}

/** The events of the lead-in of a task, and of the time that it simulates in any case. They only forecast a wait. */
export function leastEventsOf({ scenario }: BaseScenario, task: SampledTask): number {
  const { traffic, quiet, afterChange } = timingOf(scenario, task.service)
  const isSettled = task.kind === 'settled'
  const rates = isSettled ? task.rates : new LoadProfile(scenario, task.service).at(task.start).rates
  const time = traffic + (isSettled ? quiet : Math.min(task.owned, task.length + afterChange))
  const most = (isSettled ? task.most : undefined) ?? sampling(scenario).requests
  return EVENTS_PER_REQUEST * Math.min(most, (sum(rates) * time) / SECOND)
}

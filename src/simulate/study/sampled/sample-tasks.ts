/** Simulations with requests, each of a short part of a trial. They depend only on the scenario, the seed and themselves. */
import { sum } from '../../../base/numerics/index.js'
import { leastEventRate } from '../../../scenario/index.js'
import {
  copyForRequests,
  expectRequests,
  mayCopyForRequests,
  openRequests,
  openSessions,
  type Plan,
  skippedUntil,
  startWorld,
  type World,
} from '../../cluster/index.js'
import { type ChangeAim, countChange } from './count-change.js'
import { type CountedRequests, countWindow, type WindowAim } from './counting.js'
import { findSettling, type Settling, type SettlingAim } from './settling.js'
import { runInSteps, type Steps } from './steps.js'

/** Times are from the start of measuring. */
export type SampleTask = {
  readonly trial: number
  /** Requests arrive from this time on. It may lie in the warm-up. */
  readonly start: number
  /** The name of their random streams. */
  readonly name: string
} & (SettlingAim | WindowAim | ChangeAim)

export type SampleResult<T extends SampleTask = SampleTask> = T extends SettlingAim ? Settling : CountedRequests

/** Tasks of one trial in the order of their starts, so that they share the way there. */
export interface SampleBatch {
  readonly kind: 'sample'
  readonly tasks: readonly SampleTask[]
}

export function* runSampleBatch(plan: Plan, seed: string, { tasks }: SampleBatch): Steps<SampleResult[]> {
  const results: SampleResult[] = []
  const shared = mayCopyForRequests(plan) ? startWorld(plan, seed, tasks[0].trial) : null
  for (const task of tasks) {
    if (shared !== null) yield* runInSteps(shared, task.start)
    const world = shared === null ? yield* runFromStart(plan, seed, task) : copyForRequests(shared, seed)
    openRequests(world, task.name)
    if (task.aim === 'change') openSessions(world)
    results.push(yield* measure(world, task))
  }
  return results
}

function* runFromStart(plan: Plan, seed: string, task: SampleTask): Steps<World> {
  const world = startWorld(plan, seed, task.trial)
  // A shorter leap would change the heartbeats behind a false suspicion, so requests then wait for the end of the leap.
  const keepsLeaps = task.aim === 'change' && task.isUncaused
  if (!keepsLeaps) expectRequests(world, plan.from + task.start)
  yield* runInSteps(world, task.start)
  while (keepsLeaps && skippedUntil(world) > world.now && world.now < plan.from + task.from - 1)
    yield* runInSteps(world, Math.min(skippedUntil(world) - plan.from, task.from - 1))
  return world
}

function measure(world: World, task: SampleTask): Steps<SampleResult> {
  if (task.aim === 'settling') return findSettling(world, task)
  return task.aim === 'window' ? countWindow(world, task) : countChange(world, task)
}

/** The events of the time that a task simulates in any case. They only forecast a wait. */
export function leastEventsOf({ scenario }: Plan, { tasks }: SampleBatch): number {
  const lengths = tasks.map(one =>
    one.aim === 'settling' ? Math.min(one.least, one.to - one.start) : one.to - one.start,
  )
  return leastEventRate(scenario) * sum(lengths)
}

/** A batch runs its trial up to its last task. So it gets one task for every so many events of that, which is a tenth of its own. */
const EVENTS_OF_TASK = 2000

/** Runs batches, several at a time, and returns their results in order. */
export type RunTasks = (batches: readonly SampleBatch[]) => Promise<SampleResult[][]>

/** Runs tasks in batches that suit trials with so many events, and returns their results in order. */
export async function runAll<T extends SampleTask>(
  tasks: readonly T[],
  eventsOfTrial: number,
  work: RunTasks,
): Promise<SampleResult<T>[]> {
  const most = Math.ceil(eventsOfTrial / EVENTS_OF_TASK)
  const order = [...tasks.keys()].sort((a, b) => tasks[a].trial - tasks[b].trial || tasks[a].start - tasks[b].start)
  const groups: SampleTask[][] = []
  for (const i of order) {
    const last = groups.at(-1)
    if (last?.[0].trial === tasks[i].trial && last.length < most) last.push(tasks[i])
    else groups.push([tasks[i]])
  }
  const results: SampleResult[] = []
  const done = await work(groups.map(group => ({ kind: 'sample', tasks: group })))
  for (const [place, result] of done.flat().entries()) results[order[place]] = result
  return results as SampleResult<T>[]
}

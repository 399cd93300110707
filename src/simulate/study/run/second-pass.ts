import { sum } from '../../../base/numerics/index.js'
import { type Plan, stride, trialWithPauses } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import {
  leastEventsOf,
  type RunTasks,
  sampleOfWorkload,
  sampleTraffic,
  type TrafficSample,
  weighTrials,
  withSampledCounts,
} from '../sampled/index.js'
import type { PlannedWork, Stage } from './planned-work.js'
import type { Plans } from './plans.js'
import type { StudyTrials } from './study-trials.js'
import type { PassResult, PassTask } from './tasks.js'
import { turn } from './trials.js'
import type { WorkerPool } from './worker-pool.js'

/** A task of sampled traffic takes about as long as this many events. */
const eventsInTask = 100_000

export interface PassContext {
  readonly pool: WorkerPool
  readonly plans: Plans
  readonly variant: number
  readonly seed: string
  readonly stop: { readonly requested: boolean }
  /** Called before tasks are simulated. */
  readonly onStage?: (stage: Stage) => void
  readonly onPlan?: (work: PlannedWork) => void
  /** The share of the usual work that side runs may take; by default all. */
  readonly workShare?: number
  /** As for `sampleTraffic`. */
  readonly roughSample?: number
  /** The results of earlier side runs of this variant, by task. New ones are added. */
  readonly known?: Map<string, PassResult<PassTask>>
}

export class Stopped extends Error {}

/** Whether the figures of a trial's requests are known only after the last trial. */
export const needsSecondPass = (plan: Plan): boolean => plan.sampling !== null

/**
 * Adds sampled requests to trials that ran without them, and draws their months and minutes. Null if it was stopped: a
 * part of a sample cannot be weighted.
 */
export async function secondPass(pass: PassContext, trials: readonly TrialSummary[]): Promise<StudyTrials | null> {
  const { plan } = pass.plans.of(pass.variant)
  const work: RunTasks = tasks => {
    const events = sum(tasks.map(task => leastEventsOf(plan, task)))
    if (tasks.length > 0) pass.onPlan?.({ trials: tasks.length, events, bound: 'least', isSample: true })
    return workOf(pass)(tasks)
  }
  try {
    const surveyed: TrialSummary[] = []
    for (const trial of trials) surveyed.push(await withSurvey(pass, trial))
    return scaleUp(plan, pass.seed, surveyed, await sampleTraffic(plan, pass.seed, surveyed, work, pass.roughSample))
  } catch (error) {
    if (error instanceof Stopped) return null
    throw error
  }
}

/** The same study after further draws; null if it was stopped. */
export async function narrowSample(
  seed: string,
  { plan, trials, sample }: StudyTrials,
  ...narrowing: Parameters<TrafficSample['narrow']>
): Promise<StudyTrials | null> {
  try {
    return scaleUp(plan, seed, trials as TrialSummary[], await sample!.narrow(...narrowing))
  } catch (error) {
    if (error instanceof Stopped) return null
    throw error
  }
}

function scaleUp(plan: Plan, seed: string, trials: readonly TrialSummary[], sample: TrafficSample): StudyTrials {
  const weighed = weighTrials(sample.strata, trials)
  return { plan, sample, ...withSampledCounts(plan, seed, weighed, w => sampleOfWorkload(sample.strata, w)) }
}

/** Replays must meet what the survey says. So a trial that another version has stored gets the survey of this one. */
async function withSurvey({ plans, variant, seed, stop }: PassContext, trial: TrialSummary): Promise<TrialSummary> {
  if (trial.survey !== undefined && trial.simulatedBy === undefined) return trial
  const steps = trialWithPauses(plans.of(variant).plan, seed, trial.trial, stride)
  for (let step = steps.next(); ; step = steps.next()) {
    await turn()
    if (step.done) return { ...trial, survey: step.value.survey }
    if (stop.requested) throw new Stopped()
  }
}

/** Runs tasks on the threads of a pool. The results keep the order of the tasks. */
export function workOf({ pool, variant, seed, stop, known, onStage }: PassContext) {
  return async <T extends PassTask>(tasks: readonly T[]): Promise<PassResult<T>[]> => {
    const done: PassResult<T>[] = []
    let next = 0
    if (tasks.length > 0) onStage?.(tasks[0].kind === 'forced' ? 'side-runs' : 'sample')
    pool.announce(tasks.length, tasks.length * eventsInTask)
    const left = (): number => tasks.length - next
    await pool.share(async runner => {
      if (next >= tasks.length) return false
      if (stop.requested) throw new Stopped()
      const place = next++
      const task = tasks[place]
      const key = known && task.kind === 'forced' ? JSON.stringify({ ...task, partOf: null }) : ''
      const result = (known?.get(key) as PassResult<T> | undefined) ?? (await runner.sample(variant, seed, task))
      if (result === null) throw new Stopped()
      done[place] = result
      if (key !== '') known?.set(key, done[place])
      return true
    }, left)
    return done
  }
}

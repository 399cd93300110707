import type { Plan } from '../../cluster/index.js'
import { type ServiceOrBatch, sizeOf, type TrialOrBatch } from '../estimates/batch.js'
import type { ForcedFirsts, ForcedServices } from '../forced/index.js'
import type { ErrorSources, SampledCounts, TrafficSample } from '../sampled/index.js'

/** The trials of a study so far, in order, and their plan. */
export interface StudyTrials {
  readonly plan: Plan
  /** Single trials, or the batches of a long run. Their number is `trialCount(trials)`. */
  readonly trials: readonly TrialOrBatch[]
  /** The measurements of requests, if not all requests were simulated. */
  readonly sample?: TrafficSample
  /** By workload, where its months and minutes were drawn from sampled requests. */
  readonly drawn?: ReadonlyMap<number, SampledCounts>
  /** The services whose outages were too rare for the trials. */
  readonly forced?: ForcedServices
  /** The same for metrics of the first loss or outage. */
  readonly firsts?: ForcedFirsts
  /** True if no formula may decide a target. */
  readonly trialsOnly?: boolean | undefined
  /** True to use only what was observed, without the failure rates in the scenario. */
  readonly seenOnly?: boolean
  /** The errors that intervals of sampled requests allow for; by default both. */
  readonly errorOf?: ErrorSources
  /** True for the confidence intervals of services even where nothing is random. */
  readonly asRandom?: boolean
  /** Faults count as rare as if there were this many trials. */
  readonly assumedTrials?: number
  /** True to allow also for what the horizon cuts off. */
  readonly longRun?: boolean
}

/** One service in each trial. */
export const summariesOf = (trials: readonly TrialOrBatch[], s: number): ServiceOrBatch[] =>
  trials.map(trial => trial.services[s])

/** The measured time of each trial or batch. */
export const timesOf = ({ plan, trials }: StudyTrials): number[] =>
  trials.map(one => sizeOf(one) * plan.scenario.horizon)

/** The numbers of all trials in one list. V8's `flatMap` takes several times as long. */
export function joined<T>(trials: readonly T[], numbersOf: (trial: T) => readonly number[]): number[] {
  const all: number[] = []
  for (const trial of trials) for (const value of numbersOf(trial)) all.push(value)
  return all
}

/** The sum of one figure over trials, or over parts of them. It is not compensated, unlike `sum`. */
export function total<T>(all: readonly T[], pick: (one: T) => number): number {
  return all.reduce((sum, one) => sum + pick(one), 0)
}

import { type Plan, stride } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { adderOf } from '../batches/counting.js'
import type { TrialOrBatch } from '../estimates/batch.js'
import { leastEventsOf } from '../sampled/index.js'
import { type FirstTrialProgress, stepsOf } from './event-budget.js'
import type { Plans, TrialRange } from './plans.js'
import { mustDrop, type Stop } from './stop.js'
import { type PassResult, type PassTask, taskInSteps } from './tasks.js'

/** The sum of a range of trials. */
export interface SummedRange {
  /** Undefined if an interrupt came before the first trial. */
  batch: TrialOrBatch | undefined
  /** If they were asked for: downtime, measured time and outages of each service, for one trial after the other. */
  readonly downtimes: number[]
}

export interface RangeToSum extends TrialRange {
  readonly withDowntimes: boolean
}

export function addDowntimes(downtimes: number[], { services }: TrialSummary): void {
  for (const { downtime, measured, outages } of services) downtimes.push(downtime, measured, outages)
}

/** A sum without trials, and the function that adds one. */
export function openSum(plan: Plan, { withDowntimes }: RangeToSum): [SummedRange, (trial: TrialSummary) => void] {
  const sum: SummedRange = { batch: undefined, downtimes: [] }
  const addTrial = adderOf(plan)
  const add = (trial: TrialSummary): void => {
    sum.batch = addTrial(sum.batch, trial)
    if (withDowntimes) addDowntimes(sum.downtimes, trial)
  }
  return [sum, add]
}

/** Runs ranges of trials on this thread or another one. */
export interface TrialRunner {
  run(range: TrialRange): Promise<TrialSummary[]>
  /** The same, but it adds up the trials where they run. */
  sum(range: RangeToSum): Promise<SummedRange>
  /** Runs a task of sampled traffic or of side runs; null if it was dropped. */
  sample<T extends PassTask>(variant: number, seed: string, task: T): Promise<PassResult<T> | null>
}

export interface RunningStudy {
  readonly plans: Plans
  readonly stop: Stop
  /** The first trial, if a study of one scenario has begun it. */
  readonly begun?: FirstTrialProgress
  /** Called with the number of events since its last call. */
  readonly onTurn?: (events: number) => void
}

/** A trial counts as this many further events until the next turn of the event loop. */
export const EVENTS_OF_START = 100

/** A runner on this thread. The event loop turns within and between trials, so that interrupts are handled. */
export function localRunner({ plans, stop, begun, onTurn }: RunningStudy): TrialRunner {
  async function runEach(range: TrialRange, take: (trial: TrialSummary) => void) {
    const { seed, first, count } = range
    const plan = plans.of(range.variant).plan
    let events = 0
    for (let i = 0; i < count && !stop.requested; i++) {
      const steps = first + i === 1 && begun !== undefined ? begun : stepsOf(plan, seed, first + i)
      let step = steps.next()
      for (; !step.done; step = steps.next()) {
        onTurn?.(stride)
        await turn()
        if (mustDrop(stop)) return
      }
      take(step.value)
      events += (step.value.events % stride) + EVENTS_OF_START
      if (events < stride && i + 1 < count) continue
      onTurn?.(events)
      events = 0
      await turn()
    }
  }
  /**
   * Null if the work was dropped.
   *
   * @param least its events at least. Most tasks end before their first step, and would count as none.
   */
  async function inTurns<T>(steps: Iterator<unknown, T>, least: number): Promise<T | null> {
    for (let step = steps.next(), counted = 0; ; step = steps.next(), counted += stride) {
      onTurn?.(step.done ? Math.max(0, least - counted) : stride)
      await turn()
      if (step.done) return step.value
      if (mustDrop(stop)) return null
    }
  }
  return {
    async run(range) {
      const summaries: TrialSummary[] = []
      await runEach(range, trial => summaries.push(trial))
      return summaries
    },
    async sum(range) {
      const [sum, add] = openSum(plans.of(range.variant).plan, range)
      await runEach(range, add)
      return sum
    },
    sample(variant, seed, task) {
      const base = plans.of(variant)
      return inTurns(taskInSteps(base, seed, task), task.kind === 'sample' ? leastEventsOf(base.plan, task) : 0)
    },
  }
}

/** Lets the event loop turn once. */
export function turn(): Promise<void> {
  return new Promise(resolve => setImmediate(resolve))
}

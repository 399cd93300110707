import { type Plan, runTrial } from '../../cluster/index.js'
import type { TrialSummary } from '../../tallies/index.js'
import { LEAST_SINGLE, TrialBatches } from '../batches/trial-batches.js'
import { type TrialOrBatch, trialCount } from '../estimates/batch.js'
import type { FirstTrialProgress } from './event-budget.js'
import { gainsBySampling, type PlannedWork } from './planned-work.js'
import { addDowntimes, EVENTS_OF_START, type TrialRunner } from './trials.js'
import { rangeSize, shortRanges, type WorkerPool } from './worker-pool.js'

export interface SequenceOptions {
  readonly plan: Plan
  readonly seed: string
  readonly stop: { readonly requested: boolean }
  /** Its beginning gives the number of events in a trial. */
  readonly firstTrial: FirstTrialProgress
  readonly onPlan?: (work: PlannedWork) => void
  readonly withDowntimes: boolean
  /** Called with every trial in order. No thread adds up trials then, and only then is a store asked. */
  readonly onTrial?: (trial: TrialSummary) => void
  /** Called with the number of completed trials, also those after a gap. */
  readonly onRange: (done: number) => void
}

interface FinishedRange {
  readonly trials: readonly TrialOrBatch[]
  readonly downtimes: readonly number[]
}

/** Runs the trials of one scenario on all threads, and takes them in the order of their numbers. */
export class TrialSequence {
  /** The completed trials up to the first gap. */
  readonly trials: TrialBatches
  /** See `SummedRange`. */
  readonly downtimes: number[] = []
  readonly #pool: WorkerPool
  readonly #options: SequenceOptions
  /** Ranges that wait for an earlier one, by the number of trials before them. */
  readonly #early = new Map<number, FinishedRange>()
  #done = 0

  constructor(pool: WorkerPool, options: SequenceOptions) {
    this.trials = new TrialBatches(options.plan)
    this.#pool = pool
    this.#options = options
  }

  /** Says how much work is left up to trial number `until`. With `mayEndEarly`, a precision may end it before. */
  announce(until: number, mayEndEarly: boolean, later = 0): void {
    const { plan, firstTrial, onPlan } = this.#options
    const { count, events } = this.trials
    const each = count > 0 ? events / count : firstTrial.events
    onPlan?.({
      trials: until - count,
      events: (until - count) * (each + EVENTS_OF_START),
      bound: mayEndEarly ? 'most' : 'about',
      isFurther: count > 0,
      later,
      maySample: gainsBySampling(plan.scenario),
    })
  }

  /** Adds trials up to number `until`, unless it is stopped. */
  async extend(until: number): Promise<void> {
    const { plan, seed, stop, firstTrial, onTrial, onRange } = this.#options
    const eventsPerTrial = firstTrial.events
    if (stop.requested) return
    // A stored trial may not run again as it did.
    if (onTrial === undefined) this.trials.expect(until)
    const failures: { readonly before: number; readonly error: unknown }[] = []
    let next = this.trials.count
    // With a precision the number of further trials is unknown. It is assumed to equal the number so far.
    const ahead = Math.max(until - next, next)
    this.#pool.announce(ahead, ahead * eventsPerTrial)
    const left = (): number => shortRanges(until - next, eventsPerTrial)
    await this.#pool.share(async runner => {
      if (next >= until || stop.requested || failures.length > 0) return false
      const before = next
      const { count, isBlock } = this.#rangeAfter(before)
      next = Math.min(until, before + count)
      try {
        this.#take(before, await this.#run(runner, before, next - before, isBlock))
      } catch (error) {
        failures.push({ before, error })
      }
      onRange(this.#done)
      return true
    }, left)
    // Ranges are handed out in order, so the first trial that fails has run by now, even if a later one failed before it.
    if (failures.length > 0) throw failures.sort((a, b) => a.before - b.before)[0].error
    this.trials.endEarly(trial => runTrial(plan, seed, trial))
  }

  #rangeAfter(done: number): { readonly count: number; readonly isBlock: boolean } {
    const count = rangeSize(this.trials.events, this.trials.count)
    const block = this.#options.onTrial === undefined ? this.trials.blockSize(done) : null
    // Only after the first trials is it known whether further ones need to be kept.
    if (block === null)
      return { count: done <= LEAST_SINGLE ? Math.min(count, LEAST_SINGLE + 1 - done) : count, isBlock: false }
    // The rest of a block that has begun is added trial by trial, to keep the order of its sums.
    const rest = block - (done % block)
    return rest === block ? { count: block, isBlock: true } : { count: Math.min(count, rest), isBlock: false }
  }

  async #run(runner: TrialRunner, before: number, count: number, isBlock: boolean): Promise<FinishedRange> {
    const { seed, withDowntimes } = this.#options
    const range = { variant: 0, seed, first: before + 1, count }
    if (isBlock) {
      const { batch, downtimes } = await runner.sum({ ...range, withDowntimes })
      return { trials: batch === undefined ? [] : [batch], downtimes }
    }
    const trials = await runner.run(range)
    const downtimes: number[] = []
    if (withDowntimes) for (const trial of trials) addDowntimes(downtimes, trial)
    return { trials, downtimes }
  }

  #take(before: number, finished: FinishedRange): void {
    this.#done += trialCount(finished.trials)
    this.#early.set(before, finished)
    for (let range = this.#early.get(this.trials.count); range; range = this.#early.get(this.trials.count)) {
      this.#early.delete(this.trials.count)
      for (const figure of range.downtimes) this.downtimes.push(figure)
      for (const trial of range.trials) {
        this.#options.onTrial?.(trial)
        this.trials.add(trial)
      }
    }
  }
}

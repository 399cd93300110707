import { isAbout } from '../../results/index.js'
import type { Plan } from '../cluster/index.js'
import { intervalOn, type StudyTrials, TrialBatches } from '../study/index.js'
import type { TrialSummary } from '../tallies/index.js'
import { doubtsOf, isAsInRun } from './doubts.js'
import type { Evidence } from './evidence.js'
import { isRatioOfSums, type Observer, observerOf } from './observing.js'
import type { VariantRun } from './variant-run.js'

/**
 * Up to this many variants each get as much memory and as many side runs as a run. With more variants, each keeps fewer
 * single trials and fewer batches.
 */
export const FEW_VARIANTS = 8
const OF_MANY = { single: 64, batches: 32 }

/** The trials of one variant, as `run` keeps them. Each is also observed for the pairing with other variants. */
export class Tally {
  /** The trials with their sampled requests, once those are known. */
  weighted: StudyTrials | null = null
  readonly #plan: Plan
  readonly #trials: TrialBatches
  readonly #observers: readonly (readonly [evidence: Evidence, observe: Observer, adds: boolean])[]
  readonly #early = new Map<number, TrialSummary>()

  /** @param adds whether observations are added up to batches where the metric allows it */
  constructor(run: VariantRun, plan: Plan, variants: number, adds: boolean) {
    const { measures, evidence } = run
    run.study = () => this.study
    this.#plan = plan
    this.#trials =
      variants > FEW_VARIANTS ? new TrialBatches(plan, OF_MANY.single, OF_MANY.batches) : new TrialBatches(plan)
    this.#observers = measures.map(measure => [
      evidence(measure),
      observerOf(plan, measure),
      adds && isRatioOfSums(measure),
    ])
    for (const measure of measures) {
      // A sample has no imbalance. `measureImbalance` has trials of its own for that.
      if (isAbout(measure.metric, 'balance') && plan.scenario.traffic !== undefined) continue
      evidence(measure).clear()
      evidence(measure).findDoubts = () => doubtsOf(this.study, measure)
      if (isAsInRun(measure)) evidence(measure).interval = level => intervalOn(this.study, measure, level)
    }
  }

  get trials(): number {
    return this.#trials.count
  }

  get events(): number {
    return this.#trials.events
  }

  get study(): StudyTrials {
    return this.weighted ?? { plan: this.#plan, trials: this.#trials.all }
  }

  /** Trials may arrive in any order. They are counted by number, so that no sum depends on the threads. */
  add(trial: TrialSummary, onCounted: (trial: TrialSummary) => void): void {
    this.#early.set(trial.trial, trial)
    for (let next = this.#early.get(this.trials + 1); next !== undefined; next = this.#early.get(this.trials + 1)) {
      this.#early.delete(next.trial)
      onCounted(next)
      for (const [evidence, observe, adds] of this.#observers) evidence.add(observe(next), adds)
      this.#trials.add(next)
    }
  }
}

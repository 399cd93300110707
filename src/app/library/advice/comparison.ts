/** The rough comparison of a file with its changes. They have the seed of the run, and share a counted budget of work. */
import { sum } from '../../../base/numerics/index.js'
import { needsRequests } from '../../../results/index.js'
import type { Measure, Scenario } from '../../../scenario/index.js'
import { RoughVariant } from '../../../simulate/compare/index.js'
import { variationIn } from '../../../simulate/study/index.js'
import { REREAD, readWork } from '../../../solve/advice/index.js'
import { EVENTS_PER_WORK, workOfResult, workOfTrials } from './budget.js'
import type { Confirmations } from './confirming.js'

/**
 * By what is simulated: the work beside half of the run's own, and the share of all work for the trials of one change.
 * The events of a sample are quicker than most, and a change needs work for its sample too.
 */
const EFFORTS = {
  time: { work: 800_000, ofChange: 1 / 24 },
  requests: { work: 2_400_000, ofChange: 1 / 10 },
  sample: { work: 5_000_000, ofChange: 1 / 50 },
}
/** The requests of a rough sample, as a share of the work. */
const OF_SAMPLE = 1 / 120
/** Fewer trials give no useful interval. */
const FEWEST_TRIALS = 3
/** A large system has many remedies. Its search gets the work for this many with the fewest trials, unless that is more than `work`. */
const OF_LARGE = { changes: 44, work: 4_400_000 }
/** A choice among changes needs a figure with this relative standard error, from so many trials that have any. */
const TO_CHOOSE = { error: 0.08, seen: 8 }
/** To see that many, the trials of a change may take this share of the work. */
const TO_SEE = 1 / 6
/** A change may have this many times the events of the run in a trial, as retries and an overload have. */
const MOST_GROWTH = 4

export class RoughComparison {
  /** The file as it is. */
  unchanged!: RoughVariant
  #used = 0
  #whole: number
  readonly #by: Measure
  readonly #run: Confirmations
  readonly #kind: keyof typeof EFFORTS
  /** The trials that each change begins with, and the work of the last one. */
  #first = FEWEST_TRIALS
  #lastWork = 0

  /**
   * Null if the work allows too few trials to compare changes by.
   *
   * @param share of the work for the whole run
   */
  static async start(
    scenario: Scenario,
    by: Measure,
    run: Confirmations,
    share: number,
  ): Promise<RoughComparison | null> {
    const comparison = new RoughComparison(scenario, by, run, share)
    if (!(await comparison.#addUnchanged(scenario))) return null
    const ofMany = OF_LARGE.changes * (FEWEST_TRIALS * costOf(comparison.unchanged) + workOfReading(scenario))
    if (comparison.#kind === 'time')
      comparison.#whole = Math.max(comparison.#whole, share * Math.min(ofMany, OF_LARGE.work))
    return comparison
  }

  private constructor(scenario: Scenario, by: Measure, run: Confirmations, share: number) {
    this.#by = by
    this.#run = run
    this.#kind = needsRequests(by) ? (run.result.sampled === undefined ? 'requests' : 'sample') : 'time'
    this.#whole = share * (EFFORTS[this.#kind].work + workOfResult(run.result, scenario) / 2)
  }

  /** The share of the work that is used. It is 1 once a change like the last would go far beyond it. */
  get spent(): number {
    const isStopped = this.#run.execution.stop?.requested === true
    return isStopped || this.#used + this.#lastWork / 2 >= this.#whole ? 1 : this.#used / this.#whole
  }

  countRead(scenario: Scenario): void {
    this.#used += workOfReading(scenario)
  }

  /** Null if the changed file cannot be simulated as the file was. */
  async add(scenario: Scenario): Promise<RoughVariant | null> {
    const before = this.#used
    const variant = this.#variantOf(scenario, this.unchanged.eventsPerTrial)
    if (variant === null || !(await this.#grow(variant, this.#first))) return null
    this.#lastWork = this.#used - before
    return variant
  }

  /** Spends what is left on further trials of the changes that are still rough. The file as it is keeps up with them. */
  async refine(findRough: () => readonly RoughVariant[]): Promise<void> {
    for (let rough = findRough(); rough.length > 0; rough = findRough()) {
      const { trials } = this.unchanged
      const all = [this.unchanged, ...rough]
      const missing = sum(all.map(variant => (trials - variant.trials) * costOf(variant)))
      const more = Math.min(trials, Math.floor((this.#whole - this.#used - missing) / sum(all.map(costOf))))
      if (more < trials / 8 || this.#run.execution.stop?.requested) return
      for (const variant of all) if (!(await this.#grow(variant, trials + more))) return
    }
  }

  /** @param eventsPerTrial an estimate, if there is one */
  #variantOf(scenario: Scenario, eventsPerTrial?: number): RoughVariant | null {
    const { result, execution } = this.#run
    const { seed, options } = result.scenario
    const most = Math.ceil((MOST_GROWTH * result.events) / result.trials.done + this.#whole / 10)
    return RoughVariant.of(
      this.#kind === 'sample' ? scenario : { ...scenario, limits: { ...scenario.limits, eventsPerTrial: most } },
      this.#by,
      { ...variationIn(options), ...(this.#kind === 'time' && { fidelity: 'leap' }), seed },
      { eventsPerTrial, roughSample: OF_SAMPLE * this.#whole, onTurn: execution.onTurn },
    )
  }

  async #addUnchanged(scenario: Scenario): Promise<boolean> {
    const { events, trials: ofRun } = this.#run.result
    const { ofChange } = EFFORTS[this.#kind]
    // Only with every request do these trials have the events of the run.
    const unchanged = this.#variantOf(scenario, this.#kind === 'requests' ? events / ofRun.done : undefined)
    if (unchanged === null || FEWEST_TRIALS * costOf(unchanged) > this.#whole / 2) return false
    this.unchanged = unchanged
    // A sample needs all its trials at once.
    if (this.#kind === 'sample') {
      this.#first = Math.max(
        FEWEST_TRIALS,
        Math.min(ofRun.done, Math.floor((ofChange * this.#whole) / costOf(unchanged))),
      )
    }
    if (!(await this.#grow(unchanged, this.#first))) return false
    while (this.#kind !== 'sample') {
      const { trials, mean } = unchanged
      const seen = unchanged.observations.filter(([amount, , events = amount]) => events > 0).length
      const isTelling = seen >= Math.min(TO_CHOOSE.seen, trials)
      const most = Math.floor(((isTelling ? ofChange : TO_SEE) * this.#whole) / costOf(unchanged))
      const isPrecise = seen >= TO_CHOOSE.seen && mean.error < TO_CHOOSE.error * this.#varying(mean.value)
      this.#first = trials
      if (isPrecise || trials >= most) return isTelling || (this.#kind !== 'time' && seen > 0)
      if (!(await this.#grow(unchanged, Math.min(most, 2 * trials)))) return false
    }
    return true
  }

  /** The part of a mean by which changes differ. What every trial has, such as disasters by formula, says nothing of them. */
  #varying(mean: number): number {
    if (this.#kind !== 'time') return mean
    const least = this.unchanged.observations.reduce((share, [amount, time]) => Math.min(share, amount / time), mean)
    return Math.max(mean - least, mean / 3)
  }

  async #grow(variant: RoughVariant, until: number): Promise<boolean> {
    const added = until - variant.trials
    const hasGrown = await variant.grow(until)
    const work = hasGrown ? added * costOf(variant) + (variant.study.sample?.events ?? 0) : this.#whole / 10
    this.#used += work
    return hasGrown
  }
}

const workOfReading = (scenario: Scenario): number => EVENTS_PER_WORK * REREAD * readWork(scenario)

const costOf = ({ scenario, eventsPerTrial }: RoughVariant): number => workOfTrials(scenario)(eventsPerTrial)

/** Short runs of changed files, with the seed of the run and within a counted budget. They rank changes, and tick none. */
import type { ExpectationResult, RunResult, ScenarioEdit } from '../../../results/index.js'
import { type ReadDraft, type Scenario, unsampled } from '../../../scenario/index.js'
import { KernelLimitError } from '../../../simulate/kernel/index.js'
import {
  areBatches,
  countEvents,
  runShortStudy,
  type StudyTrials,
  takeStudy,
  variationIn,
  vary,
  verdictWithGaps,
} from '../../../simulate/study/index.js'
import { REREAD, readWork } from '../../../solve/advice/index.js'
import { EVENTS_PER_WORK, workOfTrials } from './budget.js'

export interface ShortRun {
  readonly study: StudyTrials
  readonly trials: number
  /** One for each target of the file. */
  readonly verdicts: readonly ExpectationResult[]
}

/** The work in events: about five seconds, or this share of a longer run. Those of a sample are quicker than most. */
const WORK = { full: 2_800_000, sampled: 7_000_000, ofRun: 0.7 }
/** The trials of a change take this share of it. With a sample they take less, because that needs work too. */
const OF_TRIALS = { full: 1 / 10, sampled: 1 / 60 }
/** Fewer trials give no useful interval. */
const FEWEST_TRIALS = 3
/** The size of the sample of a change, as a share of the work. */
const OF_SAMPLE = 1 / 150
/** A change may have this many times the events of the run in a trial, as retries and an overload have. */
const MOST_GROWTH = 4
/** Compiling a design and judging its targets take as long as reading its file this many times. */
const OF_VERDICTS = 4

/** Keys that change only how often faults strike, and for how long. Requests fare as before in each state. */
const OF_TIMING = ['mtbf', 'mttr', 'repair', 'for', 'availability', 'probability', 'standby', 'crews', 'spares']

const changesOnlyTiming = ({ path }: ScenarioEdit): boolean =>
  [path[0], ...path.slice(2)].some(key => OF_TIMING.includes(key)) &&
  path[0] !== 'workload' &&
  !path.includes('warm-up')

export class ShortRuns {
  readonly #result: RunResult
  readonly #ofRun: StudyTrials | undefined
  /** The trials of each change; 0 if the work allows too few. */
  readonly #trials: number = 0
  readonly #whole: number = 0
  readonly #known = new Map<string, ShortRun | null>()
  #used = 0
  /** The work at which the search for the present target began, and that at which it ends. */
  #begin = 0
  #end = 0
  #lastWork = 0

  constructor(result: RunResult) {
    this.#result = result
    this.#ofRun = takeStudy(result)
    if (this.#ofRun === undefined) return
    const { done } = result.trials
    const { ofTrials, ofSample } = countEvents(this.#ofRun)
    const ofTrial = workOfTrials(this.#ofRun.plan.scenario)(ofTrials / done)
    const traffic = result.sampled === undefined ? 'full' : 'sampled'
    this.#whole = Math.max(WORK[traffic], WORK.ofRun * (done * ofTrial + ofSample))
    const share = OF_TRIALS[traffic]
    const trials = Math.min(done, Math.max(FEWEST_TRIALS, Math.floor((share * this.#whole) / ofTrial)))
    this.#trials = trials * ofTrial <= this.#whole / 2 ? trials : 0
  }

  /** Gives a share of the remaining work to the next target. */
  allot(share: number): void {
    this.#begin = this.#used
    this.#end = this.#used + share * Math.max(0, this.#whole - this.#used)
  }

  /** The share of that which is used. It is 1 once a run like the last would go far beyond it. */
  get spent(): number {
    if (this.#used + this.#lastWork / 2 >= this.#whole) return 1
    return (this.#used - this.#begin) / (this.#end - this.#begin)
  }

  countRead(scenario: Scenario): void {
    this.#used += EVENTS_PER_WORK * REREAD * readWork(scenario)
  }

  /** The file as it is, with as many trials as a change gets. Null if the work allows too few. */
  async unchanged(file: ReadDraft): Promise<ShortRun | null> {
    const study = this.#ofRun
    if (study === undefined || this.#trials === 0) return null
    if (this.#trials === this.#result.trials.done) return judged(study, this.#trials)
    if (study.sample === undefined && !areBatches(study.trials))
      return judged({ plan: study.plan, trials: study.trials.slice(0, this.#trials) }, this.#trials)
    return this.#remembered(file, () => this.#run(file.scenario, this.#trials, study))
  }

  /** Null if the changed file cannot be run as the file was. */
  changed(read: ReadDraft, from: ReadDraft & { readonly run: ShortRun }): Promise<ShortRun | null> {
    const earlier = new Set(from.draft.edits.map(edit => JSON.stringify(edit)))
    const added = read.draft.edits.filter(edit => !earlier.has(JSON.stringify(edit)))
    const like = added.every(changesOnlyTiming) ? from.run.study : undefined
    return this.#remembered(read, () => this.#run(read.scenario, this.#trials, like))
  }

  /** Targets of one file often try the same changes. */
  async #remembered({ draft }: ReadDraft, run: () => Promise<ShortRun | null>): Promise<ShortRun | null> {
    const key = JSON.stringify(draft.edits)
    if (!this.#known.has(key)) this.#known.set(key, await run())
    return this.#known.get(key)!
  }

  async #run(written: Scenario, trials: number, like?: StudyTrials): Promise<ShortRun | null> {
    const { scenario: summary, sampled, trials: ofRun } = this.#result
    if (sampled !== undefined && unsampled(written).length > 0) return null
    const { scenario } = vary(written, variationIn(summary.options))
    const most = Math.ceil(MOST_GROWTH * (countEvents(this.#ofRun!).ofTrials / ofRun.done) + this.#whole / 10)
    const limits = { ...scenario.limits, eventsPerTrial: sampled === undefined ? most : scenario.limits.eventsPerTrial }
    const size = Math.min(scenario.traffic?.requests ?? 0, OF_SAMPLE * this.#whole)
    try {
      const study = await runShortStudy(
        { ...scenario, limits },
        { seed: summary.seed, trials, size, like: like?.sample },
      )
      const { ofTrials, ofSample } = countEvents(study)
      const fixed = OF_VERDICTS * EVENTS_PER_WORK * REREAD * readWork(scenario)
      this.#lastWork = trials * workOfTrials(scenario)(ofTrials / trials) + ofSample + fixed
      this.#used += this.#lastWork
      return judged(study, trials)
    } catch (error) {
      if (!(error instanceof KernelLimitError)) throw error
      this.#used += most
      return null
    }
  }
}

const judged = (study: StudyTrials, trials: number): ShortRun => ({
  study,
  trials,
  verdicts: study.plan.scenario.expectations.map(target => verdictWithGaps(study, target).result),
})

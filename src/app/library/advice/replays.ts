/** The trials of changed designs, in which only the changed subsystems are simulated. */
import type { RunResult } from '../../../results/index.js'
import type { Scenario } from '../../../scenario/index.js'
import {
  type Division,
  divisionToReplay,
  excerptOf,
  type Plan,
  type Recording,
  Replay,
  recordingOf,
  recordingPlanOf,
  runTrial,
} from '../../../simulate/cluster/index.js'
import { MOST_RECORDED, type RecordedRun, takeRecordings } from '../../../simulate/study/index.js'
import type { TrialSummary } from '../../../simulate/tallies/index.js'
import { workOfReplay, workOfTrials } from './budget.js'

/** About 100 MB. Later recordings are not kept, so they are simulated again and count as work again. */
const MOST_ENTRIES = 1_000_000

/** Subsystems that are simulated together, because one design has brought them. */
interface Excerpt {
  readonly scenario: Scenario
  /** Compiled for the first trial that the run has not recorded. */
  plan?: Plan
  readonly trials: Map<number, Recording>
  /** Whether it is the whole design that ran. */
  readonly isOfRun: boolean
  readonly workOf: (events: number) => number
}

export interface CountedTrial {
  readonly summary: TrialSummary
  /** The work that it took. */
  readonly work: number
  /** What a further trial would take, once the design that ran has it. For that design itself, all its work. */
  readonly cost: number
}

/** The work does not depend on what the run has recorded, so a run that was merged from parts gives the same advice. */
export class Replays {
  /** So many first trials of the design that ran cost no work, because the run has simulated them. */
  readonly free: number
  readonly #seed: string
  readonly #wanted: readonly number[]
  #recorded: RecordedRun | undefined
  /** By the key of a subsystem. Undefined before the first design, and null if that cannot be replayed. */
  #excerpts: Map<string, Excerpt> | null | undefined
  #entries = 0

  constructor(result: RunResult, { services, expectations }: Scenario) {
    this.free = Math.min(result.trials.done, MOST_RECORDED.trials)
    this.#seed = result.scenario.seed
    // A changed design keeps the indices of these services.
    // Advice counts the failovers that automating a manual one brings.
    this.#wanted = [...services.keys()].filter(
      s => services[s].manual !== undefined || expectations.some(({ subject }) => subject === services[s].id),
    )
    this.#recorded = takeRecordings(result)
  }

  /**
   * Returns the function that makes a trial of a design; null if the design must be simulated whole. Only services with
   * a target have their figures in it. The first design must be the one that ran.
   */
  trialsOf(plan: Plan, isUnchanged: boolean): ((trial: number) => CountedTrial) | null {
    const division = this.#excerpts === null ? null : divisionToReplay(plan)
    if (division === null) {
      this.#excerpts ??= null
      return null
    }
    const excerpts = this.#excerptsOf(division)
    const replay = new Replay(plan, division, this.#wanted)
    return trial => {
      let work = 0
      let cost = 0
      const recordings = new Map<Excerpt, Recording>()
      for (const excerpt of new Set(excerpts)) {
        const isPaid = excerpt.trials.has(trial) || (excerpt.isOfRun && trial <= this.free)
        const recording = this.#recordingOf(excerpt, trial)
        recordings.set(excerpt, recording)
        const simulated = excerpt.workOf(recording.events)
        if (!isPaid) work += simulated
        if (!excerpt.isOfRun || isUnchanged) cost += simulated
      }
      const summary = replay.trial(
        trial,
        excerpts.map(excerpt => recordings.get(excerpt)!),
      )
      const replayed = workOfReplay(plan.scenario, summary.events)
      return { summary, work: work + replayed, cost: cost + replayed }
    }
  }

  /** The excerpt of each subsystem. Those that no earlier design has had form a new one. */
  #excerptsOf(division: Division): Excerpt[] {
    const known = (this.#excerpts ??= new Map<string, Excerpt>())
    const added = division.subsystems.filter(({ key }) => !known.has(key))
    if (added.length > 0) {
      const scenario = excerptOf(division, added)
      const excerpt = { scenario, trials: new Map(), isOfRun: known.size === 0, workOf: workOfTrials(scenario) }
      // Options of the run, such as `--fidelity full`, make its subsystems other ones.
      if (excerpt.isOfRun && !added.every(({ key }) => this.#recorded?.keys.has(key))) this.#recorded = undefined
      for (const { key } of added) known.set(key, excerpt)
    }
    return division.subsystems.map(({ key }) => known.get(key)!)
  }

  #recordingOf(excerpt: Excerpt, trial: number): Recording {
    const { trials, isOfRun } = excerpt
    if (trials.has(trial)) return trials.get(trial)!
    const ofRun = isOfRun ? this.#recorded?.trials.get(trial) : undefined
    const recording = ofRun ?? this.#simulate(excerpt, trial)
    if (this.#entries < MOST_ENTRIES) {
      trials.set(trial, recording)
      this.#entries += recording.size
    }
    return recording
  }

  #simulate(excerpt: Excerpt, trial: number): Recording {
    const plan = (excerpt.plan ??= recordingPlanOf(excerpt.scenario))
    return recordingOf(plan, runTrial(plan, this.#seed, trial))
  }
}

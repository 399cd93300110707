/**
 * Whole runs that confirm the best changes. They have a new seed, because the luck that made a change look best in short
 * runs would also help it to pass.
 */
import type { RunResult } from '../../../results/index.js'
import type { ReadDraft } from '../../../scenario/index.js'
import { KernelLimitError } from '../../../simulate/kernel/index.js'
import { runStudy, type StudyOptions, variationIn } from '../../../simulate/study/index.js'

export type Execution = Partial<Pick<StudyOptions, 'workers' | 'stop' | 'onTurn'>>

/** Further changes are confirmed while the runs so far have had fewer events, by whether one of them has passed. */
const MOST_EVENTS = { withTick: 1_000_000, without: 5_000_000 }

export class Confirmations {
  readonly #result: RunResult
  readonly #execution: Execution
  readonly #known = new Map<string, RunResult | null>()

  constructor(result: RunResult, execution: Execution) {
    this.#result = result
    this.#execution = execution
  }

  /** Null if the work is used up, or the run did not end. Targets of one file often have the same best change. */
  async of({ draft, scenario }: ReadDraft): Promise<RunResult | null> {
    const key = JSON.stringify(draft.edits)
    if (!this.#known.has(key) && this.#mayGoOn()) this.#known.set(key, await this.#run(scenario))
    return this.#known.get(key) ?? null
  }

  #mayGoOn(): boolean {
    const runs = [...this.#known.values()]
    const events = runs.reduce((all, run) => all + (run ?? this.#result).events, 0)
    const most = MOST_EVENTS[runs.some(run => run?.verdict === 'pass') ? 'withTick' : 'without']
    return events < most && !this.#execution.stop?.requested
  }

  async #run(scenario: ReadDraft['scenario']): Promise<RunResult | null> {
    const { scenario: summary, trials } = this.#result
    try {
      const result = await runStudy(scenario, {
        workers: 1,
        ...this.#execution,
        ...variationIn(summary.options),
        seed: `${summary.seed}-confirmed`,
        // A user who has asked for few trials does not want to wait for many.
        ...(trials.asked < scenario.trials && { trials: trials.asked }),
      })
      return result.trials.incomplete ? null : result
    } catch (error) {
      if (error instanceof KernelLimitError) return null
      throw error
    }
  }
}

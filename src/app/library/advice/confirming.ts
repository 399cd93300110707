/**
 * Whole runs that confirm the best changes. They have a new seed, because the luck that made a change look best in a few
 * trials would also help it to pass.
 */
import type { RunResult } from '../../../results/index.js'
import type { ReadDraft, Scenario } from '../../../scenario/index.js'
import { KernelLimitError } from '../../../simulate/kernel/index.js'
import { runStudy, type StudyOptions, variationIn } from '../../../simulate/study/index.js'

export type Execution = Partial<Pick<StudyOptions, 'workers' | 'stop' | 'onTurn'>>

export class Confirmations {
  /** The run that the advice is for. */
  readonly result: RunResult
  readonly execution: Execution
  readonly #known = new Map<string, RunResult | null>()

  constructor(result: RunResult, execution: Execution) {
    this.result = result
    this.execution = execution
  }

  /** Targets of one file often have the same best change. */
  has({ draft }: ReadDraft): boolean {
    return this.#known.has(JSON.stringify(draft.edits))
  }

  /** Null if the run did not end. */
  async of({ draft, scenario }: ReadDraft): Promise<RunResult | null> {
    const key = JSON.stringify(draft.edits)
    if (!this.#known.has(key)) this.#known.set(key, this.execution.stop?.requested ? null : await this.#run(scenario))
    return this.#known.get(key)!
  }

  async #run(scenario: Scenario): Promise<RunResult | null> {
    const { scenario: summary, trials } = this.result
    try {
      const result = await runStudy(scenario, {
        workers: 1,
        ...this.execution,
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

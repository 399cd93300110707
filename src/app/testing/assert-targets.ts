/** An SLO as a test of one line. */
import { renderText } from '../../base/diagnostics/index.js'
import type { RunResult } from '../../results/index.js'
import type { RunFileOptions, ScenarioInput } from '../library/index.js'

/** A target is missed or undecided, or the file has none. The message is the report. */
export class TargetFailure extends Error {
  readonly #result: RunResult

  constructor(report: string, result: RunResult) {
    super(`\n${report}`)
    this.name = 'TargetFailure'
    this.#result = result
  }

  /** A getter, because test runners print all fields of an error. */
  get result(): RunResult {
    return this.#result
  }
}

/**
 * Does what `nines run` does, and returns the result only if the file has targets and meets all of them. It prints
 * the warnings about a scenario that passes; with `strict` they are errors.
 *
 * @throws TargetFailure with the report
 * @throws Error with the diagnostics of a wrong file, and the errors of `runFile`
 */
export async function assertTargets(input: string | ScenarioInput, options: RunFileOptions = {}): Promise<RunResult> {
  // Tests of protocols import this entry too, and need no simulator.
  const { renderResults, runFile } = await import('../library/index.js')
  const { result, problems, sources } = await runFile(input, options)
  if (result === null) throw new Error(`\n${renderText(problems, { sources })}`)
  if (result.verdict !== 'pass' || result.expectations.length === 0)
    throw new TargetFailure(renderResults(result), result)
  if (problems.length > 0) process.stderr.write(`${renderText(problems, { sources })}\n`)
  return result
}

import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { type InputFile, readInput } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { checkHistories, looksLikeHistory, MOST_HISTORY_BYTES } from './check-histories.js'
import { type CheckCommandOptions, refuseUnused } from './check-options.js'

/** Checks scenarios or histories, which it tells apart by their content. */
export async function checkFiles(
  files: readonly string[],
  options: CheckCommandOptions,
  environment: Environment,
): Promise<number> {
  const inputs: InputFile[] = []
  for (const file of files) {
    try {
      inputs.push(await readInput(environment, file, MOST_HISTORY_BYTES + 1))
    } catch (error) {
      // The reason has been printed.
      if (!(error instanceof CliExit)) throw error
    }
  }
  if (inputs.length === 0) return EXIT.usage
  const code = await checkInputs(inputs, options, environment)
  return inputs.length < files.length && code !== EXIT.interrupted ? EXIT.usage : code
}

async function checkInputs(
  inputs: readonly InputFile[],
  options: CheckCommandOptions,
  environment: Environment,
): Promise<number> {
  const history = inputs.find(looksLikeHistory)
  if (history === undefined && options.model === undefined) {
    const { checkScenarios } = await import('./check-scenarios.js')
    return checkScenarios(inputs, options, environment)
  }
  const scenario = inputs.find(input => /\.ya?ml$/i.test(input.at) && !looksLikeHistory(input))
  if (scenario !== undefined) {
    const other = history === undefined ? '--model is for histories' : `${history.file} is a history`
    throw usageError(
      environment,
      `${scenario.file} is a scenario, but ${other}`,
      'check scenarios and histories in separate commands',
    )
  }
  refuseUnused(environment, options, 'histories')
  return checkHistories(inputs, options, environment)
}

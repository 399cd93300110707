import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { type InputFile, readInput } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { checkHistories, looksLikeHistory, MOST_HISTORY_BYTES } from './check-histories.js'
import { type CheckCommandOptions, refuseUnused } from './check-options.js'

/** Checks scenarios or histories, which it tells apart by their content. */
export async function checkFiles(
  named: readonly string[],
  options: CheckCommandOptions,
  environment: Environment,
): Promise<number> {
  const files = named.filter(file => !options.modules.includes(file))
  if (files.length === 0) return checkModules(named, options, environment)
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

/** Checks modules without a scenario. It has no failure rates, so a bug has no cost. */
async function checkModules(
  files: readonly string[],
  options: CheckCommandOptions,
  environment: Environment,
): Promise<number> {
  if (options.model !== undefined) {
    throw usageError(
      environment,
      '--model is for histories',
      "a module states its own: `export const workload = { model: 'counter' }`",
    )
  }
  const { ownProtocol, ownProtocolNames } = await import('../../../algorithms/protocols/index.js')
  const { defaultScenarioOf } = await import('../../../check/protocols/index.js')
  const { checkScenarios } = await import('./check-scenarios.js')
  const inputs = [...new Set(files)].map(file => {
    const name = ownProtocolNames().find(one => ownProtocol(one)!.file === file)
    if (name === undefined) {
      throw usageError(
        environment,
        `another module has the same \`protocol.name\` as ${file}`,
        'check them in separate commands',
      )
    }
    return { file, at: file, bytes: new TextEncoder().encode(defaultScenarioOf(name)) }
  })
  return checkScenarios(inputs, { ...options, cost: false }, environment)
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

import { exitCode, type SolveResult, worst } from '../../../results/index.js'
import { renderSolutions } from '../../../results/report/index.js'
import { moduleOptions } from '../../../scenario/index.js'
import { solveScenario } from '../../../solve/result/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import type { InputFile } from '../input.js'
import { EXIT } from '../io.js'
import { type LoadedFiles, reportLoaded, scenarioFrom, withoutRefused } from '../load.js'
import { announce, emit, lookAfterProblems, renderPage } from '../output.js'
import { commandOf, cutSetsAsked, type SolveCommandOptions } from '../solve-options.js'

export async function solveScenarios(
  inputs: readonly InputFile[],
  options: SolveCommandOptions,
  environment: Environment,
): Promise<number> {
  for (const name of ['top', 'trials', 'seed', 'missionTime', 'independent', 'primeImplicants'] as const) {
    if (options[name] === undefined) continue
    const flag = name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)
    throw usageError(environment, `--${flag} applies only to fault trees, and this is a scenario`, 'leave it out')
  }
  const loaded = inputs.map(input =>
    reportLoaded(environment, scenarioFrom(environment, input, options.variant), options.color, options.strict),
  )
  const cutSets = cutSetsAsked(options)
  const { scenarios, refused } = withoutRefused(loaded)
  const { saveAdvice } = options
  const saving = saveAdvice === undefined ? null : { path: saveAdvice, ...(await import('../saved-advice.js')) }
  await saving?.checkAdviceFile(
    environment,
    saving.path,
    inputs.map(({ file }) => file),
  )
  const searches = saving !== null || !(options.quiet && options.format === 'text')
  // Cut sets turn the details of text on too.
  const details = options.format !== 'text' || (searches && (options.details === true || cutSets !== null))
  const results = scenarios.map(({ scenario, draft, file, original, problems }) => ({
    ...solveScenario(scenario, {
      file,
      draft,
      original,
      problems,
      cutSets,
      searches,
      details,
      reproduce: commandOf([file], options, moduleOptions([scenario])),
    }),
    text: original.text,
  }))
  if (saving !== null) results[0] = await saving.withSavedAdvice(environment, saving.path, scenarios[0], results[0])
  await emit(
    environment,
    await renderScenarios(results, { scenarios, refused }, options, environment),
    options.output ?? null,
  )
  announce(environment, options, look => renderSolutions(results, 'text', { ...look, quiet: true }))
  return refused.length > 0 ? EXIT.usage : exitCode(worst(results.map(result => result.verdict)))
}

async function renderScenarios(
  results: readonly SolveResult[],
  { scenarios: files, refused }: LoadedFiles,
  options: SolveCommandOptions,
  environment: Environment,
): Promise<string> {
  if (options.format === 'json') return (await import('../../../results/json/index.js')).writeSolveResults(results)
  if (options.format === 'html') return renderPage(environment, results, { files, refused, light: options.light })
  return renderSolutions(results, options.format, {
    ...lookAfterProblems(environment, options.color, options.output ?? null),
    details: options.details,
    quiet: options.quiet,
    refused: refused.length,
  })
}

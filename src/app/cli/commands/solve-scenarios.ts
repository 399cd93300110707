import { exitCode, type SolveResult, worst } from '../../../results/index.js'
import { renderSolutions } from '../../../results/report/index.js'
import { solveScenario } from '../../../solve/result/index.js'
import type { World } from '../environment.js'
import { usageError } from '../failure.js'
import type { Input } from '../input.js'
import { EXIT } from '../io.js'
import { type LoadedFiles, scenarioFrom, shown, withoutRefused } from '../load.js'
import { emit, lookFor, renderPage } from '../output.js'
import { commandOf, cutSetsAsked, type SolveCommandOptions } from '../solve-options.js'

export async function solveScenarios(
  inputs: readonly Input[],
  options: SolveCommandOptions,
  world: World,
): Promise<number> {
  for (const name of ['top', 'trials', 'seed', 'missionTime', 'independent', 'primeImplicants'] as const) {
    if (options[name] === undefined) continue
    const flag = name.replace(/[A-Z]/g, letter => `-${letter.toLowerCase()}`)
    throw usageError(world, `--${flag} applies only to fault trees, and this is a scenario`, 'leave it out')
  }
  const loaded = inputs.map(input => shown(world, scenarioFrom(world, input), options.color))
  const cutSets = cutSetsAsked(options)
  const { scenarios, refused } = withoutRefused(loaded)
  const results = scenarios.map(({ scenario, draft, file }) =>
    solveScenario(scenario, { file, draft, cutSets, reproduce: commandOf([file], options) }),
  )
  await emit(world, await renderScenarios(results, { scenarios, refused }, options, world), options.output ?? null)
  return refused.length > 0 ? EXIT.usage : exitCode(worst(results.map(result => result.verdict)))
}

async function renderScenarios(
  results: readonly SolveResult[],
  { scenarios: files, refused }: LoadedFiles,
  options: SolveCommandOptions,
  world: World,
): Promise<string> {
  if (options.format === 'json') return (await import('../../../results/index.js')).writeSolveResults(results)
  if (options.format === 'html') return renderPage(world, results, { files, refused, light: options.light })
  return renderSolutions(results, options.format, {
    ...lookFor(world, options.color, options.output ?? null),
    quiet: options.quiet,
  })
}

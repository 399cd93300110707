import {
  asErrors,
  decodeText,
  hasErrors,
  makeSource,
  type SourceText,
  suggest,
} from '../../../base/diagnostics/index.js'
import type { FaultTreeResult } from '../../../results/index.js'
import { renderFaultTreeMarkdown, renderFaultTreeText, renderFaultTreeVerdict } from '../../../results/report/index.js'
import { type OpenPsaModel, readOpenPsa } from '../../../solve/open-psa/index.js'
import { solveFaultTrees } from '../../../solve/result/index.js'
import type { Environment } from '../environment.js'
import { usageError } from '../failure.js'
import { type InputFile, nameOf, readInput, showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { checkOutput, emit, lookFor, renderPage } from '../output.js'
import { commandOf, cutSetsAsked, type SolveCommandOptions } from '../solve-options.js'

/** Fault trees of thousands of events take a few megabytes. */
const MOST_READ = 64 * 1024 * 1024

/** Solves each scenario, or the fault trees of one model in Open-PSA files. */
export async function solve(
  files: readonly string[],
  options: SolveCommandOptions,
  environment: Environment,
): Promise<number> {
  const inputs: InputFile[] = []
  for (const file of files) inputs.push(await readInput(environment, file, MOST_READ + 1))
  const trees = inputs.filter(isXml)
  if (trees.length > 0 && trees.length < inputs.length) {
    throw usageError(environment, 'scenarios and fault trees cannot be solved together', 'run one command for each')
  }
  const ofScenarios =
    options.variant !== undefined ? '--variant' : options.saveAdvice !== undefined ? '--save-advice' : ''
  if (trees.length > 0 && ofScenarios !== '')
    throw usageError(environment, `${ofScenarios} applies only to scenarios, and this is a fault tree`, 'leave it out')
  const about = options.maxOrder !== undefined ? '--max-order' : options.primeImplicants ? '--prime-implicants' : ''
  if (about !== '' && options.cutSets === undefined) {
    throw usageError(environment, `${about} needs --cut-sets`, 'add --cut-sets 10')
  }
  await checkOutput(environment, options.output ?? null)
  if (trees.length > 0) return solveTrees(inputs, options, environment)
  // Loading the scenario language takes longer than solving most fault trees.
  return (await import('./solve-scenarios.js')).solveScenarios(inputs, options, environment)
}

/** XML is recognised by its first character. */
const isXml = ({ bytes }: InputFile): boolean => /^\s*</.test(decodeText(bytes.subarray(0, 4096)))

async function solveTrees(
  inputs: readonly InputFile[],
  options: SolveCommandOptions,
  environment: Environment,
): Promise<number> {
  const model = await loadModel(inputs, options, environment)
  const { top, trials = null, seed = '0', primeImplicants = false } = options
  if (top !== undefined && !model.gateLiterals.has(top)) {
    const near = suggest(top, [...model.gateLiterals.keys()])
    throw usageError(environment, `there is no gate \`${top}\``, near === null ? '' : `did you mean \`${near}\`?`)
  }
  const files = inputs.map(input => input.file)
  const reproduce = commandOf(files, options)
  const result = solveFaultTrees(model, {
    files,
    top,
    cutSets: cutSetsAsked(options),
    primeImplicants,
    trials,
    seed,
    reproduce,
  })
  if (trials !== null && result.tops.every(solved => solved.uncertainty === null)) {
    environment.stderr.write('note: --trials has no effect, because no probability in this model is uncertain\n')
  }
  await emit(environment, await renderTrees(result, options, environment), options.output ?? null)
  return EXIT.ok
}

async function renderTrees(
  result: FaultTreeResult,
  options: SolveCommandOptions,
  environment: Environment,
): Promise<string> {
  if (options.format === 'json') return (await import('../../../results/json/index.js')).writeFaultTreeResult(result)
  if (options.format === 'html') return renderPage(environment, [result])
  if (options.format === 'markdown') return renderFaultTreeMarkdown(result)
  const render = options.quiet ? renderFaultTreeVerdict : renderFaultTreeText
  return render(result, lookFor(environment, options.color, options.output ?? null))
}

async function loadModel(
  inputs: readonly InputFile[],
  options: SolveCommandOptions,
  environment: Environment,
): Promise<OpenPsaModel> {
  const sources = inputs.map(input => sourceOf(input, environment))
  const commonCause = options.independent !== true
  const { model, problems: found } = await readOpenPsa(sources, { missionTime: options.missionTime, commonCause })
  const problems = options.strict ? asErrors(found) : found
  const byName = new Map(sources.map(source => [source.file, source]))
  showProblems(environment, { problems, sources: file => byName.get(file) }, options.color)
  if (model === null || hasErrors(problems)) throw new CliExit(EXIT.usage)
  return model
}

function sourceOf({ file, bytes }: InputFile, environment: Environment): SourceText {
  if (bytes.length > MOST_READ) throw usageError(environment, `\`${file}\` is larger than ${MOST_READ} bytes`)
  return makeSource(nameOf(file), decodeText(bytes))
}

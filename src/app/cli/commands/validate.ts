import { relative, resolve, sep } from 'node:path'
import {
  escapeControls,
  hasErrors,
  renderConcise,
  renderGithub,
  renderJson,
  sortProblems,
} from '../../../base/diagnostics/index.js'
import { counted } from '../../../results/report/index.js'
import { strictProblems, writtenServices } from '../../../scenario/index.js'
import { patchesOf, readVariant } from '../../../scenario/variants/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import type { ProblemFormat } from '../formats.js'
import { showProblems, tally } from '../input.js'
import { EXIT } from '../io.js'
import { readScenario, type ScenarioFile } from '../load.js'

export interface ValidateOptions {
  readonly color: ColorChoice
  readonly format: ProblemFormat
  readonly strict?: boolean
}

/** Reads scenarios and prints every problem, without running them. Warnings fail only with `--strict`. */
export async function validate(
  files: readonly string[],
  options: ValidateOptions,
  environment: Environment,
): Promise<number> {
  const reads: ScenarioFile[] = []
  for (const file of files) {
    const read = withVariants(await readScenario(environment, file))
    reads.push(options.strict ? { ...read, problems: strictProblems(read, [file]) } : read)
  }
  const problems = sortProblems(
    reads.flatMap(read => read.problems),
    files,
  )
  switch (options.format) {
    case 'json':
      environment.stdout.write(renderJson(problems))
      break
    case 'github':
      environment.stdout.write(renderGithub(problems, file => pathInWorkspace(environment, file)))
      break
    case 'concise':
      environment.stdout.write(renderConcise(problems, { limit: problems.length }))
      break
    case 'text':
      for (const read of reads) showRead(environment, read, options.color)
  }
  return hasErrors(problems) ? EXIT.usage : EXIT.ok
}

function pathInWorkspace({ env }: Environment, file: string): string {
  const workspace = env['GITHUB_WORKSPACE']
  return workspace ? relative(workspace, resolve(file)).replaceAll(sep, '/') : file
}

/** Adds the problems of the file's variants. */
function withVariants(read: ScenarioFile): ScenarioFile {
  const { original } = read
  if (original === undefined) return read
  const problems = [...read.problems]
  for (const patch of patchesOf(original)) readVariant(original, patch, problems)
  return { ...read, problems }
}

/** The figures that an import left open, each with its place. A named one stands for all its uses. */
function placeholderLines({ placeholders = [] }: ScenarioFile): string {
  return placeholders.map(({ file, line, text }) => `  ${file}:${line}: ${escapeControls(text)}\n`).join('')
}

function showRead(environment: Environment, read: ScenarioFile, color: ColorChoice): void {
  showProblems(environment, read, color)
  if (hasErrors(read.problems) || read.scenario === null) return
  const { nodes, services, expectations, faults } = read.scenario
  const parts = [
    counted(nodes.length, 'node'),
    counted(writtenServices({ services }).filter(({ ofFallbacks }) => !ofFallbacks).length, 'service'),
    ...(faults.length > 0 ? [counted(faults.length, 'fault')] : []),
    counted(expectations.length, 'expectation'),
  ]
  const warned = read.problems.length > 0 ? `, ${tally(read.problems)}` : ''
  environment.stdout.write(`${read.file}: valid${warned} (${parts.join(', ')})\n`)
  environment.stdout.write(placeholderLines(read))
}

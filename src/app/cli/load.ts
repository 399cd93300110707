import { plain } from '../../base/diagnostics/index.js'
import {
  breaches,
  describeShortRun,
  exceedsEventLimit,
  type LoadedScenario,
  mostBytes,
  requestExpectations,
  strictProblems,
  unsampled,
} from '../../scenario/index.js'
import type { ComparedFile } from '../../simulate/compare/index.js'
import { scenarioIn } from '../library/files/index.js'
import type { ColorChoice } from './appearance.js'
import type { Environment } from './environment.js'
import { usageError } from './failure.js'
import { type InputFile, nameOf, readInput, showProblems } from './input.js'
import { CliExit, EXIT } from './io.js'

/** Reading one byte more than a scenario may have shows that it is too large. */
const MOST_READ = mostBytes + 1

export interface RunnableFile extends ComparedFile {
  readonly draft: LoadedScenario['draft']
}

/** A file that cannot run, with its first problem. */
export interface UnusableFile {
  readonly file: string
  readonly why: string
}

export interface LoadedFiles {
  readonly scenarios: readonly RunnableFile[]
  readonly refused: readonly UnusableFile[]
}

export interface ScenarioFile extends LoadedScenario {
  readonly file: string
}

/** Reads a scenario with all its problems. Only a file that cannot be read at all ends the command. */
export async function readScenario(environment: Environment, file: string, variant?: string): Promise<ScenarioFile> {
  return scenarioFrom(environment, await readInput(environment, file, MOST_READ), variant)
}

/** Parses the scenario in the content of a file. */
export function scenarioFrom(environment: Environment, { file, at, bytes }: InputFile, variant?: string): ScenarioFile {
  return { file, ...scenarioIn(bytes, nameOf(at), environment.files.readNow, variant) }
}

/** Reads all scenarios and prints their problems. Ends the command when none can run. */
export async function loadAll(
  environment: Environment,
  files: readonly string[],
  { color, variant, strict }: { readonly color: ColorChoice; readonly variant?: string; readonly strict?: boolean },
): Promise<LoadedFiles> {
  const loaded: (RunnableFile | UnusableFile)[] = []
  for (const file of files) {
    try {
      loaded.push(reportLoaded(environment, await readScenario(environment, file, variant), color, strict))
    } catch (error) {
      // The reason has been printed.
      if (!(error instanceof CliExit)) throw error
      loaded.push({ file, why: 'it cannot be read' })
    }
  }
  return withoutRefused(loaded)
}

/** A scenario that can run, or the reason why it cannot. Its problems are printed in both cases. */
export function reportLoaded(
  environment: Environment,
  read: ScenarioFile,
  color: ColorChoice,
  strict = false,
): RunnableFile | UnusableFile {
  const { file, scenario, original, sources } = read
  const problems = strict ? strictProblems(read, [file]) : read.problems
  showProblems(environment, { problems, sources }, color)
  const error = problems.find(({ severity }) => severity === 'error')
  if (scenario !== null && original !== undefined && error === undefined) return { ...read, scenario, original }
  return { file, why: error === undefined ? 'it is not a scenario' : plain(error.message) }
}

/** Separates the scenarios that can run from the files that cannot. Ends the command when none can run. */
export function withoutRefused(loaded: readonly (RunnableFile | UnusableFile)[]): LoadedFiles {
  const scenarios = loaded.filter(one => 'scenario' in one)
  if (scenarios.length === 0) throw new CliExit(EXIT.usage)
  return { scenarios, refused: loaded.filter(one => 'why' in one) }
}

/** Ends the command for a scenario with expectations about requests, which `--time-only` leaves out. */
export function refuseRequests({ file, scenario }: RunnableFile, environment: Environment): void {
  const [breach] = breaches(scenario, 'time-only')
  if (breach !== undefined)
    throw usageError(environment, `${file} needs its requests, because ${breach.reason}`, 'leave out --time-only')
  const asked = requestExpectations(scenario).map(({ text }) => `\`${text}\``)
  if (asked.length === 0) return
  const help = '--time-only simulates no requests; leave it out, or remove that target'
  throw usageError(environment, `${file} expects ${asked.join(' and ')}`, help)
}

/** Ends the command for a scenario that `--traffic sampled` does not support. */
export function refuseUnsampled({ file, scenario }: RunnableFile, environment: Environment): void {
  const [refused] = unsampled(scenario)
  if (refused === undefined) return
  throw usageError(
    environment,
    `${file}: --traffic sampled does not support ${refused.of}: ${refused.why}`,
    exceedsEventLimit(scenario) ? describeShortRun(scenario) : '--traffic full simulates every request',
  )
}

import { type Problem, renderText, STDIN } from '../../base/diagnostics/index.js'
import { counted } from '../../results/report/index.js'
import type { LoadedScenario } from '../../scenario/index.js'
import { type ColorChoice, framePaintFor } from './appearance.js'
import type { Environment } from './environment.js'
import { fileError } from './failure.js'

/** The content of a file on the command line. */
export interface InputFile {
  /** The file as given on the command line. */
  readonly file: string
  /** Where it was found: a shipped scenario lies in the package. */
  readonly at: string
  readonly bytes: Uint8Array
}

/** Reads at most `most` bytes of a file. If the file does not exist, the shipped scenario of that name is read. */
export async function readInput(environment: Environment, file: string, most: number): Promise<InputFile> {
  try {
    return { file, at: file, bytes: await environment.files.read(file, most) }
  } catch (error) {
    if (!isMissing(error)) throw fileError(environment, 'read', file, error)
    const { inPlaceOf } = await import('./shipped.js')
    const found = await inPlaceOf(environment, file)
    if ('help' in found) throw fileError(environment, 'read', file, error, found.help)
    return { file, at: found.at, bytes: await readBytes(environment, found.at, most) }
  }
}

const isMissing = (error: unknown): boolean => error instanceof Error && 'code' in error && error.code === 'ENOENT'

/** Reads at most `most` bytes of a file. Ends the command when the file cannot be read. */
export async function readBytes(environment: Environment, file: string, most: number): Promise<Uint8Array> {
  try {
    return await environment.files.read(file, most)
  } catch (error) {
    throw fileError(environment, 'read', file, error)
  }
}

/** The name of a file in diagnostics. */
export const nameOf = (file: string): string => (file === '-' ? STDIN : file)

/** Prints problems on standard error with their source lines, and a count when there are several. */
export function showProblems(
  environment: Environment,
  read: Pick<LoadedScenario, 'problems' | 'sources'>,
  color: ColorChoice,
): void {
  if (read.problems.length === 0) return
  const paint = framePaintFor(color, environment.stderr, environment.env)
  environment.stderr.write(renderText(read.problems, { sources: read.sources, paint }) + '\n')
  if (read.problems.length > 1) environment.stderr.write(`${tally(read.problems)}\n`)
}

/** `2 errors, 1 warning` */
export function tally(problems: readonly Problem[]): string {
  const counts = (['error', 'warning'] as const).map(severity => {
    const count = problems.filter(problem => problem.severity === severity).length
    return count === 0 ? '' : counted(count, severity)
  })
  return counts.filter(count => count !== '').join(', ')
}

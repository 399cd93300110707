import { escapeControls } from '../../base/diagnostics/index.js'
import type { TextOptions } from '../../results/report/index.js'
import { type ColorChoice, glyphsFor, paintFor } from './appearance.js'
import type { Environment } from './environment.js'
import { fileError } from './failure.js'
import type { OutputFormat } from './formats.js'

export interface OutputOptions {
  readonly format: OutputFormat
  readonly color: ColorChoice
  readonly details?: boolean
  readonly quiet: boolean
  readonly light?: boolean
  /** Null or `-` for standard output. */
  readonly output: string | null
}

/** A text that may be too long for the memory comes in pieces. */
export type OutputText = string | Generator<string>

/** Loads the charts only when a page is written. */
export const renderPage: typeof import('./pages.js').renderPage = async (...args) =>
  (await import('./pages.js')).renderPage(...args)

/** Colours and symbols of text output. A file gets the same text on every terminal. */
export function lookFor(environment: Environment, color: ColorChoice, output: string | null): TextOptions {
  return toFile(output)
    ? {}
    : { paint: paintFor(color, environment.stdout, environment.env), glyphs: glyphsFor(environment.env) }
}

/** The same for a command that has printed the problems of its scenarios. Only a file needs their warnings again. */
export const lookAfterProblems = (
  environment: Environment,
  color: ColorChoice,
  output: string | null,
): TextOptions => ({
  ...lookFor(environment, color, output),
  omitsScenarioWarnings: !toFile(output),
})

/** Ends the command early if its results could not be written later. */
export async function checkOutput(environment: Environment, output: string | null): Promise<void> {
  if (!toFile(output)) return
  try {
    await environment.files.check(output)
  } catch (error) {
    throw fileError(environment, 'write', output, error)
  }
}

/** Writes to the file named, or to standard output. */
export async function emit(environment: Environment, text: OutputText, output: string | null): Promise<void> {
  if (!toFile(output)) {
    for (const piece of typeof text === 'string' ? [text] : text) environment.stdout.write(piece)
    return
  }
  try {
    await environment.files.write(output, text)
  } catch (error) {
    throw fileError(environment, 'write', output, error)
  }
}

/** Without this, a command whose report goes to a file would say nothing, even of a missed target. */
export function announce(
  environment: Environment,
  { output = null, quiet, color }: Partial<OutputOptions> & Pick<OutputOptions, 'color'>,
  verdicts: (look: TextOptions) => string,
): void {
  if (quiet || !toFile(output)) return
  const { stderr, env } = environment
  const look = { paint: paintFor(color, stderr, env), glyphs: glyphsFor(env) }
  stderr.write(`${verdicts(look)}wrote ${escapeControls(output)}\n`)
}

export function toFile(output: string | null): output is string {
  return output !== null && output !== '-'
}

import type { RunResult } from '../../results/index.js'
import { renderStudies } from '../../results/report/index.js'
import type { Environment } from './environment.js'
import type { RunnableFile, UnusableFile } from './load.js'
import { lookAfterProblems, type OutputOptions, type OutputText, renderPage } from './output.js'
import type { TrialTable } from './trial-table.js'

export interface RunOutput {
  readonly results: readonly RunResult[]
  /** The scenario of each result. */
  readonly files: readonly RunnableFile[]
  readonly rows: TrialTable
  /** Files that could not run; JUnit output has an error for each. */
  readonly refused: readonly UnusableFile[]
}

/** All results as one document in the format asked for. */
export async function renderResults(
  environment: Environment,
  { results, files, rows, refused }: RunOutput,
  options: OutputOptions,
): Promise<OutputText> {
  switch (options.format) {
    case 'json': {
      // Loaded here because the schemas of results take long to load and text does not need them.
      const { writeResult } = await import('../../results/json/index.js')
      return writeResult(results.length + refused.length === 1 ? results[0] : results)
    }
    case 'html':
      return renderPage(environment, results, { files, light: options.light, refused })
    case 'csv':
      return rows.pieces()
    default:
      return renderStudies(results, options.format, {
        ...lookAfterProblems(environment, options.color, options.output),
        details: options.details,
        quiet: options.quiet,
        refused,
      })
  }
}

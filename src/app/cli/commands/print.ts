import { printResolved, scenarioJsonSchema } from '../../../scenario/index.js'
import { withPrintMark } from '../../library/outputs/index.js'
import type { ColorChoice } from '../appearance.js'
import type { Environment } from '../environment.js'
import { showProblems } from '../input.js'
import { CliExit, EXIT } from '../io.js'
import { readScenario } from '../load.js'
import { emit } from '../output.js'

export interface PrintOptions {
  readonly color: ColorChoice
  readonly variant?: string
  readonly format: 'yaml' | 'svg' | 'mermaid'
  readonly output?: string
}

/** Prints a scenario with every default filled in, and the origin of each value; or its picture. */
export async function print(file: string, options: PrintOptions, environment: Environment): Promise<number> {
  const read = await readScenario(environment, file, options.variant)
  showProblems(environment, read, options.color)
  if (read.scenario === null) throw new CliExit(EXIT.usage)
  const { format, output = null } = options
  const text =
    format === 'yaml'
      ? withPrintMark(printResolved(read))
      : (await import('./print-picture.js')).pictureOf(read.scenario, format)
  await emit(environment, text, output)
  return EXIT.ok
}

/** JSON Schema of scenario files, for editors. */
export async function schema(options: { readonly output?: string }, environment: Environment): Promise<number> {
  await emit(environment, JSON.stringify(scenarioJsonSchema(), null, 2) + '\n', options.output ?? null)
  return EXIT.ok
}

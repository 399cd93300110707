import { dirname, join, relative, resolve } from 'node:path'
import { scenarioJsonSchema } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'

/** The JSON Schema by which an editor completes a scenario. */
export interface SchemaFile {
  /** The schema's path as the first line of the scenario names it, relative to the scenario. */
  readonly reference: string
  /** The file to write beside the scenario; null where the schema is part of an installed package. */
  readonly missing: { readonly path: string; readonly text: string } | null
}

const WRITTEN = 'nines.schema.json'
const INSTALLED = join('node_modules', 'nines', 'scenario.schema.json')

/**
 * The schema for a scenario at `file`. A project with `nines` installed uses the schema of the installed version. A
 * global installation and the cache of `npx` may move or vanish, so a copy is written beside the scenario instead.
 */
export async function schemaFor(environment: Environment, file: string): Promise<SchemaFile> {
  const folder = dirname(resolve(file))
  for (let above = folder; ; above = dirname(above)) {
    const installed = join(above, INSTALLED)
    if (await environment.files.exists(installed)) {
      const path = relative(folder, installed).replaceAll('\\', '/')
      return { reference: path.startsWith('.') ? path : `./${path}`, missing: null }
    }
    if (above === dirname(above)) break
  }
  const text = `${JSON.stringify(scenarioJsonSchema())}\n`
  return { reference: `./${WRITTEN}`, missing: { path: join(dirname(file), WRITTEN), text } }
}

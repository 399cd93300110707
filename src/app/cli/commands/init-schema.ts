import { dirname, join, relative, resolve } from 'node:path'
import { scenarioJsonSchema } from '../../../scenario/index.js'
import type { Environment } from '../environment.js'

/** The JSON Schema by which an editor completes a scenario. */
export interface SchemaFile {
  /** The schema's path as the first line of the scenario names it, relative to the scenario. */
  readonly reference: string
  /** The file to write beside the scenario; null for a schema that exists. */
  readonly copy: { readonly path: string; readonly text: string } | null
}

const WRITTEN = 'nines.schema.json'
const INSTALLED = join('node_modules', 'nines', 'scenario.schema.json')

/**
 * The schema for a scenario at `file`: a new copy, the one of a `nines` that the project has installed, or a copy that
 * lies beside the scenario. Null if there is none. A global installation and the cache of `npx` are not named, because
 * they may move or vanish.
 */
export async function schemaFor(environment: Environment, file: string, asCopy: boolean): Promise<SchemaFile | null> {
  const reference = `./${WRITTEN}`
  const beside = join(dirname(file), WRITTEN)
  if (asCopy) return { reference, copy: { path: beside, text: `${JSON.stringify(scenarioJsonSchema())}\n` } }
  const folder = dirname(resolve(file))
  for (let above = folder; ; above = dirname(above)) {
    const installed = join(above, INSTALLED)
    if (await environment.files.exists(installed)) {
      const path = relative(folder, installed).replaceAll('\\', '/')
      return { reference: path.startsWith('.') ? path : `./${path}`, copy: null }
    }
    if (above === dirname(above)) break
  }
  return (await environment.files.exists(beside)) ? { reference, copy: null } : null
}

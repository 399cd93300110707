import { dirname, resolve } from 'node:path'
import { reasonOf } from '../../base/diagnostics/index.js'
import { fileFor } from '../../base/modules/index.js'
import type { Environment } from './environment.js'

/** A text in quotes that may be a path, such as `'./log'` or `"server.js"`. */
const QUOTED_PATH = /(?<=['"])[^'"\s./]*[./][^'"\s]*(?=['"])/g

const CODE = /\.[cm]?[jt]sx?$/

/**
 * Reads the files that a module names, and those that they name, so that no output replaces them. Node and the
 * threads of a search load them later, and without `environment.files`.
 */
export function readModuleFiles(environment: Environment, module: string, limit: number): void {
  const found = new Set([resolve(module)])
  // The loop also visits the files that it adds.
  for (const file of found) {
    const text = textOf(environment, file, limit)
    if (!CODE.test(file)) continue
    for (const path of new Set(text.match(QUOTED_PATH))) {
      const named = fileFor(resolve(dirname(file), path))
      if (named !== undefined) found.add(named)
    }
  }
}

/** A file that cannot be read is the concern of the module that needs it. */
function textOf(environment: Environment, file: string, limit: number): string {
  try {
    return new TextDecoder().decode(environment.files.readNow(file, limit))
  } catch (error) {
    if (reasonOf(error) === null) throw error
    return ''
  }
}

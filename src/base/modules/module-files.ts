import { dirname, resolve } from 'node:path'
import { reasonOf } from '../diagnostics/index.js'
import { fileFor } from './typescript.js'

/** A text in quotes that may be a path, such as `'./log'` or `"server.js"`. */
const QUOTED_PATH = /(?<=['"])[^'"\s./]*[./][^'"\s]*(?=['"])/g

export const MOST_MODULE_BYTES = 16 * 1024 * 1024

const CODE = /\.[cm]?[jt]sx?$/

/**
 * Reads a module, the files that it names, and those that they name. Returns the texts of the code and JSON among them.
 * Node loads these files itself, so only this reading tells a command that no output may replace them.
 */
export function readModuleFiles(module: string, read: (file: string) => Uint8Array): string[] {
  const found = new Set([resolve(module)])
  const texts: string[] = []
  // The loop also visits the files that it adds.
  for (const file of found) {
    const text = textOf(file, read)
    if (CODE.test(file) || file.endsWith('.json')) texts.push(text)
    if (!CODE.test(file)) continue
    for (const path of new Set(text.match(QUOTED_PATH))) {
      const named = fileFor(resolve(dirname(file), path))
      if (named !== undefined) found.add(named)
    }
  }
  return texts
}

/** A file that cannot be read is the concern of the module that needs it. */
function textOf(file: string, read: (file: string) => Uint8Array): string {
  try {
    return new TextDecoder().decode(read(file))
  } catch (error) {
    if (reasonOf(error) === null) throw error
    return ''
  }
}

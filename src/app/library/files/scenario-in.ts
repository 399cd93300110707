import { dirname, isAbsolute, join } from 'node:path'
import { decodeText, reasonOf, STDIN, whyNotText } from '../../../base/diagnostics/index.js'
import { withSlashes } from '../../../base/modules/index.js'
import { decodeScenario, type LoadedScenario, loadScenario, type ReadFile } from '../../../scenario/index.js'

/** Maximum size of a file beside a scenario, which may contain many measured values. */
const MOST_BESIDE = 64 * 1024 * 1024

/** Reads at most `limit` bytes of a file. Throws the error of the operating system. */
type ReadBytes = (path: string, limit: number) => Uint8Array

/** Parses the scenario in the bytes of a file, with the files that it refers to. Their paths are relative to `from`. */
export function scenarioIn(bytes: Uint8Array, from: string, read: ReadBytes, variant?: string): LoadedScenario {
  const decoded = decodeScenario(bytes, from)
  if (!decoded.ok)
    return { scenario: null, problems: [decoded.problem], sources: () => undefined, tree: null, draft: null }
  return loadScenario(decoded.text, from, { variant, readFile: (path, file) => readBeside(path, file, read) })
}

/** A file that a scenario names, relative to the file that names it. */
export function readBeside(path: string, from: string, read: ReadBytes): ReturnType<ReadFile> {
  const file = isAbsolute(path) || from === STDIN ? path : withSlashes(join(dirname(from), path))
  try {
    const text = decodeText(read(file, MOST_BESIDE))
    const wrong = whyNotText(text)
    return wrong === null ? { file, text } : { reason: `it ${wrong.why}; ${wrong.help}` }
  } catch (error) {
    const reason = reasonOf(error)
    if (reason === null) throw error
    return { reason }
  }
}

import { existsSync, readdirSync, readFileSync } from 'node:fs'
import type { RunResult } from '../../src/results/index.js'
import { parseResult } from '../../src/results/json/index.js'
import { loadScenario } from '../../src/scenario/index.js'

// The scenarios whose results are kept in test/pinned. Most hold several designs side by side, with targets that pin
// their figures, and lie there too. The others are shipped examples.

const pinned = new URL('../pinned/', import.meta.url)
export const shippedFolder = new URL('../../scenarios/', import.meta.url)

const namesIn = (folder: URL, extension: string): string[] =>
  readdirSync(folder)
    .flatMap(name => (name.endsWith(extension) ? name.slice(0, -extension.length) : []))
    .sort()

export const pinnedNames: readonly string[] = namesIn(pinned, '.json')

/** The examples that come with the package. */
export const exampleNames: readonly string[] = namesIn(shippedFolder, '.yaml')

export const exampleText = (name: string): string => readFileSync(new URL(`${name}.yaml`, shippedFolder), 'utf8')

/** From the root of the project. */
export const pinnedPath = (name: string): string =>
  `${existsSync(new URL(`${name}.yaml`, pinned)) ? 'test/pinned' : 'scenarios'}/${name}.yaml`

export const pinnedText = (name: string): string =>
  readFileSync(new URL(`../../${pinnedPath(name)}`, import.meta.url), 'utf8')

/** Loads it as the command line would; `edit` changes the text of its files first. */
export function loadPinned(name: string, edit = (text: string): string => text): ReturnType<typeof loadScenario> {
  const readFile = (path: string) => ({
    file: path,
    text: edit(readFileSync(new URL(path.replace('../../scenarios/', ''), shippedFolder), 'utf8')),
  })
  return loadScenario(edit(pinnedText(name)), pinnedPath(name), { readFile })
}

export function reportOf(name: string): RunResult {
  const parsed = parseResult(readFileSync(new URL(`${name}.json`, pinned), 'utf8'))
  if (!parsed.ok) throw new Error(`test/pinned/${name}.json does not open`)
  return parsed.value
}

export function exampleQuestion(name: string): string {
  const written = /^question: "?(.*?)"?$/m.exec(exampleText(name))
  if (written === null) throw new Error(`${name}.yaml has no question`)
  return written[1]
}

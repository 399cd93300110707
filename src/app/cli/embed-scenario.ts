import type { EmbeddedFile, EmbeddedScenario } from '../../results/report/html/index.js'
import { loadScenario, type ReadFile } from '../../scenario/index.js'
import { patchesOf, readVariant, storedTables } from '../../scenario/variants/index.js'
import { readBeside } from '../library/files/index.js'
import type { Files } from './environment.js'
import { type InputFile, nameOf } from './input.js'

/**
 * A scenario as it is written, also with errors, and the files that it names. With errors, its CSV and rule files are whole,
 * because the editor must explain what is wrong in them.
 *
 * @param earlier files that an earlier version named. They are read again, because an error can hide their names.
 */
export function embeddedScenarioOf(
  { file, at }: Pick<InputFile, 'file' | 'at'>,
  written: string,
  read: Files['readNow'],
  earlier: readonly EmbeddedFile[] = [],
): EmbeddedScenario {
  // The editor counts a line break as one character.
  const text = written.replace(/\r\n?/g, '\n')
  const files: EmbeddedFile[] = []
  const readFile: ReadFile = (path, from) => {
    const found = readBeside(path, from === file ? nameOf(at) : from, read)
    if ('text' in found) files.push({ ...found, path, from })
    return found
  }
  const { original } = loadScenario(text, file, { readFile })
  if (original !== undefined) {
    // Variants may name further CSV files.
    for (const patch of patchesOf(original)) readVariant(original, patch, [])
    const stored = storedTables(original)
    // Two folders may have a file of the same path.
    const isStored = ({ path, text }: EmbeddedFile): boolean => original.tables.get(path) === text
    return { file, text, files: files.map(one => (isStored(one) ? { ...one, text: stored.get(one.path)! } : one)) }
  }
  for (const { path, from = file } of earlier)
    if (!files.some(one => one.path === path && one.from === from)) readFile(path, from)
  return { file, text, files }
}

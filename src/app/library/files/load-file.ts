import { createReadStream } from 'node:fs'
import { type LoadedScenario, type LoadOptions, mostBytes } from '../../../scenario/index.js'
import { readWhole } from './read-whole.js'
import { scenarioIn } from './scenario-in.js'

/**
 * Reads a scenario file with all files that it refers to. `problems` contains the errors and warnings.
 *
 * @throws the error of the operating system when the file itself cannot be read
 */
export async function loadFile(path: string, { variant }: Pick<LoadOptions, 'variant'> = {}): Promise<LoadedScenario> {
  const chunks: Uint8Array[] = []
  // Reading one byte more than a scenario may have shows that it is too large.
  for await (const chunk of createReadStream(path, { end: mostBytes })) chunks.push(chunk)
  return scenarioIn(Buffer.concat(chunks), path, readWhole, variant)
}

import { closeSync, createReadStream, fstatSync, openSync, readSync, type Stats, statSync } from 'node:fs'
import { type LoadedScenario, mostBytes } from '../../../scenario/index.js'
import { scenarioIn } from './scenario-in.js'

/**
 * Reads a scenario file with all files that it refers to. `problems` contains the errors and warnings.
 *
 * @throws the error of the operating system when the file itself cannot be read
 */
export async function loadFile(path: string): Promise<LoadedScenario> {
  const chunks: Uint8Array[] = []
  // Reading one byte more than a scenario may have shows that it is too large.
  for await (const chunk of createReadStream(path, { end: mostBytes })) chunks.push(chunk)
  return scenarioIn(Buffer.concat(chunks), path, readWhole)
}

/** Reads a whole file. Throws the error of the operating system, and EFBIG for more than `limit` bytes. */
export function readWhole(path: string, limit: number, seen?: (stats: Stats) => void): Uint8Array {
  // A pipe or a device might never end.
  if (!statSync(path).isFile()) throw Object.assign(new Error(path), { code: 'EINVAL' })
  const file = openSync(path, 'r')
  try {
    const stats = fstatSync(file)
    seen?.(stats)
    // A partial file would be mistaken for the whole.
    if (stats.size > limit) throw Object.assign(new Error(path), { code: 'EFBIG' })
    const bytes = new Uint8Array(stats.size)
    return bytes.subarray(0, readSync(file, bytes))
  } finally {
    closeSync(file)
  }
}

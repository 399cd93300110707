import { zipSync } from 'fflate'
import type { EmbeddedScenario } from '../../../results/report/html/index.js'

/** The parts of a path, without those that cancel each other. Only its beginning may then have `..`. */
function normalised(parts: readonly string[]): string[] {
  const kept: string[] = []
  for (const part of parts) {
    if (part === '..' && kept.length > 0 && kept.at(-1) !== '..') kept.pop()
    else if (part !== '.' && part !== '') kept.push(part)
  }
  return kept
}

/**
 * A scenario and the files that it names, as a ZIP file. They lie in a folder of their own, because a page has only some
 * columns of a CSV file, which must not replace the whole one. A file with an absolute path is left where it is.
 */
export function archiveOf({
  carried,
  name,
}: {
  readonly carried: EmbeddedScenario
  readonly name: string
}): Uint8Array {
  const places = new Map([[carried.file, [name]]])
  const entries: [place: string[], text: string][] = [[[name], carried.text]]
  for (const { path, from = carried.file, file, text } of carried.files) {
    const naming = places.get(from)
    if (naming === undefined || /^([a-z]:)?[\\/]/i.test(path)) continue
    const place = normalised([...naming.slice(0, -1), ...path.split(/[\\/]/)])
    places.set(file, place)
    entries.push([place, text])
  }
  const depth = Math.max(...entries.map(([place]) => place.lastIndexOf('..') + 1))
  const folder = [name.replace(/\.yaml$/, ''), ...new Array(depth).fill('scenario')]
  const encoder = new TextEncoder()
  return zipSync(
    Object.fromEntries(
      entries.map(([place, text]) => [normalised([...folder, ...place]).join('/'), encoder.encode(text)]),
    ),
  )
}

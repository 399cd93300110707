/** Lines that the user must copy are tried first, as `tried.ts` tries the corrections that an editor can make. */
import { makeSource, messageOf, type Problem } from '../../base/diagnostics/index.js'
import { merge } from '../text/extend.js'
import { parseTree } from '../text/parse.js'
import { type MapTree, mapTree, withoutKeys } from '../text/tree.js'
import type { Lines, Written } from './guess.js'
import { affordableReadings } from './tried.js'

/** The errors and warnings that lines would bring. */
export type LineTrial = (lines: Lines, written: Written) => readonly Problem[]

/** The file without the entry, and with these entries in its place. */
function replaceEntry({ root, parent, key }: Written, entries: MapTree['entries']): MapTree {
  const rest = withoutKeys(parent as MapTree, [key])
  return mapTree(root, part => (part === parent ? merge(rest, { ...rest, entries }) : null))
}

/** @param known the problems of the file as it is */
export function makeLineTrial(
  known: readonly Problem[],
  read: (tree: MapTree) => Problem[],
  characters: number,
): LineTrial {
  let trialsLeft = affordableReadings(characters)
  return ({ instead, add, movesParent }, written) => {
    const text = instead ?? add
    if (text === undefined || movesParent || written.parent.kind !== 'map' || trialsLeft-- <= 0) return []
    const ofSyntax: Problem[] = []
    const lines = parseTree(makeSource(written.tree.place.source.file, `{ ${text} }`), ofSyntax)
    if (lines === null) return ofSyntax
    const without = replaceEntry(written, [])
    const found = read(instead === undefined ? merge(without, lines) : replaceEntry(written, lines.entries))
    // An error hides all warnings and some other errors. Those that its removal reveals do not come from the lines.
    const earlier = found.length === 0 ? [] : [...known, ...read(without)].map(messageOf)
    return found.filter(problem => !earlier.includes(messageOf(problem)))
  }
}

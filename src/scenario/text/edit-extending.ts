/** Advice is about a file together with those that it extends. Its edits are written into that one file. */
import type { ScenarioEdit } from '../../results/index.js'
import type { ReadFile } from '../shape/reading.js'
import { valueAt, withEdit } from './edit-tree.js'
import { extend } from './extend.js'
import { flowOf } from './print-tree.js'
import { otherSpelling } from './spellings.js'
import { inLongForm, type MapTree, type Path, type Tree, withEntry, withoutKeys } from './tree.js'
import { VALUES } from './values.js'

/** The same part of three trees: of the extended files, of the whole before the edits, and of the file itself. */
interface Layers {
  readonly base: Tree | undefined
  readonly before: Tree | undefined
  readonly own: Tree | undefined
}

const keysOf = (tree: Tree | undefined): string[] => (tree?.kind === 'map' ? tree.entries.map(({ key }) => key) : [])

/**
 * The tree that a file must have so that it reads as the edited whole.
 *
 * @throws Error if an extended file cannot be read
 */
export function withEditsOverBase(own: MapTree, edits: readonly ScenarioEdit[], readFile: ReadFile): MapTree {
  const wholeOf = (tree: MapTree): MapTree => {
    const whole = extend(tree, { problems: [], readFile, sources: new Map() })
    if (whole === null) throw new Error('a file in `extends` cannot be read')
    return whole
  }
  const before = wholeOf(own)
  const after = edits.reduce(withEdit, before)
  if (before === own) return after
  const base = wholeOf({ ...own, entries: own.entries.filter(({ key }) => key === 'extends') })
  return overlay({ base, before, own }, after, []) as MapTree
}

/** Maps are merged key by key, so only the keys that change are written. A list or a named value is replaced whole. */
function overlay({ base, before, own }: Layers, after: Tree, path: Path): Tree | undefined {
  if (before !== undefined && flowOf(before) === flowOf(after)) return own
  const below = base && inLongForm(path.at(-1) ?? '', base)
  if (below?.kind !== 'map' || after.kind !== 'map' || (path[0] === VALUES && path.length > 1)) return after
  const written = own && inLongForm(path.at(-1) ?? '', own)
  let map: MapTree = written?.kind === 'map' ? written : { ...after, entries: [] }
  // The keys of a section are the user's names.
  const inBase = (key: string): string => (path.length === 1 ? undefined : otherSpelling(key, keysOf(below))) ?? key
  const kept = [...keysOf(after), ...keysOf(before), ...keysOf(map)]
  const further = keysOf(below).filter(key => !kept.map(inBase).includes(key))
  for (const key of new Set([...keysOf(after), ...keysOf(before), ...further])) {
    const layers = { base: valueAt(below, [inBase(key)]), before: valueAt(before, [key]), own: valueAt(map, [key]) }
    const wanted = valueAt(after, [key])
    // A null removes a key of an extended file, and is an error where that has none.
    const removal =
      layers.base && ({ kind: 'scalar', place: map.place, text: 'null', type: 'null', offset: null } as const)
    const part = wanted === undefined ? removal : overlay(layers, wanted, [...path, key])
    map = part === undefined ? withoutKeys(map, [key]) : withEntry(map, key, part)
  }
  return map
}

import { makeSource, type Problem, type SourceText, say, words } from '../../base/diagnostics/index.js'
import { DISTRIBUTION_NAMES } from '../shape/distribution.js'
import { type ReadFile, report } from '../shape/reading.js'
import { parseTree } from './parse.js'
import { otherSpelling } from './spellings.js'
import {
  entryOf,
  inLongForm,
  isNull,
  type MapEntry,
  type MapTree,
  type Path,
  type ScalarTree,
  type Tree,
} from './tree.js'
import { VALUES } from './values.js'

interface Extending {
  readonly problems: Problem[]
  readonly readFile: ReadFile
  /** The text of every file that was read. */
  readonly sources: Map<string, SourceText>
}

/** Maximum number of files that extend each other. */
const mostFiles = 100

/**
 * Merges a tree over the files in its `extends`. Maps are merged key by key, other values are replaced, and `null`
 * removes a key. Returns null after a report.
 */
export function extend(tree: MapTree, extending: Extending, chain: readonly string[] = []): MapTree | null {
  const entry = entryOf(tree, 'extends')
  if (entry === undefined) return tree
  const files = [...chain, tree.place.source.file]
  let base: MapTree | null = null
  for (const name of namesIn(entry.value)) {
    const next = fetch(name, files, extending)
    if (next === null) return null
    base = base === null ? next : merge(base, next)
  }
  const own = { ...tree, entries: tree.entries.filter(e => e !== entry) }
  return base === null ? tree : merge(base, own)
}

function namesIn(tree: Tree): ScalarTree[] {
  const items = tree.kind === 'list' ? tree.items : [tree]
  return items.filter((item): item is ScalarTree => item.kind === 'scalar' && item.type !== 'null')
}

function fetch(name: ScalarTree, chain: readonly string[], extending: Extending): MapTree | null {
  const found = extending.readFile(name.text, name.place.source.file)
  if ('reason' in found) {
    report(extending, 'S121', name.place, say`cannot read ${name.text}: ${words(found.reason)}`)
    return null
  }
  if (chain.includes(found.file) || chain.length >= mostFiles) {
    const links = [...chain.slice(chain.indexOf(found.file)), found.file]
    const circle = links.slice(1).reduce((text, link) => say`${text} extends ${link}`, say`${links[0]}`)
    report(extending, 'S122', name.place, say`files extend each other in a circle: ${circle}`)
    return null
  }
  const source = extending.sources.get(found.file) ?? makeSource(found.file, found.text)
  extending.sources.set(found.file, source)
  if (extending.sources.size > mostFiles) {
    report(extending, 'S122', name.place, say`more than ${mostFiles} files extend each other`)
    return null
  }
  const tree = parseTree(source, extending.problems)
  return tree === null ? null : extend(tree, extending, chain)
}

const WHOLE_VALUES: readonly string[] = [...DISTRIBUTION_NAMES, 'uncertain', 'placeholder']

/** A distribution is a map with one key. A section has the user's names as its keys, and those may be any words. */
function isOtherDistribution(below: MapTree, above: MapTree, path: Path): boolean {
  const [before, after] = [below, above].map(({ entries }) => (entries.length === 1 ? entries[0].key : ''))
  return path.length > 0 && before !== after && [before, after].every(key => WHOLE_VALUES.includes(key))
}

/**
 * Merges `over` over `base`. `prepare` may remove entries from a map of `base`, given the keys that `over` has there.
 * A named value is replaced as a whole, because a range merged into a distribution would be neither.
 */
export function merge(
  base: MapTree,
  over: MapTree,
  prepare: (map: MapTree, keys: readonly string[]) => MapTree = map => map,
  path: Path = [],
): MapTree {
  const baseKeys = base.entries.map(({ key }) => key)
  // The keys of a section are the user's names.
  const inBase = (key: string): string => (path.length === 1 ? undefined : otherSpelling(key, baseKeys)) ?? key
  const isTwice = new Set(over.entries.map(({ key }) => inBase(key))).size < over.entries.length
  const keyFor = ({ key }: MapEntry): string => (isTwice ? key : inBase(key))
  const upper = new Map(over.entries.map(entry => [keyFor(entry), entry]))
  const entries: MapEntry[] = []
  for (const entry of prepare(base, [...upper.keys()]).entries) {
    const top = upper.get(entry.key)
    upper.delete(entry.key)
    const below = inLongForm(entry.key, entry.value)
    const above = top && (below.kind === 'map' ? inLongForm(top.key, top.value) : top.value)
    if (top === undefined) entries.push(entry)
    else if (
      above?.kind === 'map' &&
      below.kind === 'map' &&
      path[0] !== VALUES &&
      !isOtherDistribution(below, above, path)
    )
      entries.push({ ...top, value: merge(below, above, prepare, [...path, top.key]) })
    else if (!isNull(top.value)) entries.push(top)
  }
  // A null that removes nothing stays, and is reported as a key without a value.
  for (const entry of over.entries) if (upper.has(keyFor(entry))) entries.push(entry)
  return { ...over, entries }
}

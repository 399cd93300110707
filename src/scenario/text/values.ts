/** The section `values`, and the references `$name` to its entries. */
import { listing, type Problem, say, suggest, words } from '../../base/diagnostics/index.js'
import { report } from '../shape/reading.js'
import {
  entryOf,
  type MapEntry,
  type MapTree,
  mapTree,
  type Path,
  type Place,
  spanOf,
  type Tree,
  withoutKeys,
} from './tree.js'

export const VALUES = 'values'

/** A name begins with a letter, so that a price such as `$40` stays as it is. */
const REFERENCE = /^\$(\p{L}[\p{L}\p{N}_.-]*)$/u

/** More names than this are not listed in an error. */
const MOST_LISTED = 8

/** The name in `$name`; null for any other value. */
export const nameIn = (tree: Tree): string | null =>
  tree.kind === 'scalar' ? (REFERENCE.exec(tree.text)?.[1] ?? null) : null

/** The entries of `values` by name; null in a file without them, in which `$` is a character like any other. */
export function valuesIn(tree: MapTree): ReadonlyMap<string, MapEntry> | null {
  const section = entryOf(tree, VALUES)?.value
  return section?.kind === 'map' ? new Map(section.entries.map(entry => [entry.key, entry])) : null
}

/** The paths at which each name is used. */
export function usesIn(tree: MapTree): ReadonlyMap<string, readonly Path[]> {
  const uses = new Map<string, Path[]>()
  mapTree(withoutKeys(tree, [VALUES]), (part, path) => {
    const name = nameIn(part)
    if (name === null) return null
    if (!uses.has(name)) uses.set(name, [])
    uses.get(name)!.push(path)
    return null
  })
  return uses
}

/** The file without the values that only its variants use, or nothing. They are neither guesses nor inputs. */
export function withoutUnusedValues(tree: MapTree): MapTree {
  const values = valuesIn(tree)
  if (values === null) return tree
  const uses = usesIn(withoutKeys(tree, ['variants']))
  const unused = [...values.keys()].filter(name => !uses.has(name))
  return mapTree(tree, (part, path) => {
    if (path.length === 0) return null
    return path[0] === VALUES ? withoutKeys(part as MapTree, unused) : part
  })
}

/**
 * The file with each `$name` written out, and without `values`. A variant is substituted when it is applied. A name
 * that has no value stays, after a report.
 */
export function withValuesWrittenOut(tree: MapTree, problems: Problem[]): MapTree {
  const values = valuesIn(tree)
  if (values === null) return tree
  return mapTree(withoutKeys(tree, [VALUES]), (part, path) => {
    if (path[0] === 'variants') return part
    const range = entryOf(part, 'uncertain')?.value
    const inRange = range === undefined ? null : nameIn(range)
    if (inRange !== null) {
      reportInRange(inRange, part.place, problems)
      return part
    }
    const name = nameIn(part)
    if (name === null) return null
    const entry = values.get(name)
    if (entry !== undefined) return usedAt(entry.value, { name, place: part.place })
    reportUnknown(name, part.place, [...values.keys()], problems)
    return part
  })
}

/** Each part of a value remembers its use, so that an error can show both places. */
function usedAt(value: Tree, use: NonNullable<Place['use']>): Tree {
  const place = { ...value.place, use }
  if (value.kind === 'scalar') return { ...value, place }
  if (value.kind === 'list') return { ...value, place, items: value.items.map(item => usedAt(item, use)) }
  const entries = value.entries.map(entry => ({
    key: entry.key,
    keyPlace: { ...entry.keyPlace, use },
    value: usedAt(entry.value, use),
  }))
  return { ...value, place, entries }
}

/** Writes out a map or a list that a path leads into, so that a change inside it concerns only this one use. */
export function withValueOpened(tree: MapTree, path: Path): MapTree {
  const values = valuesIn(tree)
  if (values === null) return tree
  return mapTree(tree, (part, at) => {
    const isOnPath = at.length < path.length && at.every((key, i) => key === path[i] || path[i] === '*')
    if (!isOnPath) return part
    return values.get(nameIn(part) ?? '')?.value ?? null
  })
}

/** Reports names that `$` cannot refer to, and values that name other values. */
export function checkValues(tree: MapTree, problems: Problem[]): void {
  for (const { key, keyPlace, value } of valuesIn(tree)?.values() ?? []) {
    if (!REFERENCE.test(`$${key}`)) {
      const help = [words('a name begins with a letter, and has letters, digits, `-`, `_` and `.`; only a use has `$`')]
      report({ problems }, 'S117', keyPlace, say`${key} cannot be the name of a value`, { help })
    }
    mapTree(value, part => {
      const other = nameIn(part)
      if (other === null) return null
      const help = [say`write the figure itself here, or use ${`$${other}`} where ${`$${key}`} stands`]
      report({ problems }, 'S181', part.place, say`the value ${key} names another value`, { help })
      return part
    })
  }
}

/** Reports the values that nothing uses. It spares those whose uses an extending file has replaced. */
export function warnOfUnusedValues(tree: MapTree, problems: Problem[]): void {
  const values = valuesIn(tree)
  if (values === null) return
  const uses = usesIn(tree)
  for (const { key, keyPlace } of values.values()) {
    const { source } = keyPlace
    if (uses.has(key) || (source !== tree.place.source && source.text.includes(`$${key}`))) continue
    const meant = suggest(key, [...uses.keys()])
    const help = meant === null ? say`write ${`$${key}`} where it applies, or remove it` : say`did you mean ${meant}?`
    // The value that was meant to be replaced would decide in its place.
    const isMisspelt = meant !== null && values.get(meant)?.keyPlace.source !== source
    const message = say`nothing uses the value ${key}`
    report(
      { problems },
      isMisspelt ? 'S185' : 'S183',
      keyPlace,
      message,
      { help: [help] },
      isMisspelt ? 'error' : 'warning',
    )
  }
}

function reportUnknown(name: string, place: Place, known: readonly string[], problems: Problem[]): void {
  const meant = suggest(name, known)
  const replacement = `$${meant}`
  const isFew = known.length > 0 && known.length <= MOST_LISTED
  const help = isFew ? say`known names: ${listing(known, 'and')}` : say`add ${name} to ${VALUES}`
  report({ problems }, 'S180', place, say`there is no value ${name}`, {
    suggestion:
      meant === null
        ? null
        : { text: say`did you mean ${replacement}?`, edits: [{ span: spanOf(place), replacement }] },
    help: meant === null ? [help] : [],
  })
}

function reportInRange(name: string, place: Place, problems: Problem[]): void {
  const help = [say`write ${`${name}: { uncertain: 10m..1h }`} under ${VALUES}, and only ${`$${name}`} here`]
  report({ problems }, 'S182', place, say`${`$${name}`} cannot stand inside a range`, { help })
}

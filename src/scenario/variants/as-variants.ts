/** Writes changed forms of a file as the variants of a new file that extends it. */
import type { ScenarioEdit } from '../../results/index.js'
import { withEdit } from '../text/edit-tree.js'
import { flowOf, printText } from '../text/print-tree.js'
import { entryOf, type MapTree, type Tree, withoutKeys } from '../text/tree.js'

export interface ChangedFile {
  readonly name: string
  /** One line for each. */
  readonly comments: readonly string[]
  readonly edits: readonly ScenarioEdit[]
}

/** The tree that the variant should have. */
export const editedTree = (ran: MapTree, edits: readonly ScenarioEdit[]): MapTree =>
  edits.reduce(withEdit, withoutKeys(ran, ['variants']))

/**
 * The lines of the key `variants`.
 *
 * @param base the file that is extended
 * @param ran the same file, or one of its variants. The edits apply to it.
 */
export function variantLines(base: MapTree, ran: MapTree, files: readonly ChangedFile[]): string[] {
  const inherited = entryOf(base, 'variants')?.value
  const keysOf = (tree: Tree | undefined): string[] => (tree?.kind === 'map' ? tree.entries.map(({ key }) => key) : [])
  // A file inherits the variants of the one that it extends, and a null removes one.
  const removed = keysOf(inherited).filter(name => !files.some(file => file.name === name))
  const variants = files.flatMap(({ name, comments, edits }) => {
    const changes = changesBetween(withoutKeys(base, ['variants']), editedTree(ran, edits), [])
    const stale = keysOf(inherited && entryOf(inherited, name)?.value).filter(
      key => !changes.some(([path]) => path === key),
    )
    const lines = [...stale.map(key => [key, 'null']), ...changes].map(
      ([path, value]) => `    ${printText(path)}: ${value}`,
    )
    return [...comments.map(comment => `  # ${comment}`), `  ${name}:${lines.length === 0 ? ' {}' : ''}`, ...lines]
  })
  return ['variants:', ...removed.map(name => `  ${printText(name)}: null`), ...variants]
}

/** The paths that differ, with their new values. Removed keys come first, because a new key may replace a rival. */
function changesBetween(before: Tree | undefined, after: Tree, path: readonly string[]): [string, string][] {
  if (before?.kind !== 'map' || after.kind !== 'map')
    return before !== undefined && flowOf(before) === flowOf(after) ? [] : [[path.join('.'), flowOf(after)]]
  const removed = before.entries.filter(({ key }) => entryOf(after, key) === undefined)
  return [
    ...removed.map(({ key }): [string, string] => [[...path, key].join('.'), 'null']),
    ...after.entries.flatMap(({ key, value }) => changesBetween(entryOf(before, key)?.value, value, [...path, key])),
  ]
}

/** Whether two files have the same values, in any order. */
export const areSameFiles = (a: MapTree, b: MapTree): boolean => changesBetween(a, b, []).length === 0

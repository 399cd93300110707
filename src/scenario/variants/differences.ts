import { flowOf } from '../text/print-tree.js'
import { entryOf, type MapTree, type Tree } from '../text/tree.js'

/** A part that some variants lack is named down to this depth, as `nodes.spare` is. */
const NAMED_DEPTH = 2

/** For each of these files, its values of the keys in which any of them differ, as YAML by path. */
export function differingKeys(files: readonly MapTree[]): Record<string, string>[] {
  const found = files.map((): Record<string, string> => ({}))
  const visit = (trees: readonly (Tree | undefined)[], path: readonly string[]): void => {
    const areMaps = trees.every(tree => (tree === undefined ? path.length < NAMED_DEPTH : tree.kind === 'map'))
    if (areMaps) {
      const keys = new Set(trees.flatMap(tree => (tree?.kind === 'map' ? tree.entries.map(({ key }) => key) : [])))
      for (const key of keys) {
        visit(
          trees.map(tree => tree && entryOf(tree, key)?.value),
          [...path, key],
        )
      }
      return
    }
    const texts = trees.map(tree => tree && flowOf(tree))
    if (texts.every(text => text === texts[0])) return
    for (const [f, text] of texts.entries()) if (text !== undefined) found[f][path.join('.')] = text
  }
  visit(files, [])
  return found
}

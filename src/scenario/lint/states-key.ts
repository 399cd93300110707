import type { Tree } from '../text/tree.js'

/** Whether a tree has a key at any depth, also at the end of a path such as `nodes.db.crew`, with a value that fits. */
export function statesKey(tree: Tree | undefined, name: string, fits: (text: string) => boolean): boolean {
  if (tree === undefined || tree.kind === 'scalar') return false
  if (tree.kind === 'list') return tree.items.some(item => statesKey(item, name, fits))
  return tree.entries.some(
    ({ key, value }) =>
      (key.split('.').at(-1) === name && fits(value.kind === 'scalar' ? value.text : '')) ||
      statesKey(value, name, fits),
  )
}

import { mapOf } from '../shape/collection.js'
import { defined, type Shape, wrongType } from '../shape/shape.js'
import type { MapTree } from '../text/tree.js'

/** The keys of a patch are checked when it is applied, because they depend on the rest of the file. */
const patch: Shape<MapTree | null> = {
  expected: 'a map of changes such as `{ nodes.db.count: 5 }`, or `{}` for none',
  read: (tree, reading) => (tree.kind === 'map' ? tree : wrongType(patch, tree, reading)),
  fallback: () => null,
  complete: tree => tree,
  schema: schemas => defined('patch', { type: 'object' }, schemas),
}

export const variants = mapOf('variant', patch)

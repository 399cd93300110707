import type { Distribution } from '../../base/distributions/index.js'
import { mapOf, type Named } from '../shape/collection.js'
import { DISTRIBUTION_NAMES, time } from '../shape/distribution.js'
import type { Shape } from '../shape/shape.js'
import type { MapEntry, Tree } from '../text/tree.js'

export type ServiceTime =
  | { readonly forAll: Distribution }
  | {
      readonly byName: readonly Named<Distribution>[]
      /** A map such as `{ exponential: 15ms }`. It is one distribution, unless the file has nodes of that name. */
      readonly ambiguous?: Tree
    }

const byName = mapOf('distribution', time)

/** The only entry of a map, if its key names a distribution. */
const distributionEntry = (tree: Tree): MapEntry | null =>
  tree.kind === 'map' && tree.entries.length === 1 && DISTRIBUTION_NAMES.includes(tree.entries[0].key)
    ? tree.entries[0]
    : null

function classify(tree: Tree): 'for-all' | 'by-name' | 'ambiguous' {
  if (tree.kind !== 'map') return 'for-all'
  const entry = distributionEntry(tree)
  // In `{ gamma: { exponential: 15ms } }`, `gamma` can only be a node.
  if (entry === null || distributionEntry(entry.value) !== null) return 'by-name'
  return entry.value.kind === 'scalar' ? 'ambiguous' : 'for-all'
}

/** One distribution for all members, or distributions by node or group. */
export const serviceTime: Shape<ServiceTime> = {
  expected: `${time.expected}, or ${byName.expected}`,
  read(tree, reading) {
    const form = classify(tree)
    if (form === 'for-all') return { forAll: time.read(tree, reading) }
    return { byName: byName.read(tree, reading), ...(form === 'ambiguous' && { ambiguous: tree }) }
  },
  fallback: () => ({ byName: [] }),
  // The long form of `15ms` would be ambiguous.
  complete: tree => (classify(tree) === 'by-name' ? byName.complete(tree) : tree),
  schema: schemas => ({ anyOf: [byName.schema(schemas), time.schema(schemas)] }),
}

import { say, words } from '../../base/diagnostics/index.js'
import { refine } from '../shape/collection.js'
import { report } from '../shape/reading.js'
import { share } from '../shape/scalar.js'
import { rejectType, type Shape } from '../shape/shape.js'

/** A map of values is written out before a shape reads the file, so this shape meets only other things. */
export const values: Shape<null> = {
  expected: 'a map from names to values, such as `{ restart: 10m }`',
  read: (tree, reading) => (tree.kind === 'map' ? null : rejectType(values, tree, reading)),
  fallback: () => null,
  complete: tree => tree,
  schema: () => ({ type: 'object', examples: [{ restart: '10m' }] }),
}

/** Below a half, one share could both pass and fail a target. And no sample shows that all values meet it. */
export const certainty: Shape<number> = refine(
  share,
  value => value,
  (value, tree, reading) => {
    if (value >= 0.5 && value < 1) return
    const help = [words('the share is estimated from a sample of the ranges; a usual choice is `90%`')]
    report(reading, 'S184', tree.place, say`${'certainty'} must be at least 50% and below 100%`, { help })
  },
)

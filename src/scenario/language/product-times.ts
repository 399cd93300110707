/** Times as the files of products have them: a bare number, whose unit the key gives. */
import { MILLISECOND } from '../../base/units/index.js'
import { byForm, refine } from '../shape/collection.js'
import { duration, numberBetween, positiveDuration, scalar } from '../shape/scalar.js'
import { type Located, located, type Shape } from '../shape/shape.js'
import type { Tree } from '../text/tree.js'

/** Many tools need the values of a product's settings in quotes. */
const isNumber = (tree: Tree): boolean =>
  tree.kind === 'scalar' && (tree.type === 'number' || /^\+?[\d.]+(e[+-]?\d+)?$/i.test(tree.text))

/** About thirty years. */
const LONGEST = 1e12 * MILLISECOND

/** A duration, or a number of `unit`s. With a `least` above 0 it is at least a millisecond: keepalived takes 0.5 seconds. */
export const durationOrNumber = (unit: number, least: number): Shape<number> =>
  byForm<number>([
    { when: tree => !isNumber(tree), shape: least > 0 ? positiveDuration : duration },
    {
      when: isNumber,
      shape: refine(numberBetween((least * MILLISECOND) / unit, LONGEST / unit), count => Math.round(count * unit)),
    },
  ])

export const milliseconds: Shape<Located<number>> = located(durationOrNumber(MILLISECOND, 1))

const isMinusOne = (tree: Tree): boolean => tree.kind === 'scalar' && tree.text === '-1'

const unlimited: Shape<null> = scalar<null>({
  expected: '`-1` for no limit',
  parse: () => ({ ok: true, value: null }),
  fallback: null,
  schema: { enum: [-1, '-1'] },
})

/** A limit, or null for `-1`. */
export const orUnlimited = (limit: Shape<number>): Shape<number | null> =>
  byForm<number | null>([
    { when: tree => !isMinusOne(tree), shape: limit },
    { when: isMinusOne, shape: unlimited },
  ])

/** `{ placeholder: 180d }` is an unconfirmed guess. The figures use it, and a pass must not depend on it. */

import { type Problem, say } from '../../base/diagnostics/index.js'
import type { ScenarioEdit } from '../../results/index.js'
import { DISTRIBUTION_NAMES } from '../shape/distribution.js'
import { report } from '../shape/reading.js'
import { flowOf } from './print-tree.js'
import { quantityOf } from './range.js'
import { scaled, withUpTime } from './scaling.js'
import { type MapTree, mapTree, type Path, type Tree, withText } from './tree.js'
import { VALUES } from './values.js'

export const PLACEHOLDER = 'placeholder'

/** The value in `{ placeholder: 180d }`; null for anything else. */
const guessIn = (tree: Tree): Tree | null =>
  tree.kind === 'map' && tree.entries.length === 1 && tree.entries[0].key === PLACEHOLDER ? tree.entries[0].value : null

/** Outside `values`, a map may also have a part of this name. */
function isFigureAt(guess: Tree, path: Path): boolean {
  const isDistribution = guess.kind === 'map' && DISTRIBUTION_NAMES.includes(guess.entries[0]?.key)
  return path.at(-1) !== 'depends-on' && (guess.kind === 'scalar' || isDistribution)
}

/** Replaces each placeholder by its value, whose place remembers what the file has. */
export function withPlaceholdersFilled(whole: MapTree, problems: Problem[] = []): MapTree {
  return mapTree(whole, (part, path) => {
    if (path[0] === 'variants') return part
    const guess = path.length < 2 ? null : guessIn(part)
    if (guess === null || !((path[0] === VALUES && path.length === 2) || isFigureAt(guess, path))) return null
    if (times(guess, 2, '') === null) {
      const help = [say`write one figure, as in ${'{ placeholder: 15m }'}, or a range as ${'{ uncertain: 5m..1h }'}`]
      report({ problems }, 'S106', guess.place, say`a placeholder is a time, a rate, a share or a number`, { help })
    }
    return { ...guess, place: { ...guess.place, guess: part } }
  })
}

export interface PlaceholderUse {
  /** Its name under `values`, or else its path. */
  readonly name: string
  readonly path: Path
  readonly value: Tree
  readonly text: string
}

/** @param tree a file whose values are written out */
export function usesOfPlaceholders(tree: MapTree): PlaceholderUse[] {
  const uses: PlaceholderUse[] = []
  mapTree(tree, (value, path) => {
    const { guess, use } = value.place
    if (guess === undefined || guessIn(guess) === null) return null
    uses.push({ name: use?.name ?? path.join('.'), path, value, text: flowOf(value) })
    return value
  })
  return uses
}

// biome-ignore format: a list of words
const LARGER_IS_WORSE: readonly string[] = [
  'mttr', 'for', 'detect', 'diagnose', 'repair', 'restore', 'boot', 'start', 'down', 'promotion', 'manual',
  'clients-learn', 'delete-lost-node', 'service', 'arrivals', 'lag', 'latency', 'errors', 'loss', 'probability',
]

/**
 * The factors that make a value twice as bad. Any key that is not known gets both: a shorter timeout fails more requests,
 * and a longer one finds a failure later.
 */
function worseFactors(key: string, value: Tree): readonly number[] {
  if (LARGER_IS_WORSE.includes(key)) return [2]
  if (key === 'availability') return [1 / 2]
  if (key !== 'mtbf') return [1 / 2, 2]
  return value.kind === 'scalar' && quantityOf(value.text)?.unit === '/s' ? [2] : [1 / 2]
}

/** A count stays a whole number, and a share at most 100%. Null if the value is not a figure. */
function times(value: Tree, factor: number, key: string): Tree | null {
  if (key === 'availability') return withUpTime(value, factor)
  const quantity = value.kind === 'scalar' ? quantityOf(value.text) : null
  if (quantity === null) return scaled(value, factor)
  const product = quantity.value * factor
  if (quantity.unit === '%') return withText(value, quantity.write(Math.min(100, product)))
  const isCount = quantity.unit === '' && Number.isInteger(quantity.value)
  return withText(value, quantity.write(isCount ? Math.ceil(product) : product))
}

/** The edits that make these uses twice as bad. There is a second set if the worse direction of some is not known. */
export function twiceAsBad(uses: readonly PlaceholderUse[]): ScenarioEdit[][] {
  const choices = uses.map(({ path, value }) => {
    const key = path.at(-1)!
    return worseFactors(key, value).map(factor => ({ path, value: flowOf(times(value, factor, key) ?? value) }))
  })
  const first = choices.map(edits => edits[0])
  return choices.every(({ length }) => length === 1) ? [first] : [first, choices.map(edits => edits.at(-1)!)]
}

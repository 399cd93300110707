/** Multiplies a value of a file, and keeps its notation. */
import { parseRatio } from '../../base/units/index.js'
import { quantityOf, roundedPercent } from './range.js'
import { mapTree, type Tree, withText } from './tree.js'
import { uncertainIn } from './uncertain.js'

/** Multiplies all durations and rates. Null if there are none, or if one of them is uncertain by itself. */
export function scaled(tree: Tree, by: number): Tree | null {
  let changed = false
  let uncertain = false
  const result = mapTree(tree, part => {
    uncertain ||= uncertainIn(part) !== null
    if (part.kind !== 'scalar') return null
    const ends = part.text.split('..').map(quantityOf)
    if (!ends.every(end => end !== null) || !ends.some(({ unit, value }) => unit.endsWith('s') && value > 0))
      return part
    changed = true
    return withText(part, ends.map(end => end.write(end.value * by)).join('..'))
  })
  return changed && !uncertain ? result : null
}

/** The availability that results if the up time is multiplied and the repair stays. Null if it is uncertain. */
export function withUpTime(availability: Tree, by: number): Tree | null {
  const parsed = availability.kind === 'scalar' ? parseRatio(availability.text) : null
  if (availability.kind !== 'scalar' || !parsed?.ok) return null
  const { value, complement } = parsed.value
  return withText(availability, `${roundedPercent((100 * value * by) / (value * by + complement))}%`)
}

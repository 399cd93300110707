import { type Problem, say, words } from '../../base/diagnostics/index.js'
import { report } from '../shape/reading.js'
import { along, rangeOf, type ValueRange } from './range.js'
import { type MapTree, mapTree, type ScalarTree, type Tree, withText } from './tree.js'
import { VALUES, valuesIn, withoutUnusedValues } from './values.js'

/** The range in `{ uncertain: 40d..90d }`; null for any other value. */
export function uncertainIn(tree: Tree): ScalarTree | null {
  if (tree.kind !== 'map' || tree.entries.length !== 1) return null
  const [{ key, value }] = tree.entries
  // A node or a service may have this name.
  return key === 'uncertain' && value.kind === 'scalar' && value.text.includes('..') ? value : null
}

/** Replaces each uncertain value by the middle of its range, and lists the paths of these values. */
export function withMiddles(whole: MapTree, problems: Problem[]): { tree: MapTree; uncertain: string[] } {
  const uncertain: string[] = []
  const used = valuesIn(withoutUnusedValues(whole))
  const tree = mapTree(whole, (part, path) => {
    if (path[0] === 'variants') return part
    if (path[0] === VALUES && path.length === 2 && !used?.has(path[1])) return part
    const written = path.length === 0 ? null : uncertainIn(part)
    if (written === null) return null
    uncertain.push(path.join('.'))
    const range = rangeOf(written.text)
    if (typeof range !== 'string')
      return withText({ ...written, place: { ...written.place, guess: part } }, middleOf(range))
    report({ problems }, 'S106', written.place, say`${words(range)}: ${written.text}`)
    return withText(written, written.text.split('..')[0])
  })
  return { tree, uncertain }
}

const middleOf = (range: ValueRange): string => range.low.write(along(range, 0.5))

import { root } from '../language/root.js'
import type { Original } from '../load.js'
import { DISTRIBUTION_NAMES } from '../shape/distribution.js'
import { withPlaceholdersFilled } from '../text/placeholders.js'
import { flowOf } from '../text/print-tree.js'
import { type MapTree, mapTree, type Path, type Tree } from '../text/tree.js'
import { VALUES } from '../text/values.js'
import { SYSTEM } from './inputs.js'

export interface PathSetting {
  /** As `--vary` names it. */
  readonly path: string
  readonly value: string
}

export interface FileSetting extends PathSetting {
  /** True if the file does not state it. */
  readonly isDefault: boolean
}

/** A number, a switch, a distribution or a range as one value; null for other parts. Entries of sections have any names. */
function valueIn(part: Tree, path: Path): string | null {
  if (part.kind === 'scalar') return part.type === 'boolean' || /^\d/.test(part.text) ? part.text : null
  const only = part.kind === 'map' && part.entries.length === 1 && path.length > 1 ? part.entries[0] : undefined
  if (only?.key === 'constant') return valueIn(only.value, path)
  return only !== undefined && [...DISTRIBUTION_NAMES, 'uncertain', 'poisson'].includes(only.key) ? flowOf(part) : null
}

/** The settings of the system that a file states, and then the defaults of its protocols. */
export function settingsOf({ tree }: Original, read: MapTree): FileSetting[] {
  const found = new Map<string, FileSetting>()
  const collect = (whole: MapTree, isDefault: boolean, wanted: (path: Path) => boolean): unknown =>
    mapTree(whole, (part, keys) => {
      const path = keys.join('.')
      if (found.has(path)) return part
      const value = wanted(keys) ? valueIn(part, keys) : null
      if (value !== null) found.set(path, { path, value, isDefault })
      return value === null ? null : part
    })
  collect(withPlaceholdersFilled(tree), false, ([section]) => [VALUES, ...SYSTEM, 'kubernetes'].includes(section))
  collect(
    root.complete(read) as MapTree,
    true,
    ([section, , key]) => section === 'services' && (key === 'protocol' || key === 'standby'),
  )
  return [...found.values()]
}

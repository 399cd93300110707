import { root } from '../language/root.js'
import type { Original } from '../load.js'
import { type MapTree, mapTree } from '../text/tree.js'
import { VALUES } from '../text/values.js'
import { SYSTEM } from './inputs.js'

export interface PathSetting {
  /** As `--vary` names it. */
  readonly path: string
  readonly value: string
}

/** The numbers and switches of the system that a file states, and then the defaults of its protocols. */
export function settingsOf({ tree }: Original, read: MapTree): PathSetting[] {
  const found = new Map<string, string>()
  const collect = (whole: MapTree, wanted: (path: readonly string[]) => boolean): unknown =>
    mapTree(whole, (part, path) => {
      const isNumber = part.kind === 'scalar' && (part.type === 'boolean' || /^\d/.test(part.text))
      if (isNumber && wanted(path) && !found.has(path.join('.'))) found.set(path.join('.'), part.text)
      return null
    })
  collect(tree, ([section]) => [VALUES, ...SYSTEM, 'kubernetes'].includes(section))
  collect(
    root.complete(read) as MapTree,
    ([section, , key]) => section === 'services' && (key === 'protocol' || key === 'standby'),
  )
  return [...found].map(([path, value]) => ({ path, value }))
}

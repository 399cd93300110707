import { say, words } from '../../base/diagnostics/index.js'
import { report } from '../shape/reading.js'
import type { KeyRule } from '../shape/rule.js'
import { entryOf, type Tree } from '../text/tree.js'

/** The keys that a service of services takes. All others describe nodes and their work. */
const besideOf = [
  'of',
  'needs',
  'standby',
  'replication',
  'depends-on',
  'balancer',
  'stateful',
  'hours',
  'forecast-factor',
]

/** Refuses the keys beside `of` that only a service on nodes has. */
export const onlyOnNodes: KeyRule = {
  check(present, _tree, reading) {
    if (!present.has('of')) return
    for (const [key, entry] of present) {
      if (besideOf.includes(key) || key === 'availability' || key === 'mttr') continue
      const help =
        key === 'on'
          ? words('give the nodes a service of their own, and name that in `of`')
          : say`move ${key} to the services that ${'of'} names`
      const message = say`${key} cannot be combined with ${'of'}, whose members are services and not nodes`
      report(reading, 'S226', entry.keyPlace, message, { help: [help] })
    }
  },
  schema: { dependencies: { of: { propertyNames: { enum: besideOf } } } },
}

/** A completed service of services without the defaults of the keys that it refuses. */
export function withoutNodeKeys(tree: Tree): Tree {
  if (tree.kind !== 'map' || entryOf(tree, 'of') === undefined) return tree
  return { ...tree, entries: tree.entries.filter(({ key }) => besideOf.includes(key)) }
}

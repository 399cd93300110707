import { say, suggest, words } from '../../base/diagnostics/index.js'
import type { Tree } from '../text/tree.js'
import { type FieldsOf, type KeyFields, object } from './object.js'
import { inWhere, report } from './reading.js'
import type { KeyRule } from './rule.js'
import type { Shape } from './shape.js'

/**
 * A map that `nines` itself writes, so a later version may have added keys. The error says so, unless the key
 * resembles a known one.
 */
export function storedObject<F extends KeyFields>(fields: F, rules: readonly KeyRule[] = []): Shape<FieldsOf<F>> {
  const shape = object(fields, rules)
  const keys = Object.keys(fields)
  const isLater = (key: string): boolean =>
    /^[a-z][\w-]*$/i.test(key) && !keys.includes(key) && suggest(key, keys) === null
  const known = (tree: Tree): Tree =>
    tree.kind === 'map' ? { ...tree, entries: tree.entries.filter(({ key }) => !isLater(key)) } : tree
  return {
    ...shape,
    read(tree, reading) {
      const help = [words('a later version of nines may have written it; use that version, or remove the key')]
      for (const { key, keyPlace } of tree.kind === 'map' ? tree.entries : []) {
        if (isLater(key)) report(reading, 'S130', keyPlace, say`unknown key ${key}${inWhere(reading)}`, { help })
      }
      return shape.read(known(tree), reading)
    },
  }
}

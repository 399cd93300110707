import type { BuiltInSetting, BuiltInSettings } from '../../algorithms/protocols/index.js'
import { mapOf, refine } from '../shape/collection.js'
import { time } from '../shape/distribution.js'
import { type KeyField, type KeyFields, maybe, preset } from '../shape/object.js'
import { reference } from '../shape/reference.js'
import { bytes, choice, count, drift, duration, flag, positiveDuration, share, size } from '../shape/scalar.js'
import { type Located, located, type Shape } from '../shape/shape.js'
import { detector } from './detector.js'
import { withProductKeys } from './product-keys.js'
import { durationOrNumber, orUnlimited } from './product-times.js'
import { placedQuorums, someMembers, weights } from './quorums.js'
import { releaseShape } from './release.js'

const largest = 1_000_000_000

/** Settings as they were read, with their places; null where one without a default is not given. */
export interface ParsedSettings {
  readonly [name: string]: Located<unknown> | null
}

/** The settings that a protocol describes, as keys of a map. */
export function fieldsOf(settings: BuiltInSettings): KeyFields {
  const fields: { [key: string]: KeyField<unknown> } = {}
  for (const [key, setting] of Object.entries(settings)) {
    const { default: byDefault, about, misspellings = [] } = setting
    const shape = placedShapeOf(setting)
    fields[key] =
      byDefault === null ? maybe(shape, about, { misspellings }) : preset(shape, byDefault, about, { misspellings })
  }
  return withProductKeys(fields)
}

function placedShapeOf(setting: BuiltInSetting): Shape<Located<unknown>> {
  switch (setting.is) {
    case 'numbers':
      return located(mapOf('member', plainShapeOf({ ...setting, is: 'count' })))
    case 'place':
      return located(reference('a domain, a group or a node'))
    case 'nodes':
    case 'members':
      return refine(someMembers, (members, tree) => ({ value: members, place: members[0]?.place ?? tree.place }))
    case 'quorums':
      return placedQuorums
    case 'votes':
      return weights
    case 'detector':
      return detector
    case 'release':
      return located(releaseShape(setting.releases!))
    default:
      return located(plainShapeOf(setting))
  }
}

/** The shape of a setting that takes one value. */
export function plainShapeOf({
  is,
  of = [],
  least = 0,
  most = largest,
  unit,
  mayBeUnlimited,
}: BuiltInSetting): Shape<unknown> {
  switch (is) {
    case 'duration':
      if (unit === undefined) return least > 0 ? positiveDuration : duration
      return mayBeUnlimited ? orUnlimited(durationOrNumber(unit, least)) : durationOrNumber(unit, least)
    case 'law':
      return time
    case 'count':
      return count(least, most)
    case 'share':
      return share
    case 'flag':
      return flag
    case 'choice':
      return choice(of)
    case 'drift':
      return drift
    case 'size':
      return size
    case 'bytes':
      return bytes
    default:
      throw new Error(`a setting of kind ${is} takes more than one value`)
  }
}
